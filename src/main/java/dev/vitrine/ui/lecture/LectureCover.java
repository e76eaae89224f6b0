package dev.vitrine.ui.lecture;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.theme.LiveText;

import javafx.animation.PauseTransition;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.util.Duration;

/// The overlay of a lecture: a dark screen, the exit button, and a label while the cluster stands
/// still for a question.
final class LectureCover extends StackPane {
    private static final double MARGIN = 14;

    /// How long the exit button stays visible after the mouse has moved.
    private static final Duration EXIT_SHOWN = Duration.seconds(5);

    private final Region darkness = new Region();
    private final Button exit = new Button();
    private final PauseTransition exitShown = new PauseTransition(EXIT_SHOWN);

    /// @param frozen whether the cluster stands still
    /// @param leave ends the lecture
    LectureCover(ObservableBooleanValue frozen, Runnable leave) {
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
        exit.setId("leave-lecture");
        exit.getStyleClass().add("v-second-button");
        LiveText.keep(
                exit.textProperty(),
                () -> Command.LEAVE_LECTURE.withKey(Command.LEAVE_LECTURE.text()));
        exit.setFocusTraversable(false);
        exit.setVisible(false);
        exit.setOnAction(event -> leave.run());
        exitShown.setOnFinished(event -> exit.setVisible(false));
        setAlignment(exit, Pos.TOP_LEFT);
        setMargin(exit, new Insets(MARGIN));
        getChildren().setAll(sign, exit, darkness);
    }

    /// Shows the exit button for some seconds, or hides it.
    void offerExit(boolean isOffered) {
        exit.setVisible(isOffered);
        if (isOffered) {
            exitShown.playFromStart();
        } else {
            exitShown.stop();
        }
    }

    void setDark(boolean dark) {
        darkness.setVisible(dark);
    }

    ObservableBooleanValue darkProperty() {
        return darkness.visibleProperty();
    }
}
