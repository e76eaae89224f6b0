package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.LessonModel;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The position of a step in its lesson.
///
/// @param chapter from 1, like `step`
record StepPosition(int chapter, int step) {
    static final StepPosition FIRST = new StepPosition(1, 1);

    /// Returns the position after the last step.
    static StepPosition endOf(Lesson lesson) {
        return new StepPosition(lesson.chapters().size() + 1, 1);
    }

    /// Returns the position at which a student resumes. Progress from older versions has only the
    /// chapter.
    static StepPosition of(Progress progress, Lesson lesson) {
        if (progress.step() == 0) {
            return new StepPosition(progress.isUnderWay() ? progress.chapter() : 1, 1);
        }
        StepPosition position = endOf(lesson).previous(lesson);
        for (int step = lesson.steps(); step > progress.step(); step--) {
            position = position.previous(lesson);
        }
        return position;
    }

    /// The step that a model shows; empty before the first one, at the end, and in a challenge.
    static Optional<Step> shownIn(LessonModel model) {
        Lesson lesson = model.lessonProperty().get();
        int chapter = model.chapterProperty().get();
        int step = model.stepProperty().get();
        if (lesson == null || lesson.isChallenge() || chapter == 0 || step == 0) {
            return Optional.empty();
        }
        return lesson.chapters().stream()
                .skip(chapter - 1L)
                .limit(1)
                .flatMap(each -> each.steps().stream().skip(step - 1L))
                .findFirst();
    }

    /// Returns the stage's requirements for the step that a model shows. The last page keeps the
    /// last picture, and a challenge has the same requirements throughout.
    static Optional<StepNeeds> needsIn(LessonModel model) {
        Lesson lesson = model.lessonProperty().get();
        if (lesson != null && lesson.isChallenge() && lesson.hasReferences()) {
            return Optional.of(StepNeeds.ofChallenge(lesson));
        }
        if (lesson != null
                && !lesson.isChallenge()
                && model.phaseProperty().get() == LessonModel.Phase.FINISHED) {
            return Optional.of(StepNeeds.ofTrial(lesson).with(model.code().references()));
        }
        if (lesson == null || model.phaseProperty().get() != LessonModel.Phase.RUNNING) {
            return Optional.empty();
        }
        return shownIn(model)
                .map(_ ->
                        StepNeeds.of(
                                lesson,
                                model.chapterProperty().get() - 1,
                                model.stepProperty().get() - 1));
    }

    /// All steps before this one.
    List<Step> before(Lesson lesson) {
        List<Step> steps = new ArrayList<>();
        for (int i = 0; i < lesson.chapters().size() && i < chapter; i++) {
            List<Step> its = lesson.chapters().get(i).steps();
            steps.addAll(i < chapter - 1 ? its : its.subList(0, Math.min(step - 1, its.size())));
        }
        return steps;
    }

    /// Returns the position of the previous step; at the first step, that step itself.
    StepPosition previous(Lesson lesson) {
        if (step > 1) {
            return new StepPosition(chapter, step - 1);
        }
        if (chapter == 1) {
            return FIRST;
        }
        Chapter last = lesson.chapters().get(chapter - 2);
        return new StepPosition(chapter - 1, last.steps().size());
    }
}
