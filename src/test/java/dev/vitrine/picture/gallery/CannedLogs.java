package dev.vitrine.picture.gallery;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The logs of scripted nodes: the records follow from offsets and epochs.
///
/// @param gone offsets that compaction removed
/// @param twice an offset whose record is in the log at `twice + 1` as well; -1 for none
record CannedLogs(Snapshot snapshot, long fromMs, Set<Long> gone, long twice) implements LogPort {
    private static final int[] KEYS = {15, 3, 10, 17, 5, 12, 0, 7, 14, 2, 9, 16, 8, 1, 11, 6};
    private static final long EVERY_MS = 40;

    @Override
    public boolean isPast() {
        return false;
    }

    @Override
    public CompletableFuture<LogRange> read(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        PartitionView partition = snapshot.partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(node);
        if (log == null) {
            return CompletableFuture.failedFuture(new IllegalStateException("no log"));
        }
        List<RecordRow> rows = new ArrayList<>();
        long from = Math.max(fromOffset, log.logStartOffset());
        long to = from;
        while (to < log.logEndOffset() && rows.size() < recordsMax) {
            if (!gone.contains(to)) {
                rows.add(row(log, to));
            }
            to++;
        }
        return CompletableFuture.completedFuture(new LogRange(from, to, rows, List.of()));
    }

    private RecordRow row(ReplicaView log, long offset) {
        int epoch = log.epochAt(offset);
        long number = offset == twice + 1 && twice >= 0 ? twice : offset;
        return new RecordRow(
                offset,
                epoch,
                fromMs + offset * EVERY_MS,
                "k" + KEYS[(int) ((number + epoch * 4L) % KEYS.length)],
                "checkout#" + (number + 1) + " {\"total\": " + number % 90 + ".40}",
                "vitrine.run=iq2",
                "",
                -1,
                null,
                new RecordId("checkout", number + 1));
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        long offset = id.number() - 1;
        int copies = offset == twice ? 2 : 1;
        return new RecordFate(
                id,
                "orders",
                null,
                1,
                offset,
                RecordFate.State.ACKNOWLEDGED,
                "",
                copies,
                offset % 5 == 0 ? 2 : 1,
                true,
                RecordFate.Trace.NONE);
    }
}
