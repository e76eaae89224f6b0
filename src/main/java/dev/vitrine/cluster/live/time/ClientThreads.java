package dev.vitrine.cluster.live.time;

import dev.vitrine.engine.env.Clock;

import org.apache.kafka.common.utils.internals.KafkaThread;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The cluster's clock for Kafka's clients in this process. The time waits for their threads.
///
/// A [KafkaThread] checks in when it reads this clock, which a client does at each step of its
/// work. Kafka's code does not say when it waits. So the [TimeKeeper] looks at the state of each
/// thread, and checks in for those that wait.
public final class ClientThreads implements Clock {
    /// The threads of Kafka Streams are no [KafkaThread]s, and count like them.
    private static final String STREAMS = "org.apache.kafka.streams.";

    private final Clock clock;
    private final TimeKeeper keeper;

    /// A thread is removed when it has ended.
    private final Map<Thread, TimeKeeper.Worker> workers = new ConcurrentHashMap<>();

    /// A client is removed when it has closed.
    private final Set<ClientSockets> sockets = ConcurrentHashMap.newKeySet();

    ClientThreads(Clock clock, TimeKeeper keeper) {
        this.clock = clock;
        this.keeper = keeper;
    }

    @Override
    public long nowMs() {
        Thread thread = Thread.currentThread();
        if (thread instanceof KafkaThread || thread.getClass().getName().startsWith(STREAMS)) {
            TimeKeeper.Worker worker = workers.computeIfAbsent(thread, this::register);
            worker.checkIn();
            worker.worked();
        }
        return clock.nowMs();
    }

    private TimeKeeper.Worker register(Thread thread) {
        if (thread instanceof KafkaThread) {
            // Kafka's handler would report a bug to Kafka's log, which is off.
            thread.setUncaughtExceptionHandler(null);
        }
        return keeper.new Worker(thread.getName());
    }

    @Override
    public long dateMs() {
        return clock.dateMs();
    }

    @Override
    public long ageMs(long dateMs) {
        return clock.ageMs(dateMs);
    }

    /// No time is skipped while a frame of this client is under way.
    public void watch(ClientSockets client) {
        sockets.add(client);
    }

    /// See [ClientSockets#hasFrameUnderWay].
    public boolean hasFrameUnderWay(Predicate<ClientSockets.OpenRequests> nodeLacksSome) {
        return sockets.stream().anyMatch(client -> client.hasFrameUnderWay(nodeLacksSome));
    }

    void checkInWaiting() {
        sockets.removeIf(client -> !client.selector().isOpen());
        workers.forEach((thread, worker) -> {
            if (!thread.isAlive()) {
                workers.remove(thread);
                worker.leave();
            } else if (isWaiting(thread)) {
                worker.checkIn();
            }
        });
    }

    /// How far the time may be skipped; `Long.MIN_VALUE` while a thread has work to do.
    ///
    /// @param wokenAtMs when the clients were last woken up
    public long idleUntilMs(long wokenAtMs) {
        long untilMs = Long.MAX_VALUE;
        for (Map.Entry<Thread, TimeKeeper.Worker> each : workers.entrySet()) {
            Thread thread = each.getKey();
            long workedAtMs = each.getValue().workedAtMs();
            switch (thread.getState()) {
                case NEW, TERMINATED, WAITING -> {
                    // It has no timer.
                }
                // Its timer runs in real time, and some of these threads cannot be woken up.
                case TIMED_WAITING, BLOCKED ->
                        untilMs = Math.min(untilMs, workedAtMs + TimeKeeper.LEAD_MS);
                case RUNNABLE -> {
                    if (workedAtMs < wokenAtMs || !isWaiting(thread)) {
                        return Long.MIN_VALUE;
                    }
                }
            }
        }
        return untilMs;
    }

    /// A thread that waits for its sockets is runnable for the JVM, but in native code.
    private static boolean isWaiting(Thread thread) {
        if (thread.getState() != Thread.State.RUNNABLE) {
            return true;
        }
        ThreadInfo info = ManagementFactory.getThreadMXBean().getThreadInfo(thread.threadId());
        return info == null || info.isInNative();
    }
}
