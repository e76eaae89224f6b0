package dev.vitrine.engine.group;

import dev.vitrine.engine.coordinator.TransactionalProducer;
import dev.vitrine.engine.group.record.GroupRecord;

import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// The log of the coordinator's records: the partitions of `__consumer_offsets` that this broker
/// leads.
public interface OffsetsLog {
    /// Appends records as one batch, even if fewer than `min.insync.replicas` replicas are in sync.
    ///
    /// Calls `done` exactly once, after this method has returned, and for each partition in the
    /// order of the appends. The result is:
    ///
    /// - NONE when the high watermark has passed the records, however long that takes
    /// - NOT_LEADER_OR_FOLLOWER when this broker lost the leadership; the next leader may still
    ///   commit the records
    /// - another error when nothing was appended (MESSAGE_TOO_LARGE, REQUEST_TIMED_OUT when too
    ///   many writes wait, …)
    ///
    /// @param producer of the transaction that the records belong to, null for none
    void append(
            int partition,
            @Nullable TransactionalProducer producer,
            List<GroupRecord> records,
            Consumer<Errors> done);
}
