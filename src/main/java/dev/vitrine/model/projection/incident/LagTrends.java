package dev.vitrine.model.projection.incident;

import dev.vitrine.model.projection.fold.UsageFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Detects groups whose lag keeps growing.
///
/// The lag of a healthy group goes up and down, because it commits only periodically. So only the
/// lowest lag of each [#SPAN_MS] counts. A group falls behind when that minimum has grown over
/// [#SPANS] spans, is at least [#RECORDS_MIN], and exceeds the number of records written during the
/// last span. The group is then more than 10 seconds late. Only a group that has committed has a
/// lag. A group that has fetched all records and merely commits rarely does not fall behind.
final class LagTrends implements Copyable {
    static final long SPAN_MS = 10_000;
    static final int SPANS = 3;
    static final long RECORDS_MIN = 20;

    /// @param fromMs when the lag began to grow
    /// @param records the current lag; 0 if the group does not fall behind
    /// @param withinMs the length of the last span, which `written` and `committed` refer to
    record Growth(long fromMs, long records, long withinMs, long written, long committed) {
        static final Growth NONE = new Growth(0, 0, 0, 0, 0);
    }

    /// @param least the lowest lag
    private record Span(long fromMs, long least) {}

    private static final class Trend implements Copyable {
        final Deque<Span> spans = new ArrayDeque<>();
        long fromMs;
        long least = Long.MAX_VALUE;

        /// The number of records that were written before the span.
        long writtenAtStart;

        long committedAtStart;
        List<Lag> atStart = List.of();

        /// The result that was computed at the end of the last span.
        Growth growth = Growth.NONE;
    }

    private final Map<String, Trend> trends = new TreeMap<>();

    /// Samples the group's lag, and returns its growth.
    ///
    /// @param isAtRest whether the group's consumers were stopped on purpose
    Growth of(GroupView group, boolean isAtRest, UsageFold usage, long nowMs) {
        long lag = group.totalLag();
        if (lag == Lag.UNKNOWN || isAtRest) {
            trends.remove(group.name());
            return Growth.NONE;
        }
        long written = group.lags().stream().mapToLong(Lag::highWatermark).sum();
        Trend trend = trends.get(group.name());
        if (trend == null) {
            trend = new Trend();
            trends.put(group.name(), trend);
            begin(trend, group, nowMs, written);
        }
        trend.least = Math.min(trend.least, lag);
        if (nowMs - trend.fromMs >= SPAN_MS) {
            end(trend, group, usage, nowMs, written);
            begin(trend, group, nowMs, written);
            trend.least = lag;
        }
        Growth last = trend.growth;
        return last.records() == 0 || lag < last.records()
                ? Growth.NONE
                : new Growth(last.fromMs(), lag, last.withinMs(), last.written(), last.committed());
    }

    private static long committed(GroupView group) {
        return group.lags().stream().mapToLong(each -> Math.max(0, each.committed())).sum();
    }

    private static void begin(Trend trend, GroupView group, long nowMs, long written) {
        trend.atStart = group.lags();
        trend.committedAtStart = committed(group);
        trend.fromMs = nowMs;
        trend.least = Long.MAX_VALUE;
        trend.writtenAtStart = written;
    }

    private static void end(
            Trend trend, GroupView group, UsageFold usage, long nowMs, long written) {
        trend.spans.addLast(new Span(trend.fromMs, trend.least));
        if (trend.spans.size() > SPANS) {
            trend.spans.removeFirst();
        }
        long committed = Math.max(0, committed(group) - trend.committedAtStart);
        boolean commitsRarely =
                committed == 0
                        && trend.atStart.stream()
                                .allMatch(each ->
                                        usage.hasFetched(
                                                group.name(), each.id(), each.highWatermark()));
        boolean grows =
                !commitsRarely
                        && written - trend.writtenAtStart > committed
                        && trend.spans.size() == SPANS
                        && isGrowing(trend.spans)
                        && trend.least >= RECORDS_MIN
                        && trend.least > written - trend.writtenAtStart;
        trend.growth =
                grows
                        ? new Growth(
                                trend.spans.getFirst().fromMs,
                                trend.least,
                                nowMs - trend.fromMs,
                                written - trend.writtenAtStart,
                                committed)
                        : Growth.NONE;
    }

    private static boolean isGrowing(Deque<Span> spans) {
        Iterator<Span> each = spans.iterator();
        long before = each.next().least;
        while (each.hasNext()) {
            long now = each.next().least;
            if (now <= before) {
                return false;
            }
            before = now;
        }
        return true;
    }

    void keepOnly(Set<String> groups) {
        trends.keySet().retainAll(groups);
    }
}
