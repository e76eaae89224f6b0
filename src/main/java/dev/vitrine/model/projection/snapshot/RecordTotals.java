package dev.vitrine.model.projection.snapshot;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Counts records by their fate since the first event: acknowledged, failed, lost, skipped, read
/// twice and so on.
public record RecordTotals(Map<Key, Total> all) {
    public static final RecordTotals NONE = new RecordTotals(Map.of());

    /// A record without a response for this long is stuck. A failover with classroom timings takes
    /// less time.
    public static final long STUCK_MS = 3_000;

    /// The minimum number of unread records at which a group counts as behind.
    public static final long BEHIND_MIN = 5;

    /// How long a harm stays recent after its last affected record.
    public static final long RECENT_MS = 30_000;

    public enum Kind {
        /// This kind and the next four are counted per producer of the app.
        ACKNOWLEDGED,
        FAILED,
        LOST,
        ABORTED,
        /// Records that were stuck, and were then acknowledged.
        STORED_LATE,
        /// Records that any producer sent again, and that a leader stored again.
        STORED_AGAIN,
        /// This kind and all following kinds are counted per group.
        DELETED_UNREAD,
        SKIPPED,
        READ_ABORTED,
        READ_TWICE,
        /// Records that had waited for a long time, and were then read.
        READ_LATE;

        /// Whether it counts records whose trouble has ended well.
        public boolean isRecovery() {
            return this == STORED_LATE || this == READ_LATE;
        }
    }

    /// How records came to harm. [Total#by] names the error or the consumer that a constant's
    /// comment mentions.
    public enum Way {
        UNKNOWN,
        /// A broker refused the records with an error.
        REFUSED,
        /// No acknowledgement came before a time-out, or before the producer ended.
        UNANSWERED,
        TOO_OLD,
        TOO_MANY,
        DELETED_ON_REQUEST,
        /// The group's offsets were reset.
        RESET,
        /// The consumer committed the records before it processed them, and then ended.
        COMMITTED_FIRST,
        /// The consumer processed the records, and lost its partition before it committed them.
        NOT_COMMITTED,
        /// The consumer processed the records, and crashed before it committed them.
        CRASHED,
        /// The consumer processed the records, but never commits.
        NEVER_COMMITS,
        /// The log contains the records twice.
        STORED_TWICE
    }

    /// @param name of the producer or the group, or of a consumer without a group
    /// @param topic empty if the total is that of all topics
    public record Key(Kind kind, String name, String topic) {}

    /// @param atMs when the total last changed
    /// @param latest how many of the records were added recently, all with the same `way`
    /// @param parts the recent records by cause, in the order in which the causes began to do harm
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

    /// The number of records of this kind, over all producers or groups.
    public long of(Kind kind) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().kind == kind)
                .mapToLong(each -> each.getValue().records)
                .sum();
    }

    /// The number of records of this kind for one producer or group, over all topics.
    public long of(Kind kind, String name) {
        return all.entrySet().stream()
                .filter(each -> each.getKey().kind == kind && each.getKey().name.equals(name))
                .mapToLong(each -> each.getValue().records)
                .sum();
    }

    /// The increase since the earlier totals. Totals that have not grown are left out.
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
