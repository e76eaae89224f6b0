package dev.vitrine.ui;

import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Phase;

import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;

/// Implements the speaker's commands during a lecture.
record LectureRoom(
        LessonModel model,
        Lessons lessons,
        LessonLayout layout,
        Overlays overlays,
        Appearance appearance,
        Notifications notifications)
        implements Lecture.Room {
    @Override
    public void goOn() {
        if (layout.goToPhase(1)) {
            return;
        }
        boolean isChallenge = model.challenge().challenge() != null;
        if (model.phaseProperty().get() == Phase.FINISHED
                && !isChallenge
                && !model.trial().isShown()
                && !model.code().isShown()) {
            lessons.startNext();
        } else {
            layout.view().press();
        }
    }

    @Override
    public void goBack() {
        if (!layout.goToPhase(-1)) {
            lessons.goBack();
        }
    }

    @Override
    public void showAgain() {
        lessons.review().showAgain();
    }

    @Override
    public void vote(int digit) {
        layout.view().vote(digit);
    }

    @Override
    public void takeBackVote() {
        layout.view().takeBackVote();
    }

    @Override
    public BooleanProperty frozenProperty() {
        return layout.frozenProperty();
    }

    @Override
    public BooleanProperty titleShownProperty() {
        return layout.view().titleShownProperty();
    }

    @Override
    public void begin(String keys) {
        layout.open();
        layout.view().setHelp(keys);
        arrange(true);
    }

    @Override
    public void end() {
        layout.view().setHelp("");
        arrange(false);
    }

    private void arrange(boolean isLecture) {
        overlays.setLecture(isLecture);
        appearance.setLecture(isLecture);
        layout.view().focusText();
    }

    @Override
    public Node lesson() {
        return layout.view();
    }

    @Override
    public void toggleKeys() {
        overlays.toggleKeys();
    }

    @Override
    public boolean closeSheet() {
        return overlays.hide() || layout.view().glossary().hide();
    }

    @Override
    public void tell(String sentence) {
        notifications.info(sentence);
    }
}
