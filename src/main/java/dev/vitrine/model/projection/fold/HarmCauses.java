package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Cause;

import org.jspecify.annotations.Nullable;

/// Finds the cause of a harm at the moment when it happens. Each method returns null if no cause is
/// known.
public interface HarmCauses {
    /// Why a group has not read the records of a partition.
    @Nullable Cause ofUnread(String group, TopicPartition id);

    /// Why a member has lost its session.
    @Nullable Cause ofRemoval(String group, String client);

    /// Why a producer gives up on records and reports them as failed.
    @Nullable Cause ofGivingUp(String producer);

    /// Why a producer got no answer for a batch from the broker that stored it.
    @Nullable Cause ofRetry(String producer, TopicPartition id, int broker);

    /// Why a broker still accepts records, although it no longer leads the partition.
    @Nullable Cause ofFormerLeader(TopicPartition id);
}
