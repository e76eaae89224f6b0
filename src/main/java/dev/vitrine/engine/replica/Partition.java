package dev.vitrine.engine.replica;

import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.ReplicaRole;
import dev.vitrine.engine.log.AbortedTransaction;
import dev.vitrine.engine.log.AppendOrigin;
import dev.vitrine.engine.log.DeletedFiles;
import dev.vitrine.engine.log.EpochEnd;
import dev.vitrine.engine.log.PartitionLog;
import dev.vitrine.engine.log.StepBudget;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/// A partition on this node: it applies the controller's decisions and serves the requests for the
/// partition.
///
/// ```
///            apply(leader = me)                apply(leader = other)
///   OFFLINE ───────────────────▶ LEADER ◀───────────────────────▶ FOLLOWER
///      ▲                            │                                │
///      └────────────────────────────┴─────── apply(leader = -1) ─────┘
/// ```
///
/// The log and the high watermark belong to the [Replica]. A leader's further work is in
/// [LeaderState], a follower's in [FollowerState]. None of them knows sockets, requests or the
/// controller's reasons.
public final class Partition {
    private static final int NO_EPOCH = -1;

    private final ReplicaConfig config;
    private final IsrPort isrPort;
    private final Replica replica;
    private final PartitionLog log;
    private final FollowerState following;
    private ReplicaRole role = ReplicaRole.OFFLINE;
    private int roleSinceEpoch;

    /// The state of the current leader epoch; null unless this node is the leader.
    private @Nullable LeaderState leader;

    /// @param highWatermark the last one in the checkpoint file
    Partition(
            int nodeId,
            Assignment assignment,
            PartitionLog log,
            long highWatermark,
            ReplicaConfig config,
            Environment env,
            Consumer<Event> events,
            IsrPort isrPort) {
        this.config = config;
        this.isrPort = isrPort;
        this.replica = new Replica(nodeId, assignment, log, highWatermark, env, events);
        this.log = log;
        this.following = new FollowerState(replica);
    }

    // ---- the controller's decisions
    // --------------------------------------------------------------

    /// Takes the role that the controller's decision gives this node.
    void apply(Assignment next) {
        Assignment before = assignment();
        ReplicaRole nextRole = roleIn(next);
        boolean changed =
                nextRole != role
                        || role == ReplicaRole.OFFLINE
                        || next.leader() != before.leader()
                        || next.leaderEpoch() > before.leaderEpoch();
        replica.assign(next);
        if (changed) {
            // Replicas may have been removed within the epoch. If the epoch jumped by more than
            // that, another replica may have been the leader in between.
            boolean remainsLeader =
                    isLeader()
                            && nextRole == ReplicaRole.LEADER
                            && next.leaderEpoch() == before.leaderEpoch() + 1;
            become(nextRole, remainsLeader);
        }
        if (leader != null) {
            leader.onAssigned();
        }
        replica.onAssigned();
    }

    private ReplicaRole roleIn(Assignment next) {
        if (next.leader() < 0) {
            return ReplicaRole.OFFLINE;
        }
        return next.leader() == replica.nodeId() ? ReplicaRole.LEADER : ReplicaRole.FOLLOWER;
    }

    /// @param remainsLeader whether this node was the leader and still is, so that waiting requests
    ///   may continue to wait
    private void become(ReplicaRole next, boolean remainsLeader) {
        LeaderState previous = leader;
        DelayedProduces delayed =
                previous != null && remainsLeader ? previous.delayed() : new DelayedProduces();
        role = next;
        if (!remainsLeader) {
            roleSinceEpoch = assignment().leaderEpoch();
        }
        leader =
                next == ReplicaRole.LEADER
                        ? new LeaderState(replica, config, isrPort, delayed)
                        : null;
        replica.emit(
                new Event.ReplicaRoleTaken(
                        replica.nodeId(),
                        replica.nowMs(),
                        replica.topic(),
                        replica.partition(),
                        next,
                        assignment().leaderEpoch(),
                        assignment().leader()));
        if (previous != null && !remainsLeader) {
            previous.end();
        }
    }

    /// Ends this replica: waiting requests learn that this node is not the leader.
    void retire() {
        LeaderState previous = leader;
        role = ReplicaRole.OFFLINE;
        leader = null;
        if (previous != null) {
            previous.end();
        }
        replica.retire();
    }

    // ---- produce --------------------------------------------------------------------------------

    /// Appends records as the leader.
    ///
    /// 1. Not the leader: NOT_LEADER_OR_FOLLOWER.
    /// 2. acks=all and too few replicas in sync: NOT_ENOUGH_REPLICAS, nothing is appended.
    /// 3. acks=all and too many requests wait already: REQUEST_TIMED_OUT, nothing is appended.
    /// 4. The log rejects the records: its error.
    /// 5. acks=all: calls `done` once the high watermark has passed the batch or the time is up.
    ///    Otherwise at once.
    ///
    /// @param leaderEpoch the epoch in which the caller expects this node to lead, -1 for any
    public void append(
            MemoryRecords records,
            int leaderEpoch,
            short acks,
            long timeoutMs,
            Consumer<ProduceResult> done) {
        append(
                records,
                AppendOrigin.CLIENT,
                BelowMinIsr.REFUSE,
                leaderEpoch,
                acks,
                timeoutMs,
                done);
    }

    /// The same with acks=all for a coordinator, which may write the markers of transactions.
    ///
    /// @param belowMinIsr whether the second case applies
    public void appendAsCoordinator(
            MemoryRecords records,
            BelowMinIsr belowMinIsr,
            int leaderEpoch,
            long timeoutMs,
            Consumer<ProduceResult> done) {
        append(
                records,
                AppendOrigin.COORDINATOR,
                belowMinIsr,
                leaderEpoch,
                (short) -1,
                timeoutMs,
                done);
    }

    private void append(
            MemoryRecords records,
            AppendOrigin origin,
            BelowMinIsr belowMinIsr,
            int leaderEpoch,
            short acks,
            long timeoutMs,
            Consumer<ProduceResult> done) {
        if (leader == null || (leaderEpoch >= 0 && leaderEpoch != assignment().leaderEpoch())) {
            done.accept(ProduceResult.rejected(Errors.NOT_LEADER_OR_FOLLOWER));
            return;
        }
        leader.append(records, origin, belowMinIsr, acks, timeoutMs, done);
    }

    // ---- fetch ----------------------------------------------------------------------------------

    /// Reads for a consumer, up to the high watermark or the last stable offset, or for a follower,
    /// up to the log's end. A follower's fetch also reports how far its own log reaches. In order:
    ///
    /// 1. The leader epoch is wrong, or this node must be the leader and is not: the matching
    ///    error.
    /// 2. The sender is not a follower: UNKNOWN_LEADER_EPOCH, or NOT_LEADER_OR_FOLLOWER if it gave
    ///    no epoch.
    /// 3. Before the log's start: OFFSET_OUT_OF_RANGE.
    /// 4. The logs diverge (KIP-595): the point where they do.
    /// 5. After the log's end: OFFSET_OUT_OF_RANGE.
    /// 6. The follower's broker has started a newer process (KIP-903): NOT_LEADER_OR_FOLLOWER.
    /// 7. Otherwise: records.
    public ReadResult read(ReadResult.Ask ask) {
        return read(ask, ByteBuffer::allocate);
    }

    /// The same into the caller's memory.
    public ReadResult read(ReadResult.Ask ask, IntFunction<ByteBuffer> memory) {
        Errors belief = check(ask.currentLeaderEpoch(), ask.leaderOnly());
        if (belief != Errors.NONE) {
            return ReadResult.rejected(belief);
        }
        boolean fromFollower = ask.replicaId() >= 0;
        Followers.Follower follower = leader == null ? null : leader.follower(ask.replicaId());
        if (fromFollower && follower == null) {
            return ReadResult.rejected(
                    ask.currentLeaderEpoch() >= 0
                            ? Errors.UNKNOWN_LEADER_EPOCH
                            : Errors.NOT_LEADER_OR_FOLLOWER);
        }
        if (ask.offset() < log.logStartOffset()) {
            return outOfRange(fromFollower);
        }
        if (ask.lastFetchedEpoch() >= 0) {
            EpochEnd end = endOffsetFor(ask.lastFetchedEpoch());
            if (end.leaderEpoch() < 0) {
                return outOfRange(fromFollower);
            }
            if (end.leaderEpoch() < ask.lastFetchedEpoch() || end.endOffset() < ask.offset()) {
                return result(end, MemoryRecords.EMPTY);
            }
        }
        if (ask.offset() > log.logEndOffset()) {
            return outOfRange(fromFollower);
        }
        if (follower != null && follower.isSucceeded(ask.replicaEpoch())) {
            return ReadResult.rejected(Errors.NOT_LEADER_OR_FOLLOWER);
        }
        if (leader != null && follower != null && ask.arriving()) {
            leader.onFetch(follower, ask);
        }
        long upTo = end(ask.limit());
        if (ask.offset() >= upTo) {
            return result(null, MemoryRecords.EMPTY);
        }
        if (ask.maxBytes() < 0) {
            return ReadResult.rejected(Errors.UNKNOWN_SERVER_ERROR);
        }
        MemoryRecords records =
                log.read(ask.offset(), ask.maxBytes(), ask.atLeastOneBatch(), upTo, memory);
        return ask.limit() == ReadLimit.LAST_STABLE_OFFSET
                ? result(null, records, abortedIn(records, ask.offset()))
                : result(null, records);
    }

    private List<AbortedTransaction> abortedIn(MemoryRecords records, long fromOffset) {
        long end = fromOffset;
        for (RecordBatch batch : records.batches()) {
            end = batch.nextOffset();
        }
        return end == fromOffset ? List.of() : log.abortedTransactions(fromOffset, end);
    }

    /// The offset before which a reader stops.
    public long end(ReadLimit limit) {
        return switch (limit) {
            case LOG_END -> log.logEndOffset();
            case HIGH_WATERMARK -> highWatermark();
            case LAST_STABLE_OFFSET -> lastStableOffset();
        };
    }

    /// The offsets of the partition without records, on a leader or a follower.
    public ReadResult readOffsets(int expectedEpoch) {
        Errors belief = check(expectedEpoch, false);
        return belief == Errors.NONE
                ? result(null, MemoryRecords.EMPTY)
                : ReadResult.rejected(belief);
    }

    private ReadResult result(@Nullable EpochEnd diverging, MemoryRecords records) {
        return result(diverging, records, List.of());
    }

    private ReadResult result(
            @Nullable EpochEnd diverging, MemoryRecords records, List<AbortedTransaction> aborted) {
        return new ReadResult(
                Errors.NONE,
                highWatermark(),
                lastStableOffset(),
                log.logStartOffset(),
                diverging,
                records,
                aborted);
    }

    /// The answer names the log's start, so that a follower can start there too.
    private ReadResult outOfRange(boolean fromFollower) {
        return new ReadResult(
                Errors.OFFSET_OUT_OF_RANGE,
                -1,
                fromFollower ? log.logStartOffset() : -1,
                null,
                MemoryRecords.EMPTY);
    }

    /// Reports that the answer sends a consumer to another replica.
    public void onPreferredReplicaSent(String client, int replicaId) {
        replica.emitReadReplica(client, replicaId);
    }

    /// Whether this node is the leader, in the epoch that a client expects; -1 for any epoch.
    public Errors checkLeader(int expectedEpoch) {
        return check(expectedEpoch, true);
    }

    /// Whether this node has been the leader from that epoch until now. A move can raise the epoch
    /// and keep the leader.
    public boolean leadsSince(int epoch) {
        return isLeader() && roleSinceEpoch <= epoch;
    }

    /// As [#checkLeader], but a follower is allowed too.
    public Errors checkReplica(int expectedEpoch) {
        return check(expectedEpoch, false);
    }

    private Errors check(int expectedEpoch, boolean leaderOnly) {
        if (expectedEpoch == NO_EPOCH || expectedEpoch == assignment().leaderEpoch()) {
            boolean serves = isLeader() || (role == ReplicaRole.FOLLOWER && !leaderOnly);
            return serves ? Errors.NONE : Errors.NOT_LEADER_OR_FOLLOWER;
        }
        return expectedEpoch < assignment().leaderEpoch()
                ? Errors.FENCED_LEADER_EPOCH
                : Errors.UNKNOWN_LEADER_EPOCH;
    }

    /// The in-sync followers whose logs contain an offset, as far as the leader knows.
    public List<InSyncFollower> inSyncFollowersWith(long offset) {
        return leader == null ? List.of() : leader.inSyncFollowersWith(offset);
    }

    /// Where the records of the largest epoch at or below `leaderEpoch` end (KIP-101).
    private EpochEnd endOffsetFor(int leaderEpoch) {
        return isLeader() && leaderEpoch == assignment().leaderEpoch()
                ? new EpochEnd(leaderEpoch, log.logEndOffset())
                : log.endOffsetFor(leaderEpoch);
    }

    /// Answers OffsetForLeaderEpoch.
    public EndOffset endOffset(int expectedEpoch, int leaderEpoch) {
        Errors belief = checkLeader(expectedEpoch);
        return belief == Errors.NONE
                ? new EndOffset(Errors.NONE, endOffsetFor(leaderEpoch))
                : new EndOffset(belief, new EpochEnd(-1, -1));
    }

    public record EndOffset(Errors error, EpochEnd end) {}

    // ---- the replica as a follower --------------------------------------------------------------

    public FetchState fetchState() {
        return following.state();
    }

    /// Handles the leader's answer to a fetch that was made in `state`.
    public FetchResult onFetched(FetchState state, ReadResult answer) {
        return role == ReplicaRole.FOLLOWER ? following.take(state, answer) : FetchResult.OUTDATED;
    }

    // ---- deletion -------------------------------------------------------------------------------

    /// The result of a request to delete records.
    ///
    /// @param offset the new start of the log; -1 with an error
    public record Deletion(Errors error, long offset) {}

    /// Deletes the records below an offset, as the leader (KIP-107). In order:
    ///
    /// 1. Not the leader: NOT_LEADER_OR_FOLLOWER.
    /// 2. The topic is only compacted: POLICY_VIOLATION.
    /// 3. Below 0, or above the high watermark: OFFSET_OUT_OF_RANGE.
    ///
    /// @param offset -1 for the high watermark
    public Deletion deleteRecords(long offset) {
        if (leader == null) {
            return new Deletion(Errors.NOT_LEADER_OR_FOLLOWER, -1);
        }
        if (log.config().compacted() && !log.config().cleanup().delete()) {
            return new Deletion(Errors.POLICY_VIOLATION, -1);
        }
        long before = offset == -1 ? highWatermark() : offset;
        if (before < 0 || before > highWatermark()) {
            return new Deletion(Errors.OFFSET_OUT_OF_RANGE, -1);
        }
        replica.advanceStartTo(before);
        return new Deletion(Errors.NONE, before);
    }

    /// The lowest log start of the replicas on living brokers; -1 while this node, as the leader,
    /// does not know all of them.
    public long lowWatermark() {
        return leader == null ? -1 : leader.lowWatermark();
    }

    // ---- periodic work --------------------------------------------------------------------------

    /// Answers the produce requests that have timed out.
    ///
    /// @return whether others still wait
    boolean expireDelayed() {
        return leader != null && leader.expireDelayed();
    }

    /// Proposes to remove lagging followers from the in-sync set, if this node is the leader.
    void shrinkIsr() {
        if (leader != null) {
            leader.shrinkIsr();
        }
    }

    /// Deletes the segments that the retention settings no longer keep.
    void retain(DeletedFiles trash, StepBudget budget) {
        replica.retain(trash, budget);
    }

    /// A compaction has ended. It may have joined segments.
    void onCompactionEnded() {
        replica.emitSegments();
    }

    // ---- common ---------------------------------------------------------------------------------

    public void await(DelayedOperation operation) {
        replica.await(operation);
    }

    public void forget(DelayedOperation operation) {
        replica.forget(operation);
    }

    public Assignment assignment() {
        return replica.assignment();
    }

    public ReplicaRole role() {
        return role;
    }

    public boolean isLeader() {
        return role == ReplicaRole.LEADER;
    }

    public long highWatermark() {
        return replica.highWatermark();
    }

    /// As [PartitionLog#lastStableOffset].
    public long lastStableOffset() {
        return log.lastStableOffset(highWatermark());
    }

    /// The log, for reading and closing; only this package appends to it.
    public PartitionLog log() {
        return log;
    }

    /// Whether this node is the leader and all records from before its epoch are committed. Before
    /// that a leader must not answer a request for the latest offset: a consumer that knows the
    /// epoch must not see the end of the log go backwards (KIP-207).
    public boolean hasReachedEpochStart() {
        return leader != null && leader.hasReachedEpochStart();
    }
}
