package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.PhaseDetail;

import java.util.Map;
import java.util.TreeMap;

/// Measures for how long the partitions of a group have no reader in one rebalance.
final class Standstills implements Copyable {
    private final Map<TopicPartition, Long> sinceMs = new TreeMap<>();
    private int ended;
    private long longestMs;

    /// @return whether the partition had a reader until now
    boolean begin(TopicPartition id, long nowMs) {
        return sinceMs.putIfAbsent(id, nowMs) == null;
    }

    void end(TopicPartition id, long nowMs) {
        Long began = sinceMs.remove(id);
        if (began != null) {
            ended++;
            longestMs = Math.max(longestMs, nowMs - began);
        }
    }

    PhaseDetail detail() {
        return ended == 0 ? PhaseDetail.NONE : new PhaseDetail.Standstill(ended, longestMs);
    }
}
