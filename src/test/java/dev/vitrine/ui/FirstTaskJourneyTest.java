package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.PuzzleModel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.run.Session;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;

/// The last task of the first hour, by mouse.
@Tag("slow")
final class FirstTaskJourneyTest {
    @Test
    void goalStandsBesideFreePlayAndItsSentenceOpensTheGlossary() {
        try (OpenWindow open =
                OpenWindow.with(StartOptions.ofWelcome().onPort(0), PuzzleStudent.SHIPPED)) {
            open.click("#all-lessons");
            open.click("#lesson-first-task");
            LessonModel lesson = open.window().lesson();
            Await.until(
                    "the first goal", () -> lesson.narrationProperty().get().startsWith("Goal 1"));
            assertThat(Fx.on(() -> open.window().layout().isShown())).isFalse();
            assertThat(Fx.on(() -> open.enabled("#leave-lesson"))).isPresent();

            open.click("#news #term-PARTITION");
            Await.until("the entry", () -> open.enabled("#entry #word-PARTITION").isPresent());
        }
    }

    @Test
    void successComesAfterItsPhasesAndFreePlayKeepsTheCluster(@TempDir Path folder)
            throws IOException {
        try (OpenWindow open =
                OpenWindow.with(
                        StartOptions.ofWelcome().onPort(0), QuickCourse.in(folder, "task"))) {
            open.click("#all-lessons");
            open.click("#lesson-task");
            LessonModel lesson = open.window().lesson();
            Await.until("the goal", () -> lesson.promptProperty().get() == Prompt.TURN);
            Session session = open.session();
            CompletableFuture<Integer> leaderAtSuccess = new CompletableFuture<>();
            Fx.on(() ->
                    lesson.explanationProperty()
                            .subscribe((_, _) ->
                                    leaderAtSuccess.complete(
                                            open.window()
                                                    .model()
                                                    .moment()
                                                    .partition("orders", 0)
                                                    .leader())));

            session.apply(Fault.parse("kill 2"));

            Await.until("the success", leaderAtSuccess::isDone);
            assertThat(leaderAtSuccess).isCompletedWithValue(3);
            open.click("#lesson #main-button");
            Await.until("the end", () -> lesson.phaseProperty().get() == Phase.FINISHED);
            open.click("#leave-lesson");
            Await.until(
                    "the answer to the click",
                    () ->
                            lesson.phaseProperty().get() == Phase.IDLE
                                    || open.has("#discard-cluster"));
            assertThat(Fx.on(() -> open.window().mode())).isEqualTo(new Mode.FreePlay());
            assertThat(open.session()).isSameAs(session);
            assertThat(session.plan().orElseThrow().actions())
                    .as("the clients of the saved cluster")
                    .extracting(Action::startedClient)
                    .containsExactly("shop");

            open.click("#all-lessons");
            open.click("#lesson-task");
            open.agreeToDiscard();
        }
    }

    @Test
    void puzzleThatWasWonGoesOnWithItsPrevention(@TempDir Path folder) throws IOException {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.work().progress("puzzle-1", Progress.GOAL_REACHED);
        try (OpenWindow open =
                OpenWindow.with(
                        StartOptions.ofWelcome().onPort(0), preferences, QuickCourse.in(folder))) {
            open.click("#all-lessons");

            open.startFromCourse("puzzle-1");

            PuzzleModel puzzle = open.window().lesson().puzzle();
            Await.until("the puzzle", puzzle::isShown);
            assertThat(Fx.on(puzzle::isPreventing)).isTrue();
        }
    }
}
