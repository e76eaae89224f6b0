package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Builds the episodes of brokers that start again, resume or are reconnected, until they are in
/// sync.
final class Returns implements Copyable {

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final Map<Integer, Return> open = new TreeMap<>();

    /// @param behind the partitions for which the broker is not in sync yet
    private record Return(EpisodeDraft episode, Set<TopicPartition> behind) implements Copyable {}

    Returns(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
    }

    void begin(int broker, Episode.Mark at) {
        end(broker);
        Subject node = new Subject.OfNode(broker);
        Return begun = new Return(log.begin(Episode.Kind.RETURN, node), new TreeSet<>());
        PhaseDraft phase =
                begun.episode.add(Step.BROKER_RETURNS, at, cluster.controller()).by(node);
        cluster.partitions()
                .filter(each -> each.replicas().contains(broker))
                .forEach(each -> {
                    phase.move(
                            each.id(),
                            each.isOffline() ? null : new Subject.OfNode(each.leader()),
                            node);
                    if (!each.isr().contains(broker)) {
                        begun.behind.add(each.id());
                    }
                });
        open.put(broker, begun);
        awaitRest(begun);
    }

    private static void awaitRest(Return of) {
        if (of.behind.isEmpty()) {
            of.episode.awaitNothing();
        } else {
            of.episode.await(Step.IN_SYNC, 0);
        }
    }

    /// Closes the broker's return, because the broker fails again or begins another return.
    void end(int broker) {
        Return ended = open.remove(broker);
        if (ended != null) {
            ended.episode.awaitNothing();
        }
    }

    /// The episode of the broker's return; null if the broker has not returned since its last
    /// failure.
    @Nullable EpisodeDraft of(int broker) {
        Return found = open.get(broker);
        return found == null ? null : found.episode;
    }

    /// Adds a truncation or an append to the return of a broker that is not in sync for this
    /// partition yet.
    ///
    /// @param step [Step#TRUNCATION] or [Step#COPYING]
    void changeLog(Step step, int broker, String topic, int number) {
        Return found = open.get(broker);
        if (found == null || found.behind.isEmpty()) {
            return;
        }
        TopicPartition id = new TopicPartition(topic, number);
        PartitionView partition = cluster.topics().partition(id);
        if (found.behind.contains(id)
                && partition != null
                && partition.leader() != broker
                && !partition.isOffline()) {
            Subject node = new Subject.OfNode(broker);
            found.episode
                    .reach(step, cluster.controller())
                    .by(node)
                    .move(id, new Subject.OfNode(partition.leader()), node);
            awaitRest(found);
        }
    }

    /// Tracks the partitions for which returning brokers get in sync. Call for each change of a
    /// partition.
    void changed(ClusterChange change, Event.PartitionChanged before, Event.PartitionChanged now) {
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        open.forEach((broker, found) -> {
            boolean isInSync = now.isr().contains(broker);
            if (isInSync && found.behind.remove(id)) {
                if (before.leader() == now.leader()) {
                    Subject node = new Subject.OfNode(broker);
                    found.episode
                            .reach(Step.IN_SYNC, cluster.controller())
                            .by(node)
                            .move(id, new Subject.OfNode(now.leader()), node);
                    found.episode.addChange(change);
                }
                awaitRest(found);
            } else if (!now.replicas().contains(broker) && found.behind.remove(id)) {
                awaitRest(found);
            } else if (!isInSync
                    && before.isr().contains(broker)
                    && found.episode.isAt(Step.BROKER_RETURNS)
                    && !TopicsFold.isInternal(now.topic())) {
                // The broker was back before the controller noticed its end.
                found.behind.add(id);
                awaitRest(found);
            }
        });
    }

    void topicDeleted(String topic) {
        for (Return each : open.values()) {
            if (each.behind.removeIf(id -> id.topic().equals(topic))) {
                awaitRest(each);
            }
        }
    }
}
