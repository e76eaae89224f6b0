package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Check;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.presenter.LessonModel.Verdict;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.Parent;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A student takes lessons in the window, answers their questions and goes on to their ends.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LessonInWindowTest {
    /// A lesson's steps, with room; more means that it goes round in circles.
    private static final int TURNS_MAX = 100;

    @Test
    void aLessonIsPlayedToItsEndAndItsFactsHold() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.startLesson("kill-the-leader");
            playToItsEnd(open);
            String next = Fx.on(() -> ((Labeled) open.node("#start-next")).getText());
            assertThat(next).isEqualTo("Next: Three partitions on three brokers");
            open.click("#leave-lesson");
            Await.until(
                    "free play again",
                    () ->
                            open.window().session() != null
                                    && open.window().session().player().isEmpty());
        }
    }

    @Test
    void aBrokerOnTheStageIsAnAnswerAndTheLastStepHasSomethingToTry() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.startLesson("stale-metadata");
            playToItsEnd(open);
            assertThat(Fx.on(() -> proposals(open)))
                    .singleElement()
                    .asString()
                    .contains("Restart broker 2 and send one more order");
        }
    }

    @Test
    void aStepOpensThePanelThatShowsItBest(@TempDir Path folder) throws IOException {
        Path file =
                Files.writeString(
                        folder.resolve("votes.json"),
                        """
                        { "title": "Votes", "summary": "The controllers vote.",
                          "topology": { "brokers": 3 },
                          "chapters": [{ "title": "Votes", "steps": [
                            { "narrate": "Three brokers run." },
                            { "narrate": "They have voted.", "look": { "tab": "quorum" } }] }] }
                        """);
        StartOptions options = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        try (OpenWindow open = OpenWindow.with(options, library)) {
            Await.until(
                    "the first step",
                    () ->
                            isStudentsTurn(open.window().lesson())
                                    && open.window().lesson().stepProperty().get() == 1);
            assertThat(Fx.on(() -> open.has("#side-panel"))).isFalse();
            Fx.on(() -> {
                open.window().lessons().goTo(1, 2);
                return true;
            });
            Await.until(
                    "the votes beside the stage",
                    () -> !open.side().rows("Votes, newest first").isEmpty());
            assertThat(Fx.on(open.window().layout()::isShown)).isTrue();
        }
    }

    private static void playToItsEnd(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        List<Check> seen = new ArrayList<>();
        Phase phase = Phase.RUNNING;
        for (int turn = 0; turn < TURNS_MAX && phase == Phase.RUNNING; turn++) {
            Await.until("it is the student's turn", () -> isStudentsTurn(lesson));
            phase = Fx.on(() -> lesson.phaseProperty().get());
            if (phase != Phase.RUNNING) {
                break;
            }
            ShownQuestion asked = Fx.on(() -> lesson.questionProperty().get());
            if (asked != null && asked.waits()) {
                answer(open, asked);
            } else {
                if (Fx.on(() -> lesson.promptProperty().get()) == Prompt.CONTINUE) {
                    seen.addAll(Fx.on(() -> List.copyOf(lesson.checks())));
                }
                open.click("#main-button");
            }
        }
        assertThat(phase)
                .as(Fx.on(() -> lesson.narrationProperty().get()))
                .isEqualTo(Phase.FINISHED);
        assertThat(seen).isNotEmpty();
        assertThat(seen).extracting(Check::verdict).containsOnly(Verdict.HOLDS);
    }

    private static boolean isStudentsTurn(LessonModel lesson) {
        ShownQuestion question = lesson.questionProperty().get();
        return (question != null && question.waits())
                || lesson.promptProperty().get() != Prompt.NONE
                || lesson.phaseProperty().get() != Phase.RUNNING;
    }

    /// The texts below the heading "Try this".
    private static List<String> proposals(OpenWindow open) {
        Parent column =
                open.node("#lesson #ending").lookupAll(".v-try-heading").stream()
                        .filter(each -> ((Labeled) each).getText().equals("Try this"))
                        .findFirst()
                        .orElseThrow()
                        .getParent();
        return column.getChildrenUnmodifiable().stream()
                .map(part -> part instanceof Labeled text ? text.getText() : "")
                .dropWhile(text -> !text.equals("Try this"))
                .skip(1)
                .toList();
    }

    /// With a click on the stage where that is one, else with the first choice, or with 5.
    private static void answer(OpenWindow open, ShownQuestion asked) {
        if (asked.choices().isEmpty()) {
            Fx.on(() -> {
                ((TextField) open.node("#number")).setText("5");
                return true;
            });
            open.click("#main-button");
            return;
        }
        Choice last = asked.choices().getLast();
        if (last.subject() instanceof Subject.OfNode(int broker)) {
            looksAtIt(open, last.subject());
            open.clickBroker(broker);
            Await.until(
                    "the click is the answer",
                    () ->
                            Objects.equals(
                                    Objects.requireNonNull(
                                                    open.window().lesson().questionProperty().get())
                                            .given(),
                                    last.value()));
        } else {
            open.click("#answer-1");
        }
    }

    /// As a key or a line of what happened does it: whoever looks for the answer has not given one.
    private static void looksAtIt(OpenWindow open, Subject thing) {
        boolean waits =
                Fx.on(() -> {
                    open.window().model().selectionProperty().set(thing);
                    ShownQuestion asked = open.window().lesson().questionProperty().get();
                    return asked != null && asked.waits();
                });
        assertThat(waits).isTrue();
    }
}
