package dev.vitrine.picture.playback;

import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.run.RunSpan;

import java.util.List;
import java.util.NavigableSet;
import java.util.OptionalLong;
import java.util.TreeSet;

/// All frames of a clip. A viewer can go to each of them, also to one with a record on its way.
///
/// @param frames one for each [#STEP_MS]; at least one
public record Film(RunSpan span, List<Frame> frames) {
    static final long STEP_MS = 40;

    /// A film of a longer clip leaves out its end. That is about a quarter of an hour.
    static final int FRAMES_MAX = 20_000;

    /// Computes the frames, which is slow.
    static Film of(Clip clip, Direction direction, EpisodePaces paces) {
        return new Film(
                clip.span(), clip.frames(direction, paces, STEP_MS).limit(FRAMES_MAX).toList());
    }

    long lengthMs() {
        return frames.getLast().frameMs();
    }

    Frame at(long ms) {
        return frames.get(Math.clamp(ms / STEP_MS, 0, frames.size() - 1));
    }

    /// The times at which a phase or an episode begins or ends, with the film's own start and end.
    NavigableSet<Long> cuts() {
        NavigableSet<Long> cuts = new TreeSet<>(List.of(0L, lengthMs()));
        for (int i = 1; i < frames.size(); i++) {
            if (!phaseOf(frames.get(i)).equals(phaseOf(frames.get(i - 1)))) {
                cuts.add(frames.get(i).frameMs());
            }
        }
        return cuts;
    }

    /// When a phase begins; empty if the film does not have it.
    OptionalLong beginOf(long episode, int index) {
        return frames.stream()
                .filter(each -> phaseOf(each).equals(List.of(episode, (long) index)))
                .mapToLong(Frame::frameMs)
                .findFirst();
    }

    private static List<Long> phaseOf(Frame frame) {
        ShownPhase phase = frame.phase();
        return phase == null ? List.of() : List.of(phase.episode().id(), (long) phase.index());
    }
}
