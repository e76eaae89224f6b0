package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.ChangeKey;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Assigns the events and changes of brokers to episodes: failovers, returns, elections and moves.
final class BrokerEpisodes implements Copyable {

    /// One click can make several cuts. They are evaluated together after this delay.
    private static final long CUTS_MS = 50;

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final Failovers failovers;
    private final Returns returns;
    private final Elections elections;
    private final Moves moves;
    private final DecisionSpread spread;
    private final ClientSwitches switches;
    private final Votes votes = new Votes();

    /// The nodes that have ended. The next field has those that are cut off.
    private final Set<Integer> down = new TreeSet<>();

    private final Set<Integer> cutOff = new TreeSet<>();

    /// The mark of the newest fault, until the cuts are evaluated; otherwise null.
    private Episode.@Nullable Mark fault;

    /// For each node, the first event of the metadata record that it is applying.
    private final Map<Integer, Episode.Mark> applying = new TreeMap<>();

    /// The controller before the present event; -1 for none.
    private int controller = -1;

    /// The partitions of a watched cluster at the last poll.
    private final Map<TopicPartition, Event.PartitionChanged> polled = new TreeMap<>();

    BrokerEpisodes(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
        failovers = new Failovers(log, cluster);
        returns = new Returns(log, cluster);
        moves = new Moves(log, cluster);
        spread = new DecisionSpread(log, cluster);
        switches = new ClientSwitches(log, cluster, spread);
        elections = new Elections(log, cluster, spread, switches);
    }

    /// @param changes the changes that the event has added
    void apply(Event event, List<ClusterChange> changes) {
        // A broker that changes its log has been reconnected.
        boolean isReconnected =
                (event instanceof Event.LogTruncated || event instanceof Event.ReplicaRoleTaken)
                        && cutOff.contains(event.node());
        if (fault != null && (isReconnected || log.nowMs() - fault.atMs() >= CUTS_MS)) {
            judgeCuts(fault);
            fault = null;
        }
        switches.apply(event);
        spread.before(event);
        switch (event) {
            case Event.NodeStopping e -> fail(e.node(), Step.BROKER_STOPS, log.now());
            case Event.NodeEnded e -> {
                down.add(e.node());
                applying.remove(e.node());
                fail(
                        e.node(),
                        e.ending() == Event.Ending.STOPPED ? Step.BROKER_STOPS : Step.BROKER_DIES,
                        log.now());
            }
            case Event.NodePaused e when e.paused() ->
                    fail(e.node(), Step.BROKER_PAUSES, log.now());
            case Event.NodePaused e -> recover(e.node(), log.now());
            case Event.NodeStarted e when down.remove(e.node()) && e.broker() -> {
                failovers.markBack(e.node());
                returns.begin(e.node(), log.now());
            }
            case Event.FaultInjected _ -> fault = log.now();
            case Event.PartitionChanged _, Event.BrokerFencingChanged _ ->
                    applying.putIfAbsent(event.node(), log.now());
            case Event.MetadataApplied e -> log.setStart(applying.remove(e.node()));
            case Event.VoteCast e -> votes.cast(e, cluster.exchanges());
            case Event.ControllerActivated e ->
                    failovers
                            .controllerActivated(e.node(), returns::of)
                            .forEach(episode -> votes.addTo(episode, e));

            case Event.RecordsAppended e -> {
                returns.appended(e);
                moves.appended(e);
            }
            case Event.LogTruncated e when e.toOffset() < e.oldEndOffset() -> returns.truncated(e);
            case Event.ReplicationThrottled e -> moves.throttled(e);
            case Event.ReplicaDeleted e -> moves.deleted(e);
            default -> {}
        }
        changes.forEach(this::take);
        spread.after(event);
        failovers.timePassed();
        controller = cluster.controller();
    }

    /// Takes a request or an answer, after its event.
    void take(Exchange exchange) {
        spread.take(exchange);
        failovers.take(exchange);
        returns.take(exchange);
        switches.take(exchange);
    }

    private void fail(int node, Step step, Episode.Mark at) {
        if (cluster.isBroker(node)) {
            if (returns.of(node) != null && !failovers.isUndecided(node)) {
                failovers.end(node);
            }
            returns.end(node);
            failovers.fail(node, step, at, controller);
        }
    }

    /// Ends the failover of a broker that works again. A return begins only if the controller has
    /// fenced the broker.
    private void recover(int node, Episode.Mark at) {
        if (failovers.isOpen(node) && cluster.works(node) && !cutOff.contains(node)) {
            if (cluster.isFenced(node)) {
                returns.begin(node, at);
            }
            failovers.end(node);
        }
    }

    private void judgeCuts(Episode.Mark at) {
        for (NodeView node : cluster.nodes().view()) {
            if (!cluster.isCutOff(node.id())) {
                if (cutOff.remove(node.id())) {
                    recover(node.id(), at);
                }
            } else if (cutOff.add(node.id()) && cluster.works(node.id())) {
                fail(node.id(), Step.BROKER_IS_CUT_OFF, at);
            }
        }
    }

    private void take(ClusterChange change) {
        if (change.effect() instanceof ChangeEffect.PartitionMoved moved) {
            returns.changed(change, moved.before(), moved.now());
            EpisodeDraft ofMove = moves.changed(moved.before(), moved.now());
            EpisodeDraft episode =
                    ofMove == null
                            ? episodeOf(moved)
                            : moved.before().leader() == moved.now().leader() ? null : ofMove;
            if (episode != null) {
                elections.changed(episode, change, moved);
            }
        } else if (change.effect() instanceof ChangeEffect.BrokerFenced(int broker, Reason _)
                && !isBack(broker)) {
            elections.fenced(decide(broker), broker);
        } else if (change.about() instanceof Subject.OfNode(int node)
                && cluster.causes().newest(new ChangeKey.BrokerUnfenced(node)) == change.seq()) {
            unfenced(node);
        } else if (change.about() instanceof Subject.OfTopic(String topic)
                && cluster.causes().newest(new ChangeKey.TopicDeleted(topic)) == change.seq()) {
            topicDeleted(topic);
        }
    }

    /// Whether a broker has returned, and the controller has already decided on its failover.
    private boolean isBack(int broker) {
        return returns.of(broker) != null
                && failovers.isOpen(broker)
                && !failovers.isUndecided(broker);
    }

    /// Ends the failover of an unfenced broker. If its heartbeats were only held or late, the
    /// unfencing is the first event of its return.
    private void unfenced(int broker) {
        // The heartbeat can follow a repair before the cuts are evaluated.
        if (!cluster.isCutOff(broker)) {
            cutOff.remove(broker);
        }
        if (failovers.isOpen(broker) && cluster.works(broker) && !cutOff.contains(broker)) {
            if (returns.of(broker) == null) {
                returns.begin(broker, log.now());
            }
            failovers.end(broker);
        }
    }

    private void topicDeleted(String topic) {
        returns.topicDeleted(topic);
        elections.topicDeleted(topic);
        moves.topicDeleted(topic);
        polled.keySet().removeIf(id -> id.topic().equals(topic));
    }

    /// Finds the episode of a partition change, from the broker that the controller's reason names.
    /// Null if the leader is unchanged, unless a failure has changed the in-sync replicas.
    private @Nullable EpisodeDraft episodeOf(ChangeEffect.PartitionMoved moved) {
        Reason cause =
                switch (moved.why()) {
                    case Reason.LeaderElectedUncleanly(Reason of, boolean _) -> of;
                    case Reason.EligibleLeaderElected(Reason of) -> of;
                    default -> moved.why();
                };
        boolean hasOtherLeader = moved.before().leader() != moved.now().leader();
        if (!hasOtherLeader && moved.before().isr().equals(moved.now().isr())) {
            return null;
        }
        return switch (cause) {
            case Reason.BrokerFenced(int broker) -> failed(broker);
            case Reason.BrokerStopping(int broker) -> failed(broker);
            case Reason.BrokerRemoved(int broker) -> failed(broker);
            case Reason.BrokerRestarted(int broker, boolean _) when failovers.isOpen(broker) ->
                    decide(broker);
            case Reason.BrokerUnfenced(int broker)
                    when hasOtherLeader && returns.of(broker) != null ->
                    returns.of(broker);
            default ->
                    hasOtherLeader
                            ? elections.episodeFor(
                                    new TopicPartition(
                                            moved.now().topic(), moved.now().partition()))
                            : null;
        };
    }

    private EpisodeDraft failed(int broker) {
        if (!failovers.isOpen(broker)) {
            returns.end(broker);
        }
        return decide(broker);
    }

    /// The episode of the controller's decision on a failed broker. If the broker is back already,
    /// the decision is a phase of its return.
    private EpisodeDraft decide(int broker) {
        EpisodeDraft back = failovers.isOpen(broker) ? returns.of(broker) : null;
        EpisodeDraft failover = failovers.decide(broker);
        if (back == null) {
            return failover;
        }
        failover.awaitNothing();
        return back;
    }

    /// Applies an event of a watched cluster, in place of [#apply]. The differences between two
    /// polls have no reasons. So a new leader belongs to the failover of the old leader, if that
    /// broker does not answer.
    ///
    /// @param changes the changes that the event has added; none after a gap between the polls
    void observed(Event event, List<ClusterChange> changes) {
        if (event instanceof Event.PartitionChanged now) {
            Event.PartitionChanged before =
                    polled.put(new TopicPartition(now.topic(), now.partition()), now);
            if (before != null && !changes.isEmpty()) {
                observed(changes.getLast(), before, now);
            }
        } else if (event instanceof Event.TopicDeleted deleted) {
            topicDeleted(deleted.topic());
        }
        for (ClusterChange change : changes) {
            if (change.kind() == ClusterChange.Kind.NODE
                    && change.about() instanceof Subject.OfNode(int node)) {
                if (cluster.works(node)) {
                    returns.begin(node, log.now());
                    failovers.end(node);
                } else {
                    fail(node, Step.BROKER_IS_SILENT, log.now());
                }
            }
        }
    }

    private void observed(
            ClusterChange change, Event.PartitionChanged before, Event.PartitionChanged now) {
        returns.changed(change, before, now);
        int gone =
                before.isr().stream()
                        .filter(node -> !now.isr().contains(node) && failovers.isOpen(node))
                        .findFirst()
                        .orElse(-1);
        ChangeEffect.PartitionMoved moved =
                new ChangeEffect.PartitionMoved(before, now, Reason.NONE);
        if (before.leader() != now.leader()) {
            elections.changed(
                    failovers.isOpen(before.leader())
                            ? failovers.decide(before.leader())
                            : elections.episodeFor(
                                    new TopicPartition(now.topic(), now.partition())),
                    change,
                    moved);
        } else if (gone >= 0) {
            elections.changed(failovers.decide(gone), change, moved);
        }
    }
}
