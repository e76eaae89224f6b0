package dev.vitrine.picture.frames.geometry;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.Truncation;

/// Decides which offsets of a partition the stage shows. They are the same on every broker, so each
/// column is one offset, except in a log that ends before them.
///
/// @param columns how many cells fit into a row
public record LogScroll(PartitionView partition, int columns) {
    /// From this rate on the logs scroll record by record. Below it they scroll by pages, so that a
    /// record stays in place for a while.
    private static final int GLIDE_PER_SECOND = 25;

    private static final int PAGES = 3;

    /// Truncated records leave this many columns to the records of the longest log, or about half
    /// of a shorter row.
    private static final int RECORDS_MIN = 4;

    /// The offset of the first column.
    public long first(long nowMs) {
        long start = start(partition);
        long reachMax = end(partition) + Math.max(columns / 2, columns - RECORDS_MIN);
        long beyond =
                Math.min(Truncation.reach(partition, nowMs, false), reachMax) - start - columns;
        if (beyond <= 0) {
            return start;
        }
        boolean glides = partition.recordsPerSecond() >= GLIDE_PER_SECOND;
        return start + (glides ? beyond : Math.ceilDiv(beyond, page()) * page());
    }

    /// The first offset to show of a log that ends before the shared columns: the start of its last
    /// page.
    public long lastPage(ReplicaView log) {
        return Math.max(log.logStartOffset(), log.logEndOffset() - page());
    }

    private long page() {
        return Math.max(1, columns / PAGES);
    }

    /// The lowest log start offset of the replicas.
    public static long start(PartitionView partition) {
        return partition.logs().stream().mapToLong(ReplicaView::logStartOffset).min().orElse(0);
    }

    /// The highest log end offset of the replicas.
    public static long end(PartitionView partition) {
        return partition.logs().stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0);
    }
}
