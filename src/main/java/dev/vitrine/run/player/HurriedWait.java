package dev.vitrine.run.player;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.cluster.workload.Workload;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Lets the player wait for the next event, and skips idle time meanwhile. Time is skipped only
/// here. So it never passes faster while the player acts, checks a condition or calls its audience.
final class HurriedWait {
    /// The pause before an attempt to skip, in real time. It doubles while the attempts fail.
    private static final long PAUSE_NANOS_MIN = 400_000;

    private static final long PAUSE_NANOS_MAX = 8 * PAUSE_NANOS_MIN;

    /// How long the time runs for real after a send, while latencies are measured. A skip can then
    /// add only a few percent to a latency.
    private static final long MEASURED_MS = 1_000;

    private final SnapshotFeed feed;
    private final Cluster cluster;
    private final Workload workload;
    private final @Nullable RightSide right;

    HurriedWait(SnapshotFeed feed, Cluster cluster, Workload workload, @Nullable RightSide right) {
        this.right = right;
        this.feed = feed;
        this.cluster = cluster;
        this.workload = workload;
    }

    /// Whether a skip could change a latency, or the pace of a producer.
    private boolean wouldChangeMeasures() {
        return !workload.sendingProducers().isEmpty()
                || workload.ledger().hasPendingSince(cluster.clock().nowMs() - MEASURED_MS);
    }

    /// Waits for the next event, or until the time is over by the wall clock or in the cluster.
    ///
    /// @param isMeasuring whether latencies must stay exact
    void awaitMore(long msMax, boolean isMeasuring) throws InterruptedException {
        long events = eventCount();
        DilatableClock clock = cluster.clock();
        if (clock.isPaused() || clock.slowdown() > 1 || hasOutsideClient()) {
            feed.awaitMore(msMax);
            return;
        }
        long endMs = clock.nowMs() + msMax;
        long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(msMax);
        long pauseNanos = PAUSE_NANOS_MIN;
        while (clock.nowMs() < endMs && endNanos - System.nanoTime() > 0) {
            LockSupport.parkNanos(this, pauseNanos);
            if (Thread.interrupted()) {
                throw new InterruptedException("the lesson was ended");
            }
            if (eventCount() != events) {
                return;
            }
            pauseNanos =
                    !(isMeasuring && wouldChangeMeasures())
                                    && cluster.skipIdleTime(this::wakeClients)
                            ? PAUSE_NANOS_MIN
                            : Math.min(2 * pauseNanos, PAUSE_NANOS_MAX);
        }
    }

    private long eventCount() {
        return feed.eventCount() + (right == null ? 0 : right.feed().eventCount());
    }

    private void wakeClients() {
        workload.wakeClients();
        if (right != null) {
            right.run().workload().wakeClients();
        }
    }

    /// Whether an external client is connected. Such a client has its own clock, and would miss its
    /// heartbeats if time were skipped.
    private boolean hasOutsideClient() {
        return feed.now().clients().stream().anyMatch(client -> !client.inApp() && client.isHere());
    }
}
