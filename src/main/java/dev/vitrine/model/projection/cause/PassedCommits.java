package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Finds the committed offsets that the log start offset has overtaken in a watched cluster. A poll
/// reads the commits before the logs, so only the commits of the next poll can confirm this.
final class PassedCommits implements Copyable {
    record Passed(String group, TopicPartition id) {}

    private record Deletion(TopicPartition id, long from, long to) {}

    private final Map<TopicPartition, Long> starts = new HashMap<>();
    private final Map<TopicPartition, Map<String, Long>> commits = new HashMap<>();
    private final List<Deletion> ofThisPoll = new ArrayList<>();
    private final List<Deletion> ofPollBefore = new ArrayList<>();

    void apply(Event event) {
        switch (event) {
            case Event.OffsetCommitted e ->
                    commitsOf(new TopicPartition(e.topic(), e.partition()))
                            .put(e.group(), e.offset());
            case Event.OffsetsForgotten e ->
                    e.partitions()
                            .forEach(number ->
                                    commitsOf(new TopicPartition(e.topic(), number))
                                            .remove(e.group()));
            case Event.GroupDeleted e -> commits.values().forEach(each -> each.remove(e.group()));
            case Event.TopicDeleted e -> {
                starts.keySet().removeIf(id -> id.topic().equals(e.topic()));
                commits.keySet().removeIf(id -> id.topic().equals(e.topic()));
            }
            default -> {}
        }
    }

    void onLeaderStart(TopicPartition id, long start) {
        Long before = starts.put(id, start);
        if (before != null && before < start) {
            ofThisPoll.add(new Deletion(id, before, start));
        }
    }

    /// Returns the commits that deletions of the previous poll have overtaken. Call when all events
    /// of a poll have been applied.
    List<Passed> after(Event.ClusterObserved poll) {
        List<Passed> found = new ArrayList<>();
        for (Deletion each : ofPollBefore) {
            commitsOf(each.id)
                    .forEach((group, offset) -> {
                        if (each.from <= offset
                                && offset < each.to
                                && !poll.silentGroups().contains(group)) {
                            found.add(new Passed(group, each.id));
                        }
                    });
        }
        ofPollBefore.clear();
        if (poll.continues()) {
            ofPollBefore.addAll(ofThisPoll);
        }
        ofThisPoll.clear();
        return found;
    }

    private Map<String, Long> commitsOf(TopicPartition id) {
        return commits.computeIfAbsent(id, _ -> new TreeMap<>());
    }
}
