package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// Adds the answers with which the brokers fetch a decision from the controller's metadata log.
final class DecisionSpread implements Copyable {
    /// A broker that applies a decision later than this was away, and is no part of the episode.
    private static final long SPREAD_MS = 5_000;

    /// A broker applies a record at most this many answers after it has fetched it.
    private static final int ANSWERS_MAX = 8;

    private final EpisodeLog log;
    private final ClusterState cluster;

    /// For each node, the end of its metadata log, and the offset that it has applied.
    private final Map<Integer, Long> logEnds = new TreeMap<>();

    private final Map<Integer, Long> applied = new TreeMap<>();

    /// For each node, the newest answers that had metadata records.
    private final Map<Integer, Deque<Carrier>> carriers = new TreeMap<>();

    /// The recent decisions, by their offsets.
    private final NavigableMap<Long, Decision> decisions = new TreeMap<>();

    private long offset;

    /// @param logEnd the answer has the records below this offset
    private record Carrier(Exchange exchange, long logEnd) {}

    private record Decision(EpisodeDraft episode, Arrow.Content content, long atMs) {}

    DecisionSpread(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
    }

    /// Call it before the event's changes are added to their episodes.
    void before(Event event) {
        if (event instanceof Event.MetadataLogMoved e) {
            logEnds.put(e.node(), e.logEndOffset());
        } else if (event instanceof Event.MetadataApplied e) {
            offset = e.offset();
            applied.put(e.node(), offset);
        } else if (event instanceof Event.NodeStarted) {
            // The node reads the whole log again, which is no part of an earlier episode.
            decisions.clear();
        }
    }

    /// The offset of the metadata record that the present event applies.
    long offset() {
        return offset;
    }

    boolean hasApplied(int node, long wanted) {
        return applied.getOrDefault(node, -1L) >= wanted;
    }

    /// Notes that the present record is a decision of an episode.
    void add(EpisodeDraft episode, Arrow.Content content) {
        decisions.put(offset, new Decision(episode, content, log.nowMs()));
    }

    /// Call it after the event's changes are added to their episodes.
    void after(Event event) {
        while (!decisions.isEmpty()
                && log.nowMs() - decisions.firstEntry().getValue().atMs > SPREAD_MS) {
            decisions.pollFirstEntry();
        }
        Decision decision =
                event instanceof Event.MetadataApplied e ? decisions.get(e.offset()) : null;
        if (decision != null
                && event.node() != cluster.controller()
                && cluster.isBroker(event.node())) {
            carrierTo(event.node())
                    .ifPresent(it ->
                            it.addTo(decision.episode, Arrow.Kind.DECISION, decision.content));
        }
    }

    private Optional<Exchange> carrierTo(int node) {
        return carriers.getOrDefault(node, new ArrayDeque<>()).stream()
                .filter(each ->
                        each.logEnd > offset
                                && each.exchange.request.node() == cluster.controller())
                .map(Carrier::exchange)
                .findFirst()
                .or(() ->
                        cluster.exchanges()
                                .newest(each ->
                                        each.isMetadataFetch()
                                                && each.request.fromNode() == node
                                                && each.request.node() == cluster.controller())
                                .filter(each -> each.answer() == null));
    }

    void take(Exchange exchange) {
        Event.ResponseSent answer = exchange.answer();
        if (answer != null && answer.recordBytes() > 0 && exchange.isMetadataFetch()) {
            Deque<Carrier> newest =
                    carriers.computeIfAbsent(answer.toNode(), _ -> new ArrayDeque<>());
            newest.addLast(new Carrier(exchange, logEnds.getOrDefault(answer.node(), 0L)));
            if (newest.size() > ANSWERS_MAX) {
                newest.removeFirst();
            }
        }
    }
}
