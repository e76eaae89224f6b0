package dev.vitrine.ui.effect;

import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.TitlePages;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.frame.Overlays;
import dev.vitrine.ui.lecture.Lecture;

import javafx.beans.property.BooleanProperty;
import javafx.scene.Node;

/// Implements the speaker's commands during a lecture.
public record LectureRoom(
        LessonModel model,
        Lessons lessons,
        LessonLayout layout,
        Overlays overlays,
        Appearance appearance,
        Notifications notifications)
        implements Lecture.Room {
    @Override
    public void goOn() {
        if (model.titles().isShown()) {
            model.titles().goOn();
        } else if (!layout.goToPhase(1)) {
            press();
        }
    }

    private void press() {
        boolean isLastPage =
                model.phaseProperty().get() == Phase.FINISHED
                        && model.challenge().challenge() == null
                        && !model.trial().isShown()
                        && !model.code().isShown();
        if (!isLastPage) {
            layout.view().press();
        } else if (model.isTalk()) {
            model.titles().showEnd();
        } else {
            lessons.startNext();
        }
    }

    @Override
    public void goBack() {
        TitlePages titles = model.titles();
        // The phases and the vote of a step come after the title of its chapter.
        boolean returnsToVote = model.isAfterVote() && !model.review().earlierProperty().get();
        boolean hasMoved =
                titles.isShown()
                        ? titles.goBack()
                        : layout.goToPhase(-1) || (!returnsToVote && titles.goBack());
        if (!hasMoved) {
            lessons.goBack();
            // A replay up to the previous step starts the lesson again, but needs no title.
            titles.hide();
        }
    }

    @Override
    public void showAgain() {
        if (!model.titles().isShown()) {
            lessons.review().showAgain();
        }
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
    public boolean closeSheet() {
        return overlays.hide() || layout.view().glossary().hide();
    }

    @Override
    public void tell(String sentence) {
        notifications.info(sentence);
    }
}
