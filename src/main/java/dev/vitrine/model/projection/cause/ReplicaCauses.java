package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Logs proposed in-sync sets, truncations, deletions, compactions and lost records, with their
/// causes.
final class ReplicaCauses implements Copyable {
    private final ChangeLog changes;
    private final NodeCauses nodes;

    /// The log start offset of each partition.
    private final Map<TopicPartition, Long> starts = new TreeMap<>();

    /// The offset up to which each partition is compacted.
    private final Map<TopicPartition, Long> compacted = new TreeMap<>();

    /// The reason for a deleted segment, by partition. It is kept until the event with the new log
    /// start offset.
    private final Map<TopicPartition, Reason> deleted = new TreeMap<>();

    ReplicaCauses(ChangeLog changes, NodeCauses nodes) {
        this.changes = changes;
        this.nodes = nodes;
    }

    void proposed(Event.IsrProposed e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        long cause =
                switch (e.why()) {
                    case Reason.FollowerCaughtUp(int follower, long _) ->
                            changes.newest(
                                    changes.newest(new ChangeKey.ReplicaOutOfSync(id, follower)),
                                    new ChangeKey.BrokerUnfenced(follower),
                                    new ChangeKey.NodeResumed(follower));
                    case Reason.FollowersFellBehind(List<Integer> followers, long _)
                            when !followers.isEmpty() ->
                            whyBehind(followers.getFirst(), e.node());
                    default -> ClusterChange.UNKNOWN;
                };
        changes.add(
                e.atMs(),
                Kind.PROPOSAL,
                new Subject.OfPartition(e.topic(), e.partition()),
                Message.of(
                        "broker %s proposes the ISR %s for %s", e.node(), Reasons.ids(e.isr()), id),
                e.why(),
                cause,
                new ChangeKey.InSyncSetProposed(id));
    }

    /// The change that made a follower fall behind: its newest cut, end or pause since it was last
    /// unfenced or resumed.
    private long whyBehind(int follower, int leader) {
        long since =
                Math.max(
                        changes.newest(new ChangeKey.BrokerUnfenced(follower)),
                        changes.newest(new ChangeKey.NodeResumed(follower)));
        return Math.max(
                nodes.cut(since, follower, leader),
                changes.newest(
                        since,
                        new ChangeKey.NodeEnded(follower),
                        new ChangeKey.NodePaused(follower)));
    }

    void truncated(Event.LogTruncated e) {
        if (e.oldEndOffset() <= e.toOffset()) {
            return;
        }
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        changes.add(
                e.atMs(),
                Kind.TRUNCATION,
                new Subject.OfReplica(e.topic(), e.partition(), e.node()),
                Message.of(
                        "broker %s truncates %s from offset %s to %s",
                        e.node(), id, e.oldEndOffset(), e.toOffset()),
                new Reason.LeaderHasOtherRecords(),
                changes.newest(new ChangeKey.LeaderElected(id)),
                new ChangeKey.LogTruncated(id));
        changes.effect(new ChangeEffect.LogTruncated(e.node()));
    }

    /// Keeps the reason for the next move of the log start. Ignores a segment below the known
    /// start, because its deletion moves nothing.
    void segmentDeleted(Event.SegmentDeleted e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        if (e.lastOffset() >= starts.getOrDefault(id, 0L)) {
            deleted.put(id, e.why());
        }
    }

    /// Logs a new log start offset. Every replica emits the event; only the first counts.
    void startMoved(Event.LogStartMoved e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        if (e.logStartOffset() <= starts.getOrDefault(id, 0L)) {
            return;
        }
        starts.put(id, e.logStartOffset());
        Reason why = deleted.getOrDefault(id, Reason.NONE);
        changes.add(
                e.atMs(),
                Kind.TRUNCATION,
                new Subject.OfPartition(e.topic(), e.partition()),
                Message.of(
                        "%s now begins at offset %s: older records were deleted",
                        id, e.logStartOffset()),
                why,
                ClusterChange.UNKNOWN,
                new ChangeKey.LogStartMoved(id));
        changes.effect(new ChangeEffect.RecordsDeleted(e.logStartOffset(), why));
        deleted.remove(id);
    }

    /// Logs a compaction. Every replica emits the event; only the first counts.
    void compacted(Event.LogCompacted e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        if (e.bytesAfter() >= e.bytesBefore() || e.toOffset() <= compacted.getOrDefault(id, 0L)) {
            return;
        }
        compacted.put(id, e.toOffset());
        changes.add(
                e.atMs(),
                Kind.TRUNCATION,
                new Subject.OfPartition(e.topic(), e.partition()),
                Message.of("%s is compacted: only the last record of each key stays", id),
                Reason.NONE,
                ClusterChange.UNKNOWN);
        changes.effect(new ChangeEffect.LogCompacted(e.recordsRemoved()));
    }

    void topicDeleted(String topic) {
        starts.keySet().removeIf(id -> id.topic().equals(topic));
        compacted.keySet().removeIf(id -> id.topic().equals(topic));
        deleted.keySet().removeIf(id -> id.topic().equals(topic));
    }

    void lost(Event.RecordsLost e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        long count = e.lastOffset() - e.baseOffset() + 1;
        long truncation = changes.newest(new ChangeKey.LogTruncated(id));
        changes.add(
                e.atMs(),
                Kind.LOSS,
                new Subject.OfPartition(e.topic(), e.partition()),
                Message.of(
                        "%s acknowledged {record|records} of %s in %s {1$is|are} lost, from offset"
                                + " %s",
                        count, e.client(), id, e.baseOffset()),
                Reason.NONE,
                truncation == ClusterChange.UNKNOWN
                        ? changes.newest(new ChangeKey.LeaderElected(id))
                        : truncation);
        changes.effect(new ChangeEffect.RecordsLost());
    }

    void restored(Event.RecordsRestored e) {
        TopicPartition id = new TopicPartition(e.topic(), e.partition());
        changes.add(
                e.atMs(),
                Kind.PARTITION,
                new Subject.OfPartition(e.topic(), e.partition()),
                Message.of(
                        "%s lost {record|records} of %s in %s {1$is|are} back",
                        e.count(), e.client(), id),
                Reason.NONE,
                changes.newest(new ChangeKey.LeaderElected(id)));
        changes.effect(new ChangeEffect.RecordsRestored());
    }
}
