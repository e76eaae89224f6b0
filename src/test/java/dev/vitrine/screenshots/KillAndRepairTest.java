package dev.vitrine.screenshots;

import dev.vitrine.Generated;
import dev.vitrine.ui.TestWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

import java.nio.file.Path;

/// A student kills a broker in free play, and repairs it with the button beside the sentence.
@Tag(Generated.WRITES)
final class KillAndRepairTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void theBrokerComesBackInSync(@TempDir Path home) {
        try (TestWindow window = TestWindow.inFreePlay(home)) {
            window.sendOrders(6);

            robot.clickOn(window.onStage("kill-3"));
            window.awaitText("#news-text", "Only 2 of 3 replicas");
            window.sendOrders(3);
            window.compareScreenshot("broker-killed");

            window.awaitText("#news-action", "Restart broker 3");
            robot.clickOn(window.control("#news-action"));
            window.awaitText("#news-text", "in sync again");
            window.compareScreenshot("broker-repaired");
        }
    }
}
