package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// Keeps the newest request of each connection, with its answer. Episodes take their arrows from
/// here. It leaves out Vitrine's own clients, and parties that are dead or paused.
final class Exchanges implements Copyable {
    private record Wire(int node, long connection) {}

    private final SequencedMap<Wire, Exchange> newest = new LinkedHashMap<>();
    private final Set<Integer> silentNodes = new TreeSet<>();
    private final SequencedSet<String> stoppedClients = new LinkedHashSet<>();

    /// The requests that the node of the newest [Event.NodeEnded] had not answered.
    private List<Exchange> failed = List.of();

    /// @return the exchange of a request or an answer; null for other events
    @Nullable Exchange apply(Event event, Episode.Mark at) {
        switch (event) {
            case Event.RequestReceived e -> {
                return requested(e, at);
            }
            case Event.ResponseSent e -> {
                return answered(e, at);
            }
            case Event.ClientDisconnected e -> newest.remove(new Wire(e.node(), e.connection()));
            case Event.NodeEnded e -> ended(e.node());
            case Event.NodeStarted e -> silentNodes.remove(e.node());
            case Event.NodePaused e when e.paused() -> silentNodes.add(e.node());
            case Event.NodePaused e -> silentNodes.remove(e.node());
            case Event.ClientStarted e -> stoppedClients.remove(e.client());
            case Event.ClientStopped e -> {
                stoppedClients.add(e.client());
                if (stoppedClients.size() > SnapshotLimits.CLIENTS_MAX) {
                    stoppedClients.removeFirst();
                }
            }
            default -> {}
        }
        return null;
    }

    private @Nullable Exchange requested(Event.RequestReceived event, Episode.Mark at) {
        Exchange exchange = new Exchange(event, at);
        if (exchange.isOfClient() && ClientsFold.isHidden(event.clientId())) {
            return null;
        }
        newest.putLast(new Wire(event.node(), event.connection()), exchange);
        if (newest.size() > SnapshotLimits.CONNECTIONS_MAX) {
            newest.pollFirstEntry();
        }
        return hasLivingAsker(exchange) ? exchange : null;
    }

    private @Nullable Exchange answered(Event.ResponseSent event, Episode.Mark at) {
        Exchange exchange = newest.get(new Wire(event.node(), event.connection()));
        if (exchange == null || exchange.request.correlationId() != event.correlationId()) {
            return null;
        }
        if (event.bytes() == 0 || !hasLivingAsker(exchange)) {
            // No answer reaches the asker, and none is due any more.
            newest.remove(new Wire(event.node(), event.connection()));
            return null;
        }
        exchange.setAnswer(event, at);
        return exchange;
    }

    private boolean hasLivingAsker(Exchange exchange) {
        return exchange.isOfClient()
                ? !stoppedClients.contains(exchange.request.clientId())
                : !silentNodes.contains(exchange.request.fromNode());
    }

    private void ended(int node) {
        silentNodes.add(node);
        failed =
                newest.values().stream()
                        .filter(each ->
                                each.request.node() == node
                                        && each.answer() == null
                                        && hasLivingAsker(each))
                        .toList();
        newest.values()
                .removeIf(each -> each.request.node() == node || each.request.fromNode() == node);
    }

    List<Exchange> failed() {
        return failed;
    }

    /// The newest request that meets a condition, among the last ones of all connections.
    Optional<Exchange> newest(Predicate<Exchange> condition) {
        return newest.sequencedValues().reversed().stream()
                .filter(each -> condition.test(each) && hasLivingAsker(each))
                .findFirst();
    }

    /// Forgets all requests, because some events are missing.
    void forget() {
        newest.clear();
    }
}
