package dev.vitrine.ui.lecture;

import static dev.vitrine.text.Texts.english;

import dev.vitrine.ui.theme.LiveText;

import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;

/// Lies over the lesson: a dark screen, and a sign while the cluster stands still for a question.
final class LectureCover extends StackPane {
    private static final double MARGIN = 14;

    private final Region darkness = new Region();

    /// @param frozen whether the cluster stands still
    LectureCover(ObservableBooleanValue frozen) {
        setPickOnBounds(false);
        darkness.setId("darkness");
        darkness.getStyleClass().add("v-darkness");
        darkness.setVisible(false);
        darkness.setOnMouseClicked(event -> setDark(false));
        Label sign = new Label();
        LiveText.setText(sign, english("The cluster stands still"));
        sign.setId("frozen");
        sign.getStyleClass().add("v-frozen");
        sign.setMouseTransparent(true);
        sign.visibleProperty().bind(frozen);
        setAlignment(sign, Pos.TOP_RIGHT);
        setMargin(sign, new Insets(MARGIN));
        getChildren().setAll(sign, darkness);
    }

    void setDark(boolean dark) {
        darkness.setVisible(dark);
    }

    ObservableBooleanValue darkProperty() {
        return darkness.visibleProperty();
    }
}
