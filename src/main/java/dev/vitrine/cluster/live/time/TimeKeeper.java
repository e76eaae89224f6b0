package dev.vitrine.cluster.live.time;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/// Lets the cluster's time wait for threads that get no processor. So a busy computer makes a
/// cluster slower, and causes no time-out in it. May be used from any thread.
///
/// Each [Worker] checks in at least every [#CHECK_IN_MS]. The time runs at most [#LEAD_MS] beyond
/// the oldest check-in. A node checks in by itself. The keeper's own thread checks in for clients
/// that only wait ([ClientThreads]), and is a worker too: so the time also waits when the whole
/// process stands still and no node runs.
public final class TimeKeeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(TimeKeeper.class);

    /// In the cluster's time. It is longer than a tick of the timer of Windows, 16 ms.
    public static final long CHECK_IN_MS = 25;

    /// How late a worker can get its turn, in the cluster's time. A request and its answer wait for
    /// two workers, which must fit into the shortest time-out of a lesson, 250 ms.
    public static final long LEAD_MS = 80;

    /// A node under load has thousands of turns a second. Only some of them need to count.
    private static final long CHECK_IN_GAP_MS_MIN = 5;

    /// How often the keeper may find the time waiting for the same check-in: five minutes. Then it
    /// goes on without that worker, so that a thread that hangs does not stop all time-outs.
    private static final long WAITS_MAX = TimeUnit.MINUTES.toMillis(5) / CHECK_IN_MS;

    private static final long AWAY = Long.MAX_VALUE;

    private final DilatableClock clock;
    private final ClientThreads clients;
    private final TimeLag lag = new TimeLag();
    private final Thread thread = new Thread(this::run, "time-keeper");
    private final Worker self = new Worker(thread.getName());

    /// The workers that are not away. Guarded by `this`.
    private final List<Worker> workers = new ArrayList<>();

    /// When a node or a client has last worked.
    private volatile long workedAtNanos = System.nanoTime();

    private volatile boolean closed;

    public TimeKeeper(DilatableClock clock) {
        this.clock = clock;
        this.clients = new ClientThreads(clock, this);
        thread.setDaemon(true);
        clock.onChange(() -> LockSupport.unpark(thread));
    }

    public void start() {
        self.checkIn();
        thread.start();
    }

    public ClientThreads clients() {
        return clients;
    }

    public TimeLag lag() {
        return lag;
    }

    /// Whether the time has lately been much slower than it should be.
    public boolean isLagging() {
        return lag.isNoticeable() && !clock.isPaused();
    }

    /// Whether no node and no client has worked since this reading of [System#nanoTime].
    public boolean isQuietSince(long nanos) {
        return nanos - workedAtNanos >= 0;
    }

    /// Checks in for the keeper, and for the clients that only wait.
    public void checkInWaiting() {
        self.checkIn();
        clients.checkInWaiting();
    }

    /// A thread for which the time waits, from its first check-in until it leaves.
    public final class Worker {
        private final String name;
        private volatile long checkedInMs = AWAY;
        private volatile long workedAtMs;

        public Worker(String name) {
            this.name = name;
        }

        /// The thread has its turn now, or needs none.
        public void checkIn() {
            long nowMs = clock.nowMs();
            long lastMs = checkedInMs;
            if (lastMs == AWAY || nowMs - lastMs >= CHECK_IN_GAP_MS_MIN) {
                update(this, nowMs);
            }
        }

        /// The thread has worked until now. Unlike a check-in, only the thread itself says this.
        public void worked() {
            workedAtNanos = System.nanoTime();
            workedAtMs = clock.nowMs();
        }

        public long workedAtMs() {
            return workedAtMs;
        }

        /// The time no longer waits for it, until it checks in again.
        public void leave() {
            update(this, AWAY);
        }

        /// How many real nanoseconds it may wait before its next check-in.
        public long nanosToCheckIn() {
            return clock.nanosUntil(clock.nowMs() + CHECK_IN_MS);
        }
    }

    private synchronized void update(Worker worker, long atMs) {
        if (worker.checkedInMs == AWAY) {
            workers.add(worker);
        }
        if (atMs == AWAY) {
            workers.remove(worker);
        }
        worker.checkedInMs = atMs;
        long oldestMs = AWAY;
        for (Worker each : workers) {
            oldestMs = Math.min(oldestMs, each.checkedInMs);
        }
        if (oldestMs != AWAY) {
            clock.waitAt(oldestMs + LEAD_MS);
        }
    }

    private void run() {
        long waits = 0;
        long lastMs = Long.MIN_VALUE;
        while (!closed) {
            checkInWaiting();
            lag.look(System.nanoTime(), clock.waitedNanos());
            long nowMs = clock.nowMs();
            waits = nowMs == lastMs && !clock.isPaused() ? waits + 1 : 0;
            lastMs = nowMs;
            if (waits >= WAITS_MAX) {
                dropLateWorkers(nowMs);
            }
            LockSupport.parkNanos(this, self.nanosToCheckIn());
        }
    }

    private synchronized void dropLateWorkers(long nowMs) {
        for (Worker each : List.copyOf(workers)) {
            if (nowMs - each.checkedInMs >= LEAD_MS) {
                LOG.warn("The thread {} hangs. The cluster's time goes on without it", each.name);
                each.leave();
            }
        }
    }

    /// From now on the time waits for nobody.
    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        clock.stopWaiting();
    }
}
