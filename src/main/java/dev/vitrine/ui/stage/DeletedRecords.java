package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

/// The truncated records that the stage shows for a log. They lie after its last record, because
/// other records may have their offsets now.
///
/// @param place the column of the first one, counted like offsets
record DeletedRecords(Ghost ghost, long place) {
    /// The cells that a row keeps free for them. The least has room for their label.
    private static final int ROOM_MIN = 3;

    private static final int ROOM_MAX = 8;

    static DeletedRecords of(Ghost ghost, ReplicaView log) {
        return new DeletedRecords(ghost, Math.max(log.logEndOffset(), ghost.range().from()));
    }

    /// The newest truncation that is still of interest; null for none.
    static @Nullable DeletedRecords of(PartitionView partition, ReplicaView log, long nowMs) {
        for (Ghost ghost : log.ghosts().reversed()) {
            if (LogStripWindow.isFresh(ghost, nowMs) || stays(ghost, log, partition)) {
                return of(ghost, log);
            }
        }
        return null;
    }

    /// Lost records stay while their offsets are among the newest. The others stay until something
    /// later happens in the partition.
    private static boolean stays(Ghost ghost, ReplicaView log, PartitionView partition) {
        Range range = ghost.range();
        if (log.logEndOffset() < range.from()) {
            // The log was emptied or cut again, and no longer reaches their place.
            return false;
        }
        if (!ghost.lost().isEmpty()) {
            return log.logEndOffset() - range.to() < RecordMeasures.RECORDS;
        }
        for (ReplicaView other : partition.logs()) {
            if (other.logEndOffset() > range.to()
                    || other.ghosts().stream().anyMatch(each -> each.range().to() > range.to())) {
                return false;
            }
        }
        return true;
    }

    /// One past the last column that the records and the deleted records of a partition need.
    static long reach(PartitionView partition, long nowMs) {
        long reach = RecordMeasures.end(partition);
        for (ReplicaView log : partition.logs()) {
            DeletedRecords deleted = of(partition, log, nowMs);
            if (deleted != null) {
                reach =
                        Math.max(
                                reach,
                                deleted.place + Math.clamp(deleted.count(), ROOM_MIN, ROOM_MAX));
            }
        }
        return reach;
    }

    long count() {
        return ghost.range().size();
    }

    long lostCount() {
        return ghost.lost().stream().mapToLong(Range::size).sum();
    }

    /// One past the column of the last one.
    long end() {
        return place + count();
    }

    /// The offset that the record in a column had.
    long offsetAt(long column) {
        return ghost.range().from() + column - place;
    }

    long columnOf(long offset) {
        return place + offset - ghost.range().from();
    }

    boolean isLost(long offset) {
        return ghost.lost().stream().anyMatch(range -> range.contains(offset));
    }
}
