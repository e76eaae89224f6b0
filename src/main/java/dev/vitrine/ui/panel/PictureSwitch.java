package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.Fxml;

import javafx.beans.property.BooleanProperty;
import javafx.fxml.FXML;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.layout.HBox;

/// Changes the stage between the picture of the brokers and that of topics and programs.
@SuppressWarnings("NullAway.Init")
public final class PictureSwitch extends HBox {
    @FXML private ToggleGroup pictures;
    @FXML private ToggleButton topics;

    public PictureSwitch() {
        Fxml.load("picture-switch.fxml", this);
        // A click on the chosen button must not leave both off.
        pictures.getToggles().stream()
                .map(ToggleButton.class::cast)
                .forEach(button -> button.setOnAction(event -> button.setSelected(true)));
    }

    /// Whether topics and programs are chosen.
    public BooleanProperty topicsProperty() {
        return topics.selectedProperty();
    }
}
