package dev.vitrine.ui.catalogue;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.function.Supplier;

/// The footer of the course page. It describes one lesson, or shows the form with which a student
/// hands in the work.
final class CourseFooter extends HBox {
    private final Supplier<Node> form;
    private final Runnable leave;
    private final Label about = PanelParts.text("");
    private final Label details = PanelParts.text("");
    private final VBox content = new VBox(1, about, details);
    private final Button handIn = new Button();
    private final Button close = new Button();
    private boolean offersHandIn;

    /// @param leave moves the focus back to the cards
    CourseFooter(Supplier<Node> form, Runnable leave) {
        this.form = form;
        this.leave = leave;
        getStyleClass().add("v-course-foot");
        about.setId("course-about");
        details.setId("course-details");
        handIn.setId("hand-in");
        handIn.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(handIn, english("Hand in…"));
        handIn.setOnAction(_ -> showForm());
        handIn.addEventFilter(
                KeyEvent.KEY_PRESSED,
                event -> {
                    if (event.getCode() == KeyCode.UP || event.getCode() == KeyCode.LEFT) {
                        leave.run();
                        event.consume();
                    }
                });
        close.setId("close-hand-in");
        close.setMinWidth(USE_PREF_SIZE);
        LiveText.setText(close, english("Close"));
        close.setOnAction(_ -> closeForm());
        setHgrow(content, Priority.ALWAYS);
        getChildren().addAll(content, handIn, close);
        updateButtons();
    }

    void describe(LessonCard card, boolean isFurtherReading) {
        about.setText(card.about());
        details.setText((isFurtherReading ? say("further reading") + " · " : "") + card.details());
    }

    /// Shows a hint in place of a description.
    void showHint(String hint) {
        about.setText("");
        details.setText(hint);
    }

    /// Shows or hides the button that opens the form.
    void offerHandIn(boolean isOffered) {
        offersHandIn = isOffered;
        updateButtons();
    }

    boolean isFormOpen() {
        return about.getParent() == null;
    }

    void showForm() {
        if (!isFormOpen()) {
            content.getChildren().setAll(form.get());
            updateButtons();
        }
    }

    /// @return whether the form was open
    boolean closeForm() {
        if (!isFormOpen()) {
            return false;
        }
        content.getChildren().setAll(about, details);
        updateButtons();
        leave.run();
        return true;
    }

    private void updateButtons() {
        PanelParts.show(handIn, offersHandIn && !isFormOpen());
        PanelParts.show(close, isFormOpen());
    }
}
