package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Adds the controller's decisions to their episodes, and then the clients that switch to a new
/// leader.
final class Elections implements Copyable {

    /// Changes within this time are one decision.
    private static final long DECISION_MS = 1_000;

    /// A client that switches to a new leader later than this was idle, and is not added to the
    /// episode.
    private static final long FOLLOW_MS = 5_000;

    private final EpisodeLog log;
    private final ClusterState cluster;

    /// For each partition without a leader, the episode in which it lost its leader.
    private final Map<TopicPartition, EpisodeDraft> leaderless = new TreeMap<>();

    /// The partitions that have just got a leader.
    private final Map<TopicPartition, NewLeader> newLeaders = new TreeMap<>();

    private long electedAtMs;

    /// The newest episode of the kind [Episode.Kind#ELECTION]; null for none.
    private @Nullable EpisodeDraft election;

    /// @param senders the clients that have sent a request to the new leader
    /// @param believers the clients of the app that have the new leader in their metadata
    private record NewLeader(
            EpisodeDraft episode, Move move, int node, Set<String> senders, Set<String> believers)
            implements Copyable {}

    Elections(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
    }

    /// The episode for a new leader whose reason is neither a failure nor a return.
    EpisodeDraft episodeFor(TopicPartition id) {
        EpisodeDraft stuck = leaderless.get(id);
        if (stuck != null && !stuck.isFull()) {
            if (log.nowMs() - stuck.lastMs() > DECISION_MS) {
                stuck.add(Step.DECISION, log.start(), cluster.controller());
            }
            return stuck;
        }
        if (election == null || log.nowMs() - electedAtMs > DECISION_MS) {
            election = log.begin(Episode.Kind.ELECTION, new Subject.OfCluster());
        }
        return election;
    }

    /// Adds the present event to the episode's decision phase, with the controller as its actor.
    PhaseDraft decide(EpisodeDraft episode) {
        PhaseDraft phase = episode.reach(Step.DECISION, cluster.controller());
        return cluster.controller() < 0
                ? phase
                : phase.by(new Subject.OfNode(cluster.controller()));
    }

    /// Ends the episode's wait after the controller's decision. If one of its partitions has no
    /// leader, the episode is stuck instead.
    void settle(EpisodeDraft episode) {
        if (leaderless.containsValue(episode)) {
            episode.markStuckAt(Step.DECISION);
        } else if (!episode.has(Step.BROKER_RETURNS)) {
            episode.awaitNothing();
        }
    }

    void changed(EpisodeDraft episode, ClusterChange change, ChangeEffect.PartitionMoved moved) {
        Event.PartitionChanged now = moved.now();
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        PhaseDraft phase = decide(episode).because(moved.why());
        episode.addChange(change);
        if (moved.before().leader() != now.leader()) {
            electedAtMs = log.nowMs();
            Move move =
                    new Move(
                            EpisodeDraft.subjectOf(id),
                            node(moved.before().leader()),
                            node(now.leader()),
                            moved.why() instanceof Reason.LeaderElectedUncleanly);
            if (!TopicsFold.isInternal(now.topic())) {
                phase.move(move, move.subject());
                takeLeader(episode, id, move, now.leader());
            } else if (now.topic().equals(OffsetsTopic.NAME)) {
                moveCoordinators(phase, now.partition(), move);
            }
        }
        settle(episode);
    }

    private static @Nullable Subject node(int id) {
        return id < 0 ? null : new Subject.OfNode(id);
    }

    private void takeLeader(EpisodeDraft episode, TopicPartition id, Move move, int leader) {
        if (leader < 0) {
            leaderless.put(id, episode);
            newLeaders.remove(id);
            return;
        }
        newLeaders.put(id, new NewLeader(episode, move, leader, new TreeSet<>(), new TreeSet<>()));
        Optional.ofNullable(leaderless.remove(id)).ifPresent(this::settle);
    }

    /// Adds a move for each group with members whose coordinator changes. The leader of a partition
    /// of the offsets topic coordinates that partition's groups.
    private void moveCoordinators(PhaseDraft phase, int partition, Move move) {
        int partitions = cluster.topics().partitions(OffsetsTopic.NAME);
        for (GroupView group : cluster.groups().view()) {
            if (partitions > 0
                    && !group.members().isEmpty()
                    && OffsetsTopic.partitionOf(group.name(), partitions) == partition) {
                Subject subject = new Subject.OfGroup(group.name());
                phase.move(new Move(subject, move.from(), move.to(), false), subject);
            }
        }
    }

    void topicDeleted(String topic) {
        List<EpisodeDraft> stuck = leaderless.values().stream().distinct().toList();
        leaderless.keySet().removeIf(id -> id.topic().equals(topic));
        stuck.forEach(this::settle);
    }

    void timePassed() {
        if (!newLeaders.isEmpty() && log.nowMs() - electedAtMs > FOLLOW_MS) {
            newLeaders.clear();
        }
    }

    void requested(Event.RequestReceived request) {
        if (newLeaders.isEmpty()
                || request.fromNode() != Event.OUTSIDE
                || ClientsFold.isHidden(request.clientId())) {
            return;
        }
        RequestApi api = RequestApi.of(request.api());
        if (api == RequestApi.PRODUCE || api == RequestApi.FETCH || api == RequestApi.SHARE_FETCH) {
            for (TopicPartition id : Partitions.of(request.partitions())) {
                NewLeader leader = newLeaders.get(id);
                if (leader != null
                        && leader.node == request.node()
                        && leader.senders.add(request.clientId())) {
                    follow(leader, request.clientId());
                }
            }
        }
    }

    void believed(Event.ClientBelieved belief) {
        Set<TopicPartition> assigned = Partitions.of(belief.assignment());
        newLeaders.forEach((id, leader) -> {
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

    private void follow(NewLeader leader, String client) {
        PhaseDraft phase =
                leader.episode
                        .reach(Step.CLIENTS_FOLLOW, cluster.controller())
                        .by(new Subject.OfClient(client));
        phase.move(leader.move, leader.move.subject());
        phase.expect(cluster.clientsNotTold(id -> isMovedBy(leader.episode, id)));
    }

    private boolean isMovedBy(EpisodeDraft episode, TopicPartition id) {
        NewLeader leader = newLeaders.get(id);
        return leader != null && leader.episode.equals(episode);
    }
}
