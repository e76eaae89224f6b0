package dev.vitrine.engine.replica;

import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Invariant;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.log.DeletedFiles;
import dev.vitrine.engine.log.PartitionLog;
import dev.vitrine.engine.log.StepBudget;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.function.Consumer;

/// This node's copy of a partition, for a leader and a follower alike: the log, its committed part,
/// and the requests that wait for either to grow. It emits the events about them.
final class Replica {
    /// Aborted transactions that are named when the log is opened; older ones are left out.
    private static final int ABORTED_MAX = 1_000;

    /// A log reports its segments if they are at most this large. A larger one has too many records
    /// for a picture.
    private static final int SMALL_SEGMENT_BYTES = 4 << 20;

    /// So many segments are reported, the newest ones.
    private static final int SEGMENTS_MAX = 24;

    private final int nodeId;
    private final PartitionLog log;
    private final Environment env;
    private final Consumer<Event> events;
    private final LinkedHashSet<DelayedOperation> waiters = new LinkedHashSet<>();
    private final UncommittedBatches uncommitted = new UncommittedBatches();
    private Assignment assignment;

    /// Always within the log.
    private long highWatermark;

    /// Where a transaction held readers back when [#wakeCommitted] ran last; -1 when none did.
    private long heldBackAt = -1;

    /// The base offsets of the last [Event.SegmentsChanged]; empty before the first.
    private List<Long> reportedSegments = List.of();

    /// @param highWatermark the last one in the checkpoint file
    Replica(
            int nodeId,
            Assignment assignment,
            PartitionLog log,
            long highWatermark,
            Environment env,
            Consumer<Event> events) {
        this.nodeId = nodeId;
        this.assignment = assignment;
        this.log = log;
        this.highWatermark = withinLog(highWatermark);
        this.env = env;
        this.events = events;
        emit(
                new Event.ReplicaOpened(
                        nodeId,
                        nowMs(),
                        topic(),
                        partition(),
                        log.logStartOffset(),
                        this.highWatermark,
                        log.logEndOffset(),
                        log.epochs(),
                        log.transactions(ABORTED_MAX)));
        emitSegments();
    }

    int nodeId() {
        return nodeId;
    }

    String topic() {
        return assignment.topic();
    }

    int partition() {
        return assignment.partition();
    }

    PartitionLog log() {
        return log;
    }

    Assignment assignment() {
        return assignment;
    }

    void assign(Assignment next) {
        assignment = next;
    }

    long nowMs() {
        return env.clock().nowMs();
    }

    void emit(Event event) {
        events.accept(event);
    }

    // ---- the log's end --------------------------------------------------------------------------

    /// The log grew by this many bytes.
    void extendTo(long endOffset, long bytes) {
        uncommitted.add(endOffset, bytes);
    }

    void emitAppended(
            long baseOffset,
            long lastOffset,
            int leaderEpoch,
            int batches,
            int bytes,
            long checksum) {
        emitSegments();
        emit(
                new Event.RecordsAppended(
                        nodeId,
                        nowMs(),
                        topic(),
                        partition(),
                        baseOffset,
                        lastOffset,
                        leaderEpoch,
                        batches,
                        bytes,
                        checksum));
    }

    /// Reports the segments if they have changed.
    void emitSegments() {
        if (reportedSegments.isEmpty() && log.config().segmentBytes() > SMALL_SEGMENT_BYTES) {
            return;
        }
        List<Long> now = log.baseOffsets(SEGMENTS_MAX);
        if (!now.equals(reportedSegments)) {
            reportedSegments = now;
            emit(new Event.SegmentsChanged(nodeId, nowMs(), topic(), partition(), now));
        }
    }

    void emitTransactions(List<Event.LogTransaction> changed) {
        for (Event.LogTransaction each : changed) {
            emit(new Event.LogTransactionChanged(nodeId, nowMs(), topic(), partition(), each));
        }
    }

    void emitDuplicate(long baseOffset, long lastOffset) {
        emit(
                new Event.DuplicateBatchReceived(
                        nodeId, nowMs(), topic(), partition(), baseOffset, lastOffset));
    }

    void emitReadReplica(String client, int replicaId) {
        emit(new Event.ReadReplicaNamed(nodeId, nowMs(), client, topic(), partition(), replicaId));
    }

    /// The log was truncated.
    ///
    /// @param from its end before
    void onTruncated(long from) {
        emitSegments();
        emit(
                new Event.LogTruncated(
                        nodeId, nowMs(), topic(), partition(), log.logEndOffset(), from));
        uncommitted.clear();
        moveHighWatermark(Math.min(highWatermark, log.logEndOffset()));
        wake(DelayedOperation::onChanged);
    }

    // ---- what is committed ----------------------------------------------------------------------

    long highWatermark() {
        return highWatermark;
    }

    /// The offset itself, or the end of the log that is nearer to it.
    long withinLog(long offset) {
        return Math.max(log.logStartOffset(), Math.min(offset, log.logEndOffset()));
    }

    /// @return whether it changed
    boolean moveHighWatermark(long to) {
        if (to == highWatermark) {
            return false;
        }
        Invariant.check(
                to <= log.logEndOffset(),
                "the high watermark is within the log",
                to,
                log.logEndOffset());
        highWatermark = to;
        emit(new Event.HighWatermarkMoved(nodeId, nowMs(), topic(), partition(), to));
        return true;
    }

    /// Wakes the requests that wait for the high watermark, which has advanced.
    void wakeCommitted() {
        long bytes = uncommitted.commit(highWatermark);
        wake(operation -> operation.onCommitted(bytes));
        long before = heldBackAt;
        long stable = log.lastStableOffset(highWatermark);
        heldBackAt = stable < highWatermark ? stable : -1;
        if (before >= 0 && stable > before) {
            wake(DelayedOperation::onTransactionEnded);
        }
    }

    // ---- the log's start ------------------------------------------------------------------------

    /// Deletes the records below an offset.
    void advanceStartTo(long offset) {
        if (log.raiseStartTo(offset)) {
            emitStart();
        }
    }

    /// Deletes the segments that the retention settings no longer keep.
    void retain(DeletedFiles trash, StepBudget budget) {
        long start = log.logStartOffset();
        for (PartitionLog.Deleted segment : log.retain(highWatermark, trash, budget)) {
            emit(
                    new Event.SegmentDeleted(
                            nodeId,
                            nowMs(),
                            topic(),
                            partition(),
                            segment.baseOffset(),
                            segment.endOffset() - 1,
                            segment.bytes(),
                            segment.why()));
        }
        if (log.logStartOffset() != start) {
            emitStart();
        }
        emitSegments();
    }

    void emitStart() {
        emit(new Event.LogStartMoved(nodeId, nowMs(), topic(), partition(), log.logStartOffset()));
    }

    // ---- delayed requests -----------------------------------------------------------------------

    void await(DelayedOperation operation) {
        waiters.add(operation);
    }

    void forget(DelayedOperation operation) {
        waiters.remove(operation);
    }

    void wake(Consumer<DelayedOperation> call) {
        if (!waiters.isEmpty()) {
            new ArrayList<>(waiters).forEach(call);
        }
    }

    /// The controller has changed the partition: earlier results may no longer hold.
    void onAssigned() {
        uncommitted.commit(highWatermark);
        wake(DelayedOperation::onChanged);
    }

    /// Wakes all waiting requests for the last time.
    void retire() {
        wake(DelayedOperation::onChanged);
        waiters.clear();
    }
}
