package dev.vitrine.picture.details.logs;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.LogRecords;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;
import dev.vitrine.support.failure.Futures;

import org.jspecify.annotations.Nullable;

import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/// Caches the records of the partition that is shown.
///
/// A node is asked only for visible records, only if they are unknown or the log changed, with one
/// read at a time and at most four per second. A node that is down is not asked; its cached records
/// stay. For the past the recording is asked, without these limits.
final class LogReadCache implements LogRecords {
    /// Records per read: enough for the widest view with the smallest cells.
    static final int RECORDS_MAX = 600;

    /// The maximum number of cached records per log. The same limit applies to its truncated
    /// records.
    static final int ROWS_MAX = 2_000;

    /// The pause between two reads from a node.
    static final long REST_NANOS = 250_000_000;

    /// The pause after a failed read.
    static final long RETRY_PAUSE_NANOS = 1_000_000_000;

    private final LogPort port;
    private final LongSupplier nanos;
    private final Map<Integer, Reading> byNode = new TreeMap<>();
    private Runnable onChange = () -> {};
    private @Nullable TopicPartition id;

    /// Weak, because a cache that is no longer used must not keep a finished run in memory.
    private WeakReference<Object> run = new WeakReference<>(null);

    private boolean past;

    /// Increases with every finished read, and when the cache is cleared.
    private long version;

    /// @param nanos a monotonic clock, such as [System#nanoTime]
    LogReadCache(LogPort port, LongSupplier nanos) {
        this.port = port;
        this.nanos = nanos;
    }

    void onChange(Runnable listener) {
        onChange = listener;
    }

    long version() {
        return version;
    }

    /// Clears the cache when another partition, another run, or its past is shown.
    void selectPartition(@Nullable TopicPartition next) {
        boolean isAnotherRun = !port.run().equals(run.get()) || past != port.isPast();
        if (isAnotherRun || !Objects.equals(next, id)) {
            id = next;
            run = new WeakReference<>(port.run());
            past = port.isPast();
            byNode.clear();
            version++;
        }
    }

    Reading of(int node) {
        return byNode.computeIfAbsent(node, _ -> new Reading());
    }

    @Override
    public @Nullable RecordRow row(ReplicaView log, long offset) {
        return of(log.node()).row(offset);
    }

    @Override
    public @Nullable RecordRow truncatedRow(ReplicaView log, Ghost ghost, long offset) {
        return row(offset, ghost.epochAt(offset));
    }

    @Override
    public boolean isGap(ReplicaView log, long offset) {
        return of(log.node()).isGap(offset);
    }

    @Override
    public boolean isDuplicate(RecordRow record) {
        RecordFate fate = record.id() == null ? null : port.fate(record.id());
        return fate != null && fate.copies() > 1;
    }

    /// The record with this offset and leader epoch, from whichever log it was read; null if it was
    /// read from none.
    @Nullable RecordRow row(long offset, int leaderEpoch) {
        for (Reading reading : byNode.values()) {
            RecordRow row = reading.row(offset);
            RecordRow found =
                    row != null && row.leaderEpoch() == leaderEpoch ? row : reading.cutOff(offset);
            if (found != null && found.leaderEpoch() == leaderEpoch) {
                return found;
            }
        }
        return null;
    }

    /// Requests the visible records of a log, if they are missing.
    ///
    /// @param up whether its node runs
    /// @param to exclusive
    void requestRecords(ReplicaView log, boolean up, long from, long to) {
        if (!up && !past) {
            return;
        }
        Reading reading = of(log.node());
        long first = Math.max(from, log.logStartOffset());
        long end = Math.min(Math.min(to, log.logEndOffset()), first + RECORDS_MAX);
        boolean another = reading.isStale(log);
        boolean known = !another && reading.covers(first, end);
        if (reading.asking || (known && first < end) || nanos.getAsLong() < reading.restUntil) {
            return;
        }
        if (first >= end && reading.hasRead) {
            return;
        }
        long ask = !another && reading.from <= first && first <= reading.to ? reading.to : first;
        long askedAt = nanos.getAsLong();
        reading.asking = true;
        TopicPartition asked = log.id();
        Futures.whenDone(
                port.read(asked, log.node(), ask, (int) Math.max(1, end - ask)),
                (stretch, failure) -> {
                    reading.asking = false;
                    if (!asked.equals(id) || byNode.get(log.node()) != reading) {
                        return;
                    }
                    reading.answers = failure == null;
                    if (failure != null) {
                        reading.restUntil = nanos.getAsLong() + RETRY_PAUSE_NANOS;
                    } else {
                        // Counted from the request, so that all nodes are asked in the same frame.
                        reading.restUntil = past ? askedAt : askedAt + REST_NANOS;
                        reading.take(stretch, log);
                    }
                    version++;
                    onChange.run();
                });
    }

    /// The records that were read from one node's log.
    static final class Reading {
        private final NavigableMap<Long, RecordRow> rows = new TreeMap<>();

        /// Records that were truncated after they had been read.
        private final NavigableMap<Long, RecordRow> cutOff = new TreeMap<>();

        private long from;
        private long to;
        private @Nullable ReplicaView asOf;
        private boolean hasRead;

        /// Whether the last read succeeded.
        private boolean answers = true;

        private boolean asking;
        private long restUntil = Long.MIN_VALUE;

        /// Whether the cached records are stale: the log was never read, or was truncated or
        /// compacted since the last read.
        boolean isStale(ReplicaView log) {
            ReplicaView then = asOf;
            return then == null
                    || !then.ghosts().equals(log.ghosts())
                    || then.compactedTo() != log.compactedTo()
                    || then.logEndOffset() > log.logEndOffset();
        }

        private boolean covers(long first, long end) {
            return from <= first && end <= to;
        }

        private void take(LogRange stretch, ReplicaView log) {
            boolean goesOn = hasRead && !isStale(log) && stretch.from() == to;
            if (isStale(log)) {
                keepCutOff(log);
            }
            if (!goesOn) {
                rows.clear();
                from = stretch.from();
            }
            stretch.rows().forEach(row -> rows.put(row.offset(), row));
            stretch.cutOff().forEach(row -> cutOff.put(row.offset(), row));
            to = Math.max(stretch.to(), from);
            while (rows.size() > ROWS_MAX) {
                from = rows.pollFirstEntry().getKey() + 1;
            }
            asOf = log;
            hasRead = true;
        }

        private void keepCutOff(ReplicaView log) {
            log.ghosts()
                    .forEach(ghost ->
                            rows.subMap(ghost.range().from(), ghost.range().to())
                                    .forEach((offset, row) -> {
                                        if (ghost.epochAt(offset) == row.leaderEpoch()) {
                                            cutOff.put(offset, row);
                                        }
                                    }));
            while (cutOff.size() > ROWS_MAX) {
                cutOff.pollFirstEntry();
            }
        }

        boolean answers() {
            return answers;
        }

        /// Whether all records between two offsets were read, as far as the log has them.
        boolean knows(ReplicaView log, long first, long end) {
            return hasRead
                    && covers(
                            Math.max(first, log.logStartOffset()),
                            Math.min(end, log.logEndOffset()));
        }

        /// One past the last offset that was read; the log end while nothing was read or the node
        /// does not respond.
        long readTo(ReplicaView log) {
            return hasRead && answers ? Math.min(to, log.logEndOffset()) : log.logEndOffset();
        }

        @Nullable RecordRow row(long offset) {
            return rows.get(offset);
        }

        /// The record that was at an offset before truncation, if it had been read before.
        @Nullable RecordRow cutOff(long offset) {
            return cutOff.get(offset);
        }

        /// Whether the offset was read and has no record.
        boolean isGap(long offset) {
            return hasRead && from <= offset && offset < to && !rows.containsKey(offset);
        }

        NavigableMap<Long, RecordRow> rows() {
            return rows;
        }
    }
}
