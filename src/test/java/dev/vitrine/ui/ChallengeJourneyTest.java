package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.ui.course.ProgressEvent;

import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;

/// A student takes a challenge: tries what is not allowed, fails, takes a hint, changes a setting,
/// passes, and saves the run.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ChallengeJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @Test
    void studentFailsTakesAHintAndSolvesTheChallenge(@TempDir Path folder) {
        Path file = LESSONS.find("challenge-lost-payments").orElseThrow();
        try (OpenWindow open = OpenWindow.withLesson("challenge-lost-payments", LESSONS)) {
            ChallengeModel challenge = open.window().lesson().challenge();
            awaitState(challenge, State.CHANGING);

            Await.until(
                    "the broker's button",
                    () -> open.window().layout().stage().drawing().element("kill-1") != null);
            open.click(open.window().layout().stage(), "kill-1");
            Await.until("the refusal", () -> said(open).startsWith("This challenge does not"));
            assertThat(said(open)).contains("shop: acks; payments: min.insync.replicas");

            open.click("#hint");
            assertThat(text(open, "#hint-text")).startsWith("Hint 1 of 3: Which brokers had");

            open.robot.type(KeyCode.SPACE);
            Await.until(
                    "the test's first sentence", () -> !challenge.eventProperty().get().isEmpty());
            assertThat(Fx.on(() -> open.has("#about-test"))).isFalse();
            awaitState(challenge, State.FAILED);
            assertThat(text(open, "#found-1-3-1"))
                    .isEqualTo(
                            "2 of 5 payments are lost: the leader died before a follower had"
                                    + " them.");
            assertThat(text(open, "#test-verdict")).isEqualTo("✗ Test failed");
            assertThat(Fx.on(() -> open.window().lesson().shownReferences()))
                    .extracting(Reference::address)
                    .containsExactly("lost");
            assertThat(isDone(open, file)).isFalse();

            choose(open, "#change-shop-acks", "all");
            Await.until("the change", () -> "all".equals(values(challenge).get("shop acks")));
            open.click("#main-button");
            awaitState(challenge, State.PASSED);
            assertThat(text(open, "#test-verdict")).isEqualTo("✓ Test passed");
            assertThat(Fx.on(() -> open.has("#challenge-strip #learnt"))).isTrue();
            assertThat(isDone(open, file)).isTrue();

            Path run = folder.resolve("solved.vitrine");
            open.means(run);
            open.click("#second-button");
            Await.until("the saved run", () -> said(open).equals("Saved: " + run));
            try (Recording saved = RecordingFile.open(run)) {
                assertThat(saved.title()).startsWith("Solved: No payment is lost (shop acks = all");
            }

            handIn(open, folder.resolve("answers.json"));
        }
    }

    /// The student hands in the solution and the result of an exercise, and makes room.
    private static void handIn(OpenWindow open, Path file) {
        Path exercise = LESSONS.exercises().files().getFirst();
        Fx.on(() -> {
            open.window()
                    .progress()
                    .store(
                            new ProgressEvent(
                                    exercise, LESSONS.read(exercise), new ProgressEvent.Tested(1)));
            return true;
        });
        open.click("#all-lessons");
        open.click("#hand-in");
        open.click("#course #other-student");
        assertThat(text(open, "#course #saved-answers")).contains("is not saved");
        open.click("#course #keep-answers");
        open.means(file);
        Fx.on(() -> {
            ((TextField) open.node("#course #student-name")).setText("Zoë");
            return true;
        });
        open.click("#course #save-answers");

        AnswerSheet sheet = AnswerSheet.read(file);
        assertThat(sheet.name()).isEqualTo("Zoë");
        assertThat(sheet.challenges())
                .containsExactly(
                        new AnswerSheet.Solution(
                                "challenge-lost-payments",
                                Map.of("shop acks", "all", "payments min.insync.replicas", "1")));
        assertThat(sheet.exercises())
                .containsExactly(new AnswerSheet.Tests(Catalogue.idOf(exercise), 1, 2));

        open.click("#course #other-student");
        assertThat(text(open, "#course #saved-answers")).contains("Saved files stay.");
        open.click("#course #delete-answers");
        assertThat(Fx.on(() -> open.window().progress().sheet().isEmpty())).isTrue();
    }

    private static void awaitState(ChallengeModel challenge, State state) {
        Await.until(state.toString(), () -> challenge.stateProperty().get() == state);
    }

    private static Map<String, String> values(ChallengeModel challenge) {
        return challenge.valuesProperty().get();
    }

    private static void choose(OpenWindow open, String id, String value) {
        Fx.on(() -> {
            @SuppressWarnings("unchecked")
            ComboBox<String> choice = (ComboBox<String>) open.node(id);
            assertThat(choice.isDisabled()).isFalse();
            choice.setValue(value);
            return true;
        });
    }

    private static String said(OpenWindow open) {
        return open.window().notifications().shown();
    }

    private static String text(OpenWindow open, String id) {
        return Fx.on(() -> ((Labeled) open.node(id)).getText());
    }

    private static boolean isDone(OpenWindow open, Path file) {
        return Fx.on(() -> {
            Catalogue all =
                    Objects.requireNonNull(open.window().lessonList().catalogueProperty().get());
            return all.find(Catalogue.idOf(file)).orElseThrow().progress().done();
        });
    }
}
