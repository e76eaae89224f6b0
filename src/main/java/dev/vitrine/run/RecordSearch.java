package dev.vitrine.run;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.support.failure.Failures;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/// One search in the partitions of a topic. It reads them in turn, each from its newest records
/// backwards, so that a limit leaves out the oldest ones.
public final class RecordSearch {
    /// A search ends when it reaches any of these limits.
    public static final int HITS_MAX = 200;

    public static final int OFFSETS_MAX = 200_000;
    public static final long BYTES_MAX = 100_000_000;

    /// The offsets that are read from a partition in one turn. Their number doubles while a turn
    /// has few bytes.
    private static final int TURN_MIN = 8;

    private static final int TURN_MAX = 2_000;
    private static final int FEW_BYTES = 500_000;

    private final RunData data;
    private final Snapshot snapshot;
    private final RecordQuery query;
    private final List<Hit> hits = new ArrayList<>();
    private final List<TopicPartition> unread = new ArrayList<>();
    private long offsets;
    private long records;
    private long bytes;
    private long notRecorded;
    private volatile boolean isCancelled;

    public record Hit(RecordPlace place, RecordRow row, RecordQuery.Match match) {}

    /// Why a search ended.
    public enum End {
        COMPLETE,
        TOO_MANY_HITS,
        TOO_MANY_RECORDS,
        CANCELLED
    }

    /// @param hits newest first
    /// @param records how many were searched
    /// @param notRecorded how many records a recording does not have
    /// @param unread the partitions for which no broker answered
    public record Result(
            List<Hit> hits, long records, long notRecorded, List<TopicPartition> unread, End end) {}

    /// The part of a log that is still to be read.
    ///
    /// @param to exclusive
    /// @param turn the number of offsets to read in the next turn
    private record Rest(ReplicaView log, long to, int turn) {}

    /// @param snapshot of the same moment as `data`
    public RecordSearch(RunData data, Snapshot snapshot, RecordQuery query) {
        this.data = data;
        this.snapshot = snapshot;
        this.query = query;
    }

    /// Ends the search soon. Any thread may call.
    public void cancel() {
        isCancelled = true;
    }

    /// Searches a topic, and blocks until the search ends. Call it once.
    public Result in(TopicView topic) {
        Deque<Rest> rests = new ArrayDeque<>();
        for (PartitionView partition : topic.partitions()) {
            List<ReplicaView> logs =
                    RecordLookup.readable(data, snapshot, partition, partition.leader());
            if (!logs.isEmpty()) {
                rests.add(new Rest(logs.getFirst(), logs.getFirst().logEndOffset(), TURN_MIN));
            } else if (!partition.logs().isEmpty()) {
                unread.add(partition.id());
            }
        }
        // Every partition gets the same number of turns. Otherwise the newest hits of the last
        // partitions would be missing.
        while (!rests.isEmpty() && hits.size() <= HITS_MAX && mayRead()) {
            for (int left = rests.size(); left > 0 && mayRead(); left--) {
                searchNextChunk(rests.removeFirst(), rests);
            }
        }
        return new Result(
                newest(HITS_MAX), records, notRecorded, List.copyOf(unread), end(rests.isEmpty()));
    }

    private List<Hit> newest(int count) {
        return hits.stream()
                .sorted(
                        Comparator.comparingLong((Hit hit) -> hit.row.timestampMs())
                                .thenComparingLong(hit -> hit.row.offset())
                                .reversed())
                .limit(count)
                .toList();
    }

    private End end(boolean isThrough) {
        if (isCancelled) {
            return End.CANCELLED;
        }
        if (hits.size() > HITS_MAX) {
            return End.TOO_MANY_HITS;
        }
        return isThrough ? End.COMPLETE : End.TOO_MANY_RECORDS;
    }

    private boolean mayRead() {
        return !isCancelled && offsets < OFFSETS_MAX && bytes < BYTES_MAX;
    }

    /// @param rests the queue that receives the unread rest of the log
    private void searchNextChunk(Rest rest, Deque<Rest> rests) {
        ReplicaView log = rest.log;
        long from =
                Math.max(
                        log.logStartOffset(), rest.to - Math.min(rest.turn, OFFSETS_MAX - offsets));
        long bytesBefore = bytes;
        try {
            long next = from;
            while (next < rest.to && mayRead()) {
                next = read(log, next, rest.to);
            }
            if (next < rest.to) {
                rests.add(rest);
            } else if (from > log.logStartOffset()) {
                int more = bytes - bytesBefore < FEW_BYTES ? 2 * rest.turn : rest.turn;
                rests.add(new Rest(log, from, Math.min(TURN_MAX, more)));
            }
        } catch (RuntimeException e) {
            Failures.reportIfBug(e);
            unread.add(log.id());
        }
    }

    /// @return the next offset to read
    private long read(ReplicaView log, long from, long to) {
        LoggedRecords answer = data.wholeRecords(log.id(), log.node(), from, (int) (to - from));
        // A log that has become shorter has nothing more.
        long end = answer.to() > from ? Math.min(to, answer.to()) : to;
        long withoutGaps = Math.max(answer.from(), log.compactedTo());
        long missing = Math.max(0, end - withoutGaps);
        for (LoggedRecord record : answer.records()) {
            if (record.offset() < end) {
                missing -= record.offset() >= withoutGaps ? 1 : 0;
                search(log, record);
            }
        }
        notRecorded += data.run() instanceof RecordedRun ? missing : 0;
        offsets += end - from;
        return end;
    }

    private void search(ReplicaView log, LoggedRecord record) {
        bytes += record.size();
        if (record.control()) {
            return;
        }
        records++;
        RecordQuery.Match match = query.in(record);
        if (match != null) {
            RecordPlace place =
                    new RecordPlace(log.id(), log.node(), record.offset(), record.leaderEpoch());
            hits.add(new Hit(place, data.row(record), match));
        }
    }
}
