package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.event.TransactionState;

import java.util.List;

/// A transactional id, as its coordinator last reported it.
///
/// @param coordinator the coordinator's node id
/// @param partitions the partitions of the incomplete transaction, if there is one
/// @param steps its states so far, oldest first, at most [SnapshotLimits#TRANSACTION_STEPS_MAX]
public record TransactionView(
        String transactionalId,
        int coordinator,
        long producerId,
        int producerEpoch,
        TransactionState state,
        List<TopicPartition> partitions,
        List<Step> steps) {
    /// @param why [Reason#NONE] if the producer requested the state change
    public record Step(
            long atMs,
            int producerEpoch,
            TransactionState state,
            List<TopicPartition> partitions,
            Reason why) {}
}
