package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Usage.Loss;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Counts the lost records of each producer. The audit reports those of the app's producers. For
/// other producers, records count when the broker that acknowledged them truncates them.
final class LossesFold implements Copyable {
    /// Runs of acknowledged records that are kept of one log; the oldest are dropped.
    private static final int RUNS_MAX = 256;

    private record Log(int node, TopicPartition id) {}

    private record Run(String client, String acks, long from, long to) {}

    private record Key(String client, TopicPartition id) {}

    private final Map<Log, Deque<Run>> acknowledged = new LinkedHashMap<>();
    private final Map<Key, Loss> losses = new LinkedHashMap<>();

    void acknowledged(int node, TopicPartition id, String client, String acks, OffsetUse use) {
        Deque<Run> runs = acknowledged.computeIfAbsent(new Log(node, id), _ -> new ArrayDeque<>());
        Run last = runs.peekLast();
        if (last != null
                && use.from() < last.to()
                && runs.stream()
                        .anyMatch(each -> each.from() <= use.from() && use.from() < each.to())) {
            // A batch that was sent again is acknowledged again.
            return;
        }
        boolean continues = last != null && last.to() == use.from() && last.client().equals(client);
        runs.add(
                new Run(client, acks, continues ? runs.removeLast().from() : use.from(), use.to()));
        if (runs.size() > RUNS_MAX) {
            runs.removeFirst();
        }
    }

    void truncated(Event.LogTruncated event, boolean hasUncleanLeader) {
        TopicPartition id = new TopicPartition(event.topic(), event.partition());
        Deque<Run> runs = acknowledged.getOrDefault(new Log(event.node(), id), new ArrayDeque<>());
        for (Run run : List.copyOf(runs)) {
            long from = Math.max(run.from(), event.toOffset());
            if (from < run.to()) {
                lost(
                        new Loss(
                                run.client(),
                                id,
                                run.to() - from,
                                run.acks(),
                                hasUncleanLeader,
                                event.atMs()));
                runs.remove(run);
                if (run.from() < from) {
                    runs.add(new Run(run.client(), run.acks(), run.from(), from));
                }
            }
        }
    }

    void lost(Loss more) {
        losses.merge(
                new Key(more.client(), more.id()),
                more,
                (before, _) ->
                        new Loss(
                                more.client(),
                                more.id(),
                                before.records() + more.records(),
                                more.acks(),
                                more.hadUncleanLeader(),
                                more.atMs()));
    }

    void restored(Event.RecordsRestored event) {
        losses.computeIfPresent(
                new Key(event.client(), new TopicPartition(event.topic(), event.partition())),
                (_, loss) ->
                        loss.records() <= event.count()
                                ? null
                                : new Loss(
                                        loss.client(),
                                        loss.id(),
                                        loss.records() - event.count(),
                                        loss.acks(),
                                        loss.hadUncleanLeader(),
                                        loss.atMs()));
    }

    /// After a start, a log may lack records that its broker had acknowledged.
    void opened(Event.ReplicaOpened event) {
        Deque<Run> runs =
                acknowledged.get(
                        new Log(
                                event.node(),
                                new TopicPartition(event.topic(), event.partition())));
        if (runs != null) {
            runs.removeIf(run -> run.to() > event.logEndOffset());
        }
    }

    void topicDeleted(String topic) {
        acknowledged.keySet().removeIf(log -> log.id().topic().equals(topic));
        losses.keySet().removeIf(key -> key.id().topic().equals(topic));
    }

    void keepOnly(Set<String> clients) {
        losses.keySet().removeIf(key -> !clients.contains(key.client()));
    }

    List<Loss> view() {
        return List.copyOf(losses.values());
    }
}
