package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.List;

/// The counts that the window shows. They exclude controller-only nodes, and Kafka's internal
/// topics with their partitions.
///
/// @param brokersDown brokers whose process does not run
public record ClusterCounts(
        int brokers,
        int brokersDown,
        int topics,
        int partitions,
        int underReplicated,
        int leaderless) {
    public static ClusterCounts of(Snapshot snapshot) {
        List<NodeView> brokers = snapshot.nodes().stream().filter(NodeView::broker).toList();
        List<TopicView> topics =
                snapshot.topics().stream().filter(topic -> !topic.internal()).toList();
        List<PartitionView> partitions =
                topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
        return new ClusterCounts(
                brokers.size(),
                (int) brokers.stream().filter(broker -> !broker.isUp()).count(),
                topics.size(),
                partitions.size(),
                (int) partitions.stream().filter(PartitionView::isUnderReplicated).count(),
                (int) partitions.stream().filter(PartitionView::isOffline).count());
    }
}
