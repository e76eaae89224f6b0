package dev.vitrine.run;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.watch.Look;
import dev.vitrine.cluster.watch.LookEvents;
import dev.vitrine.cluster.watch.Observer;
import dev.vitrine.cluster.watch.RecordFetch;
import dev.vitrine.cluster.watch.Target;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.Consumer;

/// A cluster that somebody else runs. Vitrine polls it, and can change nothing. Any thread may
/// call.
public final class WatchedRun implements Run, AutoCloseable {
    public static final long POLL_MS = 1_000;

    private final Target target;
    private final Observer observer;
    private final RecordFetch fetch;
    private final RunData present = new WatchedData(this);
    private @Nullable Thread thread;
    private volatile List<Event.SeenBroker> brokers = List.of();
    private volatile boolean isClosed;

    /// Connects, which blocks.
    ///
    /// @throws dev.vitrine.cluster.watch.WatchException with a sentence if that fails
    public WatchedRun(Target target) {
        this.target = target;
        observer = new Observer(target);
        fetch = new RecordFetch(target);
    }

    /// Begins to poll. Call it once.
    ///
    /// @param then gets the events of each poll, on the polling thread
    public synchronized void start(Consumer<List<Event>> then) {
        thread = Thread.ofPlatform().daemon().name("watch").start(() -> poll(then));
    }

    private void poll(Consumer<List<Event>> then) {
        LookEvents events = new LookEvents(target);
        long atMs = nowMs();
        then.accept(List.of(new Event.DateChanged(Event.OUTSIDE, atMs, atMs)));
        while (!isClosed) {
            long beganMs = atMs;
            Look look =
                    observer.poll(
                            () -> beganMs + Math.max(0, nowMs() - beganMs) / POLL_MS * POLL_MS);
            brokers = look.cluster().brokers();
            // An interrupted poll is incomplete, so it is dropped.
            if (!isClosed) {
                then.accept(events.of(look));
            }
            // Whole seconds keep the rates steady. A slow poll is not made up for.
            atMs = look.cluster().atMs();
            atMs += Math.max(1, Math.ceilDiv(nowMs() - atMs, POLL_MS)) * POLL_MS;
            observer.idle(Math.min(POLL_MS, atMs - nowMs()));
            atMs = nowMs() - atMs > POLL_MS ? nowMs() : atMs;
        }
    }

    /// The wall clock, which also counts the time in which a laptop sleeps.
    public long nowMs() {
        return System.currentTimeMillis();
    }

    public Target target() {
        return target;
    }

    LoggedRecords read(
            TopicPartition id, int node, long from, int recordsMax, LoggedRecord.Extent extent) {
        return fetch.read(
                brokers.stream()
                        .filter(each -> each.id() == node)
                        .findFirst()
                        .orElse(new Event.SeenBroker(node, "", 0, "", false, false)),
                id.topic(),
                id.partition(),
                from,
                recordsMax,
                extent);
    }

    @Override
    public RunData latest() {
        return present;
    }

    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            if (thread != null) {
                thread.interrupt();
                thread.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        observer.close();
        fetch.close();
    }
}
