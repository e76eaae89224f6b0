package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Builds the episodes of partitions that get replicas on other brokers.
final class Moves implements Copyable {
    /// Moves that begin within this time are one episode.
    private static final long TOGETHER_MS = 1_000;

    /// A throttled replica may get no records for this long.
    private static final long COPY_MS = 30_000;

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final CatchUp catchUp;

    /// The partitions that move, and those whose old replicas are not deleted yet.
    private final Map<TopicPartition, Moving> open = new TreeMap<>();

    private @Nullable EpisodeDraft newest;
    private long beganAtMs;

    /// @param adding the new replicas that are not in sync yet
    /// @param removing the old replicas that still exist
    private record Moving(EpisodeDraft episode, Set<Integer> adding, Set<Integer> removing)
            implements Copyable {}

    Moves(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
        catchUp = new CatchUp(cluster);
    }

    /// Call it for each change of a partition.
    ///
    /// @return the episode, if the change ends a move; otherwise null
    @Nullable EpisodeDraft changed(Event.PartitionChanged before, Event.PartitionChanged now) {
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        if (TopicsFold.isInternal(id.topic())) {
            return null;
        }
        if (!before.addingReplicas().containsAll(now.addingReplicas())) {
            begin(id, now);
            return null;
        }
        Moving moving = open.get(id);
        if (moving == null) {
            return null;
        }
        for (int node : List.copyOf(moving.adding)) {
            if (now.isr().contains(node) && moving.adding.remove(node)) {
                reach(Step.IN_SYNC, moving, id, before.leader(), node);
                catchUp.addInSync(moving.episode, node, before.leader());
            }
        }
        boolean hasEnded = !before.addingReplicas().isEmpty() && now.addingReplicas().isEmpty();
        if (hasEnded) {
            // A cancelled move keeps its old replicas.
            moving.adding.clear();
            moving.removing.removeAll(now.replicas());
            settle(id, moving);
        }
        return hasEnded ? moving.episode : null;
    }

    private void begin(TopicPartition id, Event.PartitionChanged now) {
        if (newest == null || log.nowMs() - beganAtMs > TOGETHER_MS) {
            newest = log.begin(Episode.Kind.MOVE, new Subject.OfCluster());
            beganAtMs = log.nowMs();
        }
        Moving replaced =
                open.put(
                        id,
                        new Moving(
                                newest,
                                new TreeSet<>(now.addingReplicas()),
                                new TreeSet<>(now.removingReplicas())));
        if (replaced != null) {
            replaced.episode.awaitNothing();
        }
        PhaseDraft phase = newest.reach(Step.MOVE_BEGINS, cluster.controller());
        for (int i = 0; i < now.addingReplicas().size(); i++) {
            Subject to = new Subject.OfNode(now.addingReplicas().get(i));
            Subject from =
                    i < now.removingReplicas().size()
                            ? new Subject.OfNode(now.removingReplicas().get(i))
                            : null;
            phase.by(to).move(new Episode.Move(Subject.of(id), from, to), to);
        }
        newest.await(Step.IN_SYNC, COPY_MS);
    }

    private PhaseDraft reach(Step step, Moving moving, TopicPartition id, int leader, int node) {
        Subject to = new Subject.OfNode(node);
        PhaseDraft phase = moving.episode.reach(step, cluster.controller()).by(to);
        phase.move(new Episode.Move(Subject.of(id), new Subject.OfNode(leader), to), to);
        return phase;
    }

    void appended(Event.RecordsAppended copies) {
        Copy copy = copy(new TopicPartition(copies.topic(), copies.partition()), copies.node());
        if (copy != null) {
            catchUp.addCopies(copy.episode, copies, copy.leader);
        }
    }

    void throttled(Event.ReplicationThrottled event) {
        Copy copy = copy(new TopicPartition(event.topic(), event.partition()), event.follower());
        if (copy != null) {
            copy.phase.with(new PhaseDetail.Throttle(event.limit()));
        }
    }

    private record Copy(EpisodeDraft episode, PhaseDraft phase, int leader) {}

    /// Adds a new replica to the phase in which it copies; null for another replica.
    private @Nullable Copy copy(TopicPartition id, int node) {
        Moving moving = open.get(id);
        Snapshot.PartitionView partition =
                moving == null || !moving.adding.contains(node)
                        ? null
                        : cluster.topics().partition(id);
        if (moving == null || partition == null || partition.isOffline()) {
            return null;
        }
        moving.episode.await(Step.IN_SYNC, COPY_MS);
        return new Copy(
                moving.episode,
                reach(Step.COPYING, moving, id, partition.leader(), node),
                partition.leader());
    }

    void deleted(Event.ReplicaDeleted event) {
        TopicPartition id = new TopicPartition(event.topic(), event.partition());
        Moving moving = open.get(id);
        if (moving != null && moving.removing.remove(event.node())) {
            Subject node = new Subject.OfNode(event.node());
            moving.episode
                    .reach(Step.REPLICA_IS_DELETED, cluster.controller())
                    .by(node)
                    .move(new Episode.Move(Subject.of(id), node, null), node);
            settle(id, moving);
        }
    }

    private void settle(TopicPartition id, Moving moving) {
        if (moving.adding.isEmpty() && moving.removing.isEmpty()) {
            open.remove(id);
        }
        if (open.values().stream()
                .noneMatch(each -> each.episode.equals(moving.episode) && !each.adding.isEmpty())) {
            moving.episode.awaitNothing();
        }
    }

    void topicDeleted(String topic) {
        new TreeMap<>(open)
                .forEach((id, moving) -> {
                    if (id.topic().equals(topic)) {
                        moving.adding.clear();
                        moving.removing.clear();
                        settle(id, moving);
                    }
                });
    }
}
