package dev.vitrine.model.projection.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.episode.EpisodeDraft.PhaseDraft;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Builds the episodes of brokers that start again, resume or are reconnected, until they are in
/// sync.
final class Returns implements Copyable {

    private final EpisodeLog log;
    private final ClusterState cluster;
    private final CatchUp catchUp;
    private final Map<Integer, Return> open = new TreeMap<>();

    /// @param behind the partitions for which the broker is not in sync yet
    /// @param diverged those in which it had records that the leader lacks
    private record Return(
            EpisodeDraft episode, Set<TopicPartition> behind, Set<TopicPartition> diverged)
            implements Copyable {}

    Returns(EpisodeLog log, ClusterState cluster) {
        this.log = log;
        this.cluster = cluster;
        catchUp = new CatchUp(cluster);
    }

    void begin(int broker, Episode.Mark at) {
        end(broker);
        Subject node = new Subject.OfNode(broker);
        Return begun =
                new Return(log.begin(Episode.Kind.RETURN, node), new TreeSet<>(), new TreeSet<>());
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
                        if (hasDiverged(each, broker)) {
                            begun.diverged.add(each.id());
                        }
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

    void take(Exchange exchange) {
        if (exchange.api == RequestApi.BROKER_REGISTRATION
                && exchange.answer() == null
                && exchange.request.node() == cluster.controller()) {
            EpisodeDraft episode = of(exchange.request.fromNode());
            if (episode != null && !episode.has(Step.DECISION)) {
                exchange.addTo(episode, Arrow.Kind.REGISTRATION, Arrow.Content.NONE);
            }
        }
    }

    void truncated(Event.LogTruncated cut) {
        PartitionView partition = behind(cut.node(), cut.topic(), cut.partition());
        if (partition != null) {
            catchUp.addTruncation(
                    reach(Step.TRUNCATION, cut.node(), partition), cut, partition.leader());
        }
    }

    void appended(Event.RecordsAppended records) {
        PartitionView partition = behind(records.node(), records.topic(), records.partition());
        if (partition == null) {
            return;
        }
        if (records.checksum() != 0) {
            // These are no copies: the broker has not learnt of the new leader, and still writes.
            requireNonNull(open.get(records.node())).diverged.add(partition.id());
        } else if (!awaitsTruncation(records.node())) {
            catchUp.addCopies(
                    reach(Step.COPYING, records.node(), partition), records, partition.leader());
        }
    }

    /// The partition, if a returning broker follows its leader and is not in sync yet.
    private @Nullable PartitionView behind(int broker, String topic, int number) {
        Return found = open.get(broker);
        if (found == null || !found.behind.contains(new TopicPartition(topic, number))) {
            return null;
        }
        PartitionView partition = cluster.topics().partition(new TopicPartition(topic, number));
        return partition == null || partition.leader() == broker || partition.isOffline()
                ? null
                : partition;
    }

    private EpisodeDraft reach(Step step, int broker, PartitionView partition) {
        Return found = requireNonNull(open.get(broker));
        Subject node = new Subject.OfNode(broker);
        found.episode
                .reach(step, cluster.controller())
                .by(node)
                .move(partition.id(), new Subject.OfNode(partition.leader()), node);
        awaitRest(found);
        return found.episode;
    }

    /// Whether the broker still has records that a leader lacks. It copies each partition by
    /// itself, and the phases wait for that partition, so that they show the deletion first.
    private boolean awaitsTruncation(int broker) {
        Return found = requireNonNull(open.get(broker));
        return !found.episode.has(Step.TRUNCATION)
                && !found.episode.has(Step.COPYING)
                && found.diverged.stream()
                        .flatMap(
                                id -> Stream.ofNullable(behind(broker, id.topic(), id.partition())))
                        .anyMatch(it -> cluster.works(it.leader()) && hasDiverged(it, broker));
    }

    private static boolean hasDiverged(PartitionView partition, int broker) {
        ReplicaView own = partition.log(broker);
        ReplicaView leaders = partition.log(partition.leader());
        if (own == null || leaders == null || own.logEndOffset() <= leaders.logStartOffset()) {
            return false;
        }
        long last = own.logEndOffset() - 1;
        return last >= leaders.logEndOffset() || own.epochAt(last) != leaders.epochAt(last);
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
                    if (!awaitsTruncation(broker)) {
                        found.episode
                                .reach(Step.IN_SYNC, cluster.controller())
                                .by(node)
                                .move(id, new Subject.OfNode(now.leader()), node);
                        catchUp.addInSync(found.episode, broker, now.leader());
                    }
                    found.episode.addChange(change);
                }
                awaitRest(found);
            } else if (!now.replicas().contains(broker) && found.behind.remove(id)) {
                awaitRest(found);
            } else if (!isInSync
                    && before.isr().contains(broker)
                    && !found.episode.has(Step.COPYING)
                    && !found.episode.has(Step.IN_SYNC)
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
