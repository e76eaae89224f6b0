package dev.vitrine.run.saved;

import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/// The numbers that give topics and groups their places and colours. The data folder does not have
/// them: its groups come back in any order, and its deleted topics may not come back at all.
///
/// @param topics by their ids
/// @param groups by their names
public record Ordinals(Map<String, Integer> topics, Map<String, Integer> groups) {
    public static final Ordinals NONE = new Ordinals(Map.of(), Map.of());

    /// With more topics or groups, those that are gone are forgotten.
    private static final int WITH_ABSENT_MAX = 100;

    /// With those of a snapshot. The others stay, because a cluster that starts has not loaded all
    /// of them.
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
