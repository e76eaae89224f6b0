package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

/// A confirmation dialog before Vitrine discards a cluster that the user has changed, or the moves
/// of a puzzle.
@SuppressWarnings("NullAway.Init")
public final class DiscardSheet extends VBox {
    @FXML private Label question;
    @FXML private Label loss;
    @FXML private Button keep;
    @FXML private Button discard;

    private DiscardSheet(Runnable close, Runnable then) {
        Fxml.load("discard-sheet.fxml", this);
        keep.setOnAction(event -> close.run());
        discard.setOnAction(event -> {
            close.run();
            then.run();
        });
    }

    /// @param close runs after either answer
    /// @param then runs after that if the user agrees
    public static DiscardSheet ofCluster(Runnable close, Runnable then) {
        return new DiscardSheet(close, then);
    }

    /// Asks before *Auto* starts a puzzle again. The parameters are those of [#ofCluster].
    public static DiscardSheet ofMoves(Runnable close, Runnable then) {
        DiscardSheet sheet = new DiscardSheet(close, then);
        LiveText.setText(sheet.question, english("Discard your moves?"));
        LiveText.setText(
                sheet.loss, english("Auto starts the puzzle again, and shows a solution."));
        LiveText.setText(sheet.keep, english("Keep my moves"));
        LiveText.setText(sheet.discard, english("Show the solution"));
        return sheet;
    }

    /// Gives the focus to the button that discards nothing.
    public void focusKeep() {
        // The scroll pane adds its content to the scene when it gets its skin.
        applyCss();
        keep.requestFocus();
    }
}
