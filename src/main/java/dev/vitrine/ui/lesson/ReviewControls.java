package dev.vitrine.ui.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.ReviewModel;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.draw.SafeControls;

import javafx.beans.Observable;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.List;

/// *Back*, *Show that again* and its slider, at the left of a strip's bottom line.
final class ReviewControls extends HBox {
    /// How far an arrow key moves the slider.
    private static final double KEY_SHARE = 0.05;

    private final LessonModel model;
    private final Node text;
    private final Button back = new Button();
    private final Button again = new Button();
    private final Slider slider = SafeControls.guard(new Slider(0, 1, 1));
    private final Label earlier = new Label();

    /// @param text gets the focus when a control is hidden or disabled, so that Space presses no
    ///   other button
    ReviewControls(LessonModel model, LessonView.Actions actions, Node text) {
        this.model = model;
        this.text = text;
        ReviewModel review = model.review();
        getStyleClass().add(LessonStyles.REVIEW);
        back.setId("one-step-back");
        back.getStyleClass().add(LessonStyles.STEP_POSITION);
        back.setOnAction(event -> {
            text.requestFocus();
            actions.goBack();
        });
        again.setId("show-again");
        again.setOnAction(event -> actions.showAgain());
        slider.setId("step-moment");
        slider.setBlockIncrement(KEY_SHARE);
        review.shareProperty().subscribe(share -> slider.setValue(share.doubleValue()));
        slider.valueProperty()
                .subscribe((before, now) -> {
                    if (now.doubleValue() != review.shareProperty().get()) {
                        actions.showMoment(now.doubleValue());
                    }
                });
        earlier.setId("earlier-step");
        earlier.getStyleClass().add(LessonStyles.HINT);
        List.of(back, again, earlier).forEach(each -> each.setMinWidth(USE_PREF_SIZE));
        getChildren().addAll(back, again, slider, earlier);
        for (Observable each :
                List.of(
                        model.languageProperty(),
                        model.phaseProperty(),
                        model.welcomeProperty(),
                        model.chapterProperty(),
                        model.stepProperty(),
                        model.questionProperty(),
                        model.lectureProperty(),
                        model.auto().stateProperty(),
                        model.diagnosis().hiddenProperty(),
                        review.earlierProperty(),
                        review.replayableProperty())) {
            each.addListener(changed -> arrange());
        }
        List.of(back, again).forEach(each -> each.setTooltip(new Tooltip()));
        arrange();
    }

    /// Leaves only *Back*, for a strip that shows no step.
    ReviewControls withoutReplay() {
        getChildren().setAll(back);
        return this;
    }

    /// @param isShown whether there is space for the slider and for the label *Earlier step*
    void showSlider(boolean isShown) {
        getChildren()
                .setAll(isShown ? List.of(back, again, slider, earlier) : List.of(back, again));
    }

    private void arrange() {
        back.setText("‹ " + say("Back"));
        back.getTooltip().setText(Command.STEP_BACK.withKey(Command.STEP_BACK.text()));
        again.setText(say("Show that again"));
        again.getTooltip().setText(Command.REPLAY_STEP.withKey(Command.REPLAY_STEP.text()));
        slider.setAccessibleText(say("The moment of this step"));
        earlier.setText(say("Earlier step"));
        Phase phase = model.phaseProperty().get();
        boolean isLesson = phase == Phase.RUNNING || phase == Phase.FINISHED;
        show(this, isLesson && model.welcomeProperty().get() == null);
        // The hidden controls keep their space, so that nothing moves under a click that pauses
        // Auto.
        setVisible(isManaged() && !model.auto().isPlaying());
        boolean isFirst = !model.hasStepBefore();
        if (isFirst) {
            releaseFocus(back);
        }
        back.setDisable(isFirst);
        boolean isReplayable = model.canReplayStep();
        show(again, isReplayable);
        show(slider, isReplayable);
        show(earlier, model.review().earlierProperty().get());
    }

    private void show(Node node, boolean shown) {
        if (!shown) {
            releaseFocus(node);
        }
        node.setVisible(shown);
        node.setManaged(shown);
    }

    private void releaseFocus(Node control) {
        if (getScene() != null && control.equals(getScene().getFocusOwner())) {
            text.requestFocus();
        }
    }
}
