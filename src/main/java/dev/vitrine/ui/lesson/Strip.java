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

/// A strip below the stage: what the student reads at the left, and the main button at the right.
abstract class Strip extends GridPane {
    final LessonModel model;
    final Button main = PanelParts.button("");

    /// The key that presses the main button.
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

    /// @param buttons the main button, or a part that has it
    final void fill(Node text, Node buttons) {
        GridPane.setValignment(buttons, VPos.BOTTOM);
        add(text, 0, 0);
        add(buttons, 1, 0);
    }

    /// The node keeps its room, so that nothing moves under a click that pauses *Auto*.
    final void hideDuringAuto(Node controls) {
        model.auto().stateProperty().subscribe(_ -> controls.setVisible(!model.auto().isPlaying()));
    }

    /// The action that *Auto* has announced last, or else this sentence.
    final String announcementOr(String sentence) {
        String announcement = model.auto().announcementProperty().get();
        return announcement.isEmpty() ? sentence : announcement;
    }

    /// Does what the main button says.
    abstract void act();

    /// The same, if the button can be pressed.
    final void press() {
        if (!main.isDisabled() && main.isVisible()) {
            act();
        } else {
            refuse();
        }
    }

    /// The key of the main button was pressed, but the button cannot be.
    void refuse() {}

    /// @param isNarrow whether the buttons are below the text
    void stack(boolean isNarrow) {
        setColumnSpan(getChildren().getFirst(), isNarrow ? 2 : 1);
        setRowIndex(getChildren().getLast(), isNarrow ? 1 : 0);
    }
}
