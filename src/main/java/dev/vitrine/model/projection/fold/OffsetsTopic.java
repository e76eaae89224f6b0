package dev.vitrine.model.projection.fold;

/// Kafka's internal topic that stores groups and their offsets. The leader of a group's partition
/// is the group's coordinator.
public final class OffsetsTopic {
    public static final String NAME = "__consumer_offsets";

    private OffsetsTopic() {}

    /// The partition that a group belongs to, as Kafka computes it.
    ///
    /// @param partitions of the topic, at least 1
    public static int partitionOf(String group, int partitions) {
        int hash = group.hashCode();
        return hash == Integer.MIN_VALUE ? 0 : Math.abs(hash) % partitions;
    }
}
