package dev.vitrine.ui.lesson;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PhaseRow;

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
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;

/// The base class of the strips below the stage: text at the left, and the main button at the
/// right.
abstract class Strip extends GridPane {
    final LessonModel model;
    final Button main = PanelParts.button("");

    /// The label that names the key for the main button.
    final Label keyHint = new Label();

    /// The place of the row of phases, above the text.
    final VBox above = new VBox();

    private boolean isStacked;

    Strip(String id, LessonModel model) {
        this.model = model;
        setId(id);
        setFocusTraversable(true);
        setAccessibleRole(AccessibleRole.TEXT);
        getStyleClass().add(LessonStyles.STRIP);
        CopyMenu.installOnTexts(this);
        ColumnConstraints wide = new ColumnConstraints();
        wide.setHgrow(Priority.ALWAYS);
        ColumnConstraints narrow = new ColumnConstraints();
        narrow.setMinWidth(Region.USE_PREF_SIZE);
        getColumnConstraints().addAll(wide, narrow);
        RowConstraints row = new RowConstraints();
        row.setVgrow(Priority.ALWAYS);
        above.getStyleClass().add("v-above-sentence");
        PanelParts.show(above, false);
        above.managedProperty()
                .subscribe(hasRow -> {
                    // An empty row of the grid would have a gap.
                    getRowConstraints()
                            .setAll(hasRow ? List.of(new RowConstraints(), row) : List.of(row));
                    placeRows();
                });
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
        add(above, 0, 0, 2, 1);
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

    /// Puts the row of phases above the text, while its episode plays.
    ///
    /// @param row null for none
    void showPhases(@Nullable PhaseRow row, boolean isPlaying) {
        List<Node> wanted = row == null || !isPlaying ? List.of() : List.of(row);
        if (!above.getChildren().equals(wanted)) {
            above.getChildren().setAll(wanted);
        }
        PanelParts.show(above, !wanted.isEmpty());
    }

    /// The lines of the narrator, for the place of the strip's large sentence.
    ///
    /// @param id of the first line
    final List<Node> narrator(GlossaryPanel glossary, String id, Set<GlossaryTerm> linked) {
        Sentence said = model.spokenProperty().get();
        Node first = glossary.text(said.text(), LessonStyles.SENTENCE, id, linked);
        return said.more().isEmpty()
                ? List.of(first)
                : List.of(
                        first,
                        glossary.text(
                                said.more(), LessonStyles.SECOND_LINE, "second-line", linked));
    }

    final boolean canPress() {
        return !main.isDisabled() && main.isVisible();
    }

    /// Runs the action of the main button.
    abstract void act();

    /// Runs the action of the main button if the button is visible and enabled. Otherwise calls
    /// `refuse`.
    final void press() {
        if (canPress()) {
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
        isStacked = isNarrow;
        placeRows();
    }

    private void placeRows() {
        if (!getChildren().isEmpty()) {
            int first = above.isManaged() ? 1 : 0;
            setRowIndex(getChildren().getFirst(), first);
            setRowIndex(getChildren().getLast(), first + (isStacked ? 1 : 0));
        }
    }
}
