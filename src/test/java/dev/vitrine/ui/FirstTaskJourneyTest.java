package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.LessonModel;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The last task of the first hour, by mouse.
@Tag("slow")
final class FirstTaskJourneyTest {
    @Test
    void goalStandsBesideFreePlayAndItsSentenceOpensTheGlossary() {
        try (OpenWindow open =
                OpenWindow.with(StartOptions.ofWelcome().onPort(0), PuzzleStudent.SHIPPED)) {
            open.click("#to-lessons");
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
}
