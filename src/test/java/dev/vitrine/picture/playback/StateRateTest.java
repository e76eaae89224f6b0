package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.Stages;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// How often the drawn state changes.
final class StateRateTest {
    private static final Snapshot HEALTHY = Stages.exhibit("healthy").snapshot();
    private static final Snapshot KILLED = Stages.exhibit("leader-killed").snapshot();

    private final StateRate rate = new StateRate();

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
}
