package dev.vitrine.engine.replica;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.log.AppendOrigin;
import dev.vitrine.engine.log.AppendResult;
import dev.vitrine.engine.log.InvalidRecordsException;
import dev.vitrine.engine.log.PartitionLog;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The state and the work of a leader in one leader epoch.
///
/// It appends the producers' records and tracks how far each follower has fetched. The high
/// watermark is the lowest log end of the replicas that are in sync or about to be. Produce
/// requests with acks=all wait here until it has passed their records. When a follower has caught
/// up or lags behind, the leader proposes a new in-sync set to the controller.
final class LeaderState {
    private final Replica replica;
    private final PartitionLog log;
    private final ReplicaConfig config;
    private final IsrPort isrPort;
    private final Followers followers = new Followers();
    private final DelayedProduces delayed;
    private final long epochStartOffset;

    /// The in-sync set in the open proposal to the controller; null when there is none.
    private @Nullable List<Integer> proposedIsr;

    /// Begins the epoch of the replica's assignment.
    ///
    /// @param delayed the requests that still wait from the previous epoch, if this replica was the
    ///   leader then too
    LeaderState(Replica replica, ReplicaConfig config, IsrPort isrPort, DelayedProduces delayed) {
        this.replica = replica;
        this.log = replica.log();
        this.config = config;
        this.isrPort = isrPort;
        this.delayed = delayed;
        followers.begin(assignment(), replica.nodeId(), replica.nowMs());
        epochStartOffset = log.logEndOffset();
        log.beginEpoch(assignment().leaderEpoch());
    }

    private Assignment assignment() {
        return replica.assignment();
    }

    /// The controller has changed the partition within this epoch.
    void onAssigned() {
        proposedIsr = null;
        followers.keep(assignment(), replica.nodeId());
        advanceHighWatermark();
        completeDelayed();
    }

    /// The produce requests that wait for their records to be committed.
    DelayedProduces delayed() {
        return delayed;
    }

    /// Another replica may be the leader now, or this replica is deleted.
    void end() {
        delayed.fail(Errors.NOT_LEADER_OR_FOLLOWER);
    }

    /// Whether all records from before this epoch are committed.
    boolean hasReachedEpochStart() {
        return replica.highWatermark() >= epochStartOffset;
    }

    // ---- produce --------------------------------------------------------------------------------

    /// As [Partition#append], from its second case on.
    void append(
            MemoryRecords records,
            AppendOrigin origin,
            BelowMinIsr belowMinIsr,
            short acks,
            long timeoutMs,
            Consumer<ProduceResult> done) {
        if (acks == -1 && belowMinIsr == BelowMinIsr.REFUSE && !isEnoughInSync()) {
            done.accept(ProduceResult.rejected(Errors.NOT_ENOUGH_REPLICAS, log.logStartOffset()));
            return;
        }
        if (acks == -1 && delayed.isFull()) {
            done.accept(ProduceResult.rejected(Errors.REQUEST_TIMED_OUT));
            return;
        }
        int epoch = assignment().leaderEpoch();
        AppendResult result;
        try {
            result = log.appendAsLeader(records, epoch, origin);
        } catch (InvalidRecordsException rejected) {
            done.accept(ProduceResult.rejected(rejected, log.logStartOffset()));
            return;
        }
        ProduceResult success = ProduceResult.of(result);
        long end = result.lastOffset() + 1;
        if (result.duplicate()) {
            replica.emitDuplicate(result.baseOffset(), result.lastOffset());
        } else {
            replica.extendTo(end, result.bytes());
            // A request has one batch for each partition, as Kafka requires.
            replica.emitAppended(
                    result.baseOffset(),
                    result.lastOffset(),
                    epoch,
                    1,
                    result.bytes(),
                    origin == AppendOrigin.CLIENT
                            ? records.firstBatch().checksum()
                            : Event.RecordsAppended.NO_BATCH);
            replica.emitTransactions(result.transactions());
        }
        if (acks == -1) {
            delayed.add(end, replica.nowMs() + timeoutMs, success, done);
        }
        boolean moved = advanceHighWatermark();
        completeDelayed();
        if (acks != -1) {
            done.accept(success);
        }
        if (result.bytes() > 0) {
            replica.wake(operation -> operation.onAppended(result.bytes()));
        }
        if (moved) {
            replica.wakeCommitted();
        }
    }

    private void completeDelayed() {
        delayed.complete(replica.highWatermark(), isEnoughInSync());
    }

    /// Answers the produce requests that have timed out.
    ///
    /// @return whether others still wait
    boolean expireDelayed() {
        delayed.expire(replica.nowMs());
        return !delayed.isEmpty();
    }

    // ---- followers ------------------------------------------------------------------------------

    /// Null for a broker that is not a follower of this partition.
    Followers.@Nullable Follower follower(int id) {
        return followers.get(id);
    }

    /// Handles a follower's fetch: the follower's log ends at the fetch offset.
    void onFetch(Followers.Follower follower, ReadResult.Ask ask) {
        Followers.Moved moved = follower.fetches(ask, log.logEndOffset(), replica.nowMs());
        if (moved.end()) {
            replica.emit(
                    new Event.FollowerAdvanced(
                            replica.nodeId(),
                            replica.nowMs(),
                            replica.topic(),
                            replica.partition(),
                            ask.replicaId(),
                            ask.offset()));
        }
        expandIsr(ask.replicaId(), follower);
        if (moved.end() && advanceHighWatermark()) {
            completeDelayed();
            replica.wakeCommitted();
        }
        if (moved.start()) {
            replica.wake(DelayedOperation::onChanged);
        }
    }

    /// The in-sync followers whose logs contain an offset, as far as the leader knows.
    List<InSyncFollower> inSyncFollowersWith(long offset) {
        return followers.inSyncWith(offset, assignment().isr(), replica.nowMs());
    }

    /// The lowest log start of the replicas on living brokers; -1 while one of them is not known.
    long lowWatermark() {
        return followers.leastLogStart(log.logStartOffset(), isrPort::isAlive);
    }

    // ---- the in-sync set and the high watermark -------------------------------------------------

    private void expandIsr(int replicaId, Followers.Follower follower) {
        Assignment now = assignment();
        if (proposedIsr == null
                && !now.isr().contains(replicaId)
                && follower.endOffset() >= replica.highWatermark()
                && follower.endOffset() >= epochStartOffset
                && isEligible(replicaId)) {
            List<Integer> isr = new ArrayList<>();
            for (int each : now.replicas()) {
                if (each == replicaId || now.isr().contains(each)) {
                    isr.add(each);
                }
            }
            propose(isr, new Reason.FollowerCaughtUp(replicaId, follower.endOffset()));
        }
    }

    /// Proposes to remove the followers that have not been caught up for `replica.lag.time.max.ms`.
    void shrinkIsr() {
        if (proposedIsr != null) {
            return;
        }
        List<Integer> isr = new ArrayList<>();
        List<Integer> slow = new ArrayList<>();
        for (int each : assignment().isr()) {
            (each == replica.nodeId() || isCaughtUp(each) ? isr : slow).add(each);
        }
        if (!slow.isEmpty()) {
            propose(isr, new Reason.FollowersFellBehind(List.copyOf(slow), config.lagMaxMs()));
        }
    }

    @SuppressWarnings("ReferenceEquality") // It checks that the assignment was not replaced.
    private void propose(List<Integer> isr, Reason why) {
        proposedIsr = List.copyOf(isr);
        replica.emit(
                new Event.IsrProposed(
                        replica.nodeId(),
                        replica.nowMs(),
                        replica.topic(),
                        replica.partition(),
                        proposedIsr,
                        why));
        Assignment asked = assignment();
        isrPort.propose(
                asked,
                proposedIsr,
                () -> {
                    if (assignment() == asked) {
                        proposedIsr = null;
                    }
                });
    }

    /// Advances the high watermark to the lowest log end of these replicas:
    ///
    /// 1. The replicas that are in the in-sync set or in a proposed one.
    /// 2. The replicas that have caught up and may join the set. Without them a follower over a
    ///    slow link would never reach a high watermark that advances between its fetches.
    ///
    /// It does not advance while fewer than `min.insync.replicas` replicas are in sync (KIP-966).
    private boolean advanceHighWatermark() {
        if (!isEnoughInSync()) {
            return false;
        }
        long least = log.logEndOffset();
        for (int each : assignment().replicas()) {
            if (each != replica.nodeId() && mustHoldCommitted(each)) {
                least = Math.min(least, followers.endOffset(each));
            }
        }
        return least > replica.highWatermark() && replica.moveHighWatermark(least);
    }

    private boolean mustHoldCommitted(int id) {
        return assignment().isr().contains(id)
                || (proposedIsr != null && proposedIsr.contains(id))
                || (isCaughtUp(id) && isEligible(id));
    }

    private boolean isCaughtUp(int id) {
        return followers.isCaughtUp(id, log.logEndOffset(), replica.nowMs(), config.lagMaxMs());
    }

    private boolean isEligible(int id) {
        Followers.Follower follower = followers.get(id);
        return follower != null && isrPort.isEligible(id, follower.brokerEpoch());
    }

    private boolean isEnoughInSync() {
        int least =
                Math.min(config.minInSyncReplicas(replica.topic()), assignment().replicas().size());
        return assignment().isr().size() >= least;
    }
}
