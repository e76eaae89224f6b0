package dev.vitrine.engine.broker.api;

import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.ProduceResult;
import dev.vitrine.engine.transaction.ProducerClaim;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.Consumer;

/// Checks a batch of a produce request that may begin a transaction in a partition: the
/// transaction's coordinator must know the partition, and no earlier batch of the producer may
/// still be missing.
final class TransactionalBatchCheck {
    private static final short ABORTABLE_SINCE = 11;

    /// The first version with which the broker adds the partition to the transaction (KIP-890).
    private static final short TRANSACTIONS_V2_SINCE = 12;

    private final TransactionCheck check;

    TransactionalBatchCheck(TransactionCheck check) {
        this.check = check;
    }

    /// @param then called once, now or later: with nothing when the batch may be appended at once,
    ///   or with its rejection
    void run(
            ApiRequest call,
            @Nullable String transactionalId,
            Partition partition,
            RecordBatch batch,
            Consumer<Optional<ProduceResult>> then) {
        if (transactionalId == null || !batch.isTransactional() || !partition.isLeader()) {
            then.accept(Optional.empty());
            return;
        }
        long producerId = batch.producerId();
        short epoch = batch.producerEpoch();
        int sequence = batch.baseSequence();
        if (!partition.log().knows(producerId)) {
            partition.log().awaited().add(producerId, epoch, sequence);
        }
        check.run(
                new ProducerClaim(transactionalId, producerId, epoch),
                partition,
                TransactionCheck.Client.of(call, ABORTABLE_SINCE, TRANSACTIONS_V2_SINCE),
                error -> {
                    boolean isTransactionsV2 = call.version() >= TRANSACTIONS_V2_SINCE;
                    if (error != Errors.NONE) {
                        then.accept(Optional.of(unverified(error, isTransactionsV2)));
                    } else if (partition.log().knows(producerId)
                            || mayBegin(partition, producerId, epoch, sequence, isTransactionsV2)) {
                        then.accept(Optional.empty());
                    } else {
                        then.accept(
                                Optional.of(
                                        ProduceResult.rejected(
                                                Errors.OUT_OF_ORDER_SEQUENCE_NUMBER)));
                    }
                });
    }

    /// With `transaction.version=2` each transaction has an epoch of its own, whose sequences begin
    /// with 0.
    private static boolean mayBegin(
            Partition partition,
            long producerId,
            short epoch,
            int sequence,
            boolean isTransactionsV2) {
        return isTransactionsV2
                ? sequence == 0
                : partition.log().awaited().isFirst(producerId, epoch, sequence);
    }

    /// Converts an error of the coordinator to one that producers know from Produce. They send the
    /// batch again after NOT_ENOUGH_REPLICAS.
    private static ProduceResult unverified(Errors error, boolean isTransactionsV2) {
        return switch (error) {
            case CONCURRENT_TRANSACTIONS ->
                    isTransactionsV2 ? ProduceResult.rejected(error) : unverifiedYet(error);
            case COORDINATOR_LOAD_IN_PROGRESS, COORDINATOR_NOT_AVAILABLE, NOT_COORDINATOR ->
                    unverifiedYet(error);
            case INVALID_TXN_STATE ->
                    ProduceResult.rejected(error, "Partition was not added to the transaction");
            default -> ProduceResult.rejected(error);
        };
    }

    private static ProduceResult unverifiedYet(Errors error) {
        return ProduceResult.rejected(
                Errors.NOT_ENOUGH_REPLICAS,
                "Unable to verify the partition has been added to the transaction. Underlying"
                        + " error: "
                        + error);
    }
}
