package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;

import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.Objects;
import java.util.stream.Stream;

/// Students take the first lessons of the course in the lesson view, with the mouse on the stage
/// and with keys alone.
final class FirstLessonsJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @Test
    void studentGoesOneStepBackAndReadsWithAScreenReader() {
        try (OpenWindow open = OpenWindow.withLesson("first-record", LESSONS)) {
            LessonModel lesson = open.window().lesson();
            LessonStudent student = new LessonStudent(open, false);
            Await.until("the first step", student::waits);
            String first = Fx.on(() -> lesson.narrationProperty().get());
            student.doOneThing();
            Await.until("the second step", () -> isAt(lesson, 2) && student.waits());
            String second = Fx.on(() -> lesson.narrationProperty().get());
            assertThat(Fx.on(() -> open.window().scene().getFocusOwner().getAccessibleText()))
                    .startsWith(second)
                    .endsWith("Show me: Space.");

            open.robot.type(KeyCode.BACK_SPACE);
            Await.until(
                    "the first step again",
                    () -> isAt(lesson, 1) && lesson.narrationProperty().get().equals(first));
        }
    }

    @ParameterizedTest(name = "with the mouse: {0}")
    @ValueSource(booleans = {true, false})
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void studentDoesEverythingTwice(boolean acts) {
        try (OpenWindow open = openFirstLesson()) {
            Phase phase = new LessonStudent(open, acts).twice().playToItsEnd();

            assertFinished(open, phase);
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void studentDoesEverythingEarly() {
        try (OpenWindow open = openFirstLesson()) {
            Await.until("the lesson", () -> open.window().session() != null);
            LessonStudent student =
                    new LessonStudent(open, true)
                            .early(open.session().player().orElseThrow().lesson());
            Phase phase = student.playToItsEnd();

            assertFinished(open, phase);
            assertThat(student.notDone()).isZero();
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void firstStepExplainsItsMarksAndTheChecksCoverNoCard() {
        try (OpenWindow open = openFirstLesson()) {
            Await.until(
                    "the hint",
                    () -> text(open, "#about-marks").startsWith("Point at a coloured phrase"));
            open.click("#show-checks");
            Await.until(
                    "the checks",
                    () ->
                            open.has("#lesson-view #checks")
                                    && open.node("#lesson-view #checks").isVisible());
            Await.until(
                    "room beside the stage",
                    () -> {
                        Node checks = open.node("#lesson-view #checks");
                        Node stage = open.window().layout().stage();
                        return checks.localToScene(0, 0).getX()
                                >= stage.localToScene(stage.getLayoutBounds()).getMaxX() - 1;
                    });
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void sentenceIsShownAgainAfterARepair() {
        try (OpenWindow open = openFirstLesson()) {
            LessonModel lesson = open.window().lesson();
            LessonStudent student = new LessonStudent(open, true);
            while (!isAt(lesson, 3)) {
                Await.until("the student's turn", student::waits);
                student.doOneThing();
            }
            Await.until("the question", student::waits);
            String sentence = Fx.on(() -> lesson.narrationProperty().get());
            open.click(open.window().layout().stage(), "kill-1");
            Await.until(
                    "a dead broker",
                    () -> open.window().layout().stage().drawing().element("restart-1") != null);
            student.doOneThing();
            Await.until("the broker is missed", () -> text(open, "#missing").contains("Broker 1"));
            assertThat(Fx.on(() -> ((Button) open.node("#lesson-strip #main-button")).getText()))
                    .isEqualTo("Put that right");

            open.robot.type(KeyCode.SPACE);
            Await.until("the sentence again", () -> text(open, "#sentence").equals(sentence));
            assertFinished(open, student.playToItsEnd());
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void clickOnAValueOfTheOutputAnswers() {
        try (OpenWindow open = OpenWindow.withLesson("kafka-commands", LESSONS)) {
            LessonModel lesson = open.window().lesson();
            LessonStudent student = new LessonStudent(open, false);
            Await.until("the first step", student::waits);
            student.doOneThing();
            Await.until("the output", () -> student.waits() && isShown(open, ".v-terminal-lit"));
            student.doOneThing();
            Await.until("the question", () -> isAt(lesson, 2) && student.waits());

            // The first value on offer is the leader of the other partition: the second choice.
            open.click(".v-terminal-offered");
            Await.until("the choice", () -> Objects.equals(lesson.selectedProperty().get(), 1L));
            open.robot.type(KeyCode.SPACE);

            Await.until(
                    "both marks",
                    () -> isShown(open, ".v-terminal-wrong") && isShown(open, ".v-terminal-right"));
        }
    }

    private static boolean isShown(OpenWindow open, String css) {
        return open.window().scene().lookup(css) != null;
    }

    private static OpenWindow openFirstLesson() {
        return OpenWindow.withLesson("first-record", LESSONS);
    }

    private static String text(OpenWindow open, String id) {
        return open.window().scene().lookup(id) instanceof Labeled labeled
                ? Objects.requireNonNull(labeled.getText())
                : "";
    }

    /// Every fact of the lesson holds, whatever the student did.
    private static void assertFinished(OpenWindow open, Phase phase) {
        String narration = Fx.on(() -> open.window().lesson().narrationProperty().get());
        assertThat(phase).as(narration).isEqualTo(Phase.FINISHED);
        assertThat(narration).containsPattern("^End of the lesson. (All \\d+ facts|The fact) held");
    }

    private static boolean isAt(LessonModel lesson, int step) {
        return lesson.chapterProperty().get() == 1 && lesson.stepProperty().get() == step;
    }

    /// The first six lessons with the mouse and with keys, and three with unusual turns: a column
    /// full of consumers, a setting that restarts all brokers, and a picture that replaces the
    /// stage. `-Dlessons=epochs,racks` selects others, and `-Dlessons=all` plays every lesson with
    /// the mouse.
    static Stream<Arguments> lessons() {
        String wanted = System.getProperty("lessons", "");
        if (wanted.isEmpty() && !Sweep.isWhole()) {
            return Stream.of(Arguments.of("kill-the-leader", true));
        }
        if (wanted.isEmpty()) {
            return Stream.concat(
                    inBothWays(
                            "first-record,same-key,four-cooks,commit-before-or-after,kill-the-leader,what-kafka-deletes"),
                    Stream.of(
                            Arguments.of("test-first-steps", true),
                            Arguments.of("mistyped-topic", true),
                            Arguments.of("rebalance", true)));
        }
        if (wanted.equals("all")) {
            return LESSONS.files().stream()
                    .map(LESSONS::read)
                    .filter(lesson -> !lesson.isChallenge())
                    // In the window, a puzzle has no steps.
                    .filter(lesson -> !lesson.isPuzzle())
                    .map(lesson -> Arguments.of(lesson.id(), true));
        }
        return inBothWays(wanted);
    }

    private static Stream<Arguments> inBothWays(String lessons) {
        return Stream.of(lessons.split(","))
                .flatMap(id -> Stream.of(Arguments.of(id, true), Arguments.of(id, false)));
    }

    @ParameterizedTest(name = "{0}, with the student''s actions on the stage: {1}")
    @MethodSource("lessons")
    @Tag("slow")
    void lessonIsPlayedToItsEnd(String id, boolean acts) {
        Path file = LESSONS.find(id).orElseThrow();
        try (OpenWindow open = OpenWindow.withLesson(id, LESSONS)) {
            Phase phase = new LessonStudent(open, acts).playToItsEnd();
            assertFinished(open, phase);
            Ending ending =
                    Objects.requireNonNull(
                            Fx.on(() -> open.window().lesson().endingProperty().get()));
            assertThat(ending.terms()).hasSameSizeAs(LESSONS.read(file).introduces());
            assertThat(ending.asked()).isPositive();
        }
    }
}
