package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.engine.event.Event;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.FilmStrip.Frame;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.time.Duration;

/// Broker 2 of *Shop and kitchen* is killed. It is the controller, too.
final class FilmStripTest {
    private static final Path KILL = Path.of("src/test/resources/released/de1588d1/run.vitrine");

    private static FilmStrip failover() {
        return FilmStrip.from(
                KILL,
                Event.ActionBegan.class::isInstance,
                Duration.ofMillis(3_500),
                window -> window.view.playback().setSlowMotion(SlowMotion.NEVER));
    }

    private static boolean hasTravellingRecord(Frame frame) {
        return frame.drawing().elements().stream()
                .anyMatch(each -> each.role() == DrawnElement.Role.MESSAGE);
    }

    @Test
    @Tag(Generated.WRITES)
    void aFailoverIsFilmedFrameByFrame() {
        FilmStrip strip = failover();

        assertThat(strip.frames()).hasSize(106).anyMatch(FilmStripTest::hasTravellingRecord);
        assertThat(strip.frames())
                .extracting(frame -> frame.drawing().element("broker-2").state())
                .startsWith("RUNNING")
                .endsWith("KILLED");
        strip.compareScreenshot("film-of-a-failover");
    }

    @Test
    @Tag("slow")
    void twoFilmsOfOneRunHaveTheSameFrames() {
        assertThat(failover().frames()).isEqualTo(failover().frames());
    }
}
