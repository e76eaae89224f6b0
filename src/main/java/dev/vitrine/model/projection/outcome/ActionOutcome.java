package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Describes the result of an action for its own subject, or the recovery from a trouble that has
/// ended.
///
/// @param text a message whose values are the names and numbers
/// @param more a second sentence; may be empty
/// @param subjects the main subject first
/// @param atMs when the action or the trouble ended
public record ActionOutcome(
        Kind kind, Message text, Message more, List<Subject> subjects, long atMs) {
    public enum Kind {
        CLUSTER_BACK,
        /// A broker runs again. The subjects are the brokers that are still down.
        STILL_DOWN,
        /// A static member has its partitions again, and its group has not rebalanced.
        SAME_PLACE,
        SETTINGS,
        OFFSETS,
        REPLICAS,
        STORED,
        /// Records that were stuck are acknowledged.
        STORED_LATE,
        /// A group has read the records that had waited.
        CAUGHT_UP
    }

    /// The newest recovery from a trouble, or else the outcome of the last action. A recovery
    /// counts only until the next action.
    public static Optional<ActionOutcome> of(Snapshot now) {
        return new Recoveries(now)
                .find()
                .max(Comparator.comparingLong(ActionOutcome::atMs))
                .or(() -> ofAction(now));
    }

    /// The outcome of the last action; empty while it has none.
    public static Optional<ActionOutcome> ofAction(Snapshot now) {
        return Optional.ofNullable(now.diagnostics().lastAction())
                .flatMap(action -> new Purposes(action, now).find());
    }

    /// The outcome of an action in another run, from that run's snapshots before and after the
    /// action.
    public static Optional<ActionOutcome> ofAction(
            LastAction action, Snapshot before, Snapshot after) {
        return new Purposes(
                        new LastAction(
                                action.ended(), LastAction.Baseline.of(before), action.lastRun()),
                        after)
                .find();
    }
}
