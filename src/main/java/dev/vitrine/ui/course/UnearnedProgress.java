package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.ui.common.StudentWork;

import java.util.List;
import java.util.stream.IntStream;

/// Repairs the progress that version d68d7dee has stored. After a won puzzle, that version marked
/// the next lesson as done when it began. A lesson stays done unless the stored data proves
/// otherwise.
record UnearnedProgress(LessonList list) {

    /// Runs only once, so that it never changes progress that a later version has stored.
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

    /// Whether a lesson is wrongly marked as done. The rules:
    ///
    /// 1. A solved challenge has a stored solution. Vitrine's own course is exempt, because it is
    ///    older than that rule.
    /// 2. A finished lesson has reached its last chapter.
    /// 3. A finished lesson has no step to resume at, unless the student began it again. Then the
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
