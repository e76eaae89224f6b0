package dev.vitrine.support.memory;

import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.time.Duration;
import java.util.Optional;

/// Starts a full garbage collection whenever the [CollectionRule] asks for one.
///
/// The serial collector of Java 25 enlarges its old generation instead of collecting it, until the
/// heap has a quarter of the computer's memory. The only option against that is a fixed limit for
/// the heap, and heavy loads would fail at that limit. Other collectors need no watch, and get
/// none.
public final class GarbageWatch {
    /// The serial collector's name for its old generation.
    private static final String OLD_GENERATION = "Tenured Gen";

    /// The start of the window gets the processor first, and short commands end before this time.
    private static final Duration DELAY = Duration.ofSeconds(5);

    private static final Duration INTERVAL = Duration.ofMillis(250);

    private GarbageWatch() {}

    /// Watches the heap on a thread of its own, until the process ends.
    public static void start() {
        Thread.ofPlatform()
                .name("garbage-watch")
                .daemon()
                .start(() -> {
                    try {
                        Thread.sleep(DELAY);
                        Optional<MemoryPoolMXBean> old = oldGeneration();
                        if (old.isPresent()) {
                            watch(old.get());
                        }
                    } catch (InterruptedException e) {
                        Thread.currentThread().interrupt();
                    }
                });
    }

    /// Empty with another collector than the serial one.
    private static Optional<MemoryPoolMXBean> oldGeneration() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .filter(pool -> pool.getName().equals(OLD_GENERATION))
                .findFirst();
    }

    private static void watch(MemoryPoolMXBean old) throws InterruptedException {
        CollectionRule rule = new CollectionRule();
        long begun = System.nanoTime();
        while (true) {
            Duration now = since(begun);
            if (rule.isDue(old.getUsage().getUsed(), now)) {
                System.gc();
                rule.collected(old.getUsage().getUsed(), now, since(begun));
            }
            Thread.sleep(INTERVAL);
        }
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
