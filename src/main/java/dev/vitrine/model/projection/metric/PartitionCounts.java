package dev.vitrine.model.projection.metric;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Counts the partitions by their health. Only changed partitions are recounted: a failover changes
/// all partitions one by one, and the counts are needed after each change.
final class PartitionCounts implements Copyable {
    record Counts(
            int underReplicated,
            int underMinIsr,
            int offline,
            int imbalanced,
            int inSync,
            int replicas) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);

        private Counts plus(int times, Counts other) {
            return new Counts(
                    underReplicated + times * other.underReplicated,
                    underMinIsr + times * other.underMinIsr,
                    offline + times * other.offline,
                    imbalanced + times * other.imbalanced,
                    inSync + times * other.inSync,
                    replicas + times * other.replicas);
        }
    }

    private final TopicsFold topics;
    private final SettingsFold settings;

    /// Each partition's contribution to the sums, by topic and partition number.
    private final Map<String, Map<Integer, Counts>> counted = new HashMap<>();

    private Counts all = Counts.NONE;
    private Counts ofUsers = Counts.NONE;

    PartitionCounts(TopicsFold topics, SettingsFold settings) {
        this.topics = topics;
        this.settings = settings;
    }

    /// The counts of all topics, as Kafka's metrics report them.
    Counts all() {
        return all;
    }

    /// The counts without internal topics, as charts and incidents use them.
    Counts ofUsers() {
        return ofUsers;
    }

    Set<String> topics() {
        return new LinkedHashSet<>(counted.keySet());
    }

    /// Recounts all partitions of a topic that was deleted or replaced, or whose settings have
    /// changed.
    void recount(String topic) {
        Map<Integer, Counts> before = counted.remove(topic);
        if (before != null) {
            before.forEach((number, counts) -> {
                add(topic, -1, counts);
                recount(topic, number);
            });
        }
    }

    void recount(String topic, int number) {
        PartitionView partition = topics.partition(new TopicPartition(topic, number));
        if (partition != null) {
            Counts now = count(partition);
            Counts before = counted.computeIfAbsent(topic, _ -> new HashMap<>()).put(number, now);
            add(topic, 1, before == null ? now : now.plus(-1, before));
        }
    }

    private void add(String topic, int times, Counts counts) {
        all = all.plus(times, counts);
        if (!TopicsFold.isInternal(topic)) {
            ofUsers = ofUsers.plus(times, counts);
        }
    }

    private Counts count(PartitionView partition) {
        int replicas = partition.replicas().size();
        int inSync = partition.isr().size();
        return new Counts(
                partition.isUnderReplicated() ? 1 : 0,
                inSync < settings.minInSync(partition.id().topic(), replicas) ? 1 : 0,
                partition.isOffline() ? 1 : 0,
                partition.leader() != partition.preferredLeader() ? 1 : 0,
                inSync,
                replicas);
    }
}
