package dev.vitrine.model.projection.snapshot;

import java.util.LinkedHashMap;
import java.util.Map;

/// What has happened to records since the first event.
public record RecordTotals(Map<Key, Total> all) {
    public static final RecordTotals NONE = new RecordTotals(Map.of());

    public enum Kind {
        /// Of a producer of the app, like the next three.
        ACKNOWLEDGED,
        FAILED,
        LOST,
        ABORTED,
        /// Of a group, like all below.
        DELETED_UNREAD,
        SKIPPED,
        READ_ABORTED,
        READ_TWICE
    }

    /// @param name of the producer or the group, or of a consumer without a group
    /// @param topic empty if the total is that of all topics
    public record Key(Kind kind, String name, String topic) {}

    /// @param atMs when it last changed
    public record Total(long records, long atMs) {}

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
                grown.put(key, new Total(more, total.atMs));
            }
        });
        return new RecordTotals(grown);
    }
}
