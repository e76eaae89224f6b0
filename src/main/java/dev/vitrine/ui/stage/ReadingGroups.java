package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// The names of the groups that read each partition: those that own it, have committed for it, or
/// have had a consumer of its topic.
final class ReadingGroups {
    private final Map<TopicPartition, Set<String>> byPartition = new HashMap<>();
    private final Map<String, Set<String>> byTopic = new HashMap<>();

    ReadingGroups(Snapshot snapshot) {
        Set<String> names = new HashSet<>();
        for (GroupView group : snapshot.groups()) {
            names.add(group.name());
            group.lags().forEach(lag -> add(byPartition, lag.id(), group.name()));
        }
        for (ClientView client : snapshot.clients()) {
            // The topics of a client that also writes include those that it does not read.
            if (names.contains(client.group()) && !client.produces()) {
                client.topics().forEach(topic -> add(byTopic, topic, client.group()));
            }
        }
    }

    private static <K> void add(Map<K, Set<String>> groups, K key, String group) {
        groups.computeIfAbsent(key, _ -> new HashSet<>()).add(group);
    }

    Set<String> of(TopicPartition id) {
        Set<String> groups = new HashSet<>(byPartition.getOrDefault(id, Set.of()));
        groups.addAll(byTopic.getOrDefault(id.topic(), Set.of()));
        return groups;
    }
}
