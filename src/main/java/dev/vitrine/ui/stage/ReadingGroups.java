package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The names of the groups that read each partition: those that own it, have committed for it, or
/// have had a consumer of its topic.
///
/// In a step with references, groups that the texts do not name give their room to the others: a
/// closed group, and all of them on a crowded topic.
final class ReadingGroups {
    /// From this number of groups on a topic is crowded; with several groups, also of partitions.
    private static final int CROWD = 3;

    private final Snapshot snapshot;
    private final List<Reference> references;
    private final Map<TopicPartition, Set<String>> byPartition = new HashMap<>();
    private final Map<String, Set<String>> byTopic = new HashMap<>();

    ReadingGroups(Snapshot snapshot, List<Reference> references) {
        this.snapshot = snapshot;
        this.references = references;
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
        Set<String> groups = all(id);
        TopicView topic = snapshot.topic(id.topic());
        if (references.isEmpty() || topic == null) {
            return groups;
        }
        long count =
                topic.partitions().stream()
                        .flatMap(each -> all(each.id()).stream())
                        .distinct()
                        .count();
        if (count > 1) {
            boolean isCrowded = count >= CROWD || topic.partitions().size() >= CROWD;
            groups.removeIf(group ->
                    !isNamed(group) && (isCrowded || clients(group).noneMatch(ClientView::isHere)));
        }
        return groups;
    }

    /// The groups that get signs at a partition. If only some have room, those with members come
    /// first.
    List<GroupView> shown(TopicPartition id) {
        Set<String> names = of(id);
        List<GroupView> groups =
                snapshot.groups().stream().filter(group -> names.contains(group.name())).toList();
        return groups.size() > ReaderRoom.GROUPS_MAX
                ? GroupView.runningFirst(groups).subList(0, ReaderRoom.GROUPS_MAX)
                : groups;
    }

    private boolean isNamed(String group) {
        List<Subject> names = new ArrayList<>(List.of(new Subject.OfGroup(group)));
        clients(group).forEach(client -> names.add(new Subject.OfClient(client.name())));
        return references.stream().anyMatch(each -> !Collections.disjoint(each.subjects(), names));
    }

    private Stream<ClientView> clients(String group) {
        return snapshot.clients().stream().filter(client -> client.group().equals(group));
    }

    private Set<String> all(TopicPartition id) {
        Set<String> groups = new HashSet<>(byPartition.getOrDefault(id, Set.of()));
        groups.addAll(byTopic.getOrDefault(id.topic(), Set.of()));
        return groups;
    }
}
