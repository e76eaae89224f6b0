package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.LiveText;

import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

/// A notice that the cluster runs slower because the computer is busy. It lies over the upper edge
/// of the window, and clicks pass through it.
public final class BusyNotice extends Label {
    public BusyNotice() {
        LiveText.setText(this, english("Your computer is busy, so the cluster runs slower."));
        setId("busy-notice");
        getStyleClass().addAll("v-chip", "v-warning");
        setMouseTransparent(true);
        setVisible(false);
        StackPane.setAlignment(this, Pos.TOP_CENTER);
        StackPane.setMargin(this, new Insets(44, 0, 0, 0));
    }
}
