package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Slider;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A student answers with a click in the picture, and tries something after the last step.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TrialJourneyTest {
    private static final String LESSON =
            """
            { "title": "Own", "summary": "An offset.",
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders" }] },
              "chapters": [{ "title": "One", "steps": [{
                "let": { "only": "leader(orders-0)" },
                "ask": { "question": "Which offset?", "number": "logEnd(orders-0) - 1", "click": "orders-0 0..3" },
                "act": [{ "send": { "producer": "shop" } }],
                "wait": [{ "until": "acknowledged(shop) == 1" }],
                "explain": "Offsets begin at 0.",
                "tryThis": "Send more, and kill broker {only}.",
                "tryWith": [
                  { "button": "Send", "fields": ["key"], "slider": [1, 2],
                    "act": [{ "send": { "producer": "shop", "key": "Ann" } }] },
                  { "button": "Kill broker {only}", "act": [{ "fault": "kill only" }] },
                  { "button": "Set retention.ms", "slider": [60000, 90000, 120000],
                    "act": [{ "configure": { "topic": "orders", "setting": "retention.ms", "value": 60000 } }] }] }] }] }
            """;

    @Test
    void studentClicksAnOffsetAndUsesTheControls(@TempDir Path folder) throws IOException {
        Files.writeString(folder.resolve("own.json"), LESSON);
        try (OpenWindow open =
                OpenWindow.ofThreeBrokers(0, new LessonLibrary(folder, LessonLibrary.ENGLISH))) {
            open.click("#all-lessons");
            open.startFromCourse("own");
            LessonModel lesson = open.window().lesson();
            DrawingView stage = open.window().layout().stage();

            Await.until("the offsets", () -> stage.drawing().element("answer-1") != null);
            open.click(stage, "answer-1");
            Await.until("the mark", () -> stage.drawing().element("own-answer") != null);
            open.robot.type(KeyCode.SPACE);
            Await.until("the result", () -> lesson.promptProperty().get() == Prompt.CONTINUE);
            assertThat(Fx.on(() -> stage.drawing().element("right-answer"))).isNotNull();
            assertThat(Fx.on(() -> open.window().progress().firstAnswers()))
                    .containsExactly(
                            new AnswerSheet.Entry("own", "1.1", "Which offset?", "1", false));

            open.robot.type(KeyCode.SPACE);
            Await.until("the controls", () -> open.has("#try-1"));
            Fx.on(() -> {
                ((TextField) open.node("#try-1-key")).setText("Zoe");
                ((Slider) open.node("#try-1-slider")).increment();
                return true;
            });
            open.click("#try-1");
            Await.until("two records with the key", () -> cell(stage, 2).contains("Zoe"));
            // The robot of a window without a display cannot drag.
            open.click(() -> {
                Node track = open.node("#try-3-slider .track");
                Bounds at = track.localToScreen(track.getLayoutBounds());
                return new Point2D(at.getMaxX() - 5, at.getCenterY());
            });
            Await.until("the setting of the slider", () -> "120000".equals(retention(open)));
            open.robot.type(KeyCode.DIGIT2);
            Await.until("the kill", () -> !open.window().model().snapshot().node(1).isUp());

            open.robot.type(KeyCode.SPACE);
            Await.until("the last page", () -> open.has("#start-again"));
            open.click("#one-step-back");
            Await.until("the controls again", () -> open.has("#try-1"));
        }
    }

    private static String retention(OpenWindow open) {
        return open.window().model().snapshot().topic("orders").configs().get("retention.ms");
    }

    private static String cell(DrawingView stage, int offset) {
        return stage.drawing().elements().stream()
                .filter(each -> each.id().matches("cell-.*-" + offset))
                .map(each -> each.tip())
                .findFirst()
                .orElse("");
    }
}
