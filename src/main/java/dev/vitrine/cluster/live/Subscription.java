package dev.vitrine.cluster.live;

import dev.vitrine.engine.event.Event;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// The events for one reader, in their order. The reader drains it whenever it wants.
///
/// A subscription that is not drained is behind when it holds as many events as its capacity, or as
/// [#keepInDetail] says. Then, until it is drained:
///
/// 1. Requests and responses are dropped and counted ([#dropped]). A view that shows requests must
///    then say that it shows a sample.
/// 2. A new position or total (high watermark, log end, committed offset, progress) replaces the
///    older one of the same kind. Its place among the events of its node may change, but the state
///    after draining is correct.
/// 3. All other events are kept. At [#BACKLOG_FACTOR] times the capacity the subscription gives up:
///    it removes all events, gets no more, and reports this with [#isLost].
public final class Subscription implements AutoCloseable {
    /// At how many times its capacity a subscription gives up.
    public static final int BACKLOG_FACTOR = 16;

    private final int capacity;
    private final Consumer<Subscription> onClose;
    private final Object lock = new Object();

    /// At most `capacity` events, in order. [#lock] guards this and all fields below.
    private List<Event> inTime = new ArrayList<>();

    /// The events that came while it was behind, later than all of [#inTime]. The key is a [Key]
    /// for events that replace older ones, a token from [#appendRuns] for appended records, and the
    /// event itself for all others.
    private Map<Object, Event> late = new LinkedHashMap<>();

    private final Map<Key, Object> appendRuns = new HashMap<>();
    private int detailMax;
    private long dropped;
    private boolean isBehind;
    private boolean lost;
    private boolean closed;
    private int waiting;

    Subscription(int capacity, Consumer<Subscription> onClose) {
        if (capacity < 1) {
            throw new IllegalArgumentException("a subscription holds at least one event");
        }
        this.capacity = capacity;
        this.detailMax = capacity;
        this.onClose = onClose;
    }

    /// An event replaces an older one with the same key.
    private record Key(
            Class<? extends Event> kind,
            int node,
            String name,
            String topic,
            int partition,
            int other) {}

    /// Sets from how many waiting events on the subscription is behind. A slow reader lowers this
    /// number to limit its delay.
    ///
    /// @param events from 1 to the capacity
    public void keepInDetail(int events) {
        synchronized (lock) {
            detailMax = Math.clamp(events, 1, capacity);
        }
    }

    void offer(Event event) {
        synchronized (lock) {
            if (closed || lost) {
                return;
            }
            if (inTime.size() < detailMax && !isBehind) {
                inTime.add(event);
            } else {
                isBehind = true;
                offerLate(event);
            }
            if (waiting > 0) {
                lock.notifyAll();
            }
        }
    }

    private void offerLate(Event event) {
        if (event instanceof Event.RequestReceived || event instanceof Event.ResponseSent) {
            dropped++;
            return;
        }
        Key key = keyOf(event);
        if (key == null) {
            late.put(new Object(), event);
        } else if (event instanceof Event.RecordsAppended appended) {
            extendRun(key, appended);
        } else {
            // Removed and added again, so that it is the last.
            late.remove(key);
            late.put(key, event);
        }
        if (late.size() > (BACKLOG_FACTOR - 1L) * capacity) {
            lost = true;
            forgetAll();
        }
    }

    /// Joins appended records with the last event if they follow on from it. After a truncation
    /// they do not, and begin a new event.
    private void extendRun(Key key, Event.RecordsAppended next) {
        Object token = appendRuns.get(key);
        if (token != null
                && late.get(token) instanceof Event.RecordsAppended run
                && run.lastOffset() + 1 == next.baseOffset()) {
            long bytes = Math.min(Integer.MAX_VALUE, (long) run.bytes() + next.bytes());
            late.put(
                    token,
                    new Event.RecordsAppended(
                            next.node(),
                            next.atMs(),
                            next.topic(),
                            next.partition(),
                            run.baseOffset(),
                            next.lastOffset(),
                            next.leaderEpoch(),
                            run.batches() + next.batches(),
                            (int) bytes,
                            Event.RecordsAppended.NO_BATCH));
            return;
        }
        Object begun = new Object();
        appendRuns.put(key, begun);
        late.put(begun, next);
    }

    private static @Nullable Key keyOf(Event event) {
        Class<? extends Event> kind = event.getClass();
        return switch (event) {
            case Event.HighWatermarkMoved e ->
                    new Key(kind, e.node(), "", e.topic(), e.partition(), 0);
            case Event.FollowerAdvanced e ->
                    new Key(kind, e.node(), "", e.topic(), e.partition(), e.follower());
            case Event.MetadataLogMoved e -> new Key(kind, e.node(), "", "", 0, 0);
            case Event.MetadataFollowerAdvanced e ->
                    new Key(kind, e.node(), "", "", 0, e.follower());
            case Event.RecordsAppended e ->
                    new Key(kind, e.node(), "", e.topic(), e.partition(), e.leaderEpoch());
            case Event.OffsetCommitted e ->
                    new Key(kind, e.node(), e.group(), e.topic(), e.partition(), 0);
            case Event.ProducerProgressed e -> new Key(kind, e.node(), e.client(), "", 0, 0);
            case Event.ClientThrottled e -> new Key(kind, e.node(), e.clientId(), e.key(), 0, 0);
            case Event.TableChanged e -> new Key(kind, e.node(), e.table(), "", 0, 0);
            case Event.CountsChanged e -> new Key(kind, e.node(), e.client(), "", 0, 0);
            case Event.ConsumerProgressed e -> new Key(kind, e.node(), e.client(), "", 0, 0);
            default -> null;
        };
    }

    /// Passes all events to the reader, on the caller's thread.
    ///
    /// @return how many events there were
    public int drain(Consumer<? super Event> reader) {
        List<Event> first;
        Map<Object, Event> then;
        synchronized (lock) {
            if (inTime.isEmpty()) {
                return 0;
            }
            first = inTime;
            then = late;
            forgetAll();
        }
        first.forEach(reader);
        then.values().forEach(reader);
        return first.size() + then.size();
    }

    /// Waits until there is an event.
    ///
    /// @return false when the time is up, or when no event can come any more
    /// @throws InterruptedException when the waiting thread is interrupted
    public boolean await(Duration atMost) throws InterruptedException {
        long endNanos = System.nanoTime() + atMost.toNanos();
        synchronized (lock) {
            waiting++;
            try {
                while (inTime.isEmpty() && !closed && !lost) {
                    long leftMs = (endNanos - System.nanoTime() + 999_999) / 1_000_000;
                    if (leftMs <= 0) {
                        return false;
                    }
                    lock.wait(leftMs);
                }
                return !inTime.isEmpty();
            } finally {
                waiting--;
            }
        }
    }

    /// How many requests and responses were dropped so far.
    public long dropped() {
        synchronized (lock) {
            return dropped;
        }
    }

    /// Whether it gave up because it was not drained for too long.
    public boolean isLost() {
        synchronized (lock) {
            return lost;
        }
    }

    /// Ends the subscription and removes its events.
    @Override
    public void close() {
        synchronized (lock) {
            closed = true;
            forgetAll();
            lock.notifyAll();
        }
        onClose.accept(this);
    }

    private void forgetAll() {
        inTime = new ArrayList<>();
        late = new LinkedHashMap<>();
        appendRuns.clear();
        isBehind = false;
    }
}
