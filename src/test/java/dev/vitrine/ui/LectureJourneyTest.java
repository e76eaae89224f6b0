package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.Ending;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.run.Session;

import javafx.geometry.Rectangle2D;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.stage.Stage;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.Optional;

/// A speaker teaches a class with the keys of a clicker, on one screen and on two.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LectureJourneyTest {
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final Rectangle2D PROJECTOR = new Rectangle2D(0, 0, 1_280, 800);
    private static final Rectangle2D LAPTOP = new Rectangle2D(1_280, 0, 1_280, 800);

    private OpenWindow open;
    private LessonModel lesson;

    @Test
    void speakerTeachesOnTwoScreens() {
        teach(() -> {
            beginsOnTwoScreens();
            goesOnToTheQuestion();
            letsTheClassVote();
            makesTheScreenDark();
            goesTwoStepsBack();
            freezesTheCluster();
            losesAScreen();
            leaves();
        });
    }

    @Test
    void sameKeysWorkOnOneScreen() {
        teach(() -> {
            beginsOnOneScreen();
            goesOnToTheQuestion();
            letsTheClassVote();
            makesTheScreenDark();
            goesTwoStepsBack();
            freezesTheCluster();
            leaves();
        });
    }

    @Test
    void classVotesAfterOneClickTooManyAndGoesOnToTheNextLesson() {
        teach(() -> {
            beginsOnOneScreen();
            goesOnToTheQuestion();
            returnsToTheQuestion();
            typesCounts();
            endsWithTheLateVote();
            beginsTheNextLessonWithItsTitle();
        });
    }

    private boolean asks() {
        ShownQuestion asked = lesson.questionProperty().get();
        return asked != null && asked.waits();
    }

    private void returnsToTheQuestion() {
        Session session = open.session();
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
        open.robot.type(KeyCode.PAGE_UP);
        Await.until("the question", () -> isAt(2, 1) && asks());
        assertThat(Fx.on(() -> open.has(".v-answer-right"))).isFalse();
        assertThat(open.session()).isSameAs(session);
    }

    private void typesCounts() {
        open.robot.type(KeyCode.V, KeyCode.DIGIT4, KeyCode.DIGIT0, KeyCode.ENTER, KeyCode.DIGIT7);
        open.robot.type(KeyCode.ESCAPE, KeyCode.DIGIT2, KeyCode.ENTER);
        Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
        assertThat(Fx.on(() -> votes(1) + " " + votes(2))).isEqualTo("40× 8×");
    }

    private void endsWithTheLateVote() {
        String question = Fx.on(() -> lesson.questionProperty().get().text());
        while (!Fx.on(() -> open.window().layout().view().lookup("#ending") != null)) {
            open.robot.type(KeyCode.PAGE_DOWN);
            Await.until("the next page", () -> waits() || lesson.endingProperty().get() != null);
        }
        assertThat(Fx.on(() -> lesson.endingProperty().get().missed()))
                .extracting(Ending.Missed::question)
                .containsExactly(question);
    }

    private void beginsTheNextLessonWithItsTitle() {
        String next = Fx.on(() -> lesson.nextProperty().get());
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("the next lesson", () -> isAt(1, 1));
        assertThat(Fx.on(() -> ((Label) open.node("#title-page-name")).getText())).isEqualTo(next);
        Prompt first = Fx.on(() -> lesson.promptProperty().get());
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("its first step", () -> !open.has("#title-page"));
        assertThat(Fx.on(() -> isAt(1, 1) && lesson.promptProperty().get() == first)).isTrue();
    }

    private void teach(Runnable journey) {
        try (OpenWindow opened = OpenWindow.withLesson("first-record", LESSONS)) {
            open = opened;
            lesson = opened.window().lesson();
            Await.until("the first step", this::waits);
            journey.run();
        }
    }

    private boolean waits() {
        ShownQuestion asked = lesson.questionProperty().get();
        return lesson.promptProperty().get() != Prompt.NONE || (asked != null && asked.waits());
    }

    private boolean isAt(int chapter, int step) {
        return lesson.chapterProperty().get() == chapter
                && lesson.stepProperty().get() == step
                && waits();
    }

    private static Optional<Window> speaker() {
        return Window.getWindows().stream()
                .filter(each ->
                        each instanceof Stage stage
                                && "Notes for the speaker".equals(stage.getTitle()))
                .findFirst();
    }

    private static String speakerReads(String id) {
        return speaker().map(window -> ((Label) window.getScene().lookup(id)).getText()).orElse("");
    }

    private Stage window() {
        return (Stage) open.window().scene().getWindow();
    }

    private void beginsOnOneScreen() {
        Fx.on(() -> open.window().lecture().screens().setAll(PROJECTOR));
        open.robot.type(KeyCode.F5);
        Await.until("the full screen", () -> window().isFullScreen());
        assertThat(Fx.on(() -> speaker())).as("the class must not see the notes").isEmpty();
    }

    private void beginsOnTwoScreens() {
        Fx.on(() -> open.window().lecture().screens().setAll(PROJECTOR, LAPTOP));
        open.robot.type(KeyCode.F5);
        Await.until("the full screen", () -> window().isFullScreen());
        Await.until("notes", () -> speakerReads("#speaker-notes").startsWith("Ask who has kept"));
        assertThat(Fx.on(() -> speakerReads("#speaker-next"))).startsWith("The shop is a producer");
        assertThat(Fx.on(() -> speaker().orElseThrow().getX())).isEqualTo(LAPTOP.getMinX());
        assertThat(Fx.on(() -> Menus.isShown(open.node("#all-lessons")))).isFalse();
    }

    private void goesOnToTheQuestion() {
        while (!Fx.on(() -> isAt(2, 1))) {
            open.robot.type(KeyCode.PAGE_DOWN);
            Await.until("the next thing to read", this::waits);
        }
        assertThat(Fx.on(() -> lesson.termsProperty().get())).contains(Term.OFFSET);
    }

    private void letsTheClassVote() {
        open.robot.type(KeyCode.DIGIT1, KeyCode.DIGIT2, KeyCode.DIGIT2, KeyCode.DIGIT2);
        open.robot.type(KeyCode.BACK_SPACE);
        Await.until("two votes", () -> votes(2).equals("2×"));
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
        Fx.on(() -> {
            assertThat(votes(1)).isEqualTo("1×");
            assertThat(votes(2)).isEqualTo("2×");
            assertThat(open.node("#answer-2").getStyleClass()).contains("v-answer-right");
            assertThat(open.node("#answer-1").getStyleClass()).doesNotContain("v-answer-right");
            return true;
        });
        // What a class says is no answer of the user.
        assertThat(Fx.on(() -> open.window().progress().firstAnswers())).isEmpty();
    }

    private String votes(int answer) {
        return ((Label) open.node("#answer-" + answer + "-votes")).getText();
    }

    private void makesTheScreenDark() {
        open.robot.write(".");
        Await.until("darkness", () -> open.node("#darkness").isVisible());
        if (Fx.on(() -> open.window().lecture().screens().size()) > 1) {
            assertThat(Fx.on(() -> speakerReads("#speaker-state")))
                    .isEqualTo("The screen is dark.");
        }
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("light", () -> !open.node("#darkness").isVisible());
        assertThat(Fx.on(() -> isAt(2, 1))).as("nobody misses a step").isTrue();
    }

    private void goesTwoStepsBack() {
        Session session = open.session();
        open.robot.type(KeyCode.PAGE_UP);
        Await.until("the question", this::asks);
        open.robot.type(KeyCode.PAGE_UP, KeyCode.PAGE_UP);
        Await.until("the second step", () -> isAt(1, 2));
        assertThat(Fx.on(() -> lesson.termsProperty().get()))
                .as("labels of the first step")
                .contains(Term.TOPIC);
        open.robot.type(KeyCode.R);
        Await.until("the replay", () -> lesson.review().shareProperty().get() < 1);
        open.robot.type(KeyCode.PAGE_DOWN, KeyCode.PAGE_DOWN);
        Await.until("the question on the way", this::asks);
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("the votes again", () -> isAt(2, 1) && votes(2).equals("2×"));
        assertThat(open.session()).isSameAs(session);
        open.robot.type(KeyCode.PAGE_UP);
        Await.until("the question", this::asks);
        open.robot.type(KeyCode.PAGE_UP, KeyCode.PAGE_UP);
        Await.until("the second step again", () -> isAt(1, 2));
    }

    private void freezesTheCluster() {
        var clock = open.session().cluster().clock();
        open.robot.type(KeyCode.P);
        Await.until("the sign", () -> open.node("#frozen").isVisible());
        assertThat(clock.isPaused()).isTrue();
        open.robot.type(KeyCode.PAGE_DOWN);
        Await.until("it goes on", () -> !open.node("#frozen").isVisible());
        Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
    }

    private void losesAScreen() {
        Fx.on(() -> open.window().lecture().screens().setAll(PROJECTOR));
        Await.until("no notes on the only screen", () -> speaker().isEmpty());
        assertThat(Fx.on(() -> window().isFullScreen())).isTrue();
        Fx.on(() -> open.window().lecture().screens().setAll(PROJECTOR, LAPTOP));
        Await.until("notes again", () -> speaker().isPresent());
    }

    private void leaves() {
        boolean showsWayOut =
                Fx.on(() -> {
                    open.node("#lesson-view")
                            .fireEvent(
                                    new MouseEvent(
                                            MouseEvent.MOUSE_MOVED,
                                            0,
                                            0,
                                            0,
                                            0,
                                            MouseButton.NONE,
                                            0,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            false,
                                            null));
                    return open.node("#leave-lecture").isVisible();
                });
        assertThat(showsWayOut).isTrue();
        String sentence = Fx.on(() -> lesson.explanationProperty().get());
        open.robot.type(KeyCode.ESCAPE);
        Await.until("the window", () -> !window().isFullScreen() && speaker().isEmpty());
        Fx.on(() -> {
            assertThat(Menus.isShown(open.node("#all-lessons"))).isTrue();
            assertThat(lesson.explanationProperty().get()).isEqualTo(sentence);
            return true;
        });
    }
}
