package dev.vitrine.model.projection.snapshot;

import dev.vitrine.support.text.Message;

import java.util.List;

/// The state of one invariant: a condition that must hold in the cluster at every moment.
///
/// @param id short and unique
/// @param title the simulator's title, if the simulator has this invariant too
/// @param says a sentence that explains the invariant
/// @param checked how often it was checked
/// @param sinceMs the time of the first check or the last violation; -1 before the first check
/// @param violations how often it was violated
/// @param newest the newest violations, oldest first, at most [SnapshotLimits#VIOLATIONS_MAX]
/// @param exempted how many subjects are not checked, because Kafka does not guarantee the
///   invariant for them
/// @param exempt the newest exempt subjects, oldest first, at most [SnapshotLimits#EXEMPT_MAX]
public record InvariantResult(
        String id,
        Message title,
        Message says,
        long checked,
        long sinceMs,
        long violations,
        List<Violation> newest,
        long exempted,
        List<Exempt> exempt) {
    /// @param message names the node or client, the record or offset, and the expected value
    public record Violation(long atMs, Message message, Subject about) {
        /// The message in English.
        public String text() {
            return message.toString();
        }
    }

    /// @param message names the unchecked subject and the reason
    public record Exempt(long sinceMs, Message message, Subject about) {
        /// The message in English.
        public String text() {
            return message.toString();
        }
    }

    /// The title in English.
    public String name() {
        return title.toString();
    }

    public boolean holds() {
        return violations == 0;
    }
}
