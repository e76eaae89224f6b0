package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;

/// The offsets that the lanes of a partition show. They are the same on every broker, so each
/// column is one offset.
///
/// @param from the first offset that has a cell
/// @param cells the number of cells
record LogStripWindow(long from, int cells) {
    /// How long truncated records are shown at least.
    static final long GHOST_MS = 3_000;

    /// From this rate on the lanes scroll record by record. Below it they scroll by pages, so that
    /// a record stays in place for a while.
    private static final int GLIDE_PER_SECOND = 25;

    private static final int PAGES_PER_LANE = 3;

    static LogStripWindow of(PartitionView partition, int cells, long nowMs) {
        long end = 0;
        for (ReplicaView log : partition.logs()) {
            end = Math.max(end, log.logEndOffset());
            for (Ghost ghost : log.ghosts()) {
                if (isShown(ghost, log, nowMs)) {
                    end = Math.max(end, ghost.range().to());
                }
            }
        }
        return upTo(end, partition, cells);
    }

    /// @param end one past the last column that must be in the window
    static LogStripWindow upTo(long end, PartitionView partition, int cells) {
        long start =
                partition.logs().stream().mapToLong(ReplicaView::logStartOffset).min().orElse(0);
        if (end - start <= cells) {
            return new LogStripWindow(start, cells);
        }
        if (partition.recordsPerSecond() >= GLIDE_PER_SECOND) {
            return new LogStripWindow(end - cells, cells);
        }
        long pages = Math.ceilDiv(end - cells - start, page(cells));
        return new LogStripWindow(start + pages * page(cells), cells);
    }

    private static long page(int cells) {
        return Math.max(1, cells / PAGES_PER_LANE);
    }

    /// The last page of a log that ends before this window.
    LogStripWindow of(ReplicaView log) {
        long last = Math.max(log.logStartOffset(), log.logEndOffset() - page(cells));
        return new LogStripWindow(last, cells);
    }

    /// Whether truncated records are still shown: for a while, and until their log has grown past
    /// them. A log that ends before them was started again since.
    static boolean isShown(Ghost ghost, ReplicaView log, long nowMs) {
        long end = log.logEndOffset();
        return isFresh(ghost, nowMs) || (ghost.range().from() <= end && end <= ghost.range().to());
    }

    static boolean isFresh(Ghost ghost, long nowMs) {
        return nowMs - ghost.atMs() < GHOST_MS;
    }

    long to() {
        return from + cells;
    }

    /// Whether a log has older records than the window shows.
    boolean hidesOlder(ReplicaView log) {
        return log.logStartOffset() < from;
    }
}
