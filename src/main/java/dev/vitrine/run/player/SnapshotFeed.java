package dev.vitrine.run.player;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// Projects a cluster's events into snapshots on its own thread. It subscribes before the cluster
/// starts, so the present state is always known. Listeners can check conditions with `always` and
/// `never` after every event.
public final class SnapshotFeed implements AutoCloseable {
    /// The most events that can wait in the subscription.
    static final int EVENTS_MAX = 65_536;

    private static final Duration POLL = Duration.ofMillis(200);

    /// The thread rests this long after some events. Otherwise a node would have to wake it for
    /// each event, which costs more than the event itself.
    private static final long REST_MS = 5;

    private static final long END_MS_MAX = 1_000;

    private final Subscription events;
    private final Thread thread;
    private final Object lock = new Object();

    /// Guarded by [#lock], like all fields below.
    private final Projector projector = new Projector();

    private final List<Consumer<Snapshot>> listeners = new ArrayList<>();
    private final UncausedFailures uncaused = new UncausedFailures();
    private long eventCount;
    private boolean closed;

    /// The snapshot after the newest event; null until somebody asks for it.
    private @Nullable Snapshot newest;

    public SnapshotFeed(EventHub hub) {
        this.events = hub.open(EVENTS_MAX);
        this.thread = new Thread(this::follow, "lesson-events");
        thread.setDaemon(true);
        thread.start();
    }

    private void follow() {
        try {
            while (true) {
                events.await(POLL);
                synchronized (lock) {
                    if (closed || events.isLost()) {
                        return;
                    }
                    drain();
                }
                TimeUnit.MILLISECONDS.sleep(REST_MS);
            }
        } catch (InterruptedException e) {
            // The lesson is closed.
        }
    }

    private void drain() {
        int count =
                events.drain(event -> {
                    projector.apply(event);
                    newest = null;
                    uncaused.accept(event);
                    if (!listeners.isEmpty() && !isTraffic(event)) {
                        Snapshot now = snapshot();
                        listeners.forEach(listener -> listener.accept(now));
                    }
                });
        if (count > 0) {
            eventCount += count;
            lock.notifyAll();
        }
    }

    private Snapshot snapshot() {
        if (newest == null) {
            newest = projector.snapshot();
        }
        return newest;
    }

    private static boolean isTraffic(Event event) {
        return event instanceof Event.RequestReceived
                || event instanceof Event.ResponseSent
                || event instanceof Event.ClientThrottled;
    }

    /// Returns a snapshot that includes all events emitted before this call.
    ///
    /// @throws LessonFailedException if too many events came at once and some were lost
    public Snapshot now() {
        synchronized (lock) {
            drain();
            if (events.isLost()) {
                throw new LessonFailedException("too many events came at once, and some were lost");
            }
            return snapshot();
        }
    }

    /// The number of events emitted before this call.
    long eventCount() {
        synchronized (lock) {
            drain();
            return eventCount;
        }
    }

    /// The failures that [UncausedFailures] has found so far, one sentence each.
    List<String> uncausedFailures() {
        synchronized (lock) {
            drain();
            return uncaused.found();
        }
    }

    /// Waits for the next event, or until the time is over.
    @SuppressWarnings("WaitNotInLoop") // The callers have the loop.
    public void awaitMore(long msMax) throws InterruptedException {
        synchronized (lock) {
            lock.wait(msMax);
        }
    }

    /// Registers a listener, and calls it with the present snapshot and every later one. The
    /// listener must be fast.
    public void add(Consumer<Snapshot> listener) {
        synchronized (lock) {
            drain();
            listener.accept(snapshot());
            listeners.add(listener);
        }
    }

    /// Removes a listener, after a last call with the present snapshot.
    void remove(Consumer<Snapshot> listener) {
        synchronized (lock) {
            drain();
            listener.accept(snapshot());
            listeners.remove(listener);
        }
    }

    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
        }
        events.close();
        thread.interrupt();
        try {
            thread.join(END_MS_MAX);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
