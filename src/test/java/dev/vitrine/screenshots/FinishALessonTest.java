package dev.vitrine.screenshots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.ui.TestWindow;

import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

import java.nio.file.Path;

/// A student begins a lesson, finishes it on the next day, and finds it stored.
@Tag(Generated.WRITES)
final class FinishALessonTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void theLessonGoesOnAndIsStored(@TempDir Path home) {
        try (TestWindow window = TestWindow.inLesson("lesson-1", home)) {
            robot.clickOn(window.control("#main-button"));
            window.awaitText("#main-button", "Continue");
            robot.type(KeyCode.SPACE);
            window.awaitText("#question-text", "How many orders");
        }
        try (TestWindow window = TestWindow.onFirstScreen(home)) {
            window.awaitText("#lesson-lesson-1", "step 2 of 2");
            robot.clickOn(window.control("#lesson-lesson-1"));
            robot.clickOn(window.control("#answer-1"));
            robot.clickOn(window.control("#main-button"));
            window.awaitText("#verdict", "Right: Two.");
            window.awaitText("#main-button", "Continue");
            robot.type(KeyCode.SPACE);
            window.awaitText("#ending", "You predicted 1 of 1.");
            window.compareScreenshot("lesson-finished");

            robot.clickOn(window.control("#all-lessons"));
            window.awaitText("#lesson-lesson-1", "done");
            assertThat(window.handIn().finished()).containsExactly("lesson-1");
            assertThat(window.handIn().answers())
                    .singleElement()
                    .matches(AnswerSheet.Entry::isRight);
        }
    }
}
