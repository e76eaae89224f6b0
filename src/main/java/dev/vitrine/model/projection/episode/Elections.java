package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/// Adds the controller's decisions to their episodes.
final class Elections implements Copyable {

    /// Changes within this time are one decision.
    private static final long DECISION_MS = 1_000;

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final DecisionSpread spread;
    private final ClientSwitches switches;

    /// For each partition without a leader, the episode in which it lost its leader.
    private final Map<TopicPartition, EpisodeDraft> leaderless = new TreeMap<>();

    private long electedAtMs;

    /// The newest episode of the kind [Episode.Kind#ELECTION]; null for none.
    private @Nullable EpisodeDraft election;

    Elections(
            EpisodeLog log, ClusterState cluster, DecisionSpread spread, ClientSwitches switches) {
        this.spread = spread;
        this.switches = switches;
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
    private PhaseDraft decide(EpisodeDraft episode) {
        PhaseDraft phase = episode.reach(Step.DECISION, cluster.controller());
        return cluster.controller() < 0
                ? phase
                : phase.by(new Subject.OfNode(cluster.controller()));
    }

    /// Ends the episode's wait after the controller's decision. If one of its partitions has no
    /// leader, the episode is stuck instead.
    private void settle(EpisodeDraft episode) {
        if (leaderless.containsValue(episode)) {
            episode.markStuckAt(Step.DECISION);
        } else if (!episode.has(Step.BROKER_RETURNS) && !episode.has(Step.MOVE_BEGINS)) {
            episode.awaitNothing();
        }
    }

    void changed(EpisodeDraft episode, ClusterChange change, ChangeEffect.PartitionMoved moved) {
        Event.PartitionChanged now = moved.now();
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        PhaseDraft phase = decide(episode).because(moved.why());
        episode.addChange(change);
        Arrow.Content content = Arrow.Content.NONE;
        if (moved.before().leader() != now.leader()) {
            electedAtMs = log.nowMs();
            Move move =
                    new Move(
                            Subject.of(id),
                            node(moved.before().leader()),
                            node(now.leader()),
                            electionOf(moved));
            if (!TopicsFold.isInternal(now.topic())) {
                phase.move(move, move.subject());
                takeLeader(episode, id, move);
                content =
                        Arrow.Content.of(
                                move.subject(),
                                now.leader() < 0 ? Arrow.Content.NOBODY : now.leader());
            } else if (now.topic().equals(OffsetsTopic.NAME)) {
                moveCoordinators(episode, phase, now.partition(), move);
            }
        }
        spread.add(episode, content);
        settle(episode);
    }

    private static Episode.Election electionOf(ChangeEffect.PartitionMoved moved) {
        if (!(moved.why() instanceof Reason.LeaderElectedUncleanly)) {
            return Episode.Election.CLEAN;
        }
        Event.PartitionChanged before = moved.before();
        boolean wasLastLeader = before.lastKnownElr().equals(List.of(moved.now().leader()));
        return wasLastLeader ? Episode.Election.LAST_LEADER : Episode.Election.UNCLEAN;
    }

    /// Adds the fencing of a broker to the decision phase of its episode.
    void fenced(EpisodeDraft episode, int broker) {
        decide(episode);
        spread.add(episode, Arrow.Content.of(new Subject.OfNode(broker)));
        settle(episode);
    }

    private static @Nullable Subject node(int id) {
        return id < 0 ? null : new Subject.OfNode(id);
    }

    private void takeLeader(EpisodeDraft episode, TopicPartition id, Move move) {
        switches.decided(episode, move);
        if (move.to() == null) {
            leaderless.put(id, episode);
        } else {
            Optional.ofNullable(leaderless.remove(id)).ifPresent(this::settle);
        }
    }

    /// Adds a move for each group with members whose coordinator changes. The leader of a partition
    /// of the offsets topic coordinates that partition's groups.
    private void moveCoordinators(
            EpisodeDraft episode, PhaseDraft phase, int partition, Move move) {
        int partitions = cluster.topics().partitions(OffsetsTopic.NAME);
        for (GroupView group : cluster.groups().view()) {
            if (partitions > 0
                    && !group.members().isEmpty()
                    && OffsetsTopic.partitionOf(group.name(), partitions) == partition) {
                Subject subject = new Subject.OfGroup(group.name());
                Move ofGroup = new Move(subject, move.from(), move.to());
                phase.move(ofGroup, subject);
                switches.decided(episode, ofGroup);
            }
        }
    }

    void topicDeleted(String topic) {
        List<EpisodeDraft> stuck = leaderless.values().stream().distinct().toList();
        leaderless.keySet().removeIf(id -> id.topic().equals(topic));
        stuck.forEach(this::settle);
    }
}
