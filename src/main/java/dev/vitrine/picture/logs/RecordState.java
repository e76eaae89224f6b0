package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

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

    /// Whether the partition had the record and has dropped it. Another record may have its offset
    /// now.
    boolean isDropped() {
        return this == LOST || this == TRUNCATED;
    }

    /// An explanation for the user; empty for a committed record.
    public String text() {
        return switch (this) {
            case COMMITTED -> "";
            case UNCOMMITTED, DIVERGED -> say("not on all in-sync replicas yet");
            case LOST -> say("acknowledged, and lost");
            case TRUNCATED -> say("truncated from this log");
            case DELETED -> say("deleted; its offset is not used again");
        };
    }
}
