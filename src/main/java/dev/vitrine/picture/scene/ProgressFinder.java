package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.GroupPosition.Read;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Finds out how far a group has read a partition.
public record ProgressFinder(StageScene scene, RecordContents contents) {
    public GroupProgress of(GroupView group, TopicPartition id) {
        List<ClientView> clients =
                scene.snapshot().clients().stream()
                        .filter(client -> client.group().equals(group.name()))
                        .toList();
        Lag lag = group.lag(id);
        long committed = lag == null ? Lag.UNKNOWN : lag.committed();
        GroupPosition position = contents.position(group.name(), id);
        // The ledger knows only the consumers of this process. An external one may have left long
        // ago.
        boolean isKnown =
                clients.stream().allMatch(ClientView::inApp)
                        && scene.snapshot().topicUses().stream()
                                .noneMatch(use -> !use.inApp() && use.group().equals(group.name()));
        List<Read> reads = new ArrayList<>();
        long passed = 0;
        long knownFrom = isKnown && !clients.isEmpty() ? 0 : Long.MAX_VALUE;
        if (position != null) {
            passed = firstUndeliveredOffset(id, position, position.next());
            if (!scene.options().isLesson()) {
                // A commit can come before the consumer reports its reads, and would seem to skip
                // records.
                passed = Math.max(passed, Math.min(committed, position.next()));
            }
            knownFrom = isKnown ? position.knownFrom() : Long.MAX_VALUE;
            reads.addAll(position.reads());
            passed = hasJumped(id, position, committed) ? committed : passed;
            // Drop the newest reads that are still in transit to the consumer in the picture.
            for (long end = position.next(); !reads.isEmpty(); end = reads.removeLast().offset()) {
                if (reads.getLast().offset() < passed || reads.getLast().offset() >= end) {
                    break;
                }
            }
        } else if (!GroupProgress.has(
                clients, ChangeableSetting.COMMIT, Commit.BEFORE_PROCESSING.text())) {
            // The group has read nothing, so it began at the end of the log.
            passed = committed;
        }
        return new GroupProgress(
                group,
                lag == null ? Lag.UNKNOWN : next(group, lag),
                committed,
                (lag != null && owner(group, lag) != null)
                        || clients.stream()
                                .anyMatch(each ->
                                        scene.snapshot()
                                                .manuallyAssignedPartitions(each.name())
                                                .contains(id)),
                clients,
                reads,
                position == null ? -1 : restart(id, position),
                passed,
                knownFrom,
                ClientColours.of(group));
    }

    /// Whether a text refers to a deleted record as missed, and the group never read it.
    public boolean isShownAsMissed(GroupView group, TopicPartition id, long offset) {
        return scene.refersTo(Sign.MISSED, id, offset) && of(group, id).neverRead(offset);
    }

    private int restart(TopicPartition id, GroupPosition position) {
        ClientView last = scene.snapshot().client(position.consumer());
        long before = last == null ? 0 : last.run().recordsBefore();
        if (before == 0) {
            return -1;
        }
        List<ReadRun> runs = contents.readsSince(position.consumer(), before);
        long since =
                runs.stream()
                        .filter(run -> run.id().equals(id))
                        .mapToLong(run -> run.to() - run.from())
                        .sum();
        int reads = position.reads().size();
        // The ledger keeps only the latest runs of reads.
        return since > 0 && since < reads && runs.getFirst().before() == before
                ? reads - (int) since
                : -1;
    }

    /// The first offset that has not arrived at the consumer in the picture; otherwise `next`. The
    /// ledger knows a read before the consumer reports it, and only the report starts the transfer.
    private long firstUndeliveredOffset(TopicPartition id, GroupPosition position, long next) {
        long first = scene.firstOnTheWay(id, position.consumer(), next);
        ClientView consumer = scene.snapshot().client(position.consumer());
        boolean travels = !scene.isStill();
        if (!travels || consumer == null || !consumer.inApp()) {
            return first;
        }
        Consumed totals = consumer.consumed();
        long arrived =
                Math.max(consumer.run().recordsBefore(), totals == null ? 0 : totals.consumed());
        return contents.readsSince(consumer.name(), arrived).stream()
                .filter(run -> run.id().equals(id))
                .mapToLong(ReadRun::from)
                .reduce(first, Math::min);
    }

    /// Whether a group has jumped over deleted records, and has read nothing since.
    private boolean hasJumped(TopicPartition id, GroupPosition position, long committed) {
        PartitionView view = scene.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = view == null ? null : view.log(view.leader());
        return log != null
                && position.next() < log.logStartOffset()
                && committed >= log.logStartOffset();
    }

    /// The position of the consumer that owns the partition, as the ledger knows it. The ledger
    /// knows only this process's consumers, and only after their first read. Without an owner,
    /// returns the committed offset, where the next owner starts.
    private long next(GroupView group, Lag lag) {
        ClientView owner = owner(group, lag);
        if (owner == null) {
            return lag.committed();
        }
        GroupPosition position = contents.position(group.name(), lag.id());
        if (position != null && position.consumer().equals(owner.name())) {
            PartitionView view = scene.snapshot().partition(lag.id().topic(), lag.id().partition());
            ReplicaView log = view == null ? null : view.log(view.leader());
            if (hasJumped(lag.id(), position, lag.committed())
                    || position.endsLate(lag.committed())
                    || hasNotReadSinceRestart(owner, lag.id())) {
                return lag.committed();
            }
            long next = log == null ? position.next() : log.afterMarkers(position.next());
            return firstUndeliveredOffset(lag.id(), position, next);
        }
        // An external consumer fetches ahead of its work, so its position is unknown.
        return owner.inApp() ? lag.committed() : -1;
    }

    /// Whether a consumer has not read a partition since its restart. Then it goes on at the
    /// committed offset, and not where it had been.
    private boolean hasNotReadSinceRestart(ClientView consumer, TopicPartition id) {
        long before = consumer.run().recordsBefore();
        if (before == 0) {
            return false;
        }
        List<ReadRun> runs = contents.readsSince(consumer.name(), before);
        // The ledger keeps only the latest runs of reads.
        return (runs.isEmpty() || runs.getFirst().before() == before)
                && runs.stream().noneMatch(run -> run.id().equals(id));
    }

    private @Nullable ClientView owner(GroupView group, Lag lag) {
        if (Membership.unowned(group).contains(lag.id())) {
            return null;
        }
        for (MemberView member : group.members()) {
            if (member.memberId().equals(lag.memberId())) {
                return scene.snapshot().clients().stream()
                        .filter(client -> client.name().equals(Membership.clientOf(group, member)))
                        .filter(ClientView::isHere)
                        .findFirst()
                        .orElse(null);
            }
        }
        return null;
    }
}
