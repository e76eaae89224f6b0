package dev.vitrine.ui;

import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.lesson.LessonSidebar;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.model.LessonModel.Prompt;

/// Implements the keyboard commands for a lesson, in the lesson view and in the layout with all
/// panels. All methods are for the JavaFX thread.
record LessonKeyActions(
        LessonModel model,
        Lessons lessons,
        LessonLayout layout,
        LessonSidebar sidebar,
        CourseSwitch course,
        FullPage page,
        Lecture presenter)
        implements Keys.LessonActions {
    @Override
    public void lecture() {
        presenter.start();
    }

    @Override
    public boolean isSolvingPuzzle() {
        return model.puzzle().isSolving();
    }

    @Override
    public boolean isLecture() {
        return presenter.isOn();
    }

    @Override
    public boolean isLessonShown() {
        return layout.isShown();
    }

    @Override
    public boolean isCourseShown() {
        return course.isShown() || page.isShown();
    }

    @Override
    public void closeCourse() {
        course.hide();
    }

    @Override
    public boolean goOnInLesson() {
        if (layout.isShown()) {
            layout.goOn();
            return true;
        }
        boolean waits = model.promptProperty().get() != Prompt.NONE;
        if (waits) {
            lessons.continueLesson();
        }
        return waits;
    }

    @Override
    public boolean answer(int place) {
        if (layout.isShown() && (model.trial().isShown() || model.code().isShown())) {
            return layout.view().select(place);
        }
        ShownQuestion asked = model.questionProperty().get();
        if (asked == null || !asked.waits()) {
            return false;
        }
        if (layout.isShown()) {
            layout.view().select(place);
        } else {
            sidebar.answer(place);
        }
        return true;
    }

    @Override
    public void goBackInLesson() {
        lessons.goBack();
    }

    @Override
    public void showStepAgain() {
        lessons.review().showAgain();
    }
}
