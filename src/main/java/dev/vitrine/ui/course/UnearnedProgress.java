package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.model.Catalogue;
import dev.vitrine.ui.model.Catalogue.Entry;
import dev.vitrine.ui.model.Catalogue.Progress;

import java.util.List;
import java.util.stream.IntStream;

/// Corrects settings of the version d68d7dee. After a won puzzle, it stored the next lesson as done
/// when that lesson began. A lesson stays done unless the settings show that it was not.
record UnearnedProgress(LessonList list) {

    /// Does nothing the second time, so that it judges no progress of a later version.
    void correct(Catalogue all) {
        StudentWork work = list.work();
        if (work.isProgressChecked()) {
            return;
        }
        List<Entry> done =
                all.parts().stream()
                        .flatMap(part -> part.lessons().stream())
                        .filter(each -> work.progress(list.name(each.file())).done())
                        .toList();
        if (done.stream().anyMatch(Entry::isPuzzle)) {
            done.stream()
                    .filter(each -> !each.isPuzzle() && !each.isExercise())
                    .filter(this::isUnearned)
                    .forEach(each -> work.takeBackDone(list.name(each.file())));
        }
        work.setProgressChecked();
    }

    private boolean isUnearned(Entry entry) {
        try {
            return isUnearned(
                    list.library().read(entry.file()),
                    list.work().progress(list.name(entry.file())));
        } catch (LessonFileException _) {
            // Its card shows the error.
            return false;
        }
    }

    /// The cases:
    ///
    /// 1. A solved challenge has its solution. Only Vitrine's own course is older than that rule.
    /// 2. A finished lesson has reached its last chapter.
    /// 3. A finished lesson has no step to go on at, unless the student began it again. Then the
    ///    first run has left answers to the questions after that step.
    private boolean isUnearned(Lesson lesson, Progress stored) {
        if (lesson.isChallenge()) {
            return !list.library().courseId().isEmpty()
                    && list.work().solutions().stream()
                            .noneMatch(each -> each.lesson().equals(lesson.id()));
        }
        if (stored.chapter() == 0 || stored.chapter() < stored.chapters()) {
            return true;
        }
        if (stored.step() == 0) {
            return false;
        }
        List<String> laterQuestions =
                IntStream.range(stored.step(), lesson.steps())
                        .filter(i -> lesson.allSteps().get(i).question() != null)
                        .mapToObj(lesson.stepNumbers()::get)
                        .toList();
        return !laterQuestions.isEmpty()
                && list.work().answers().stream()
                        .noneMatch(each ->
                                each.lesson().equals(lesson.id())
                                        && laterQuestions.contains(each.step()));
    }
}
