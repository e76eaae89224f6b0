package dev.vitrine.ui.course;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.Catalogue.Entry;
import dev.vitrine.presenter.Catalogue.Part;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.ui.common.StudentWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.ProgressEvent.Answered;
import dev.vitrine.ui.course.ProgressEvent.Finished;
import dev.vitrine.ui.course.ProgressEvent.GoalReached;
import dev.vitrine.ui.course.ProgressEvent.Judged;
import dev.vitrine.ui.course.ProgressEvent.Solved;
import dev.vitrine.ui.course.ProgressEvent.StepReached;
import dev.vitrine.ui.course.ProgressEvent.Tested;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Stores the student's achievements, and collects them for the teacher. It reads only
/// [ProgressEvent]s, never the state of the window. All methods are for the JavaFX thread.
public final class StudentProgress {

    private final LessonList list;
    private final WindowPreferences preferences;

    /// The student's answers since the lesson last started. The last page counts these.
    private final List<AnswerSheet.Entry> answersOfRun = new ArrayList<>();

    /// The newest progress event since the lesson last started; null before the first step.
    private @Nullable ProgressEvent reached;

    public StudentProgress(LessonList list, WindowPreferences preferences) {
        this.list = list;
        this.preferences = preferences;
    }

    public void store(ProgressEvent event) {
        StudentWork work = list.work();
        Lesson lesson = event.lesson();
        String name = list.name(event.file());
        int chapters = lesson.chapters().size();
        switch (event.achievement()) {
            case Answered(AnswerSheet.Entry answer) -> {
                work.answer(answer);
                answersOfRun.add(answer);
                return;
            }
            case Judged(String step, AnswerResult result) -> {
                UnaryOperator<AnswerSheet.Entry> judge =
                        answer -> Predictions.withVerdict(answer, lesson, step, result);
                work.judge(lesson.id(), step, judge);
                answersOfRun.replaceAll(judge);
                return;
            }
            case StepReached(int chapter, int step) -> {
                int before = new StepPosition(chapter, step).before(lesson).size();
                work.step(name, before + 1, lesson.steps());
                work.progress(name, new Progress(chapter, chapters, false));
            }
            case GoalReached() -> work.progress(name, Progress.GOAL_REACHED);
            case Finished() -> finish(name, lesson);
            case Solved(Map<String, String> settings) -> {
                finish(name, lesson);
                // The challenge after a puzzle has no file, so no teacher can check its solution.
                if (lesson.isChallenge()) {
                    work.solution(new AnswerSheet.Solution(Catalogue.idOf(event.file()), settings));
                }
            }
            case Tested(int passed) ->
                    work.progress(name, new Progress(passed, chapters, passed == chapters));
        }
        reached = event;
        list.showProgress(event.file());
    }

    /// Stores the lesson as done. A puzzle or a challenge is stored with 0 chapters, because the
    /// student sees none.
    private void finish(String name, Lesson lesson) {
        int chapters = lesson.isPuzzle() || lesson.isChallenge() ? 0 : lesson.chapters().size();
        list.work().step(name, 0, lesson.steps());
        list.work().progress(name, new Progress(chapters, chapters, true));
    }

    /// Call it when a lesson starts, perhaps at a later step.
    ///
    /// @return the answers to the questions before that step: first from the previous run, then
    ///   from the stored answers
    List<AnswerSheet.Entry> beginRun(Lesson lesson, StepPosition first) {
        List<String> skipped = lesson.stepNumbers().subList(0, first.before(lesson).size());
        Predicate<AnswerSheet.Entry> isSkipped =
                each -> each.lesson().equals(lesson.id()) && skipped.contains(each.step());
        answersOfRun.removeIf(isSkipped.negate());
        reached = null;
        return Stream.concat(answersOfRun.stream(), firstAnswers().stream().filter(isSkipped))
                .toList();
    }

    /// The first answer to each question of all lessons.
    public List<AnswerSheet.Entry> firstAnswers() {
        return list.work().answers();
    }

    /// Returns the student's answer sheet, without a name and a date.
    public AnswerSheet sheet() {
        List<String> finished = new ArrayList<>();
        List<AnswerSheet.Tests> exercises = new ArrayList<>();
        Catalogue all = list.catalogueProperty().get();
        for (Part part : all == null ? List.<Part>of() : all.parts()) {
            for (Entry each : part.lessons()) {
                Progress kept = list.work().progress(list.name(each.file()));
                if (each.isExercise() && kept.chapters() > 0) {
                    int passed = Math.min(kept.chapter(), kept.chapters());
                    exercises.add(new AnswerSheet.Tests(each.id(), passed, kept.chapters()));
                } else if (kept.done() || (each.isPuzzle() && kept.isUnderWay())) {
                    finished.add(each.id());
                }
            }
        }
        return new AnswerSheet(
                "",
                list.library().courseId(),
                null,
                firstAnswers(),
                finished,
                list.work().solutions(),
                exercises);
    }

    /// Deletes the stored answers, solutions and progress, because another student uses the
    /// computer.
    ///
    /// @param keepsRun whether the work since the lesson last started is the new student's
    void forget(boolean keepsRun) {
        list.work().forget();
        preferences.forgetCommands();
        list.list();
        if (keepsRun) {
            Optional.ofNullable(reached).ifPresent(this::store);
            answersOfRun.forEach(list.work()::answer);
        }
    }
}
