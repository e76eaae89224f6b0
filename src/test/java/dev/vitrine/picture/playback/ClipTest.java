package dev.vitrine.picture.playback;

import static dev.vitrine.picture.playback.HandMade.SECONDS;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Pace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.run.RunSpan;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The frames of a span.
final class ClipTest {
    private static final Direction STEP = Viewer.ofLesson(Screen.STEP, null, Pace.USUAL);

    private static List<Frame> frames(Clip clip, Direction direction) {
        return clip.frames(direction, new EpisodePaces(), 250).limit(100).toList();
    }

    @Test
    void aStepIsSlowerThanTheClusterButFitsIntoTwentySeconds() {
        assertThat(Clip.ofStep(SECONDS, null, RunSpan.of(SECONDS, 1_000, 4_000)).speed())
                .isEqualTo(1 / 1.5);
        assertThat(Clip.ofStep(SECONDS, null, RunSpan.of(SECONDS, 1_000, 61_000)).speed())
                .isEqualTo(3);
    }

    @Test
    void theStateBeforeTheSpanStaysAMomentAndTheLastFrameIsTheResult() {
        assertThat(frames(Clip.of(SECONDS, 2_000, 3_500, 2), STEP))
                .extracting(Frame::frameMs, Frame::nowMs)
                .containsExactly(
                        tuple(0L, 2_000L),
                        tuple(250L, 2_000L),
                        tuple(500L, 2_500L),
                        tuple(750L, 3_000L),
                        tuple(1_000L, 3_500L));
    }

    @Test
    void aStepInWhichNothingHappensIsAFilmOfOneFrame() {
        Film film = Film.of(Clip.of(SECONDS, 2_000, 2_000, 1), STEP, new EpisodePaces());

        assertThat(film.frames()).extracting(Frame::nowMs).containsExactly(2_000L);
    }

    @Test
    void theFirstRecordTravelsSlowlyAndArrivesBeforeTheEnd() {
        try (Recording run = new Recording()) {
            new SmallCluster().pass(1_000).append("orders", 1, 2).events.forEach(run::add);

            List<Frame> frames = frames(Clip.of(run, 1_000, 2_000, 1), STEP);

            assertThat(frames)
                    .flatMap(Frame::transfers)
                    .extracting(each -> each.arrivesMs() - each.departsMs())
                    .containsOnly(RecordFlow.SLOW_TRAVEL_MS);
            assertThat(frames.getLast().transfers()).isEmpty();
        }
    }
}
