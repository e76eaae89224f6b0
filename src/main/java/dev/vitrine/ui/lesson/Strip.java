package dev.vitrine.ui.lesson;

import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.PanelParts;

import javafx.geometry.VPos;
import javafx.scene.AccessibleRole;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.ContentDisplay;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.RowConstraints;

/// The base class of the strips below the stage: text at the left, and the main button at the
/// right.
abstract class Strip extends GridPane {
    final LessonModel model;
    final Button main = PanelParts.button("");

    /// The label that names the key for the main button.
    final Label keyHint = new Label();

    Strip(String id, LessonModel model) {
        this.model = model;
        setId(id);
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        getStyleClass().add(LessonStyles.STRIP);
        ColumnConstraints wide = new ColumnConstraints();
        wide.setHgrow(Priority.ALWAYS);
        ColumnConstraints narrow = new ColumnConstraints();
        narrow.setMinWidth(Region.USE_PREF_SIZE);
        getColumnConstraints().addAll(wide, narrow);
        RowConstraints row = new RowConstraints();
        row.setVgrow(Priority.ALWAYS);
        getRowConstraints().add(row);
        keyHint.getStyleClass().add(LessonStyles.KEY_HINT);
        main.setId("main-button");
        // The strip has the focus instead: a disabled button would lose it.
        main.setFocusTraversable(false);
        main.getStyleClass().add(LessonStyles.MAIN);
        main.setMinSize(Region.USE_PREF_SIZE, Region.USE_PREF_SIZE);
        main.setGraphic(keyHint);
        main.setContentDisplay(ContentDisplay.RIGHT);
        main.setGraphicTextGap(10);
        main.setOnAction(event -> act());
    }

    /// @param buttons the main button, or a node that contains it
    final void fill(Node text, Node buttons) {
        GridPane.setValignment(buttons, VPos.BOTTOM);
        add(text, 0, 0);
        add(buttons, 1, 0);
    }

    /// Hides the controls while *Auto* plays. They keep their space, so that nothing moves under a
    /// click that pauses *Auto*.
    final void hideDuringAuto(Node controls) {
        model.auto().stateProperty().subscribe(_ -> controls.setVisible(!model.auto().isPlaying()));
    }

    /// The action that *Auto* has announced last, or else this sentence.
    final String announcementOr(String sentence) {
        String announcement = model.auto().announcementProperty().get();
        return announcement.isEmpty() ? sentence : announcement;
    }

    /// Runs the action of the main button.
    abstract void act();

    /// Runs the action of the main button if the button is visible and enabled. Otherwise calls
    /// `refuse`.
    final void press() {
        if (!main.isDisabled() && main.isVisible()) {
            act();
        } else {
            refuse();
        }
    }

    /// Called when the key of the main button is pressed while the button is hidden or disabled.
    void refuse() {}

    /// @param isNarrow whether the buttons are below the text
    void stack(boolean isNarrow) {
        setColumnSpan(getChildren().getFirst(), isNarrow ? 2 : 1);
        setRowIndex(getChildren().getLast(), isNarrow ? 1 : 0);
    }
}
