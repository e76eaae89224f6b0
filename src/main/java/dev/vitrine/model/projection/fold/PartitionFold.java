package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.PartitionAge;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.PartitionPast.FormerLeader;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks one partition: its replica assignment, leader, ISR and replica logs.
final class PartitionFold implements Copyable {
    /// How many lost ranges of a partition are kept. The oldest are dropped, and the count stays.
    private static final int LOST_RANGES_MAX = 1_000;

    /// The partition epoch before the first event.
    private static final int UNKNOWN = -1;

    private final TopicPartition id;
    private final Map<Integer, ReplicaFold> logs = new TreeMap<>();
    private List<Integer> replicas = List.of();
    private List<Integer> adding = List.of();
    private List<Integer> removing = List.of();
    private List<Integer> isr = List.of();
    private List<Integer> proposedIsr = List.of();
    private List<Integer> elr = List.of();
    private int leader = -1;
    private long electedAtMs;
    private int leaderEpoch = -1;
    private int partitionEpoch = UNKNOWN;
    private List<Range> lost = List.of();
    private final LostRecords lostRecords = new LostRecords();
    private final Rate rate = new Rate();
    private int recordsPerSecond;
    private long batches;
    private long suppressedBatches;
    private long appendedRecords;
    private long appendedBytes;
    private PartitionPast past = PartitionPast.NONE;
    private PartitionAge age = PartitionAge.NONE;
    private @Nullable PartitionView view;

    PartitionFold(TopicPartition id) {
        this.id = id;
    }

    TopicPartition id() {
        return id;
    }

    int leader() {
        return leader;
    }

    /// Whether a leader appended these records, as opposed to a follower that replicated them. This
    /// includes a former leader that does not know of the election yet. Must be called before the
    /// replica gets the event.
    boolean isOfLeader(Event.RecordsAppended event) {
        return leader == event.node()
                || (past.election() != null
                        && !lostRecords.wasStored(event.leaderEpoch(), event.lastOffset()));
    }

    boolean isNews(Event.PartitionChanged event) {
        return event.partitionEpoch() > partitionEpoch;
    }

    boolean isLedByAnother(Event.PartitionChanged event) {
        return partitionEpoch != UNKNOWN && leader != event.leader();
    }

    /// @param leading the leader before this event; null if there was none
    void changed(Event.PartitionChanged event, @Nullable NodeView leading, ActivityLog activity) {
        if (partitionEpoch != UNKNOWN && !TopicsFold.isInternal(id.topic())) {
            emit(event, activity);
        }
        if (partitionEpoch == UNKNOWN) {
            age = new PartitionAge(event.atMs(), 0, 0);
        } else if (leaderEpoch != event.leaderEpoch()) {
            past = past.afterEpoch(leader, leaderEpoch, event.atMs());
        }
        if (isLedByAnother(event)) {
            int next = event.leader();
            boolean isUnclean = next >= 0 && !isr.contains(next) && !elr.contains(next);
            FormerLeader former = former(leading);
            past =
                    past.afterElection(
                            isUnclean, former == null || former.node() == next ? null : former);
            electedAtMs = event.atMs();
        }
        past =
                past.afterLeavingIsr(
                        isr.stream().filter(node -> !event.isr().contains(node)).toList());
        replicas = List.copyOf(event.replicas());
        adding = List.copyOf(event.addingReplicas());
        removing = List.copyOf(event.removingReplicas());
        isr = List.copyOf(event.isr());
        proposedIsr = List.of();
        elr = List.copyOf(event.elr());
        leader = event.leader();
        leaderEpoch = event.leaderEpoch();
        partitionEpoch = event.partitionEpoch();
        recordsLost();
    }

    private @Nullable FormerLeader former(@Nullable NodeView node) {
        if (node == null) {
            // The partition has been leaderless since the recorded former leader.
            FormerLeader last = past.formerLeader();
            return last == null ? null : new FormerLeader(last.node(), false);
        }
        if (node.isUp() && node.state() != NodeState.STOPPING) {
            return null;
        }
        // The controller may elect a broker that is dead, and not yet fenced.
        boolean hasNeverLed = !node.isUp() && node.sinceMs() < electedAtMs;
        return hasNeverLed ? past.formerLeader() : new FormerLeader(node.id(), node.isUp());
    }

    /// Clears the history, except for the nodes that consider themselves leader. Between two polls
    /// there may have been other leaders and ISRs.
    void forgetPast() {
        List<Integer> selfLeaders = past.selfLeaders();
        past = PartitionPast.NONE;
        selfLeaders.forEach(node -> roleTaken(node, true));
    }

    void isrProposed(Event.IsrProposed event) {
        proposedIsr = List.copyOf(event.isr());
    }

    private void emit(Event.PartitionChanged now, ActivityLog activity) {
        Subject about = new Subject.OfPartition(now.topic(), now.partition());
        if (now.leader() != leader) {
            Message who =
                    now.leader() < 0
                            ? Message.of("%s has no leader, epoch %s", id, now.leaderEpoch())
                            : Message.of(
                                    "%s is led by broker %s, epoch %s",
                                    id, now.leader(), now.leaderEpoch());
            activity.emit(now.atMs(), now.leader() < 0 ? Severity.BAD : Severity.GOOD, about, who);
        }
        Message moving = moving(now.addingReplicas(), now.removingReplicas());
        if (!moving.equals(moving(adding, removing))) {
            activity.emit(
                    now.atMs(),
                    Severity.PLAIN,
                    about,
                    moving.isEmpty()
                            ? Message.of(
                                    "%s has replicas on brokers %s", id, numbers(now.replicas()))
                            : Message.of("%s moves: %s", id, moving));
        }
        if (!now.isr().equals(isr)) {
            boolean shrinks = now.isr().size() < isr.size();
            activity.emit(
                    now.atMs(),
                    shrinks ? Severity.WARNING : Severity.GOOD,
                    about,
                    Message.of("%s in sync: %s", id, numbers(now.isr())));
        }
        if (!now.elr().equals(elr)) {
            activity.emit(
                    now.atMs(),
                    Severity.PLAIN,
                    about,
                    Message.of("%s eligible leader replicas: %s", id, numbers(now.elr())));
        }
    }

    /// Describes the replicas that a reassignment adds and removes; empty if there are none.
    private static Message moving(List<Integer> coming, List<Integer> going) {
        List<Message> parts = new ArrayList<>();
        if (!coming.isEmpty()) {
            parts.add(Message.of("adding %s", numbers(coming)));
        }
        if (!going.isEmpty()) {
            parts.add(Message.of("removing %s", numbers(going)));
        }
        return Message.join(", ", parts);
    }

    private static Message numbers(List<Integer> ids) {
        return ids.isEmpty()
                ? Message.of("nobody")
                : Message.plain(String.join(", ", ids.stream().map(String::valueOf).toList()));
    }

    ReplicaFold replica(int node) {
        return logs.computeIfAbsent(node, absent -> new ReplicaFold(id, absent, lostRecords));
    }

    /// The leader epoch of the record at this offset in the node's log; -1 if it is unknown.
    int epochAt(int node, long offset) {
        ReplicaFold log = logs.get(node);
        return log == null ? -1 : log.view().epochAt(offset);
    }

    void roleTaken(int node, boolean leads) {
        past = past.afterRole(node, leads);
    }

    void replicaDeleted(int node) {
        roleTaken(node, false);
        logs.remove(node);
    }

    void diskWiped(int node) {
        replicaDeleted(node);
        if (replicas.contains(node)) {
            past = past.afterWipe(node);
        }
    }

    void nodeStarted(int node) {
        past = past.afterStart(node);
    }

    /// Handles an append by a follower. Only the records that an out-of-sync follower copies are
    /// noted.
    void copied(Event.RecordsAppended event) {
        if (!isr.contains(event.node())) {
            Range records = new Range(event.baseOffset(), event.lastOffset() + 1);
            past = past.afterCopying(event.node(), records);
        }
    }

    void truncated(Event.LogTruncated event) {
        replica(event.node()).truncated(event);
    }

    /// Counts an append by the leader.
    void appended(long atMs, int records, int inBatches, int bytes) {
        age = age.afterAppend(atMs);
        appendedRecords += records;
        appendedBytes += bytes;
        batches += inBatches;
        rate.add(atMs, records);
        recordsPerSecond = rate.perSecond(atMs);
    }

    /// @param client see [PartitionPast#afterAppend]
    void written(String client, Event.RecordsAppended event) {
        past = past.afterAppend(client, new Range(event.baseOffset(), event.lastOffset() + 1));
    }

    void duplicateReceived() {
        suppressedBatches++;
    }

    void recordsLost(Range range) {
        List<Range> more = new ArrayList<>(lost);
        more.add(range);
        lost = List.copyOf(more.subList(Math.max(0, more.size() - LOST_RANGES_MAX), more.size()));
        lostRecords.add(range, recordsOfLeader());
        recordsLost();
    }

    void recordsRestored(Range range) {
        recordsLost();
        lost = LostRecords.withoutOnce(lost, range);
    }

    private void recordsLost() {
        if (lost.isEmpty()) {
            return;
        }
        lostRecords.restore(recordsOfLeader());
        logs.values().forEach(ReplicaFold::lostChanged);
    }

    private List<LostRecords.Written> recordsOfLeader() {
        ReplicaFold ofLeader = logs.get(leader);
        return ofLeader == null ? List.of() : ofLeader.records();
    }

    void touch() {
        view = null;
    }

    PartitionView view() {
        PartitionView made = view;
        if (made == null) {
            List<ReplicaView> views = logs.values().stream().map(ReplicaFold::view).toList();
            made =
                    new PartitionView(
                            id,
                            replicas,
                            adding,
                            removing,
                            isr,
                            proposedIsr,
                            elr,
                            leader,
                            leaderEpoch,
                            views,
                            lost,
                            recordsPerSecond,
                            batches,
                            suppressedBatches,
                            appendedRecords,
                            appendedBytes,
                            past,
                            age);
            view = made;
        }
        return made;
    }
}
