package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.LiveFeed;
import dev.vitrine.run.RecordedMoment;

import javafx.animation.AnimationTimer;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;

/// Updates a [RunView] once a frame, with the newest snapshot of the run's [LiveFeed].
final class Pulse extends AnimationTimer {
    /// How long after the last event something may still move in the picture.
    private static final long SETTLE_MS = 1_500;

    /// How often times are updated while nothing happens.
    private static final long TICK_NANOS = 200_000_000;

    private static final long NANOS_PER_MS = 1_000_000;

    private final ObjLongConsumer<Snapshot> show;
    private final LongConsumer frame;
    private final Runnable frameEnded;
    private final TimeTravel travel;
    private final Runnable ticked;
    private final FramePace pace;
    private Consumer<Refusal> onRefusal = _ -> {};
    private @Nullable LiveFeed feed;

    /// The state that the last frame has taken.
    private LiveFeed.State state = LiveFeed.State.empty();

    /// Whether the stage does not have the snapshot of [#state] yet.
    private boolean isStale;

    private long newsAtMs = Long.MIN_VALUE / 2;
    private long shownAtMs;
    private long shownAtNanos;
    private long handledAtNanos;

    /// @param show receives the next snapshot and the engine's time
    /// @param frame receives each frame's time in ms first
    /// @param frameEnded called last in each frame
    /// @param travel knows whether the past is shown, and has the recording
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
        state = LiveFeed.State.empty();
        isStale = true;
        feed = LiveFeed.start(hub, travel.branches().running().recording());
    }

    /// @param clock the engine's clock
    void follow(Clock clock) {
        if (feed != null) {
            feed.follow(clock);
        }
    }

    void setOnRefusal(Consumer<Refusal> action) {
        onRefusal = action;
    }

    void detach() {
        if (feed != null) {
            feed.close();
            feed = null;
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
        LiveFeed from = feed;
        long waited = nowNanos - shownAtNanos;
        if (from != null) {
            take(from);
        }
        if (travel.isPast()) {
            showPast(waited, nowNanos);
        } else if (from != null) {
            long nowMs = from.timeOf(state);
            boolean moving = nowMs != shownAtMs && nowMs - newsAtMs < SETTLE_MS;
            if (isStale || moving || waited >= TICK_NANOS) {
                isStale = false;
                shownAtMs = nowMs;
                shownAtNanos = nowNanos;
                show.accept(state.snapshot(), nowMs);
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    private void take(LiveFeed from) {
        LiveFeed.State before = state;
        state = from.newest();
        isStale |= state.snapshot() != before.snapshot();
        if (state.changes() != before.changes()) {
            newsAtMs = from.timeOf(state);
        }
        Refusal refusal = state.refusal();
        if (refusal != null && !refusal.equals(before.refusal())) {
            onRefusal.accept(refusal);
        }
    }

    private void showPast(long waited, long nowNanos) {
        isStale = true;
        RecordedMoment then = travel.takeComputedMoment();
        if (then != null) {
            show.accept(then.snapshot(), Math.max(then.ms(), then.snapshot().atMs()));
        }
        if (waited >= TICK_NANOS) {
            shownAtNanos = nowNanos;
            ticked.run();
        }
    }

    /// The last frame's snapshot of the live run, even while the past is shown.
    Snapshot now() {
        return state.snapshot();
    }

    /// The newest snapshot of the live run, even if no frame has taken it yet.
    Snapshot newest() {
        return feed == null ? now() : feed.newest().snapshot();
    }

    /// How far [#now] is behind the cluster, in real time; 0 while the folds keep up.
    long behindMs() {
        return feed == null ? 0 : state.behindMs();
    }

    /// Completes when the next frame will take all events so far.
    CompletableFuture<Void> folded() {
        return feed == null ? CompletableFuture.completedFuture(null) : feed.folded();
    }

    /// Records the events that have arrived so far.
    void catchUp() {
        if (feed != null) {
            feed.record();
        }
    }
}
