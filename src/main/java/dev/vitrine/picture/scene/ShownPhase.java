package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;

/// The phase of an episode that the window shows.
///
/// @param index of the phase in the episode
/// @param isSlow whether it is played in slow motion
/// @param sent how far the phase's messages have travelled, 0 to 1 over all their turns. The stage
///   shows the result of the phase from 1 on
public record ShownPhase(Episode episode, int index, double sent, boolean isSlow) {

    /// How many times longer records and shapes take to move in slow motion.
    private static final double SLOW_MOTION = 2;

    /// @param shown null between two episodes
    public static double slowdown(@Nullable ShownPhase shown) {
        return shown != null && shown.isSlow ? SLOW_MOTION : 1;
    }

    public Phase phase() {
        return episode.phases().get(index);
    }

    public Step step() {
        return phase().step();
    }

    /// The messages that travel now, or have arrived last.
    ///
    /// @param share how far they have come, 0 to 1
    public record Turn(List<Arrow> arrows, double share) {}

    /// It has no arrows if no message is a step of the phase.
    public Turn turn() {
        List<List<Arrow>> turns = Arrow.inTurns(phase().arrows());
        int turn = Math.min((int) (sent * turns.size()), turns.size() - 1);
        return turns.isEmpty()
                ? new Turn(List.of(), sent)
                : new Turn(turns.get(turn), sent * turns.size() - turn);
    }

    public boolean hasArrived() {
        return sent >= 1;
    }

    /// Whether the stage has the same layout for both. Only the position of a message may differ.
    ///
    /// @param one null between two episodes, like `other`
    public static boolean areLaidOutAlike(@Nullable ShownPhase one, @Nullable ShownPhase other) {
        return (one == null || other == null)
                ? Objects.equals(one, other)
                : one.index == other.index
                        && one.hasArrived() == other.hasArrived()
                        && one.episode.equals(other.episode);
    }
}
