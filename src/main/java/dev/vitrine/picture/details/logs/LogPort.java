package dev.vitrine.picture.details.logs;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.run.LogRange;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Access to data that a snapshot does not contain: the records in the logs, and the fate of the
/// records that the built-in clients sent. For the JavaFX thread.
public interface LogPort {
    /// Whether the past is shown. Then the recording answers, also for nodes that are down.
    boolean isPast();

    /// Identifies the shown run: the same object as long as that run exists. Records that were read
    /// from another run are invalid.
    default Object run() {
        return this;
    }

    /// Reads a node's own log.
    ///
    /// @return completes on the JavaFX thread; fails when the node does not answer
    CompletableFuture<LogRange> read(TopicPartition id, int node, long fromOffset, int recordsMax);

    /// Does not block; null if the record is unknown.
    @Nullable RecordFate fate(RecordId id);

    /// How far a group of this process has read a partition. Does not block; null if the position
    /// is unknown.
    default @Nullable GroupPosition position(String group, TopicPartition partition) {
        return null;
    }

    /// The records that a consumer of this process read after its first `count` records, as far as
    /// they are known.
    default List<ReadRun> readsSince(String consumer, long count) {
        return List.of();
    }

    /// A port without a cluster: every read fails.
    LogPort NONE =
            new LogPort() {
                @Override
                public boolean isPast() {
                    return false;
                }

                @Override
                public CompletableFuture<LogRange> read(
                        TopicPartition id, int node, long fromOffset, int recordsMax) {
                    return CompletableFuture.failedFuture(new IllegalStateException("no cluster"));
                }

                @Override
                public @Nullable RecordFate fate(RecordId id) {
                    return null;
                }
            };
}
