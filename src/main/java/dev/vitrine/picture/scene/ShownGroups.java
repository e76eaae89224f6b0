package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Finds the groups that read each partition: those that own it, have committed for it, or have had
/// a consumer of its topic.
///
/// In a chapter with references, groups that no text names are omitted in favour of the named
/// groups.
public final class ShownGroups {
    /// The maximum number of groups that get signs at one partition.
    private static final int GROUPS_MAX = 3;

    private final Snapshot snapshot;
    private final List<Reference> references;
    private final Map<TopicPartition, List<GroupView>> shown = new HashMap<>();
    private final Map<String, Boolean> named = new HashMap<>();
    private final List<ConsumerPlan> coming;
    private final boolean comparesGroups;
    private final Map<TopicPartition, Set<String>> byPartition = new HashMap<>();
    private final Map<String, Set<String>> byTopic = new HashMap<>();

    /// @param references the references of the chapter

    ShownGroups(Snapshot snapshot, List<Reference> references, ChapterNeeds chapterNeeds) {
        this.coming = chapterNeeds.consumers();
        this.comparesGroups = chapterNeeds.comparesGroups();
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

    private Set<String> of(TopicPartition id) {
        Set<String> groups = all(id);
        if (groups.size() == 2 && comparesGroups) {
            return groups;
        }
        if (Stream.concat(groups.stream(), planned(id).map(ConsumerPlan::group))
                .anyMatch(this::isReferenced)) {
            groups.removeIf(group -> !isReferenced(group));
        } else if (!references.isEmpty() && groups.size() > 1) {
            groups.removeIf(group -> clients(group).noneMatch(ClientView::isHere));
        }
        return groups;
    }

    private Stream<ConsumerPlan> planned(TopicPartition id) {
        return coming.stream().filter(plan -> plan.topics().contains(id.topic()));
    }

    /// The lines that the groups of a partition need at any time of the chapter.
    ///
    /// @param ofShareGroup the lines of a share group; another group has one
    public int lines(TopicPartition id, int ofShareGroup) {
        if (coming.isEmpty()) {
            int lines = 0;
            for (GroupView group : shown(id)) {
                lines += group.isShared() ? ofShareGroup : 1;
            }
            return lines;
        }
        Map<String, Boolean> isShared = new HashMap<>();
        boolean hasNamed =
                Stream.concat(all(id).stream(), planned(id).map(ConsumerPlan::group))
                        .anyMatch(this::isReferenced);
        planned(id)
                .filter(plan ->
                        !plan.group().isEmpty() && (!hasNamed || isReferenced(plan.group())))
                .forEach(plan -> isShared.put(plan.group(), plan.isShared()));
        shown(id).forEach(group -> isShared.put(group.name(), group.isShared()));
        return isShared.values().stream()
                .sorted(Comparator.reverseOrder())
                .limit(GROUPS_MAX)
                .mapToInt(shared -> shared ? ofShareGroup : 1)
                .sum();
    }

    /// The groups that get signs at a partition. If there are too many, groups with members come
    /// first.
    public List<GroupView> shown(TopicPartition id) {
        return shown.computeIfAbsent(id, this::find);
    }

    private List<GroupView> find(TopicPartition id) {
        Set<String> names = of(id);
        List<GroupView> groups =
                snapshot.groups().stream().filter(group -> names.contains(group.name())).toList();
        return groups.size() > GROUPS_MAX
                ? GroupView.runningFirst(groups).subList(0, GROUPS_MAX)
                : groups;
    }

    private boolean isReferenced(String group) {
        return named.computeIfAbsent(group, this::hasReference);
    }

    private boolean hasReference(String group) {
        List<Subject> names = new ArrayList<>(List.of(new Subject.OfGroup(group)));
        clients(group).forEach(client -> names.add(new Subject.OfClient(client.name())));
        coming.stream()
                .filter(plan -> plan.group().equals(group))
                .forEach(plan -> names.add(new Subject.OfClient(plan.name())));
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
