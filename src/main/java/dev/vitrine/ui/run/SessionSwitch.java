package dev.vitrine.ui.run;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/// Runs one session at a time: the next cluster starts when the previous one has ended. If several
/// are requested meanwhile, only the last one starts.
public final class SessionSwitch {
    /// The number of the last request.
    private final AtomicInteger latest = new AtomicInteger();

    private @Nullable Session running;

    /// Requests another cluster, or none.
    ///
    /// @return the number of the request
    public int next() {
        return latest.incrementAndGet();
    }

    public int latest() {
        return latest.get();
    }

    /// Ends the running cluster and starts another. Blocks until both is done.
    ///
    /// @return null when there is a later request
    public synchronized @Nullable Session start(int number, Supplier<Session> start) {
        end(number);
        if (number != latest()) {
            return null;
        }
        Session started = start.get();
        running = started;
        return started;
    }

    /// Ends the running cluster and waits. Does nothing when there is a later request.
    public synchronized void end(int number) {
        Session ending = running;
        if (ending != null && number == latest()) {
            running = null;
            ending.close();
        }
    }
}
