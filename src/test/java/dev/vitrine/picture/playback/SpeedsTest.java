package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.TreeSet;

/// The speeds of a slow replay.
final class SpeedsTest {
    private final Speeds speeds =
            Speeds.through(new TreeSet<>(List.of(1_000L, 1_100L, 1_600L, 7_600L)));

    @ParameterizedTest
    @CsvSource({"1000, 100, 1200", "1100, 500, 2000", "1600, 6000, 3000"})
    void aGapIsFourTimesSlowerButNeitherTooShortNorTooLong(double ms, double gapMs, long screenMs) {
        assertThat(speeds.at(ms)).isEqualTo(gapMs / screenMs);
    }

    @Test
    void beforeTheFirstMomentTheSpeedIsTheClusters() {
        assertThat(speeds.at(999)).isEqualTo(1);
    }
}
