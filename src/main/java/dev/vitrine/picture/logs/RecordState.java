package dev.vitrine.picture.logs;

/// The state of a record in one replica's log.
public enum RecordState {
    COMMITTED,
    /// Above the high watermark.
    UNCOMMITTED,
    /// The leader does not have it, so it will be truncated.
    DIVERGED,
    /// Acknowledged, and not in the leader's log. This log may still have it.
    LOST,
    /// Cut off this log.
    TRUNCATED,
    /// Deleted by compaction or retention.
    DELETED;

    /// Whether the partition had the record and has dropped it. Another one may have its offset.
    boolean isDropped() {
        return this == LOST || this == TRUNCATED;
    }
}
