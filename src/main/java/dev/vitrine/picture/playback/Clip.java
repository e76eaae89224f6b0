package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.run.RunSpan;

import org.jspecify.annotations.Nullable;

import java.util.Objects;
import java.util.stream.Stream;

/// A span of a recorded run, to be played with its own clock.
///
/// @param right the recording of a second cluster; null for none
/// @param speed between two episodes, in the cluster's time for each unit of time on the screen
public record Clip(Recording left, @Nullable Recording right, RunSpan span, double speed) {
    /// How many times slower than the cluster a step is played.
    private static final double SLOWER = 1.5;

    /// A step that waits for a long timeout is played faster, to fit into this time.
    private static final long STEP_MS_MAX = 20_000;

    /// How long the state before the span is shown.
    private static final long LEAD_MS = 500;

    /// The step of a lesson.
    public static Clip ofStep(Recording left, @Nullable Recording right, RunSpan span) {
        return new Clip(
                left, right, span, Math.max(1 / SLOWER, (double) span.lengthMs() / STEP_MS_MAX));
    }

    /// A part of one cluster's run, between two of its times.
    public static Clip of(Recording run, long fromMs, long toMs, double speed) {
        return new Clip(run, null, RunSpan.of(run, fromMs, toMs), speed);
    }

    /// Computes the frames one after the other, on the caller's thread. The first shows the state
    /// before the span. The last shows its result, with all records at rest.
    ///
    /// @param paces shared by the clips of one run, in their order
    /// @param stepMs the time on the screen from one frame to the next. The first frame has time 0
    public Stream<Frame> frames(Direction direction, EpisodePaces paces, long stepMs) {
        Playback playback = Playback.of(this, direction.inFilm(), paces);
        Frame first = playback.step(0);
        playback.followNextRecord();
        playback.setPlaying(false);
        return Stream.iterate(
                first,
                Objects::nonNull,
                before ->
                        span.isEmpty() && direction.followed() == null
                                ? null
                                : next(playback, before.frameMs() + stepMs));
    }

    private static @Nullable Frame next(Playback playback, long frameMs) {
        if (playback.hasEnded()) {
            return null;
        }
        playback.setPlaying(frameMs >= LEAD_MS);
        return playback.step(frameMs);
    }
}
