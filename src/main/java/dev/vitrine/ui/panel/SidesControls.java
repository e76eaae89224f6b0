package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.layout.HBox;

import java.util.function.Consumer;

/// The buttons below two clusters in free play.
@SuppressWarnings("NullAway.Init")
public final class SidesControls extends HBox {
    @FXML private Button change;
    @FXML private Button one;

    public SidesControls() {
        Fxml.load("sides-controls.fxml", this);
    }

    /// @param form opens the form beside the button that it receives
    public void onChange(Consumer<Node> form) {
        change.setOnAction(event -> form.accept(change));
    }

    public void onOneCluster(Runnable action) {
        one.setOnAction(event -> action.run());
    }
}
