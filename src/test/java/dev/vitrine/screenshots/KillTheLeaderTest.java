package dev.vitrine.screenshots;

import dev.vitrine.Generated;
import dev.vitrine.ui.TestWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

import java.nio.file.Path;

/// A new user kills the leader on the first screen.
@Tag(Generated.WRITES)
final class KillTheLeaderTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void anotherBrokerTakesOver(@TempDir Path home) {
        try (TestWindow window = TestWindow.onFirstScreen(home)) {
            window.sendOrders(3);

            robot.clickOn(window.onStage("kill-2"));
            window.awaitText("#who-took-over", "so broker 3 took over");
            window.sendOrders(2);

            window.awaitText("#sentence", "The kitchen waits for orders.");
            window.compareScreenshot("first-screen-after-failover");
        }
    }
}
