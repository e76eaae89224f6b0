package dev.vitrine.model.projection.snapshot;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// What has happened to records since the first event.
public record RecordTotals(Map<Key, Total> all) {
    public static final RecordTotals NONE = new RecordTotals(Map.of());

    /// After this time without an answer, a record is stuck. A failover with classroom timings is
    /// shorter.
    public static final long STUCK_MS = 3_000;

    /// A group that keeps up has fewer records to read.
    public static final long BEHIND_MIN = 5;

    /// A harm counts for so long after its last record.
    public static final long RECENT_MS = 30_000;

    public enum Kind {
        /// Of a producer of the app, like the next four.
        ACKNOWLEDGED,
        FAILED,
        LOST,
        ABORTED,
        /// They were stuck, and were then acknowledged.
        STORED_LATE,
        /// Of any producer: it sent them again, and a leader stored them again.
        STORED_AGAIN,
        /// Of a group, like all below.
        DELETED_UNREAD,
        SKIPPED,
        READ_ABORTED,
        READ_TWICE,
        /// They had waited for long, and were then read.
        READ_LATE;

        /// Whether it counts records whose trouble has ended well.
        public boolean isRecovery() {
            return this == STORED_LATE || this == READ_LATE;
        }
    }

    /// How records came to harm. [Total#by] has the name that a comment mentions.
    public enum Way {
        UNKNOWN,
        /// A broker answered with this error.
        REFUSED,
        /// No acknowledgement came before a time-out, or before the producer ended.
        UNANSWERED,
        TOO_OLD,
        TOO_MANY,
        DELETED_ON_REQUEST,
        /// The group's offsets were reset.
        RESET,
        /// This consumer committed them before it processed them, and then ended.
        COMMITTED_FIRST,
        /// This consumer processed them, and lost its partition before it committed them.
        NOT_COMMITTED,
        /// This consumer processed them, and crashed before it committed them.
        CRASHED,
        /// This consumer processed them, and it never commits.
        NEVER_COMMITS,
        /// The log has them twice.
        STORED_TWICE
    }

    /// @param name of the producer or the group, or of a consumer without a group
    /// @param topic empty if the total is that of all topics
    public record Key(Kind kind, String name, String topic) {}

    /// @param atMs when it last changed
    /// @param latest how many of them came lately, all in the same way
    /// @param parts the latest ones by their causes, in the order in which these began to do harm
    public record Total(
            long records, long atMs, long latest, Way way, String by, List<Part> parts) {
        public Total withCounts(long all, long ofLately) {
            return new Total(all, atMs, ofLately, way, by, parts);
        }
    }

    /// Records that one cause has harmed.
    ///
    /// @param cause as it was at that time; null if only the [Way] is known
    public record Part(@Nullable Cause cause, long records, long atMs) {}

    /// Of all producers or groups.
    public long of(Kind kind) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().kind == kind)
                .mapToLong(each -> each.getValue().records)
                .sum();
    }

    /// In all topics.
    public long of(Kind kind, String name) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().kind == kind && each.getKey().name.equals(name))
                .mapToLong(each -> each.getValue().records)
                .sum();
    }

    /// What was added to earlier totals.
    public RecordTotals since(RecordTotals before) {
        Map<Key, Total> grown = new LinkedHashMap<>();
        all.forEach((key, total) -> {
            Total then = before.all.get(key);
            long more = total.records - (then == null ? 0 : then.records);
            if (more > 0) {
                grown.put(key, total.withCounts(more, Math.min(more, total.latest)));
            }
        });
        return new RecordTotals(grown);
    }
}
