package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.Map;
import java.util.TreeMap;

/// Maps a topic name to the topic's identity, for each node. A topic that was deleted and created
/// again has a new identity.
final class TopicIdentities implements Copyable {
    private final Map<Integer, Map<String, String>> ids = new TreeMap<>();

    void accept(Event event) {
        switch (event) {
            case Event.TopicCreated e ->
                    ids.computeIfAbsent(e.node(), _ -> new TreeMap<>())
                            .put(e.topic(), TopicsFold.identity(e.topic(), e.topicId()));
            case Event.NodeStarted e -> ids.remove(e.node());
            default -> {}
        }
    }

    /// A partition, with the topic's identity in place of its name.
    TopicPartition partition(int node, String topic, int partition) {
        return new TopicPartition(of(node, topic), partition);
    }

    String of(int node, String topic) {
        Map<String, String> known = ids.get(node);
        return known == null ? topic : known.getOrDefault(topic, topic);
    }
}
