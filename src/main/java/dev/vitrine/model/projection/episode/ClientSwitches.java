package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Adds the clients that find a new leader or coordinator to the episode of the decision.
final class ClientSwitches implements Copyable {
    /// A client that switches later than this was idle, and is not added to the episode.
    private static final long FOLLOW_MS = 5_000;

    private static final Set<String> NOT_LEADER_ERRORS =
            Set.of("NOT_LEADER_OR_FOLLOWER", "FENCED_LEADER_EPOCH");

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final DecisionSpread spread;

    /// The partitions that have just got a leader, and the groups that have just got a coordinator.
    private final Map<TopicPartition, Successor> leaders = new TreeMap<>();

    private final Map<String, Successor> coordinators = new TreeMap<>();
    private long decidedAtMs;

    /// @param offset of the decision in the metadata log
    /// @param told the clients to which a broker has named the successor
    /// @param senders the clients that have sent a request to the successor
    /// @param believers the clients of the app that have the new leader in their metadata
    private record Successor(
            EpisodeDraft episode,
            Move move,
            int node,
            long offset,
            Set<String> told,
            Set<String> senders,
            Set<String> believers)
            implements Copyable {}

    ClientSwitches(EpisodeLog log, ClusterState cluster, DecisionSpread spread) {
        this.log = log;
        this.cluster = cluster;
        this.spread = spread;
    }

    /// Notes a new leader or coordinator, or that there is none.
    void decided(EpisodeDraft episode, Move move) {
        decidedAtMs = log.nowMs();
        Successor next =
                move.to() instanceof Subject.OfNode(int node)
                        ? new Successor(
                                episode,
                                move,
                                node,
                                spread.offset(),
                                new TreeSet<>(),
                                new TreeSet<>(),
                                new TreeSet<>())
                        : null;
        if (move.subject() instanceof Subject.OfGroup(String group)) {
            coordinators.compute(group, (_, _) -> next);
        } else {
            leaders.compute(requireNonNull(move.partition()), (_, _) -> next);
        }
    }

    /// Call it for each event. What clients do after a broker's restart belongs to no earlier
    /// episode.
    void apply(Event event) {
        if (log.nowMs() - decidedAtMs > FOLLOW_MS || event instanceof Event.NodeStarted) {
            leaders.clear();
            coordinators.clear();
        }
        if (event instanceof Event.ClientBelieved belief) {
            believed(belief);
        } else if (event instanceof Event.ClientStarted started) {
            // A new client has never known the old leader.
            for (Successor each :
                    Stream.concat(leaders.values().stream(), coordinators.values().stream())
                            .toList()) {
                each.senders.add(started.client());
                each.believers.add(started.client());
            }
        }
    }

    void take(Exchange exchange) {
        if (!exchange.isOfClient() || (leaders.isEmpty() && coordinators.isEmpty())) {
            return;
        }
        Event.ResponseSent answer = exchange.answer();
        if (answer == null) {
            requested(exchange);
        } else if (!answer.injected()) {
            answered(exchange, answer);
        }
    }

    private static boolean usesLeader(Exchange exchange) {
        return exchange.api == RequestApi.PRODUCE || exchange.api.fetches();
    }

    private void requested(Exchange exchange) {
        if (usesLeader(exchange)) {
            for (Successor leader : leadersNamedBy(exchange)) {
                if (isFirstRequest(exchange, leader)) {
                    exchange.addTo(
                            leader.episode,
                            exchange.api.fetches() ? Arrow.Kind.FETCH : Arrow.Kind.WRITE,
                            Arrow.Content.of(leader.move.subject()));
                }
            }
        } else if (exchange.api.isOfMembersHeartbeat() || exchange.api == RequestApi.JOIN_GROUP) {
            Successor coordinator = coordinators.get(exchange.request.group());
            if (coordinator != null && isFirstRequest(exchange, coordinator)) {
                exchange.addTo(
                        coordinator.episode,
                        Arrow.Kind.STILL_MEMBER,
                        Arrow.Content.of(coordinator.move.subject()));
            }
        }
    }

    private List<Successor> leadersNamedBy(Exchange exchange) {
        return Partitions.of(exchange.request.partitions()).stream()
                .flatMap(id -> Stream.ofNullable(leaders.get(id)))
                .toList();
    }

    /// Adds the client to the phase, if this is its first request to the successor.
    private boolean isFirstRequest(Exchange exchange, Successor successor) {
        boolean isFirst =
                successor.node == exchange.request.node()
                        && successor.senders.add(exchange.request.clientId());
        if (isFirst) {
            follow(successor, exchange.request.clientId());
        }
        return isFirst;
    }

    private void answered(Exchange exchange, Event.ResponseSent answer) {
        Event.RequestReceived request = exchange.request;
        if (exchange.api == RequestApi.METADATA
                && !leaders.isEmpty()
                && cluster.clients().usesRecords(request.clientId())) {
            Predicate<TopicPartition> isUsed = cluster.usedBy(request.clientId());
            leaders.forEach((id, leader) -> {
                if (request.topics().contains(id.topic()) && isUsed.test(id)) {
                    tell(exchange, leader, Arrow.Kind.WHO_LEADS, Arrow.Kind.LEADER);
                }
            });
        } else if (exchange.api == RequestApi.FIND_COORDINATOR && !answer.hasError()) {
            Optional.ofNullable(coordinators.get(request.group()))
                    .ifPresent(it ->
                            tell(exchange, it, Arrow.Kind.WHO_COORDINATES, Arrow.Kind.COORDINATOR));
        } else if (usesLeader(exchange) && NOT_LEADER_ERRORS.contains(answer.error())) {
            for (Successor leader : leadersNamedBy(exchange)) {
                if (leader.node != answer.node() && isNews(exchange, leader)) {
                    follow(leader, request.clientId());
                    exchange.addTo(
                            leader.episode,
                            Arrow.Kind.NOT_LEADER,
                            Arrow.Content.of(leader.move.subject()));
                }
            }
        }
    }

    /// Whether the answering broker knows the successor, and the client has not turned to it yet.
    private boolean isNews(Exchange exchange, Successor successor) {
        return spread.hasApplied(exchange.request.node(), successor.offset)
                && !successor.senders.contains(exchange.request.clientId());
    }

    private void tell(
            Exchange exchange, Successor successor, Arrow.Kind question, Arrow.Kind answer) {
        if (isNews(exchange, successor) && successor.told.add(exchange.request.clientId())) {
            follow(successor, exchange.request.clientId());
            exchange.addTo(successor.episode, question, Arrow.Content.of(successor.move.subject()));
            exchange.addTo(
                    successor.episode,
                    answer,
                    Arrow.Content.of(successor.move.subject(), successor.node));
        }
    }

    private void believed(Event.ClientBelieved belief) {
        Set<TopicPartition> assigned = Partitions.of(belief.assignment());
        leaders.forEach((id, leader) -> {
            List<Integer> known = belief.leaders().getOrDefault(id.topic(), List.of());
            boolean usesIt = belief.memberId().isEmpty() || assigned.contains(id);
            if (usesIt
                    && id.partition() < known.size()
                    && known.get(id.partition()) == leader.node
                    && leader.believers.add(belief.client())) {
                follow(leader, belief.client());
            }
        });
    }

    private void follow(Successor successor, String client) {
        PhaseDraft phase = successor.episode.reach(Step.CLIENTS_FOLLOW, cluster.controller());
        phase.move(successor.move, successor.move.subject());
        if (successor.move.partition() != null) {
            phase.by(new Subject.OfClient(client));
            phase.expect(cluster.clientsNotTold(id -> isMovedBy(successor.episode, id)));
        }
    }

    private boolean isMovedBy(EpisodeDraft episode, TopicPartition id) {
        Successor leader = leaders.get(id);
        return leader != null && leader.episode.equals(episode);
    }
}
