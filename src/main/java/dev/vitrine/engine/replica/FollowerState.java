package dev.vitrine.engine.replica;

import dev.vitrine.engine.log.AppendResult;
import dev.vitrine.engine.log.EpochEnd;
import dev.vitrine.engine.log.PartitionLog;

import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;

/// The work of a follower: it copies the leader's records, and truncates its log where the two logs
/// diverge. It keeps no state except the log.
final class FollowerState {
    private final Replica replica;
    private final PartitionLog log;

    FollowerState(Replica replica) {
        this.replica = replica;
        this.log = replica.log();
    }

    FetchState state() {
        return new FetchState(
                log.logEndOffset(),
                log.latestEpoch(),
                replica.assignment().leaderEpoch(),
                log.logStartOffset());
    }

    /// Handles the leader's answer to a fetch that was made in the state `asked`. In order:
    ///
    /// 1. The state has changed since: it does nothing.
    /// 2. The leader's log starts after the end of this log, or it ends before the start of this
    ///    log, which is empty: this log starts again at the leader's start.
    /// 3. An error: it does nothing.
    /// 4. The logs diverge: it truncates this log.
    /// 5. It appends the records, and the high watermark and the log's start follow the leader's.
    FetchResult take(FetchState asked, ReadResult answer) {
        if (!asked.equals(state())) {
            return FetchResult.OUTDATED;
        }
        if (answer.error() == Errors.OFFSET_OUT_OF_RANGE
                && (answer.logStartOffset() > log.logEndOffset() || isBeyond(answer))) {
            beginAt(answer.logStartOffset());
            return FetchResult.APPLIED;
        }
        if (answer.error() != Errors.NONE) {
            return FetchResult.REJECTED;
        }
        EpochEnd diverging = answer.diverging();
        if (diverging != null) {
            truncate(diverging);
            return FetchResult.APPLIED;
        }
        if (answer.records().sizeInBytes() > 0 && !copy(answer.records())) {
            return FetchResult.REJECTED;
        }
        if (replica.moveHighWatermark(replica.withinLog(answer.highWatermark()))) {
            replica.wakeCommitted();
        }
        replica.advanceStartTo(Math.min(answer.logStartOffset(), replica.highWatermark()));
        return FetchResult.APPLIED;
    }

    /// Whether this log is empty, started where another leader's log did, and now follows a leader
    /// whose log ends earlier. Without an epoch it cannot know where the two logs diverge.
    private boolean isBeyond(ReadResult answer) {
        return log.latestEpoch() < 0
                && answer.logStartOffset() >= 0
                && answer.logStartOffset() < log.logStartOffset();
    }

    private void beginAt(long startOffset) {
        long from = log.logEndOffset();
        log.truncateFullyAndStartAt(startOffset);
        replica.emitStart();
        replica.onTruncated(from);
        replica.moveHighWatermark(startOffset);
    }

    /// Truncates the log to where it agrees with the leader's, or one step closer to that point.
    private void truncate(EpochEnd leaders) {
        long from = log.logEndOffset();
        EpochEnd own = log.endOffsetFor(leaders.leaderEpoch());
        long to =
                own.leaderEpoch() < 0
                        ? replica.withinLog(leaders.endOffset())
                        : Math.min(own.endOffset(), Math.min(leaders.endOffset(), from));
        log.truncateTo(to);
        replica.onTruncated(from);
    }

    /// @return false when the records were damaged in transit and none were appended
    private boolean copy(MemoryRecords records) {
        AppendResult copied = log.appendAsFollower(records);
        if (copied.bytes() == 0) {
            return false;
        }
        // Rejected records may be unreadable.
        int start = records.buffer().position();
        MemoryRecords taken =
                MemoryRecords.readableRecords(records.buffer().slice(start, copied.bytes()));
        taken.batches()
                .forEach(batch -> replica.extendTo(batch.lastOffset() + 1, batch.sizeInBytes()));
        emitAppends(copied.baseOffset(), taken);
        replica.emitTransactions(copied.transactions());
        return true;
    }

    /// A follower that was away may receive records of several epochs at once.
    private void emitAppends(long baseOffset, MemoryRecords copied) {
        long base = baseOffset;
        long last = base;
        int epoch = -1;
        int batches = 0;
        int bytes = 0;
        for (RecordBatch batch : copied.batches()) {
            if (batches > 0 && batch.partitionLeaderEpoch() != epoch) {
                replica.emitAppended(base, last, epoch, batches, bytes, 0);
                base = batch.baseOffset();
                batches = 0;
                bytes = 0;
            }
            epoch = batch.partitionLeaderEpoch();
            last = batch.lastOffset();
            batches++;
            bytes += batch.sizeInBytes();
        }
        replica.emitAppended(base, last, epoch, batches, bytes, 0);
    }
}
