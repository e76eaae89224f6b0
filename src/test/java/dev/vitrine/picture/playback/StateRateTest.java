package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.copy;
import static dev.vitrine.picture.playback.HandMade.loaded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// How often the drawn state changes.
final class StateRateTest {
    private static final Snapshot HEALTHY = new SmallCluster().now();
    private static final Snapshot KILLED = new SmallCluster().kill(1).now();
    private static final Snapshot WRITTEN = new SmallCluster().append("orders", 1).now();

    private final StateRate rate = new StateRate();

    /// Another snapshot without news, as after a heartbeat.
    private static Snapshot quiet() {
        return HEALTHY.with(HEALTHY.topics(), HEALTHY.clients(), HEALTHY.groups());
    }

    @ParameterizedTest
    @CsvSource({"false, 100", "true, 40"})
    void aNewStateWaitsForItsTimeAndNoLonger(boolean isLesson, long intervalMs) {
        rate.take(HEALTHY, List.of(), isLesson, 1_000, false);

        assertThat(rate.take(KILLED, List.of(), isLesson, 999 + intervalMs, false))
                .isSameAs(HEALTHY);
        assertThat(rate.waitsMs()).isEqualTo(1);
        assertThat(rate.take(KILLED, List.of(), isLesson, 1_000 + intervalMs, false))
                .isSameAs(KILLED);
        assertThat(rate.waitsMs()).isZero();
    }

    @Test
    void anUrgentStateIsDrawnAtOnce() {
        rate.take(HEALTHY, List.of(), false, 1_000, false);

        assertThat(rate.take(KILLED, List.of(), false, 1_001, true)).isSameAs(KILLED);
    }

    @ParameterizedTest
    @CsvSource({"false, true, 100", "false, false, 250", "true, true, 40", "true, false, 250"})
    void aStateWaitsLongerWhileNoRecordArrives(boolean isLesson, boolean hasArrived, long waitsMs) {
        List<Transfer> ways = List.of(copy(900));
        rate.take(HEALTHY, ways, isLesson, 1_000, false);

        rate.take(WRITTEN, hasArrived ? List.of() : ways, isLesson, 1_000, false);

        assertThat(rate.waitsMs()).isEqualTo(waitsMs);
    }

    @Test
    void underLoadAStateWaitsLonger() {
        rate.take(HEALTHY, List.of(), false, 1_000, false);

        rate.take(loaded(WRITTEN), List.of(), false, 1_000, false);

        assertThat(rate.waitsMs()).isEqualTo(250);
    }

    @Test
    void heartbeatsAreDrawnTenTimesASecondAndDoNotDelayNews() {
        Snapshot first = quiet();
        Snapshot second = quiet();
        rate.take(HEALTHY, List.of(), false, 1_000, false);

        assertThat(rate.take(first, List.of(), false, 1_100, false)).isSameAs(first);
        assertThat(rate.take(second, List.of(), false, 1_199, false)).isSameAs(first);
        assertThat(rate.waitsMs()).isZero();
        assertThat(rate.take(second, List.of(), false, 1_200, false)).isSameAs(second);
        assertThat(rate.take(KILLED, List.of(), false, 1_201, false)).isSameAs(KILLED);
    }
}
