package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.course.LessonPlay;
import dev.vitrine.ui.course.Pacing;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;

/// How a lesson in the window keeps its texts and its picture together.
final class LessonPlayTest {
    private final List<String> calls = new ArrayList<>();

    private final class NotedPacing implements Pacing {
        @Override
        public void awaitPicture() {
            calls.add("the picture catches up");
        }

        @Override
        public void beginWait(boolean runsOn) {
            calls.add(runsOn ? "time runs" : "time stops");
        }

        @Override
        public void endWait() {
            calls.add("time runs");
        }

        @Override
        public void followNextRecord() {}
    }

    @Test
    void timeStopsBeforeThePictureCatchesUpWithTheValuesOfAnExplanation()
            throws InterruptedException {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Lesson lesson = library.read(library.find("kill-the-leader").orElseThrow());
        LessonModel model = new LessonModel();
        LessonPlay play =
                new LessonPlay(
                        lesson,
                        model,
                        () -> Snapshot.EMPTY,
                        Runnable::run,
                        _ -> {},
                        new NotedPacing());
        model.promptProperty()
                .subscribe((before, now) -> {
                    if (now == LessonModel.Prompt.CONTINUE) {
                        play.continueLesson();
                    }
                });
        beginAStepWithValues(lesson, play);

        play.onExplanation("The lag is 35.");
        play.awaitContinue();

        assertThat(calls).startsWith("time stops", "the picture catches up");
        assertThat(model.explanationProperty().get()).isEqualTo("The lag is 35.");
    }

    @Test
    void verdictAppearsTogetherWithItsExplanation() {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Lesson lesson = library.read(library.find("kill-the-leader").orElseThrow());
        LessonModel model = new LessonModel();
        List<Runnable> changes = new ArrayList<>();
        LessonPlay play =
                new LessonPlay(
                        lesson, model, () -> Snapshot.EMPTY, changes::add, _ -> {}, Pacing.NONE);
        Lesson.Step step = lesson.chapters().getFirst().steps().get(2);
        Question question = Objects.requireNonNull(step.question());
        play.onStep("1.3", step);
        play.show(() -> play.ask(question));

        play.onVerdict(new AnswerResult(question, OptionalLong.empty(), 3, "3"));
        play.onExplanation("All three.");

        for (Runnable change : changes) {
            change.run();
            ShownQuestion asked = model.questionProperty().get();
            assertThat(asked != null && asked.right() != null)
                    .isEqualTo(!model.explanationProperty().get().isEmpty());
        }
        assertThat(model.explanationProperty().get()).isEqualTo("All three.");
    }

    @Test
    void aPinAppearsTogetherWithItsExplanation() {
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        Lesson lesson = library.read(library.find("why-kafka").orElseThrow());
        LessonModel model = new LessonModel();
        LessonPlay play =
                new LessonPlay(
                        lesson, model, () -> Snapshot.EMPTY, Runnable::run, _ -> {}, Pacing.NONE);
        Lesson.Step step = lesson.chapters().getFirst().steps().get(2);
        play.onStep("1.3", step);

        play.onReferences(step.guidance().references());
        assertThat(model.references().allProperty().get())
                .isNotEmpty()
                .noneMatch(each -> each.sign() == Sign.PIN);

        play.onExplanation(step.explanation());
        assertThat(model.references().allProperty().get())
                .anyMatch(each -> each.sign() == Sign.PIN);
    }

    private static void beginAStepWithValues(Lesson lesson, LessonPlay play) {
        for (int chapter = 1; chapter <= lesson.chapters().size(); chapter++) {
            List<Lesson.Step> steps = lesson.chapters().get(chapter - 1).steps();
            for (Lesson.Step step : steps) {
                if (step.explanation().contains("{") && !step.guidance().running()) {
                    play.onStep(chapter + "." + (steps.indexOf(step) + 1), step);
                    return;
                }
            }
        }
        throw new AssertionError("no explanation has values");
    }
}
