package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Converts an event's partition numbers by topic into a sorted set of partitions.
final class Partitions {

    private Partitions() {}

    static Set<TopicPartition> of(Map<String, List<Integer>> byTopic) {
        Set<TopicPartition> all = new TreeSet<>();
        byTopic.forEach((topic, numbers) ->
                numbers.forEach(number -> all.add(new TopicPartition(topic, number))));
        return all;
    }
}
