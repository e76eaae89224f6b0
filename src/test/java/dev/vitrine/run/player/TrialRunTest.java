package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.Test;

final class TrialRunTest {
    private static final Lesson LESSON =
            LessonReader.read(
                    "l.json",
                    """
                    {"title": "t", "summary": "s", "topology": {"brokers": 1},
                     "chapters": [{"title": "c", "steps": [{"tryThis": "Kill it.", "tryWith": [
                       {"button": "Kill", "let": {"one": "controller()"}, "act": [{"fault": "kill one"}],
                        "promise": "not up(one)"},
                       {"button": "Restart", "act": [{"fault": "restart one"}],
                        "promise": "brokersDown() == 2", "withinMs": 100}]}]}]}
                    """);

    @Test
    void brokenPromiseFailsTheLessonAndNamesItsButton() throws Exception {
        try (Rehearsal rehearsal = new Rehearsal(1)) {
            LessonOutcome outcome =
                    rehearsal
                            .play(
                                    LESSON,
                                    LESSON.timings(),
                                    player -> {
                                        player.setTriesControls(true);
                                        return new Audience() {};
                                    })
                            .get();

            assertThat(outcome.broken())
                    .startsWith("the button \"Restart\" promises brokersDown() == 2, but ");
        }
    }
}
