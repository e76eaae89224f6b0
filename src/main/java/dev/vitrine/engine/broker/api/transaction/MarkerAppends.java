package dev.vitrine.engine.broker.api.transaction;

import dev.vitrine.engine.broker.api.MetadataView;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.Replicas;
import dev.vitrine.engine.transaction.Markers.Marker;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.EndTransactionMarker;
import org.apache.kafka.common.record.internal.MemoryRecords;

import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Appends the markers of transactions to the partitions that this broker leads.
public final class MarkerAppends {
    /// How long a marker may wait for its replicas before the coordinator is told. It then sends
    /// the marker again, which does no harm.
    private static final long TIMEOUT_MS = 20_000;

    private static final int NONE = -1;

    /// The first `transaction.version` in which the end of a transaction raises the epoch.
    private static final int EPOCH_RAISED_SINCE = 2;

    private final MetadataView metadata;
    private final Replicas replicas;
    private final Clock clock;
    private final BiConsumer<Marker, TopicPartition> committed;

    /// @param committed called with each marker that is committed
    public MarkerAppends(
            MetadataView metadata,
            Replicas replicas,
            Clock clock,
            BiConsumer<Marker, TopicPartition> committed) {
        this.metadata = metadata;
        this.replicas = replicas;
        this.clock = clock;
        this.committed = committed;
    }

    /// @param done called once, now or later, with NONE when the marker is committed
    public void append(Marker marker, TopicPartition at, Consumer<Errors> done) {
        Partition partition = replicas.find(at.topic(), at.partition());
        if (partition == null) {
            done.accept(metadata.missingReplicaError(at.topic(), at.partition()));
            return;
        }
        if (marker.producerId() == NONE
                || marker.epoch() == NONE
                || marker.transactionVersion() == NONE) {
            // No coordinator sends this. Kafka has no better error for it, either.
            done.accept(Errors.UNKNOWN_SERVER_ERROR);
            return;
        }
        if (marker.transactionVersion() >= EPOCH_RAISED_SINCE
                && marker.epoch() != Short.MAX_VALUE
                && partition.isLeader()
                && partition.log().isInTransaction(marker.producerId(), marker.epoch())) {
            // It was delayed, and belongs to the transaction before. Only the highest epoch
            // cannot be raised.
            done.accept(Errors.INVALID_PRODUCER_EPOCH);
            return;
        }
        partition.appendAsCoordinator(
                MemoryRecords.withEndTransactionMarker(
                        clock.dateMs(),
                        marker.producerId(),
                        marker.epoch(),
                        new EndTransactionMarker(
                                marker.commit()
                                        ? ControlRecordType.COMMIT
                                        : ControlRecordType.ABORT,
                                marker.coordinatorEpoch())),
                BelowMinIsr.REFUSE,
                -1,
                TIMEOUT_MS,
                result -> {
                    if (result.error() == Errors.NONE) {
                        committed.accept(marker, at);
                    }
                    done.accept(result.error());
                });
        replicas.onDelayedProduce();
    }
}
