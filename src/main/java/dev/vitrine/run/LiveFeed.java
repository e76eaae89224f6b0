package dev.vitrine.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.failure.Failures;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;

/// Records and folds the events of a running cluster on a thread of its own, and publishes the
/// newest state. Any thread may call its methods.
///
/// ```text
/// hub ──► subscription ──► recording ──► projector ──► newest()
/// ```
///
/// The thread works in rounds, and each round takes all waiting events. After a slow round, the
/// [Subscription] keeps fewer events in full detail. So the delay has a limit, and the snapshot
/// says that its requests are sampled.
public final class LiveFeed implements AutoCloseable {
    /// The most events that wait in full detail.
    static final int EVENTS_MAX = 50_000;

    /// So many events wait in full detail, however slow the folds are.
    static final int EVENTS_MIN = 2_000;

    /// A round that folds for longer than this makes the subscription drop detail.
    static final long SLOW_ROUND_MS = 500;

    /// How long a round should fold while detail is dropped.
    private static final long SAMPLED_ROUND_MS = 100;

    /// How far the shown time may be ahead of the folded events. A feed that keeps up is never
    /// later than this.
    static final long AHEAD_MS_MAX = 250;

    /// The shortest time from one round to the next: a little less than a frame.
    private static final long ROUND_MS_MIN = 12;

    /// The longest wait for an event. Requests between nodes never stop, and alone they get a
    /// snapshot only this often.
    private static final long QUIET_MS = 100;

    /// The pause after a snapshot is this many times as long as the snapshot took.
    private static final long REST_PER_SNAPSHOT = 20;

    /// The longest such pause.
    private static final long REST_MS_MAX = 60;

    /// The longest wait of [#record] while the feed's thread records.
    private static final long RECORD_WAIT_MS_MAX = 100;

    /// A published state. The recording has all its events.
    ///
    /// @param changes the number of its events that are not requests between nodes
    /// @param refusal the newest one; null before the first
    /// @param foldedMs the cluster's time up to which the snapshot has all events
    /// @param foldedNanos that moment in [System#nanoTime]
    public record State(
            Snapshot snapshot,
            long changes,
            @Nullable Refusal refusal,
            long foldedMs,
            long foldedNanos) {
        /// The state before the first event.
        public static State empty() {
            return new State(Snapshot.EMPTY, 0, null, 0, System.nanoTime());
        }

        /// How old this state is, in real time; 0 while the feed keeps up.
        public long behindMs() {
            long ageMs = msSince(foldedNanos);
            return ageMs > AHEAD_MS_MAX ? ageMs : 0;
        }
    }

    /// @param isWhole whether no event was dropped
    private record Batch(List<Event> events, boolean isWhole) {}

    private final Subscription subscription;
    private final Recording recording;
    private final Thread thread;
    private final AtomicReference<@Nullable CompletableFuture<Void>> awaited =
            new AtomicReference<>();
    private volatile @Nullable Clock clock;
    private volatile State newest = State.empty();
    private volatile boolean isOver;

    /// Guards the next three fields, and the adding of events to the recording.
    private final ReentrantLock recorder = new ReentrantLock();

    private List<Batch> unfolded = new ArrayList<>();
    private int unfoldedEvents;
    private long dropped;

    /// Only the feed's thread uses this field and those below.
    private final Projector projector = new Projector();

    private int capacity = EVENTS_MAX;
    private long foldedEvents;
    private long changes;
    private boolean hasUnpublished;
    private long snapshotAtNanos = System.nanoTime();

    private LiveFeed(EventHub hub, Recording recording) {
        this.recording = recording;
        subscription = hub.open(EVENTS_MAX);
        thread = Thread.ofPlatform().daemon().name("run-events").unstarted(this::run);
    }

    /// Starts with the next event of a hub.
    ///
    /// @param recording an empty one, to which nobody else adds events
    public static LiveFeed start(EventHub hub, Recording recording) {
        LiveFeed feed = new LiveFeed(hub, recording);
        feed.thread.start();
        return feed;
    }

    /// @param clock the cluster's clock. Without one, the time is that of the newest event
    public void follow(Clock clock) {
        this.clock = clock;
    }

    public State newest() {
        return newest;
    }

    /// The time at which to draw a state: the clock's, unless the state is too old for that.
    public long timeOf(State state) {
        Clock time = clock;
        long foldedMs = Math.max(state.foldedMs(), state.snapshot().atMs());
        return time == null
                ? foldedMs
                : Math.clamp(time.nowMs(), state.snapshot().atMs(), foldedMs + AHEAD_MS_MAX);
    }

    /// Completes when [#newest] has all events that were emitted before this call, or when the feed
    /// has ended.
    public CompletableFuture<Void> folded() {
        CompletableFuture<Void> next = new CompletableFuture<>();
        CompletableFuture<Void> earlier = awaited.compareAndExchange(null, next);
        if (isOver) {
            complete(awaited.getAndSet(null));
        }
        return earlier == null ? next : earlier;
    }

    /// Records all events that were emitted before this call, and does not wait for the folds. It
    /// records nothing while the folds or the recording are far behind.
    public void record() {
        try {
            if (recorder.tryLock(RECORD_WAIT_MS_MAX, TimeUnit.MILLISECONDS)) {
                try {
                    if (unfoldedEvents < EVENTS_MAX) {
                        recordWaiting();
                    }
                } finally {
                    recorder.unlock();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void recordWaiting() {
        List<Event> events = new ArrayList<>();
        if (subscription.drain(events::add) == 0) {
            return;
        }
        long droppedNow = subscription.dropped();
        boolean isWhole = droppedNow == dropped;
        dropped = droppedNow;
        recording.inOrder(isWhole);
        events.forEach(recording::add);
        unfolded.add(new Batch(events, isWhole));
        unfoldedEvents += events.size();
    }

    private void run() {
        try {
            while (!isOver) {
                long beganNanos = System.nanoTime();
                long restMs = round();
                Thread.sleep(Math.max(restMs, ROUND_MS_MIN - msSince(beganNanos)));
                awaitWork();
            }
        } catch (InterruptedException e) {
            // The feed is closed.
        } finally {
            close();
        }
    }

    private void awaitWork() throws InterruptedException {
        boolean hasWork;
        recorder.lock();
        try {
            hasWork = !unfolded.isEmpty();
        } finally {
            recorder.unlock();
        }
        if (!hasWork && awaited.get() == null) {
            var _ = subscription.await(Duration.ofMillis(QUIET_MS));
        }
    }

    /// Records and folds the waiting events, and publishes the result if it is due.
    ///
    /// @return how long to pause, so that expensive snapshots are rare
    private long round() {
        CompletableFuture<Void> asked = awaited.getAndSet(null);
        try {
            Clock time = clock;
            long foldedMs = time == null ? 0 : time.nowMs();
            long foldedNanos = System.nanoTime();
            int count = takeBatches().stream().mapToInt(this::fold).sum();
            if (subscription.isLost()) {
                isOver = true;
                throw new IllegalStateException(
                        "Too many events came at once. The picture and the recording end here,"
                                + " and the cluster keeps running.");
            }
            limitDetail(count, msSince(foldedNanos));
            boolean isDue =
                    !hasUnpublished
                            || asked != null
                            || changes != newest.changes()
                            || msSince(snapshotAtNanos) >= QUIET_MS;
            if (!isDue) {
                return 0;
            }
            long beganNanos = System.nanoTime();
            publish(foldedMs, foldedNanos);
            return Math.min(REST_PER_SNAPSHOT * msSince(beganNanos), REST_MS_MAX);
        } catch (RuntimeException e) {
            Failures.report(e);
            return REST_MS_MAX;
        } finally {
            complete(asked);
        }
    }

    private List<Batch> takeBatches() {
        recorder.lock();
        try {
            recordWaiting();
            List<Batch> taken = unfolded;
            unfolded = new ArrayList<>();
            unfoldedEvents = 0;
            return taken;
        } finally {
            recorder.unlock();
        }
    }

    /// An exception from a bug in a fold is only reported, so that the other events are still
    /// applied, and each only once.
    ///
    /// @return the number of events
    private int fold(Batch batch) {
        projector.inOrder(batch.isWhole());
        hasUnpublished = true;
        for (Event event : batch.events()) {
            changes += Event.isBetweenNodes(event) ? 0 : 1;
            try {
                foldedEvents++;
                projector.apply(event);
                recording.offer(foldedEvents, projector);
            } catch (RuntimeException e) {
                Failures.report(e);
            }
        }
        return batch.events().size();
    }

    private void limitDetail(int events, long tookMs) {
        int next = capacityAfter(capacity, events, tookMs);
        if (next != capacity) {
            capacity = next;
            subscription.keepInDetail(next);
        }
    }

    /// How many events may wait in full detail after a round. A slow round lowers the number at
    /// once, and quick rounds raise it step by step.
    static int capacityAfter(int capacity, int events, long tookMs) {
        if (capacity == EVENTS_MAX && tookMs <= SLOW_ROUND_MS) {
            return capacity;
        }
        long wanted =
                tookMs > SAMPLED_ROUND_MS
                        ? Math.min(capacity, events * SAMPLED_ROUND_MS / tookMs)
                        : capacity + EVENTS_MIN / 4;
        return Math.clamp(wanted, EVENTS_MIN, EVENTS_MAX);
    }

    private void publish(long foldedMs, long foldedNanos) {
        Snapshot snapshot = newest.snapshot();
        if (hasUnpublished) {
            hasUnpublished = false;
            snapshotAtNanos = foldedNanos;
            snapshot = projector.snapshot();
        }
        newest = new State(snapshot, changes, projector.newestRefusal(), foldedMs, foldedNanos);
    }

    private static void complete(@Nullable CompletableFuture<Void> future) {
        if (future != null) {
            future.complete(null);
        }
    }

    private static long msSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }

    /// Ends the feed without waiting for its thread. The recording stays open.
    @Override
    public void close() {
        isOver = true;
        subscription.close();
        thread.interrupt();
        complete(awaited.getAndSet(null));
    }
}
