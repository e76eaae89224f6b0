package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/// A sentence stays long enough to be read.
final class SentenceTimerTest {
    private final SentenceTimer timer = new SentenceTimer();

    private void showFirst() {
        timer.frame(1_000);
        assertThat(timer.offer("first", false)).isTrue();
    }

    @Test
    void theNextSentenceWaitsForTwoSeconds() {
        showFirst();

        assertThat(timer.offer("second", false)).isFalse();
        assertThat(timer.frame(2_999)).isFalse();
        assertThat(timer.frame(3_000)).isTrue();
        assertThat(timer.offer("second", false)).isTrue();
        assertThat(timer.isRead()).isFalse();
    }

    @Test
    void anUrgentSentenceDoesNotWait() {
        showFirst();

        assertThat(timer.offer("second", true)).isTrue();
    }

    @Test
    void aChangedCountIsShownAtOnceAndGetsNoNewTime() {
        showFirst();
        timer.frame(2_000);

        assertThat(timer.offer("first", false)).isTrue();
        assertThat(timer.frame(3_000)).isFalse();
        assertThat(timer.isRead()).isTrue();
    }

    @Test
    void aStillPictureHoldsNoSentence() {
        timer.offer("first", false);

        assertThat(timer.offer("second", false)).isTrue();
    }
}
