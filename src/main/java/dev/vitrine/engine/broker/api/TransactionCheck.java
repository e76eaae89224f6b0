package dev.vitrine.engine.broker.api;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.log.PartitionLog;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.transaction.ProducerClaim;

import org.apache.kafka.common.protocol.Errors;

import java.util.function.Consumer;

/// Before a batch begins a transaction in a partition, the coordinator must confirm that the
/// partition belongs to it (KIP-890, `transaction.partition.verification.enable`). For newer
/// clients the coordinator adds the partition.
public final class TransactionCheck {
    /// What a client can do, by the version of its request.
    public enum Client {
        /// The client does not know TRANSACTION_ABORTABLE.
        OLDER,
        /// The client adds partitions to the transaction itself.
        ADDS,
        /// The broker adds partitions to the transaction for the client.
        TRANSACTIONS_V2;

        /// @param abortableSince the first version of the API with TRANSACTION_ABORTABLE
        /// @param transactionsV2Since the first version for `transaction.version=2`
        public static Client of(ApiRequest call, short abortableSince, short transactionsV2Since) {
            if (call.version() >= transactionsV2Since) {
                return TRANSACTIONS_V2;
            }
            return call.version() >= abortableSince ? ADDS : OLDER;
        }
    }

    private final MetadataView metadata;
    private final Verification verification;

    public TransactionCheck(MetadataView metadata, Verification verification) {
        this.metadata = metadata;
        this.verification = verification;
    }

    /// @param then called once, now or later: with NONE when a batch of the producer may be
    ///   appended at once, otherwise with INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE,
    ///   TRANSACTION_ABORTABLE, another error of the coordinator, or NOT_LEADER_OR_FOLLOWER if the
    ///   broker has lost the partition meanwhile
    public void run(
            ProducerClaim claim, Partition partition, Client client, Consumer<Errors> then) {
        boolean adds = client == Client.TRANSACTIONS_V2;
        long producerId = claim.producerId();
        PartitionLog log = partition.log();
        if ((!adds && !isEnabled()) || log.isInTransaction(producerId, claim.epoch())) {
            then.accept(Errors.NONE);
            return;
        }
        if (log.isFenced(producerId, claim.epoch())) {
            then.accept(Errors.INVALID_PRODUCER_EPOCH);
            return;
        }
        int ended = log.transactionsEnded(producerId);
        verification.verify(
                claim,
                new TopicPartition(
                        partition.assignment().topic(), partition.assignment().partition()),
                adds,
                error -> {
                    if (error != Errors.NONE) {
                        then.accept(errorFor(error, client));
                    } else if (!partition.isLeader()) {
                        // The log now has the new leader's markers, which say nothing about this
                        // request.
                        then.accept(Errors.NOT_LEADER_OR_FOLLOWER);
                    } else if (log.isFenced(producerId, claim.epoch())) {
                        then.accept(Errors.INVALID_PRODUCER_EPOCH);
                    } else if (!adds && log.transactionsEnded(producerId) != ended) {
                        // A marker that came in between has ended the transaction. With the newer
                        // protocol it can be that of the transaction before, and the epoch tells.
                        then.accept(Errors.INVALID_TXN_STATE);
                    } else {
                        then.accept(Errors.NONE);
                    }
                });
    }

    private boolean isEnabled() {
        return metadata.settings().booleanOf(BrokerSettings.TRANSACTION_VERIFICATION_ENABLE);
    }

    private static Errors errorFor(Errors error, Client client) {
        return switch (error) {
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE -> client == Client.OLDER ? Errors.INVALID_TXN_STATE : error;
            default -> error;
        };
    }
}
