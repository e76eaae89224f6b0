package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Prompt;
import dev.vitrine.ui.course.StartOptions;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/// A speaker goes through the phases of a step with the keys.
@Tag("slow")
final class PaceJourneyTest {
    private static final String LESSON =
            """
            {
              "title": "Waits at each phase",
              "summary": "A failover that waits for the viewer.",
              "topology": {
                "brokers": 3,
                "controllers": 1,
                "topics": [{ "name": "orders", "replicas": [[2, 3, 1]] }]
              },
              "chapters": [
                {
                  "title": "The failover",
                  "steps": [
                    {
                      "narrate": "Broker 2 is about to die.",
                      "pace": "wait",
                      "act": [{ "fault": "kill 2" }],
                      "wait": [{ "for": "a new leader", "until": "leader(orders-0) == 3" }],
                      "explain": "Broker 3 leads now."
                    }
                  ]
                }
              ]
            }
            """;

    private static void awaitSentence(OpenWindow open, String start) {
        Await.until(
                start,
                () ->
                        open.window().scene().lookup("#sentence") instanceof Labeled sentence
                                && sentence.getText().startsWith(start));
    }

    @Test
    void aStepWaitsAtEachPhaseWhichSpeaksInItsLargeSentence(@TempDir Path folder)
            throws IOException {
        Path file = Files.writeString(folder.resolve("waits.json"), LESSON);
        StartOptions options = StartOptions.ofLesson(file, null, 1, null).onPort(0);
        LessonLibrary lessons = new LessonLibrary(folder, LessonLibrary.ENGLISH);
        try (OpenWindow open = OpenWindow.with(options, lessons)) {
            LessonModel lesson = open.window().lesson();
            Playback playback = open.window().playback();
            Await.until("the step", () -> lesson.promptProperty().get() == Prompt.SHOW);
            awaitSentence(open, "Broker 2 is about to die.");

            open.robot.type(KeyCode.SPACE);
            awaitSentence(open, "Broker 2 is dead");
            Await.until(
                    "the end of the phase's time, after the cluster's failover",
                    () ->
                            playback.frame().phases().share() == 1
                                    && open.window().shown().partition("orders", 0).leader() == 3);
            assertThat(Fx.on(playback::frame).phases().current()).isZero();

            open.robot.type(KeyCode.RIGHT);
            awaitSentence(open, "The controller waits");
            open.robot.type(KeyCode.SPACE);
            awaitSentence(open, "The controller makes broker 3");
            open.robot.type(KeyCode.LEFT);
            awaitSentence(open, "The controller waits");
            open.click("#lesson-phases-next");
            awaitSentence(open, "The controller makes broker 3");
            open.robot.type(KeyCode.PAGE_DOWN);
            awaitSentence(open, "Broker 3 leads now.");

            open.click("#show-again");
            awaitSentence(open, "Broker 2 is dead");
        }
    }
}
