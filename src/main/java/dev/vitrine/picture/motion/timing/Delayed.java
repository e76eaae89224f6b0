package dev.vitrine.picture.motion.timing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Predicate;

/// A value that the picture shows later than the cluster has it. Times are the pulse's.
class Delayed<T> {
    /// Changes that are still to come. Beyond this, the last one replaces the one before.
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

    /// Changes the value at a time, and not before its earlier changes.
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

    /// Takes a value at once, and forgets those that were to come.
    final void replace(T next, long atMs) {
        toCome.clear();
        value = next;
        lastAtMs = atMs;
    }

    /// When the first such value will be shown.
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
