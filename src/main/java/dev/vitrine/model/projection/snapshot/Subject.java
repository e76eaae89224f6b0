package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

/// Identifies an entity on the stage that can be selected, inspected and described, such as a node,
/// partition or client.
public sealed interface Subject {
    record OfNode(int node) implements Subject {}

    record OfTopic(String topic) implements Subject {}

    record OfPartition(String topic, int partition) implements Subject {}

    /// One copy of a partition: the lane on a broker's card.
    record OfReplica(String topic, int partition, int node) implements Subject {}

    record OfClient(String client) implements Subject {}

    record OfGroup(String group) implements Subject {}

    record OfMember(String group, String memberId) implements Subject {}

    /// A request and its answer, by [Snapshot.Message#seq].
    record OfMessage(long seq) implements Subject {}

    /// A frame that waits in transit, by its number.
    record OfFrame(long frame) implements Subject {}

    /// The cluster as a whole.
    record OfCluster() implements Subject {}

    static Subject of(TopicPartition id) {
        return new OfPartition(id.topic(), id.partition());
    }
}
