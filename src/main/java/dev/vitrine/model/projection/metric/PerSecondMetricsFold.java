package dev.vitrine.model.projection.metric;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.RingBuffer;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Metrics.Second;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Collects throughput, latency and gauges for each second. It also aggregates the seconds into
/// longer spans, which reach further back.
final class PerSecondMetricsFold implements Copyable {
    private static final long SECOND_MS = 1_000;

    private final RingBuffer<Second> seconds = new RingBuffer<>(SnapshotLimits.SECONDS_MAX);
    private final RingBuffer<Second> spans = new RingBuffer<>(SnapshotLimits.SPANS_MAX);

    /// The number of consumed records that each running client of the app last reported.
    private final Map<String, Long> consumed = new TreeMap<>();

    private final LatencyCounts produce = new LatencyCounts();
    private final LatencyCounts fetch = new LatencyCounts();
    private final Sums second = new Sums();
    private final Sums span = new Sums();
    private final LatencyCounts spanProduce = new LatencyCounts();
    private final LatencyCounts spanFetch = new LatencyCounts();
    private int inSpan;

    /// The end of the second that is being counted; 0 before the first event.
    private long endMs;

    private static final class Sums implements Copyable {
        long recordsIn;
        long recordsOut;
        long bytesIn;
        long bytesOut;

        void add(Sums other) {
            recordsIn += other.recordsIn;
            recordsOut += other.recordsOut;
            bytesIn += other.bytesIn;
            bytesOut += other.bytesOut;
        }

        void clear() {
            recordsIn = 0;
            recordsOut = 0;
            bytesIn = 0;
            bytesOut = 0;
        }
    }

    /// The current values that are not sums over a second.
    record Gauges(
            int underReplicated, int offline, int inSync, int replicas, List<GroupView> groups) {}

    void appended(Event.RecordsAppended event) {
        second.recordsIn += event.lastOffset() - event.baseOffset() + 1;
        second.bytesIn += event.bytes();
    }

    void consumed(Event.ConsumerProgressed event) {
        long before = consumed.getOrDefault(event.client(), 0L);
        consumed.put(event.client(), event.consumed());
        second.recordsOut += Math.max(0, event.consumed() - before);
    }

    void started(Event.ClientStarted event) {
        consumed.put(event.client(), 0L);
    }

    void stopped(Event.ClientStopped event) {
        consumed.remove(event.client());
    }

    void answered(Event.RequestReceived request, Event.ResponseSent answer) {
        long ms = answer.atMs() - request.atMs();
        RequestApi api = RequestApi.of(request.api());
        if (api == RequestApi.PRODUCE) {
            produce.add(ms);
        } else if (api.fetches()) {
            fetch.add(ms);
            second.bytesOut += answer.recordBytes();
            // The app's clients report their own record counts.
            if (!consumed.containsKey(answer.clientId())) {
                second.recordsOut += answer.records();
            }
        }
    }

    /// Whether the counted second is over. Then [#completeSeconds] needs the gauges.
    boolean isDue(long nowMs) {
        return nowMs >= endMs;
    }

    /// Completes the seconds that have elapsed, including seconds without an event.
    ///
    /// @return whether the last completed second is the one that was being counted; false if empty
    ///   seconds followed it
    boolean completeSeconds(long nowMs, Gauges gauges) {
        if (endMs == 0) {
            endMs = nowMs / SECOND_MS * SECOND_MS + SECOND_MS;
            return false;
        }
        boolean isOne = nowMs < endMs + SECOND_MS;
        long skipTo = nowMs - (long) SnapshotLimits.SECONDS_MAX * SECOND_MS;
        while (nowMs >= endMs) {
            Second done = view(gauges);
            seconds.add(done);
            extendSpan(done);
            second.clear();
            produce.clear();
            fetch.clear();
            endMs = Math.max(endMs, skipTo / SECOND_MS * SECOND_MS) + SECOND_MS;
        }
        return isOne;
    }

    private void extendSpan(Second done) {
        span.add(second);
        spanProduce.addAll(produce);
        spanFetch.addAll(fetch);
        inSpan++;
        if (inSpan == SnapshotLimits.SPAN_SECONDS) {
            spans.add(
                    second(
                            done.startMs() + SECOND_MS - inSpan * SECOND_MS,
                            inSpan * SECOND_MS,
                            span,
                            spanProduce,
                            spanFetch,
                            done));
            span.clear();
            spanProduce.clear();
            spanFetch.clear();
            inSpan = 0;
        }
    }

    private static Second second(
            long startMs,
            long millis,
            Sums sums,
            LatencyCounts produce,
            LatencyCounts fetch,
            Second last) {
        return new Second(
                startMs,
                millis,
                sums.recordsIn,
                sums.recordsOut,
                sums.bytesIn,
                sums.bytesOut,
                produce.view(),
                fetch.view(),
                last.underReplicated(),
                last.offline(),
                last.inSync(),
                last.replicas(),
                last.lag());
    }

    private Second view(Gauges gauges) {
        Map<String, Long> lag = new TreeMap<>();
        for (GroupView group : gauges.groups) {
            if (lag.size() < SnapshotLimits.CHARTED_GROUPS_MAX) {
                lag.put(group.name(), group.totalLag());
            }
        }
        return new Second(
                endMs - SECOND_MS,
                SECOND_MS,
                second.recordsIn,
                second.recordsOut,
                second.bytesIn,
                second.bytesOut,
                produce.view(),
                fetch.view(),
                gauges.underReplicated,
                gauges.offline,
                gauges.inSync,
                gauges.replicas,
                Collections.unmodifiableMap(lag));
    }

    /// The completed seconds, oldest first.
    List<Second> seconds() {
        return seconds.view();
    }

    List<Second> spans() {
        return spans.view();
    }
}
