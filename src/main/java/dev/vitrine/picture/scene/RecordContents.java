package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.LogRecords;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The stage's access to the records of logs, and to the ledger of their reads. No method blocks.
public interface RecordContents extends LogRecords {
    /// Requests the records of a replica between two offsets, if they are unknown.
    ///
    /// @param up whether its node runs
    /// @param to exclusive
    void request(PartitionView partition, ReplicaView log, boolean up, long from, long to);

    /// The ledger's entry for a record; null if there is none.
    @Nullable RecordFate fate(RecordId id);

    /// How far a group of this process has read a partition; null when nothing is known.
    @Nullable GroupPosition position(String group, TopicPartition partition);

    /// The reads of a consumer of this process after its first `count` records, as far as they are
    /// known.
    List<ReadRun> readsSince(String consumer, long count);

    /// Sends the requests whose records are still unknown.
    ///
    /// @return whether some requests still wait
    boolean sendRequests();

    /// Grows when contents have arrived.
    long version();

    /// Knows no contents.
    RecordContents NONE =
            new Fixed() {
                @Override
                public @Nullable RecordRow row(ReplicaView log, long offset) {
                    return null;
                }

                @Override
                public boolean isGap(ReplicaView log, long offset) {
                    return false;
                }

                @Override
                public @Nullable RecordFate fate(RecordId id) {
                    return null;
                }

                @Override
                public @Nullable GroupPosition position(String group, TopicPartition partition) {
                    return null;
                }
            };

    /// Contents that are known from the start and never change.
    interface Fixed extends RecordContents {
        @Override
        default void request(
                PartitionView partition, ReplicaView log, boolean up, long from, long to) {}

        @Override
        default List<ReadRun> readsSince(String consumer, long count) {
            return List.of();
        }

        @Override
        default boolean sendRequests() {
            return false;
        }

        @Override
        default long version() {
            return 0;
        }
    }
}
