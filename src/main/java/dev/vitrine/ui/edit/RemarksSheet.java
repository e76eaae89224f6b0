package dev.vitrine.ui.edit;

import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

import java.util.List;

/// A confirmation sheet before free play is saved as a lesson. It lists the parts that the lesson
/// leaves out.
@SuppressWarnings("NullAway.Init")
public final class RemarksSheet extends VBox {
    @FXML private Label remarks;
    @FXML private Button save;
    @FXML private Button cancel;

    /// @param close runs after either answer
    /// @param then runs after that if the user agrees
    public RemarksSheet(List<String> sentences, Runnable close, Runnable then) {
        Fxml.load("remarks-sheet.fxml", this);
        remarks.setText(String.join("\n\n", sentences));
        cancel.setOnAction(_ -> close.run());
        save.setOnAction(_ -> {
            close.run();
            then.run();
        });
    }

    public void focusSave() {
        save.requestFocus();
    }
}
