package dev.vitrine.screenshots;

import dev.vitrine.Generated;
import dev.vitrine.ui.TestWindow;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testfx.api.FxRobot;

import java.nio.file.Path;

/// A student adds a consumer to a group in free play, with the group's menu.
@Tag(Generated.WRITES)
final class AddAConsumerTest {
    private final FxRobot robot = new FxRobot();

    @Test
    void threeCooksShareThePartitions(@TempDir Path home) {
        try (TestWindow window = TestWindow.inFreePlay(home)) {
            window.sendOrders(3);

            robot.rightClickOn(window.onStage("group-kitchen"));
            robot.clickOn(window.control("#offered-add-consumer"));
            window.awaitText("#news-text", "shared out again");
            window.sendOrders(3);

            window.compareScreenshot("consumer-added");
        }
    }
}
