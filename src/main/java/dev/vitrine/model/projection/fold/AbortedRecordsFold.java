package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Tracks the offsets of aborted records. Records of other producers can lie within a transaction's
/// offsets, so it uses the ranges that the leaders acknowledged.
public final class AbortedRecordsFold implements Copyable {
    /// The maximum number of open ranges, and of aborted ranges, per partition. The oldest are
    /// dropped.
    private static final int RANGES_MAX = 1_024;

    record Written(String client, long producerId, TopicPartition id, Range records) {}

    /// The producer ids of transactional requests that wait for their answers.
    private final Map<ClientsFold.Wire, Long> requests = new HashMap<>();

    private final Map<TopicPartition, List<Written>> open = new HashMap<>();
    private final Map<TopicPartition, List<Written>> aborted = new HashMap<>();
    private List<Written> newest = List.of();

    public void apply(Event event) {
        newest = List.of();
        switch (event) {
            case Event.RequestReceived e -> requested(e);
            case Event.ResponseSent e when !requests.isEmpty() -> answered(e);
            case Event.ClientDisconnected e ->
                    requests.remove(new ClientsFold.Wire(e.node(), e.connection()));
            case Event.NodeEnded e -> requests.keySet().removeIf(wire -> wire.node() == e.node());
            case Event.LogTransactionChanged e when !e.transaction().isOpen() ->
                    ended(new TopicPartition(e.topic(), e.partition()), e.transaction());
            case Event.TopicDeleted e ->
                    Stream.of(open, aborted)
                            .forEach(each ->
                                    each.keySet().removeIf(id -> id.topic().equals(e.topic())));
            default -> {}
        }
    }

    private void requested(Event.RequestReceived e) {
        Event.Sender sender = e.sender();
        if (sender != null
                && !sender.transactionalId().isEmpty()
                && requests.size() < SnapshotLimits.CONNECTIONS_MAX) {
            requests.put(new ClientsFold.Wire(e.node(), e.connection()), sender.producerId());
        }
    }

    private void answered(Event.ResponseSent e) {
        Long producerId = requests.remove(new ClientsFold.Wire(e.node(), e.connection()));
        for (OffsetUse use : e.offsets()) {
            if (producerId != null && use.kind() == OffsetUse.Kind.ACKNOWLEDGED) {
                keep(
                        open,
                        new Written(
                                e.clientId(),
                                producerId,
                                new TopicPartition(use.topic(), use.partition()),
                                new Range(use.from(), use.to())));
            }
        }
    }

    /// Closes the open ranges of a transaction, and keeps them if it was aborted. Every replica
    /// reports the marker; only the first report finds open ranges.
    private void ended(TopicPartition id, Event.LogTransaction transaction) {
        List<Written> all = open.getOrDefault(id, new ArrayList<>());
        Predicate<Written> isIts =
                each ->
                        each.producerId == transaction.producerId()
                                && transaction.contains(each.records.from());
        if (transaction.isAborted()) {
            newest = all.stream().filter(isIts).toList();
            newest.forEach(each -> keep(aborted, each));
        }
        all.removeIf(isIts);
    }

    /// Adds a range, and merges it into the same producer's preceding range if they touch or
    /// overlap. That also covers a batch that was sent again.
    private static void keep(Map<TopicPartition, List<Written>> byPartition, Written next) {
        List<Written> all = byPartition.computeIfAbsent(next.id, _ -> new ArrayList<>());
        Range last =
                all.isEmpty() || all.getLast().producerId != next.producerId
                        ? null
                        : all.getLast().records;
        if (last != null
                && last.from() <= next.records.from()
                && next.records.from() <= last.to()) {
            all.set(
                    all.size() - 1,
                    new Written(
                            next.client,
                            next.producerId,
                            next.id,
                            new Range(last.from(), Math.max(last.to(), next.records.to()))));
        } else {
            all.add(next);
        }
        if (all.size() > RANGES_MAX) {
            all.removeFirst();
        }
    }

    /// The ranges that the last event has aborted.
    List<Written> newest() {
        return newest;
    }

    /// The number of aborted records in a range of offsets.
    long countAborted(TopicPartition id, Range offsets) {
        List<Written> all = aborted.get(id);
        return all == null ? 0 : all.stream().mapToLong(each -> offsets.shared(each.records)).sum();
    }
}
