package dev.vitrine.engine.share.state;

import dev.vitrine.engine.coordinator.StoredRecord;

import org.apache.kafka.common.protocol.Errors;

import java.util.function.Consumer;

/// The partitions of `__share_group_state` that this broker leads.
public interface StateLog {
    /// Appends a record, even if fewer than `min.insync.replicas` replicas are in sync. Calls
    /// `done` later, when the record is committed or has failed.
    void append(int partition, StoredRecord record, Consumer<Errors> done);

    long highWatermark(int partition);

    void deleteBefore(int partition, long offset);
}
