package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.FilmStrip.Frame;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/// How a producer looks during a failover, frame by frame.
@Tag("slow")
final class StuckClientFilmTest {

    /// The leader of orders-1 is killed. The shop sends to the new leader at once.
    private static final Path KILL = Path.of("src/test/resources/released/de1588d1/run.vitrine");

    /// A leader is cut off. Seconds later cook2 finds the new leader, and the shop does not.
    private static final Path CUT = Path.of("src/test/resources/truth/shape-lost.vitrine");

    private static final String FOLLOW = "The clients follow";
    private static final String NOT_TOLD = "not told yet";

    private static List<Frame> film(
            Path run, Class<? extends Event> start, int seconds, SlowMotion pace) {
        return FilmStrip.from(
                        run,
                        start::isInstance,
                        Duration.ofSeconds(seconds),
                        window -> window.view.playback().setSlowMotion(pace))
                .frames();
    }

    @ParameterizedTest
    @CsvSource({"NEVER, 7", "ALWAYS, 26"})
    void shopIsAmberWhileItsRecordsWaitForADeadLeader(SlowMotion pace, int seconds) {
        List<Frame> frames = film(KILL, Event.NodeEnded.class, seconds, pace);

        assertThat(changes(frames, StuckClientFilmTest::isAmber))
                .containsExactly(false, true, false);
        assertThat(frames)
                .filteredOn(each ->
                        each.phases().contains("No heartbeat")
                                && !each.phases().contains("A new leader"))
                .last()
                .matches(StuckClientFilmTest::isAmber);
        assertThat(frames.stream().filter(each -> each.phases().contains(FOLLOW)).toList())
                .isNotEmpty()
                .noneMatch(each -> has(each, NOT_TOLD));
    }

    @Test
    void nothingBlinksWhenOnlyAnotherClientFindsTheNewLeader() {
        List<Frame> frames = film(CUT, Event.FaultInjected.class, 6, SlowMotion.NEVER);

        assertThat(changes(frames, StuckClientFilmTest::isAmber)).containsExactly(false, true);
        for (String label : List.of(NOT_TOLD, "just took over", "out of sync")) {
            assertThat(changes(frames, each -> has(each, label)))
                    .as(label)
                    .containsExactly(false, true);
        }
        assertThat(frames.stream().flatMap(each -> each.phases().stream()))
                .contains("Some clients follow")
                .doesNotContain(FOLLOW);
    }

    /// The first value, and each later one that differs from the one before it.
    private static List<Boolean> changes(List<Frame> frames, Predicate<Frame> holds) {
        return IntStream.range(0, frames.size())
                .filter(i -> i == 0 || holds.test(frames.get(i)) != holds.test(frames.get(i - 1)))
                .mapToObj(i -> holds.test(frames.get(i)))
                .toList();
    }

    private static boolean has(Frame frame, String text) {
        return frame.drawing().elements().stream().anyMatch(each -> each.text().equals(text));
    }

    private static boolean isAmber(Frame frame) {
        Box card = frame.drawing().element("client-shop").bounds();
        return LayoutFaults.flat(frame.drawing().shapes()).stream()
                .anyMatch(each ->
                        each instanceof Shape.Icon icon
                                && icon.glyph() == Shape.Glyph.ALERT
                                && card.overlaps(icon.box()));
    }
}
