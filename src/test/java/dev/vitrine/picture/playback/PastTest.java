package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.SECONDS;
import static dev.vitrine.picture.playback.HandMade.second;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;

/// Where a playback stands in the recording, and how far it reads ahead.
final class PastTest {
    /// Its marks have fewer events than their times.
    private static final RunSpan SPAN =
            new RunSpan(
                    new RunSpan.Mark(10_000, 8, List.of()),
                    new RunSpan.Mark(60_000, 58, List.of()));

    private final HeldReader reader = new HeldReader();
    private final Side held = new Side(new Source(SECONDS, reader, null));
    private final Side side = new Side(Source.of(SECONDS));

    private static Past playing(Side side, long ms) {
        Past past = new Past(side, ms);
        past.setPlaying(true);
        past.seek();
        return past;
    }

    /// The events of the head after the picture has moved to a time.
    private static long headAt(Side side, Past past, long ms) {
        side.position.seek(ms, 0, Long.MAX_VALUE);
        assertThat(past.readAhead()).isTrue();
        return side.position.head().events();
    }

    @ParameterizedTest
    @CsvSource({"0, 1000", "20500, 20500", "999999, 100000"})
    void aWantedTimeIsLimitedToTheRun(long wantedMs, long atMs) {
        assertThat(new Past(side, wantedMs).atMs()).isEqualTo(atMs);
    }

    @Test
    void seekingArrivesOnceWhenTheMomentHasBeenRead() {
        Past past = new Past(held, 20_000);
        assertThat(past.seek()).isFalse();
        assertThat(past.isSeeking()).isTrue();

        reader.deliver();
        assertThat(past.seek()).isTrue();
        assertThat(past.seek()).isFalse();
        assertThat(past.isSeeking()).isFalse();
        assertThat(past.isPlaying()).isFalse();
        assertThat(held.position.head().events()).isEqualTo(20);
    }

    @Test
    void theHeadIsThirtySecondsAheadAndIsReadAgainAfterHalfOfThem() {
        Past past = playing(side, 10_000);

        assertThat(headAt(side, past, 10_000)).isEqualTo(40);
        assertThat(headAt(side, past, 25_000)).isEqualTo(40);
        assertThat(headAt(side, past, 26_000)).isEqualTo(56);
        assertThat(past.atMs()).isEqualTo(26_000);
        assertThat(past.hasLastHead()).isFalse();
        assertThat(headAt(side, past, 80_000)).isEqualTo(100);
        assertThat(past.hasLastHead()).isTrue();
    }

    @Test
    void aSpanPlaysFromItsFirstMarkToItsLastAtItsSpeed() {
        Past past = Past.through(side, SPAN, Speeds.constant(2));
        past.seek();

        assertThat(past.isPlaying()).isTrue();
        assertThat(past.speed()).isEqualTo(2);
        assertThat(side.position.shown().events()).isEqualTo(8);
        assertThat(headAt(side, past, 10_000)).isEqualTo(40);
        assertThat(headAt(side, past, 50_000)).isEqualTo(58);
        assertThat(past.hasLastHead()).isTrue();
    }

    @Test
    void nearTheEndOfARunningClusterTheHeadIsItsPresent() {
        Side live = new Side(new Source(SECONDS, Source.Reader.AT_ONCE, (_, _) -> List.of()));
        live.setPresent(second(100));
        Past past = playing(live, 10_000);
        assertThat(headAt(live, past, 10_000)).isEqualTo(40);

        headAt(live, past, 70_000);
        assertThat(live.position.head()).isSameAs(live.present());
        assertThat(past.hasLastHead()).isTrue();
    }

    @Test
    void thePictureWaitsForItsFirstHeadAndStopsIfThatCannotBeRead() {
        Past past = playing(held, 10_000);
        reader.deliver();
        past.seek();

        assertThat(past.readAhead()).isFalse();
        assertThat(past.readAhead()).isFalse();
        assertThat(reader.waiting()).isEqualTo(1);
        reader.fail();
        assertThat(past.isPlaying()).isFalse();
    }
}
