package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.ArrayList;
import java.util.List;

/// The delivery state of a share group, which replaces partition owners and committed offsets.
/// Empty for other groups.
///
/// @param paused the clients of the app that do not poll
public record Shares(List<SharedPartition> partitions, List<String> paused) {
    public SharedPartition of(TopicPartition id) {
        return partitions.stream()
                .filter(each -> each.id().equals(id))
                .findFirst()
                .orElseGet(() -> new SharedPartition(id, -1, List.of()));
    }

    /// The partitions in which a member holds locks, each with only that member's locked spans.
    public List<SharedPartition> heldBy(String memberId) {
        List<SharedPartition> held = new ArrayList<>();
        for (SharedPartition each : partitions) {
            List<ShareSpan> own =
                    each.locked().stream()
                            .filter(span -> span.memberId().equals(memberId))
                            .toList();
            if (!own.isEmpty()) {
                held.add(new SharedPartition(each.id(), each.startOffset(), own));
            }
        }
        return held;
    }

    public long countHeldBy(String memberId) {
        return heldBy(memberId).stream()
                .flatMap(each -> each.spans().stream())
                .mapToLong(ShareSpan::size)
                .sum();
    }
}
