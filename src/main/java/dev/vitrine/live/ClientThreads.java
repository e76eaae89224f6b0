package dev.vitrine.live;

import dev.vitrine.env.Clock;

import org.apache.kafka.common.utils.internals.KafkaThread;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadInfo;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The cluster's clock for Kafka's clients in this process. The time waits for their threads.
///
/// A [KafkaThread] checks in when it reads this clock, which a client does at each step of its
/// work. Kafka's code does not say when it waits. So the [TimeKeeper] looks at the state of each
/// thread, and checks in for those that wait.
final class ClientThreads implements Clock {
    private final Clock clock;
    private final TimeKeeper keeper;

    /// A thread is removed when it has ended.
    private final Map<Thread, TimeKeeper.Worker> workers = new ConcurrentHashMap<>();

    ClientThreads(Clock clock, TimeKeeper keeper) {
        this.clock = clock;
        this.keeper = keeper;
    }

    @Override
    public long nowMs() {
        if (Thread.currentThread() instanceof KafkaThread thread) {
            workers.computeIfAbsent(thread, _ -> keeper.new Worker(thread.getName())).checkIn();
        }
        return clock.nowMs();
    }

    @Override
    public long dateMs() {
        return clock.dateMs();
    }

    @Override
    public long ageMs(long dateMs) {
        return clock.ageMs(dateMs);
    }

    void checkInWaiting() {
        workers.forEach((thread, worker) -> {
            if (!thread.isAlive()) {
                workers.remove(thread);
                worker.leave();
            } else if (isWaiting(thread)) {
                worker.checkIn();
            }
        });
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
