package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.DrawingInput;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Everything that the screen shows of a run at one time.
///
/// @param frameMs the time on the screen, which moves records and shapes
/// @param snapshot the state to draw. It has a record only when the record's transfer has arrived
/// @param moment the state of the cluster at the frame's time, without that delay
/// @param transfers the records and answers on their way
/// @param phase null between two episodes
/// @param phases null before the first episode
/// @param behindMs how far the frame is behind the present of a running cluster; 0 in the past
/// @param right the frame of a second cluster, at the same time; null for none
public record Frame(
        long frameMs,
        Snapshot snapshot,
        Moment moment,
        List<Transfer> transfers,
        @Nullable ShownPhase phase,
        @Nullable PhaseList phases,
        Sentence sentence,
        long behindMs,
        @Nullable Frame right) {
    public static final Frame EMPTY = still(Snapshot.EMPTY, 0);

    /// A frame in which nothing moves and nobody speaks.
    ///
    /// @param nowMs the cluster's time
    public static Frame still(Snapshot snapshot, long nowMs) {
        return new Frame(
                DrawingInput.NO_PULSE,
                snapshot,
                new Moment(snapshot, nowMs, null),
                List.of(),
                null,
                null,
                Sentence.NONE,
                0,
                null);
    }

    /// The cluster's time.
    public long nowMs() {
        return moment.nowMs();
    }

    /// A copy that draws another state.
    public Frame with(Snapshot other) {
        return new Frame(
                frameMs, other, moment, transfers, phase, phases, sentence, behindMs, right);
    }

    /// A copy with the frame of a second cluster.
    public Frame withRight(@Nullable Frame other) {
        return new Frame(
                frameMs, snapshot, moment, transfers, phase, phases, sentence, behindMs, other);
    }

    Frame with(@Nullable PhaseList row, Sentence said) {
        return new Frame(frameMs, snapshot, moment, transfers, phase, row, said, behindMs, right);
    }

    /// A copy for a screen with another clock.
    ///
    /// @param ownMs a time of this frame's clock
    /// @param screenMs the same time on the other clock
    public Frame at(long ownMs, long screenMs) {
        return new Frame(
                screenMs,
                snapshot,
                moment,
                transfers.stream()
                        .map(each -> each.leavingAt(each.departsMs() + screenMs - ownMs))
                        .toList(),
                phase,
                phases,
                sentence,
                behindMs,
                right == null ? null : right.at(ownMs, screenMs));
    }

    /// Whether both frames draw the same states at the same time of the cluster.
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public boolean hasStateOf(Frame other) {
        return snapshot == other.snapshot
                && nowMs() == other.nowMs()
                && ((right == null || other.right == null)
                        ? right == other.right
                        : right.hasStateOf(other.right));
    }
}
