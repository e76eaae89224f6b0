package dev.vitrine.ui.model;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Remembers the previous leader of each partition.
final class LeaderChanges {
    /// The last change of a partition's leader. An election without a winner counts as part of the
    /// next one.
    ///
    /// @param was the previous leader, -1 when there was none since the first snapshot
    record Change(int was, int wasEpoch, int epoch) {}

    private final Map<TopicPartition, Change> changes = new HashMap<>();
    private Snapshot before = Snapshot.EMPTY;

    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    void observe(Snapshot snapshot) {
        if (snapshot.topics() == before.topics()) {
            return;
        }
        for (TopicView topic : snapshot.topics()) {
            TopicView then = before.topic(topic.name());
            if (then == null || !then.topicId().equals(topic.topicId())) {
                changes.keySet().removeIf(id -> id.topic().equals(topic.name()));
            } else if (then != topic) {
                compare(then, topic);
            }
        }
        changes.keySet().removeIf(id -> snapshot.topic(id.topic()) == null);
        before = snapshot;
    }

    private void compare(TopicView then, TopicView now) {
        int common = Math.min(then.partitions().size(), now.partitions().size());
        for (int i = 0; i < common; i++) {
            PartitionView old = then.partitions().get(i);
            PartitionView young = now.partitions().get(i);
            if (old.leaderEpoch() == young.leaderEpoch() || old.leaderEpoch() < 0) {
                continue;
            }
            if (young.leaderEpoch() < old.leaderEpoch()) {
                // The user went back in time, so the previous leader is unknown.
                changes.remove(young.id());
                continue;
            }
            Change last = changes.get(young.id());
            Change next =
                    old.leader() < 0 && last != null
                            ? new Change(last.was(), last.wasEpoch(), young.leaderEpoch())
                            : new Change(old.leader(), old.leaderEpoch(), young.leaderEpoch());
            changes.put(young.id(), next);
        }
    }

    @Nullable Change of(TopicPartition id) {
        return changes.get(id);
    }
}
