package dev.vitrine.picture.motion.timing;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Delays the death of a broker in the picture, which shows records late. The broker appears to run
/// until the records in transit to or from it have arrived.
final class LateDeaths {
    /// The brokers that the picture shows as running, each with its last state from when it was up.
    private final Map<Integer, NodeView> running = new HashMap<>();

    void clear() {
        running.clear();
    }

    /// The nodes as the picture shows them. Call it for each frame.
    List<NodeView> shown(List<NodeView> nodes, List<Transfer> transfers) {
        for (NodeView node : nodes) {
            if (node.isUp()) {
                running.put(node.id(), node);
            } else if (transfers.stream()
                    .noneMatch(transfer ->
                            transfer.node() == node.id() || transfer.source() == node.id())) {
                running.remove(node.id());
            }
        }
        return nodes.stream().map(node -> running.getOrDefault(node.id(), node)).toList();
    }
}
