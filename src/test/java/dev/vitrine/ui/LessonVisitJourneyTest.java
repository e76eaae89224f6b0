package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.presenter.Catalogue.Progress;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.run.Session;

import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.control.Tooltip;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/// A student takes a lesson of a teacher's course, clicks twice where once would do, leaves in the
/// middle, and comes back on another day.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class LessonVisitJourneyTest {
    private static final String COURSE =
            """
            { "title": "Kafka in autumn",
              "parts": [{ "title": "Week 1", "about": "Logs.", "lessons": ["own", "first-record"] }] }
            """;

    private static final String LESSON =
            """
            {
              "title": "Own", "summary": "Two questions.", "learnt": ["Offsets begin at 0."],
              "topology": {
                "brokers": 1,
                "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders", "values": ["Ann: 2 pizzas"] }]
              },
              "chapters": [{ "title": "One", "steps": [
                {
                  "ask": { "question": "Which offset?", "number": "logEnd(orders-0) - 1" },
                  "act": [{ "send": { "producer": "shop" } }],
                  "wait": [{ "until": "acknowledged(shop) == 1" }],
                  "explain": "It is 0."
                },
                {
                  "narrate": "One more.",
                  "act": [{ "send": { "producer": "shop" } }],
                  "wait": [{ "until": "acknowledged(shop) == 2" }],
                  "explain": "Now there are two.",
                  "tryThis": "Send more.",
                  "tryWith": [{ "button": "Send", "act": [{ "send": { "producer": "shop" } }] }]
                }] }]
            }
            """;

    private static final StartOptions WELCOME = StartOptions.ofWelcome().onPort(0);

    @TempDir private Path folder;

    private OpenWindow open() {
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        OpenWindow open =
                OpenWindow.with(
                        WELCOME,
                        WindowPreferences.in(folder.resolve("window.properties")),
                        OwnCourse.open(folder, shipped));

        return open;
    }

    @Test
    void lessonGoesOnAtItsStepAndEndsWithOneScore() throws IOException {
        Files.writeString(folder.resolve("course.json"), COURSE);
        Files.writeString(folder.resolve("own.json"), LESSON);
        try (OpenWindow open = open()) {
            Await.until(
                    "the pictures",
                    () -> open.has("#picture-own") && open.has("#picture-first-record"));
            assertThat(text(open, ".v-course-title")).isEqualTo("Kafka in autumn");
            open.startFromCourse("own");
            answersWrong(open);
            clicksTwiceAndLeaves(open);
        }
        try (OpenWindow open = open()) {
            Await.until("the card", () -> open.has("#lesson-own"));
            assertThat(Fx.on(() -> open.node("#lesson-own").getAccessibleText()))
                    .endsWith("step 2 of 2");
            open.startFromCourse("own");
            awaitPrompt(open, Prompt.SHOW);
            assertThat(text(open, "#lesson-strip #sentence")).isEqualTo("One more.");
            ends(open);
        }
    }

    private static void answersWrong(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        Await.until("the question", () -> lesson.questionProperty().get() != null);
        open.robot.type(KeyCode.SPACE);
        assertThat(text(open, "#answer-first")).isEqualTo("Type a number first.");
        open.robot.type(KeyCode.DIGIT5).type(KeyCode.SPACE);
        awaitPrompt(open, Prompt.CONTINUE);
        open.click(open.window().layout().stage(), "cell-orders-0@1-0");
        Await.until(
                "the record's content",
                () ->
                        Window.getWindows().stream()
                                .anyMatch(each ->
                                        each instanceof Tooltip tip
                                                && tip.getText().contains("2 pizzas")));
    }

    private static void clicksTwiceAndLeaves(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        open.doubleClick(
                () -> {
                    Node button = open.node("#lesson-strip #main-button");
                    return button.localToScreen(
                            button.getLayoutBounds().getWidth() / 2,
                            button.getLayoutBounds().getHeight() / 2);
                },
                () -> lesson.promptProperty().get() == Prompt.SHOW);
        assertThat(Fx.on(() -> lesson.promptProperty().get())).isEqualTo(Prompt.SHOW);

        Session session = open.session();
        open.click("#all-lessons");
        open.startFromCourse("own");
        assertThat(open.session()).isSameAs(session);

        DrawingView stage = open.window().layout().stage();
        List<DrawingAction> pressed = new CopyOnWriteArrayList<>();
        stage.setOnAction(pressed::add);
        open.doubleClick(
                () -> stage.localToScreen(stage.centreOf("kill-1")), () -> !pressed.isEmpty());
        assertThat(pressed).hasSize(1);
    }

    private static void ends(OpenWindow open) {
        LessonModel lesson = open.window().lesson();
        open.robot.type(KeyCode.SPACE);
        awaitPrompt(open, Prompt.CONTINUE);
        open.robot.type(KeyCode.SPACE);
        Await.until("what to try", lesson.trial()::isShown);
        open.robot.type(KeyCode.SPACE);
        Await.until("the last page", () -> open.has("#start-again"));
        assertThat(text(open, "#lesson-view #ending .v-sentence"))
                .endsWith("You predicted 0 of 1.");
        assertThat(text(open, "#lesson-view .v-corrected")).isEqualTo("The right answer: 0");
        assertThat(Fx.on(() -> open.node("#lesson-view #learnt").getAccessibleText()))
                .endsWith("Offsets begin at 0.");

        open.robot.type(KeyCode.BACK_SPACE);
        Await.until("what to try, again", lesson.trial()::isShown);
        open.robot.type(KeyCode.SPACE);
        Await.until(
                "Space to start the next lesson",
                () -> {
                    boolean hasStarted = lesson.titleProperty().get().equals("The first record");
                    if (!hasStarted) {
                        open.window()
                                .scene()
                                .getFocusOwner()
                                .fireEvent(
                                        new KeyEvent(
                                                KeyEvent.KEY_PRESSED,
                                                "",
                                                "",
                                                KeyCode.SPACE,
                                                false,
                                                false,
                                                false,
                                                false));
                    }
                    return hasStarted;
                });
        assertThat(Fx.on(() -> open.window().lessonList().work().progress("own")))
                .isEqualTo(new Progress(1, 1, true));
        assertThat(Fx.on(() -> open.window().progress().sheet().finished())).containsExactly("own");
    }

    private static void awaitPrompt(OpenWindow open, Prompt prompt) {
        Await.until(prompt.name(), () -> open.window().lesson().promptProperty().get() == prompt);
    }

    private static String text(OpenWindow open, String css) {
        return Fx.on(() -> ((Labeled) open.node(css)).getText());
    }
}
