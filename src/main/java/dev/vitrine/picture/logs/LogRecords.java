package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

/// Looks up the records in the logs, which a snapshot does not contain. No method blocks.
public interface LogRecords {
    /// Null while the record is unknown.
    @Nullable RecordRow row(ReplicaView log, long offset);

    /// A record that was truncated from a log; null if it was not read before.
    default @Nullable RecordRow truncatedRow(ReplicaView log, Ghost ghost, long offset) {
        return null;
    }

    /// Whether the log was read there and has no record at this offset.
    boolean isGap(ReplicaView log, long offset);

    /// Whether the record is known to be in the leader's log more than once.
    default boolean isDuplicate(RecordRow record) {
        return false;
    }
}
