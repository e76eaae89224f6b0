package dev.vitrine.run.saved;

import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The numbers that give topics and groups their positions and colours. The data folder does not
/// store them: its groups are loaded in any order, and its deleted topics may not be loaded at all.
///
/// @param topics the ordinals by topic id
/// @param groups the ordinals by group name
public record Ordinals(Map<String, Integer> topics, Map<String, Integer> groups) {
    public static final Ordinals NONE = new Ordinals(Map.of(), Map.of());

    /// From this number of known topics or groups on, the absent ones are forgotten.
    private static final int WITH_ABSENT_MAX = 100;

    /// Merges in the ordinals of a snapshot. The other ordinals stay, because a starting cluster
    /// has not loaded all topics and groups.
    public Ordinals with(Snapshot now) {
        Map<String, Integer> ofTopics = new TreeMap<>();
        now.topics().forEach(topic -> ofTopics.put(topic.topicId(), topic.ordinal()));
        Map<String, Integer> ofGroups = new TreeMap<>();
        now.groups().forEach(group -> ofGroups.put(group.name(), group.ordinal()));
        return new Ordinals(merged(topics, ofTopics), merged(groups, ofGroups));
    }

    private static Map<String, Integer> merged(
            Map<String, Integer> known, Map<String, Integer> present) {
        present.values().removeIf(ordinal -> ordinal < 0);
        if (known.entrySet().containsAll(present.entrySet())) {
            return known;
        }
        if (known.size() < WITH_ABSENT_MAX) {
            known.forEach(present::putIfAbsent);
        }
        return Collections.unmodifiableMap(present);
    }
}
