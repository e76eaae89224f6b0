package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.layout.VBox;

/// Asks before a cluster ends that the user has changed.
@SuppressWarnings("NullAway.Init")
public final class DiscardSheet extends VBox {
    @FXML private Button keep;
    @FXML private Button discard;

    /// @param close runs after either answer
    /// @param then runs after that if the user agrees
    public DiscardSheet(Runnable close, Runnable then) {
        Fxml.load("discard-sheet.fxml", this);
        keep.setOnAction(event -> close.run());
        discard.setOnAction(event -> {
            close.run();
            then.run();
        });
    }

    /// Gives the focus to the answer that loses nothing.
    public void focusKeep() {
        // The scroll pane adds its content to the scene when it gets its skin.
        applyCss();
        keep.requestFocus();
    }
}
