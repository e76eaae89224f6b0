package dev.vitrine.support.memory;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Duration;

final class CollectionRuleTest {
    private static final long MB = 1 << 20;
    private static final Duration SOON = Duration.ofSeconds(1);
    private static final Duration LATER = Duration.ofMinutes(1);

    private final CollectionRule rule = new CollectionRule();

    private void collectedTo(long mb) {
        rule.collected(mb * MB, Duration.ZERO, Duration.ofMillis(100));
    }

    @Test
    void smallHeapIsCollectedAfterSixteenMegabytes() {
        collectedTo(40);

        assertThat(rule.isDue(56 * MB, LATER)).isFalse();
        assertThat(rule.isDue(57 * MB, LATER)).isTrue();
    }

    @Test
    void largeHeapIsCollectedAfterItHasGrownByAQuarter() {
        collectedTo(2_000);

        assertThat(rule.isDue(2_500 * MB, LATER)).isFalse();
        assertThat(rule.isDue(2_501 * MB, LATER)).isTrue();
    }

    @Test
    void processRunsMuchLongerThanItPauses() {
        collectedTo(40);

        assertThat(rule.isDue(200 * MB, Duration.ofMillis(2_599))).isFalse();
        assertThat(rule.isDue(200 * MB, Duration.ofMillis(2_600))).isTrue();
    }

    @Test
    void fastGrowthDoesNotWait() {
        collectedTo(40);
        assertThat(rule.isDue(233 * MB, SOON)).isTrue();

        collectedTo(1_000);
        assertThat(rule.isDue(2_000 * MB, SOON)).isFalse();
        assertThat(rule.isDue(2_001 * MB, SOON)).isTrue();
    }

    @Test
    void growthCountsFromACollectionThatTheJvmStarted() {
        collectedTo(1_000);

        assertThat(rule.isDue(40 * MB, LATER)).isFalse();
        assertThat(rule.isDue(57 * MB, LATER)).isTrue();
    }
}
