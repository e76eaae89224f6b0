package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.live.time.ClientSockets;
import dev.vitrine.cluster.live.time.ClientThreads;
import dev.vitrine.engine.env.Clock;

import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.KafkaThread;
import org.jspecify.annotations.Nullable;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/// The cluster's time for Kafka's clients: all their timeouts use this clock, also while it is slow
/// or paused.
///
/// ```text
/// the cluster's ──▶ the wall's
///            (leave)
/// ```
///
/// A stopping client changes to real time, so that closing takes a second and not an hour.
final class ClusterTime implements Time {
    /// How often the clock is read while waiting, because it may jump forward.
    private static final long LOOK_MS = 20;

    /// The longest timeout of a request that a client can have.
    private static final long TIMEOUT_MS_MAX = Integer.MAX_VALUE;

    private final Clock clock;
    private volatile @Nullable Left left;
    private volatile Runnable wakeClient = () -> {};

    /// The cluster's time at which real time took over.
    private record Left(long atMs, long atNanos) {}

    ClusterTime(Clock clock) {
        this.clock = clock;
    }

    /// A thread for a client's own work. The cluster's time waits for it as for the threads that
    /// Kafka's clients start.
    static Thread newThread(String name, Runnable work) {
        Thread thread = KafkaThread.daemon(name, work);
        // Kafka's handler would report a bug to Kafka's log, which is off.
        thread.setUncaughtExceptionHandler(null);
        return thread;
    }

    /// Prepares skips of time for the client that uses this time.
    ///
    /// @param wakeClient ends its waits, and has no other effect
    void allowSkips(ClientSockets sockets, Runnable wakeClient) {
        this.wakeClient = wakeClient;
        if (clock instanceof ClientThreads clients) {
            clients.watch(sockets);
        }
    }

    /// Time was skipped. The client waits in real time, so it must compute its waits again.
    void skipped() {
        wakeClient.run();
    }

    /// From now on, time passes as on the system's clock.
    synchronized void leave() {
        if (left == null) {
            left = new Left(clock.nowMs(), System.nanoTime());
        }
    }

    /// Lets all running timeouts expire.
    synchronized void expireTimeouts() {
        left = new Left(milliseconds() + TIMEOUT_MS_MAX, System.nanoTime());
    }

    @Override
    public long milliseconds() {
        Left since = left;
        return since == null
                ? clock.nowMs()
                : since.atMs + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - since.atNanos);
    }

    @Override
    public long nanoseconds() {
        return TimeUnit.MILLISECONDS.toNanos(milliseconds());
    }

    @Override
    public void sleep(long ms) {
        long endMs = milliseconds() + ms;
        for (long leftMs = ms; leftMs > 0; leftMs = endMs - milliseconds()) {
            if (Thread.currentThread().isInterrupted()) {
                return;
            }
            LockSupport.parkNanos(this, TimeUnit.MILLISECONDS.toNanos(Math.min(leftMs, LOOK_MS)));
        }
    }

    @Override
    public void waitObject(Object reported, Supplier<Boolean> condition, long deadlineMs)
            throws InterruptedException {
        synchronized (reported) {
            while (!condition.get()) {
                long leftMs = deadlineMs - milliseconds();
                if (leftMs <= 0) {
                    throw new TimeoutException("timed out");
                }
                reported.wait(Math.min(leftMs, LOOK_MS));
            }
        }
    }
}
