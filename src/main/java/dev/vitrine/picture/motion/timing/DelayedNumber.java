package dev.vitrine.picture.motion.timing;

/// An offset or a count that grows at given times.
final class DelayedNumber extends Delayed<Long> {
    DelayedNumber() {
        super(0L);
    }

    /// Schedules the next number. A lower number takes effect at once.
    ///
    /// @return the time at which the number is shown
    long set(long next, long atMs) {
        if (next < last()) {
            replace(next, atMs);
        } else {
            change(next, atMs);
        }
        return lastAtMs();
    }

    /// The time of the first pending change that reaches `wanted`, or else `otherwise`.
    long whenReached(long wanted, long otherwise) {
        return when(value -> value >= wanted, otherwise);
    }
}
