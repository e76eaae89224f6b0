package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// What an action has achieved for its own subject, or what is left when a trouble has ended.
///
/// @param text has the names and numbers as its values
/// @param more a second sentence; may be empty
/// @param subjects the main one first
/// @param atMs when the action or the trouble ended
public record Outcome(Kind kind, Message text, Message more, List<Subject> subjects, long atMs) {
    public enum Kind {
        CLUSTER_BACK,
        /// A broker runs again. The subjects are the others that do not.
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

    /// The newest one of a moment. The end of a trouble counts only until the next action.
    public static Optional<Outcome> of(Snapshot now) {
        return new Recoveries(now)
                .find()
                .max(Comparator.comparingLong(Outcome::atMs))
                .or(() -> ofAction(now));
    }

    /// What the last action has achieved; empty while it has not.
    public static Optional<Outcome> ofAction(Snapshot now) {
        return Optional.ofNullable(now.diagnostics().lastAction())
                .flatMap(action -> new Purposes(action, now).find());
    }

    /// What an action has changed for its subject in another run.
    public static Optional<Outcome> ofAction(LastAction action, Snapshot before, Snapshot after) {
        return new Purposes(
                        new LastAction(
                                action.ended(), LastAction.Baseline.of(before), action.lastRun()),
                        after)
                .find();
    }
}
