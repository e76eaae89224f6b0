package dev.vitrine.support.memory;

import java.time.Duration;

/// Decides when the old generation of the heap needs a full garbage collection. It compares the
/// generation's size with its size after the last collection, so it sets no limit for the heap.
final class CollectionRule {
    /// Less growth is not worth a pause.
    private static final long GROWTH_BYTES_MIN = 16L << 20;

    /// A larger heap has longer pauses, so it may first grow by this share.
    private static final double GROWTH_SHARE_MIN = 0.25;

    /// After a collection, the process runs this many times as long before the next one.
    private static final int RUN_PER_PAUSE = 25;

    /// More growth does not wait for that time, if the generation has also doubled.
    private static final long GROWTH_BYTES_MAX = 192L << 20;

    private long liveBytes;
    private Duration notBefore = Duration.ZERO;

    /// @param now the time since the watch began
    boolean isDue(long usedBytes, Duration now) {
        // The JVM also collects for reasons of its own.
        liveBytes = Math.min(liveBytes, usedBytes);
        long growth = usedBytes - liveBytes;
        return now.compareTo(notBefore) >= 0
                ? growth > Math.max(GROWTH_BYTES_MIN, liveBytes * GROWTH_SHARE_MIN)
                : growth > Math.max(GROWTH_BYTES_MAX, liveBytes);
    }

    /// Notes a collection that ran between two times.
    ///
    /// @param usedBytes the size of the generation afterwards
    void collected(long usedBytes, Duration from, Duration to) {
        liveBytes = usedBytes;
        notBefore = to.plus(to.minus(from).multipliedBy(RUN_PER_PAUSE));
    }
}
