package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.presenter.AutoModel.State;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.AutoPlay;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.glossary.LinkedText;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;

/// *Auto* and a student take turns in one window.
@Tag("slow")
final class AutoAndStudentTest {
    /// No wait of *Auto* ends during a test.
    private static final double NEVER = 1_000;

    private static final Pattern REQUEST =
            Pattern.compile("(?i)\\b(press|click|type a|space|continue|show me|choose)\\b");

    @TempDir private Path folder;
    private LessonLibrary library;
    private OpenWindow open;
    private LessonModel model;

    @AfterEach
    void close() {
        open.close();
    }

    private void open(String id, double pace, String... shipped) throws IOException {
        library = QuickCourse.in(folder, shipped);
        WindowPreferences preferences = WindowPreferences.none();
        preferences.motion(Motion.REDUCED);
        open =
                OpenWindow.with(
                        StartOptions.ofLesson(file(id), null, 1, "en").onPort(0),
                        preferences,
                        library);
        model = open.window().lesson();
        setPace(pace);
    }

    private Path file(String id) {
        return library.find(id).orElseThrow();
    }

    private void run(Runnable action) {
        Fx.on(Executors.callable(action));
    }

    private void setPace(double pace) {
        run(() -> open.window().autoPlay().setPace(pace));
    }

    private void awaitAuto(State state) {
        Await.until("Auto is " + state, () -> model.auto().stateProperty().get() == state);
    }

    private void awaitText(String id, String text) {
        new PuzzleStudent(open).reads(id, text);
    }

    private AnswerSheet handIn() {
        return Fx.on(() -> open.window().progress().sheet());
    }

    private void pauseAtStep(int step) {
        run(() ->
                model.stepProperty()
                        .subscribe(now -> {
                            if (now.intValue() == step) {
                                model.auto().onInput();
                            }
                        }));
    }

    private void killBroker(int node) {
        awaitText("#puzzle-status", "moves left");
        open.click(open.window().layout().stage(), "kill-" + node);
    }

    private int moves() {
        return model.puzzle().stateProperty().get().history().size();
    }

    @Test
    void aTouchOfTheSwitchLeavesAllWorkToTheStudent() throws IOException {
        open("lesson-1", NEVER);
        open.click("#auto-play");
        awaitAuto(State.PLAYING);
        open.click("#auto-play");
        awaitAuto(State.OFF);

        new LessonStudent(open, false).playToItsEnd();

        assertThat(handIn().answers()).extracting(AnswerSheet.Entry::step).containsExactly("1.2");
        assertThat(handIn().finished()).containsExactly("lesson-1");
        assertThat(Fx.on(() -> open.has("#played-by-auto"))).isFalse();
    }

    @Test
    void theStepsAfterThoseOfAutoAreStored() throws IOException {
        open("lesson-1", 0);
        pauseAtStep(2);
        open.click("#auto-play");
        awaitAuto(State.PAUSED);
        awaitText("#auto-status", "Auto is paused");

        new LessonStudent(open, false).playToItsEnd();

        assertThat(handIn().answers()).extracting(AnswerSheet.Entry::step).containsExactly("1.2");
        assertThat(handIn().finished()).containsExactly("lesson-1");
        awaitText("#played-by-auto", "Auto has played 1 step.");
    }

    @Test
    void autoGivesTheSelectedAnswerAndDoesNotFinishForTheStudent() throws IOException {
        open("lesson-1", 0);
        run(() ->
                model.promptProperty()
                        .subscribe(prompt -> {
                            if (prompt == Prompt.CONTINUE && model.stepProperty().get() == 2) {
                                model.auto().onInput();
                            }
                        }));
        LessonStudent student = new LessonStudent(open, false);
        Await.until("the first prompt", student::waits);
        while (Fx.on(() -> model.questionProperty().get()) == null) {
            student.doOneThing();
            Await.until("the next prompt", student::waits);
        }
        open.click("#answer-1");
        open.click("#auto-play");
        awaitAuto(State.PAUSED);

        student.playToItsEnd();

        assertThat(handIn().answers())
                .extracting(AnswerSheet.Entry::answer)
                .containsExactly("Two.");
        assertThat(handIn().finished()).isEmpty();
        assertThat(Fx.on(() -> open.hadNotice("does not count as done"))).isTrue();
    }

    @Test
    void anAnswerWithoutAVerdictIsNotDroppedInSilence() throws IOException {
        open("lesson-1", NEVER);
        String wait = "\"wait\": [{ \"until\": \"acknowledged(shop) >= 2\" }]";
        String falseFact =
                ", \"expect\": [{ \"fact\": \"It is empty.\", \"now\": \"logEnd(orders-0) == 0\""
                        + " }]";
        Files.writeString(
                file("lesson-2"),
                Files.readString(file("lesson-2")).replace(wait, wait + falseFact));
        run(() -> open.window().lessons().start(file("lesson-2"), 1, 2));
        LessonStudent student = new LessonStudent(open, false);
        Await.until("the question", () -> model.questionProperty().get() != null);

        student.doOneThing();

        awaitText("#missing", "Your answer is stored");
        assertThat(handIn().answers()).singleElement().matches(each -> !each.isJudged());
    }

    @Test
    void autoAsksBeforeItDiscardsMoves() throws IOException {
        open("break-no-orders", NEVER, "break-no-orders");
        killBroker(1);
        Await.until("the move", () -> moves() == 1);

        open.click("#auto-play");
        awaitText("#discard-question", "Discard your moves?");
        open.click("#keep-cluster");
        awaitAuto(State.OFF);
        assertThat(Fx.on(this::moves)).isOne();

        open.click("#auto-play");
        open.click("#discard-cluster");
        awaitAuto(State.PLAYING);
        assertThat(Fx.on(this::moves)).isZero();
    }

    @Test
    void theKeyForUndoIsRefusedAfterTheWin() throws IOException {
        open("puzzle-1", NEVER);
        killBroker(3);
        awaitText("#puzzle-status", "Goal reached");

        open.robot.push(KeyCode.SHORTCUT, KeyCode.Z);

        Await.until("the refusal", () -> open.hadNotice("Time has stopped. For more moves"));
        assertThat(open.shown().node(3).isUp()).isFalse();
    }

    @Test
    void theKeyForBackDoesNotRestartAChallenge() throws IOException {
        open("challenge-1", NEVER);
        Await.until(
                "the settings",
                () -> model.challenge().stateProperty().get() == ChallengeModel.State.CHANGING);
        Session before = Fx.on(open::session);

        open.robot.type(KeyCode.BACK_SPACE);

        assertThat(Fx.on(() -> open.window().session())).isSameAs(before);
    }

    @Test
    void aLectureThatPlaysByItselfAsksForNoInput() throws IOException {
        open("why-kafka", NEVER, "why-kafka");
        open.click("#auto-play");
        open.robot.type(KeyCode.F5);
        Await.until("the lecture", () -> open.window().lecture().isOn());
        assertThat(Fx.on(model.auto()::isPlaying)).isTrue();
        open.robot.type(KeyCode.A);
        awaitAuto(State.OFF);
        setPace(0.01);
        open.robot.type(KeyCode.A);
        Set<String> texts = new TreeSet<>();

        Await.until(
                "the last page",
                () -> {
                    Optional.ofNullable(open.window().session())
                            .flatMap(Session::player)
                            .ifPresent(player -> player.setHurrying(true));
                    texts.addAll(shownTexts());
                    return model.phaseProperty().get() == Phase.FINISHED;
                });

        assertThat(texts).anyMatch(each -> each.startsWith("Think for"));
        assertThat(texts).noneMatch(REQUEST.asPredicate());
    }

    private List<String> shownTexts() {
        List<String> texts = new ArrayList<>();
        RandomInputs.shown(open.window().layout().view())
                .forEach(node -> {
                    switch (node) {
                        case LinkedText text -> texts.add(text.getText());
                        case Labeled label -> texts.add(Objects.toString(label.getText(), ""));
                        case TextInputControl field -> texts.add(field.getPromptText());
                        case DrawingView view ->
                                view.drawing().shapes().stream()
                                        .filter(Shape.Label.class::isInstance)
                                        .forEach(each -> texts.add(((Shape.Label) each).text()));
                        default -> {}
                    }
                });
        return texts;
    }

    @Test
    void aLoopResumesAlsoAfterAVisitorHasLeftTheLesson() throws IOException {
        open("lesson-1", NEVER);
        AutoPlay.Programme loop = new AutoPlay.Programme(List.of(file("lesson-1")), true);
        run(() -> open.window().autoPlay().start(loop));
        open.click("#all-lessons");
        open.click("#explore");
        awaitAuto(State.PAUSED);
        Await.until(
                "the countdown", () -> model.auto().statusProperty().get().contains("resumes in"));

        setPace(0);
        open.robot.type(KeyCode.SHIFT);

        Await.until("the last page", () -> model.phaseProperty().get() == Phase.FINISHED);
        assertThat(handIn().isEmpty()).isTrue();
    }

    @Test
    void aLoopReturnsToTheFullScreenAfterEscape() throws IOException {
        open("lesson-1", NEVER);
        AutoPlay.Programme loop = new AutoPlay.Programme(List.of(file("lesson-1")), true);
        run(() -> open.window().autoPlay().start(loop));
        run(() -> open.window().lecture().start());
        open.robot.type(KeyCode.ESCAPE);
        awaitAuto(State.PAUSED);
        Await.until("the window", () -> !open.window().lecture().isOn());

        setPace(0);
        run(model.auto()::onInput);

        Await.until("the lecture", () -> open.window().lecture().isOn());
    }

    @Test
    void theLargeSentenceAnnouncesEachMoveAndTheRemedy() throws IOException {
        open("break-lost-order", 0.01, "break-lost-order");
        open.click("#auto-play");
        Set<String> sentences = new LinkedHashSet<>();

        Await.until(
                "the test of the remedy",
                () -> {
                    Optional.ofNullable(open.window().session())
                            .flatMap(Session::player)
                            .ifPresent(player -> player.setHurrying(true));
                    if (open.has("#puzzle-sentence")) {
                        sentences.add(((Labeled) open.node("#puzzle-sentence")).getText());
                    }
                    return model.challenge().stateProperty().get() == ChallengeModel.State.TESTING;
                });

        Puzzle puzzle = library.read(file("break-lost-order")).puzzle();
        assertThat(sentences)
                .containsSubsequence(
                        puzzle.solutions().getFirst().moves().stream()
                                .map(move -> move.step().narration())
                                .toList())
                .contains("Producer shop: we set “acks” to “all”.");
    }
}
