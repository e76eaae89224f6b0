package dev.vitrine.picture.motion.timing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/// A value that the picture shows later than the cluster has it. Times are the pulse's.
class Delayed<T> {
    /// The maximum number of pending changes. A further change replaces the last one.
    private static final int CHANGES_MAX = 500;

    private record Change<T>(T value, long atMs) {}

    private final Deque<Change<T>> toCome = new ArrayDeque<>();
    private T value;
    private long lastAtMs = Long.MIN_VALUE;

    Delayed(T first) {
        value = first;
    }

    /// The newest value, shown or not.
    final T last() {
        Change<T> newest = toCome.peekLast();
        return newest == null ? value : newest.value();
    }

    final long lastAtMs() {
        return lastAtMs;
    }

    /// Schedules a change for a time, but not before the earlier changes.
    ///
    /// @param atMs [Long#MIN_VALUE] for at once
    final void change(T next, long atMs) {
        if (atMs == Long.MIN_VALUE) {
            replace(next, atMs);
        } else if (!next.equals(last())) {
            lastAtMs = Math.max(lastAtMs, atMs);
            if (toCome.size() >= CHANGES_MAX) {
                toCome.removeLast();
            }
            toCome.add(new Change<>(next, lastAtMs));
        }
    }

    /// Sets the value at once, and discards the pending changes.
    final void replace(T next, long atMs) {
        toCome.clear();
        value = next;
        lastAtMs = atMs;
    }

    /// The time of the first pending change whose value matches, or else `otherwise`.
    final long when(Predicate<T> wanted, long otherwise) {
        for (Change<T> change : toCome) {
            if (wanted.test(change.value())) {
                return change.atMs();
            }
        }
        return otherwise;
    }

    final T at(long frameMs) {
        while (!toCome.isEmpty() && toCome.peekFirst().atMs() <= frameMs) {
            value = toCome.removeFirst().value();
        }
        return value;
    }
}
