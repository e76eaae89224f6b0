package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

/// The records that were truncated from a log, and where they are drawn.
///
/// @param place the column of the first truncated record, counted like offsets
/// @param isBelowOffsets whether the records are drawn with their names, below the offset numbers
public record Truncation(Ghost ghost, long place, boolean isBelowOffsets) {
    /// How long truncated records are shown at least.
    public static final long FRESH_MS = 3_000;

    /// Lost records stay until their log has grown this far past them.
    private static final int LOST_STAY = 20;

    /// The minimum and maximum number of columns that a row reserves for truncated records. Their
    /// label fits into the minimum.
    private static final int ROOM_MIN = 3;

    private static final int ROOM_MAX = 8;

    /// Places the records in the columns of their offsets, below the records that have these
    /// offsets now.
    public static Truncation atItsOffsets(Ghost ghost) {
        return new Truncation(ghost, ghost.range().from(), false);
    }

    /// Places the records in their columns below the offset numbers, for a row of named cells that
    /// has a free line there.
    public static Truncation belowItsOffsets(Ghost ghost) {
        return new Truncation(ghost, ghost.range().from(), true);
    }

    /// Places the records after the end of the log, because other records may have their offsets
    /// now.
    public static Truncation afterTheEnd(Ghost ghost, ReplicaView log) {
        return new Truncation(ghost, Math.max(log.logEndOffset(), ghost.range().from()), false);
    }

    /// The newest truncation that is still of interest, after the end of its log; null for none.
    public static @Nullable Truncation newest(
            PartitionView partition, ReplicaView log, long nowMs) {
        for (Ghost ghost : log.ghosts().reversed()) {
            if (isFresh(ghost, nowMs) || stays(ghost, log, partition)) {
                return afterTheEnd(ghost, log);
            }
        }
        return null;
    }

    public static boolean isFresh(Ghost ghost, long nowMs) {
        return nowMs - ghost.atMs() < FRESH_MS;
    }

    /// Whether a truncation is still shown. Lost records stay while their offsets are among the
    /// newest. Other records stay until a log of the partition grows past them, or is truncated
    /// further on.
    private static boolean stays(Ghost ghost, ReplicaView log, PartitionView partition) {
        Range range = ghost.range();
        if (log.logEndOffset() < range.from()) {
            // The log was emptied or truncated again, and no longer reaches these offsets.
            return false;
        }
        if (!ghost.lost().isEmpty()) {
            return log.logEndOffset() - range.to() < LOST_STAY;
        }
        for (ReplicaView other : partition.logs()) {
            if (other.logEndOffset() > range.to()
                    || other.ghosts().stream().anyMatch(each -> each.range().to() > range.to())) {
                return false;
            }
        }
        return true;
    }

    /// One past the last column that the logs of a partition and their newest truncations need.
    ///
    /// @param hasLinesBelow whether followers show truncated records below their offsets
    public static long reach(PartitionView partition, long nowMs, boolean hasLinesBelow) {
        long reach = 0;
        for (ReplicaView log : partition.logs()) {
            reach = Math.max(reach, log.logEndOffset());
            Truncation newest = newest(partition, log, nowMs);
            if (newest != null) {
                long room = Math.clamp(newest.ghost.range().size(), ROOM_MIN, ROOM_MAX);
                boolean isBelow = hasLinesBelow && log.node() != partition.leader();
                reach =
                        Math.max(
                                reach,
                                (isBelow ? newest.ghost.range().from() : newest.place) + room);
            }
        }
        return reach;
    }

    /// One past the column of the last truncated record.
    long end() {
        return place + ghost.range().size();
    }

    /// The offset that the record in a column had.
    long offsetAt(long column) {
        return ghost.range().from() + column - place;
    }
}
