package dev.vitrine.projection.incident;

import dev.vitrine.projection.snapshot.Copyable;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Which groups fall further and further behind.
///
/// The lag of a healthy group goes up and down, as it commits only now and then. So the lowest lag
/// of each [#SPAN_MS] counts. A group falls behind when that has grown over [#SPANS] spans, is
/// [#RECORDS_MIN] at least, and is more than what was written during the last span: the group is
/// more than 10 seconds late. Only a group that has committed has a lag.
final class LagTrends implements Copyable {
    static final long SPAN_MS = 10_000;
    static final int SPANS = 3;
    static final long RECORDS_MIN = 1_000;

    /// @param fromMs when it began to grow
    /// @param records the lag now; 0 when the group does not fall behind
    record Growth(long fromMs, long records) {
        static final Growth NONE = new Growth(0, 0);
    }

    /// @param least the lowest lag
    private record Span(long fromMs, long least) {}

    private static final class Trend implements Copyable {
        final Deque<Span> spans = new ArrayDeque<>();
        long fromMs;
        long least = Long.MAX_VALUE;

        /// The number of records that were written before the span.
        long writtenAtStart;

        long sinceMs;
        boolean grows;
    }

    private final Map<String, Trend> trends = new TreeMap<>();

    /// @param isAtRest whether its consumers were stopped on purpose
    Growth of(GroupView group, boolean isAtRest, long nowMs) {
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
            begin(trend, nowMs, written);
        }
        trend.least = Math.min(trend.least, lag);
        if (nowMs - trend.fromMs >= SPAN_MS) {
            end(trend, written);
            begin(trend, nowMs, written);
            trend.least = lag;
        }
        return trend.grows ? new Growth(trend.sinceMs, lag) : Growth.NONE;
    }

    private static void begin(Trend trend, long nowMs, long written) {
        trend.fromMs = nowMs;
        trend.least = Long.MAX_VALUE;
        trend.writtenAtStart = written;
    }

    private static void end(Trend trend, long written) {
        trend.spans.addLast(new Span(trend.fromMs, trend.least));
        if (trend.spans.size() > SPANS) {
            trend.spans.removeFirst();
        }
        trend.grows =
                trend.spans.size() == SPANS
                        && isGrowing(trend.spans)
                        && trend.least >= RECORDS_MIN
                        && trend.least > written - trend.writtenAtStart;
        trend.sinceMs = trend.spans.getFirst().fromMs;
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
