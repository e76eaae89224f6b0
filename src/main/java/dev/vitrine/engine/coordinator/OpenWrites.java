package dev.vitrine.engine.coordinator;

import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;

/// A coordinator's uncommitted writes to one partition, and the answers that wait for them.
///
/// Kafka's group and share coordinators treat most requests as writes, even if they produce no
/// record. The answer to such a request waits until all earlier writes of the partition are
/// committed, also those of other groups.
public final class OpenWrites {
    private final TreeSet<Long> open = new TreeSet<>();

    /// The waiting answers. Each belongs to an open request, whose deadline removes it.
    private final TreeMap<Long, Runnable> waiting = new TreeMap<>();

    /// Writes and answers are numbered together, in the order of their arrival.
    private long last;

    /// @return the number of the new write
    public long begin() {
        open.add(++last);
        return last;
    }

    /// A write was committed or has failed.
    ///
    /// @param apply runs before the answers that have waited for the write
    public void end(long write, Runnable apply) {
        open.remove(write);
        apply.run();
        while (!waiting.isEmpty() && (open.isEmpty() || open.first() > waiting.firstKey())) {
            Objects.requireNonNull(waiting.pollFirstEntry()).getValue().run();
        }
    }

    public boolean isEmpty() {
        return open.isEmpty();
    }

    /// Runs `then` when all writes that are open now have ended, or at once if there are none.
    ///
    /// @return the number for [#cancel]
    public long await(Runnable then) {
        long number = ++last;
        if (open.isEmpty()) {
            then.run();
        } else {
            waiting.put(number, then);
        }
        return number;
    }

    /// An answer no longer waits.
    public void cancel(long number) {
        waiting.remove(number);
    }
}
