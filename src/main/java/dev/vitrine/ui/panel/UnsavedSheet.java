package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;

import javafx.fxml.FXML;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.List;

/// Lists the work that could not be saved, with the reasons. It appears as a notice, or as a
/// question before that work is lost.
@SuppressWarnings("NullAway.Init")
public final class UnsavedSheet extends VBox {

    @FXML private Label causes;
    @FXML private Button first;
    @FXML private Button elsewhere;
    @FXML private Button last;

    private UnsavedSheet(String id, List<String> failures, Runnable onElsewhere) {
        Fxml.load("unsaved-sheet.fxml", this);
        setId(id);
        causes.setText(String.join("\n\n", failures));
        offer(elsewhere, "elsewhere", english("Save in another folder…"), onElsewhere);
    }

    private void offer(Button button, String id, String text, Runnable action) {
        button.setId(getId() + "-" + id);
        LiveText.setText(button, text);
        button.setOnAction(_ -> action.run());
    }

    /// Creates the notice. It appears in the upper right corner, and does not block the window.
    public static UnsavedSheet notice(
            List<String> failures, Runnable onRetry, Runnable onElsewhere, Runnable onClose) {
        UnsavedSheet sheet = new UnsavedSheet("unsaved", failures, onElsewhere);
        sheet.offer(sheet.first, "retry", english("Try again"), onRetry);
        sheet.offer(sheet.last, "close", english("Close"), onClose);
        StackPane.setAlignment(sheet, Pos.TOP_RIGHT);
        return sheet;
    }

    public static UnsavedSheet question(
            List<String> failures, Runnable onKeep, Runnable onElsewhere, Runnable onDiscard) {
        UnsavedSheet sheet = new UnsavedSheet("unsaved-question", failures, onElsewhere);
        sheet.offer(sheet.first, "keep", english("Go back"), onKeep);
        sheet.offer(sheet.last, "discard", english("Discard the work"), onDiscard);
        return sheet;
    }

    /// Gives the focus to the button that discards nothing.
    public void focusKeep() {
        applyCss();
        first.requestFocus();
    }
}
