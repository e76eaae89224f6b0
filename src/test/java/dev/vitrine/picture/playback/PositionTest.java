package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.second;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The moment that the picture shows, while reads take their time.
final class PositionTest {
    private static final long ANY = Long.MAX_VALUE;

    private final HeldReader reader = new HeldReader();
    private final Position position = new Position(new Source(SECONDS, reader, null));

    @BeforeEach
    void showTheHead() {
        position.setHead(second(50));
        position.showHead();
    }

    @Test
    void theHeadNeedsNoRead() {
        position.show(50_000, 0, 50);

        assertThat(position.shown()).isSameAs(position.head());
        assertThat(position.isLate()).isFalse();
        assertThat(reader.waiting()).isZero();
    }

    @Test
    void anEarlierMomentIsShownWhenItHasBeenRead() {
        position.show(20_500, 0, ANY);
        assertThat(position.isLate()).isTrue();
        assertThat(position.isReading()).isTrue();
        assertThat(position.atMs()).isEqualTo(20_500);
        assertThat(position.shown().events()).isEqualTo(50);

        reader.deliver();
        assertThat(position.shown().events()).isEqualTo(20);
        assertThat(position.shown().nowMs()).isEqualTo(20_500);
        assertThat(position.isReading()).isFalse();
        assertThat(position.hasFailed()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"20000, 30, 40, 30", "50000, 0, 49, 49"})
    void theLimitsOfTheEventsComeBeforeTheTime(double ms, long min, long max, long events) {
        position.show(ms, min, max);
        reader.deliver();

        assertThat(position.shown().events()).isEqualTo(events);
    }

    @ParameterizedTest
    @CsvSource({"50, 50, false", "0, 49, true", "51, 60, true"})
    void eventsAreLackingUntilTheShownMomentIsWithinTheLimits(long min, long max, boolean lacks) {
        position.seek(20_000, min, max);
        assertThat(position.lacksEvents()).isEqualTo(lacks);

        reader.deliver();
        assertThat(position.lacksEvents()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"20011, 0, 0", "20012, 0, 1", "20001, 21, 1"})
    void aTinyStepIsNotReadUnlessItNeedsMoreEvents(double ms, long eventsMin, int reads) {
        position.show(20_000, 0, ANY);
        reader.deliver();

        position.show(ms, eventsMin, ANY);

        assertThat(reader.waiting()).isEqualTo(reads);
    }

    @Test
    void onlyOneReadIsUnderWay() {
        position.show(20_000, 0, ANY);
        position.show(30_000, 0, ANY);
        position.seek(40_000, 0, ANY);

        assertThat(reader.waiting()).isEqualTo(1);
    }

    @Test
    void seekingGoesBeyondTheHeadAndReadsAMomentOnce() {
        position.seek(70_000, 0, ANY);
        reader.deliver();
        position.seek(70_000, 0, ANY);

        assertThat(position.shown().events()).isEqualTo(70);
        assertThat(reader.waiting()).isZero();
    }

    @Test
    void aLateReadDoesNotTakeThePictureBackFromTheHead() {
        position.show(20_000, 0, ANY);
        position.show(60_000, 0, ANY);
        reader.deliver();

        assertThat(position.shown()).isSameAs(position.head());
        assertThat(position.atMs()).isEqualTo(50_000);
    }

    @Test
    void aFailedReadLeavesThePictureAsItIs() {
        position.show(20_000, 0, ANY);
        reader.fail();

        assertThat(position.hasFailed()).isTrue();
        assertThat(position.shown()).isSameAs(position.head());
    }
}
