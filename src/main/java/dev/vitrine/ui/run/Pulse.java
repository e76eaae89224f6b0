package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.support.failure.Failures;

import javafx.animation.AnimationTimer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/// Updates a [RunView] once a frame: reads the new events, applies them, shows one snapshot.
final class Pulse extends AnimationTimer {
    /// The maximum number of events that are buffered for a slow window. Beyond this, request
    /// events are dropped and the picture says "sampled".
    private static final int EVENTS_MAX = 50_000;

    /// How long after the last event something may still move in the picture.
    private static final long SETTLE_MS = 1_500;

    /// How often times are updated while nothing happens.
    private static final long TICK_NANOS = 200_000_000;

    /// How often requests between nodes are shown while nothing else happens. Heartbeats and
    /// fetches never stop.
    private static final long INTER_NODE_NANOS = 100_000_000;

    private static final long NANOS_PER_MS = 1_000_000;

    private final ObjLongConsumer<Snapshot> show;
    private final LongConsumer frame;
    private final Runnable frameEnded;
    private final TimeTravel travel;
    private final Runnable ticked;
    private final FramePace pace;
    private Consumer<Refusal> onRefusal = _ -> {};
    private Projector projector = new Projector();
    private @Nullable Subscription subscription;
    private @Nullable Clock clock;
    private Snapshot snapshot = Snapshot.EMPTY;

    /// Whether there were events since the last snapshot, and whether there were requests between
    /// nodes.
    private boolean hasEvents;

    private boolean hasInterNodeEvents;

    /// Whether the last frame showed the past.
    private boolean wasPast;

    private long newsAtMs = Long.MIN_VALUE / 2;
    private long shownAtMs;
    private long shownAtNanos;
    private long handledAtNanos;

    /// The events since the last frame.
    private final List<Event> newEvents = new ArrayList<>();

    /// How many events the subscription has dropped so far.
    private long dropped;

    /// @param show receives the next snapshot and the engine's time
    /// @param frame receives each frame's time in ms first
    /// @param frameEnded called last in each frame
    /// @param travel knows whether the past is shown, and records the events
    /// @param ticked called regularly while the past is shown, because the current run continues
    Pulse(
            ObjLongConsumer<Snapshot> show,
            LongConsumer frame,
            Runnable frameEnded,
            TimeTravel travel,
            Runnable ticked,
            FramePace pace) {
        this.show = show;
        this.frame = frame;
        this.frameEnded = frameEnded;
        this.travel = travel;
        this.ticked = ticked;
        this.pace = pace;
    }

    /// Starts over with the events of another hub.
    ///
    /// @param origin the fork that starts this run; null for none
    void attach(EventHub hub, Branch.@Nullable Origin origin) {
        detach();
        travel.begin(origin);
        projector = new Projector();
        snapshot = projector.snapshot();
        hasEvents = true;
        clock = null;
        subscription = hub.open(EVENTS_MAX);
        dropped = 0;
    }

    /// @param clock the engine's clock
    void follow(Clock clock) {
        this.clock = clock;
    }

    void setOnRefusal(Consumer<Refusal> action) {
        onRefusal = action;
    }

    void detach() {
        if (subscription != null) {
            subscription.close();
            subscription = null;
        }
    }

    @Override
    public void handle(long nowNanos) {
        if (!pace.isDue(handledAtNanos, nowNanos)) {
            return;
        }
        handledAtNanos = nowNanos;
        frame.accept(nowNanos / NANOS_PER_MS);
        showNext(nowNanos);
        frameEnded.run();
    }

    private void showNext(long nowNanos) {
        Subscription from = subscription;
        if (from == null) {
            if (travel.isPast()) {
                showPast(nowNanos - shownAtNanos, nowNanos);
            }
            return;
        }
        drain(from);
        Clock time = clock;
        long nowMs = time == null ? snapshot.atMs() : time.nowMs();
        if (hasEvents) {
            newsAtMs = nowMs;
        }
        boolean moving = nowMs != shownAtMs && nowMs - newsAtMs < SETTLE_MS;
        long waited = nowNanos - shownAtNanos;
        if (travel.isPast()) {
            showPast(waited, nowNanos);
        } else if (wasPast
                || hasEvents
                || moving
                || waited >= TICK_NANOS
                || (hasInterNodeEvents && waited >= INTER_NODE_NANOS)) {
            if (wasPast || hasEvents || hasInterNodeEvents) {
                snapshot = projector.snapshot();
            }
            hasEvents = false;
            hasInterNodeEvents = false;
            wasPast = false;
            shownAtMs = nowMs;
            shownAtNanos = nowNanos;
            show.accept(snapshot, Math.max(nowMs, snapshot.atMs()));
        }
    }

    private void showPast(long waited, long nowNanos) {
        wasPast = true;
        RecordedMoment then = travel.takeComputedMoment();
        if (then != null) {
            show.accept(then.snapshot(), Math.max(then.ms(), then.snapshot().atMs()));
        }
        if (waited >= TICK_NANOS) {
            shownAtNanos = nowNanos;
            ticked.run();
        }
    }

    /// The last snapshot of the live run, even while the past is shown.
    Snapshot now() {
        return snapshot;
    }

    /// The state after the last frame's events. Computes a snapshot if none was drawn for them.
    Snapshot newest() {
        return hasEvents ? projector.snapshot() : snapshot;
    }

    /// Records the events that have arrived since the last frame.
    void catchUp() {
        if (subscription != null) {
            drain(subscription);
        }
    }

    private void drain(Subscription from) {
        from.drain(newEvents::add);
        boolean isWhole = from.dropped() == dropped;
        projector.inOrder(isWhole);
        travel.inOrder(isWhole);
        dropped = from.dropped();
        Refusal before = projector.newestRefusal();
        for (Event event : newEvents) {
            apply(event);
            if (Event.isBetweenNodes(event)) {
                hasInterNodeEvents = true;
            } else {
                hasEvents = true;
            }
        }
        newEvents.clear();
        Refusal newest = projector.newestRefusal();
        if (newest != null && !newest.equals(before)) {
            onRefusal.accept(newest);
        }
    }

    /// Records and applies one event. An exception from a bug in a fold is only reported, so that
    /// the other events are still applied, and each only once.
    private void apply(Event event) {
        try {
            travel.add(event);
            projector.apply(event);
        } catch (RuntimeException e) {
            Failures.report(e);
        }
    }
}
