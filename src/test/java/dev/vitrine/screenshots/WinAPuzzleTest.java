package dev.vitrine.screenshots;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.ui.TestWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

import java.nio.file.Path;

/// A student reaches the goal of a puzzle: a partition must lose an in-sync replica.
@Tag(Generated.WRITES)
final class WinAPuzzleTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void theWinStopsTheTimeAndIsStored(@TempDir Path home) {
        try (TestWindow window = TestWindow.inLesson("one-copy-less", home)) {
            window.awaitText("#puzzle-status", "3 moves left");
            window.sendOrders(3);
            window.compareScreenshot("puzzle-begun");

            robot.clickOn(window.onStage("kill-3"));
            window.awaitText("#puzzle-status", "Goal reached. Time has stopped.");

            window.compareScreenshot("puzzle-won");
            assertThat(window.handIn().finished()).containsExactly("one-copy-less");
        }
    }
}
