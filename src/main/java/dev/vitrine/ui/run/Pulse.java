package dev.vitrine.ui.run;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.env.Clock;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.run.LiveFeed;

import javafx.animation.AnimationTimer;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/// Calls a [RunView] once a frame, and reads the newest state of the run's [LiveFeed] for it.
final class Pulse extends AnimationTimer {
    /// How long after the last event something may still move in the picture.
    private static final long SETTLE_MS = 1_500;

    /// How often times are updated while nothing happens.
    private static final long TICK_NANOS = 200_000_000;

    private static final long NANOS_PER_MS = 1_000_000;

    private final Playback playback;
    private final LongConsumer frame;
    private final Runnable ticked;
    private final FramePace pace;
    private Consumer<Refusal> onRefusal = _ -> {};
    private @Nullable LiveFeed feed;

    /// The state that the last frame has taken.
    private LiveFeed.State state = LiveFeed.State.empty();

    /// Whether the playback does not have the snapshot of [#state] yet.
    private boolean isStale;

    private long newsAtMs = Long.MIN_VALUE / 2;
    private long takenAtMs;
    private long tickedAtNanos;
    private long handledAtNanos;

    /// @param frame receives each frame's time in ms, when the playback has the newest state
    /// @param ticked called regularly
    Pulse(Playback playback, LongConsumer frame, Runnable ticked, FramePace pace) {
        this.playback = playback;
        this.frame = frame;
        this.ticked = ticked;
        this.pace = pace;
    }

    /// Starts over with the events of another hub.
    void attach(EventHub hub, Recording recording) {
        detach();
        state = LiveFeed.State.empty();
        feed = LiveFeed.start(hub, recording);
    }

    /// @param clock the engine's clock
    void follow(Clock clock) {
        if (feed != null) {
            feed.follow(clock);
        }
    }

    /// Gives the playback the newest state again in the next frame.
    void repeat() {
        isStale = true;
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
        boolean ticks = nowNanos - tickedAtNanos >= TICK_NANOS;
        if (feed != null) {
            take(feed, ticks);
        }
        frame.accept(nowNanos / NANOS_PER_MS);
        if (ticks) {
            tickedAtNanos = nowNanos;
            ticked.run();
        }
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    private void take(LiveFeed from, boolean ticks) {
        LiveFeed.State before = state;
        state = from.newest();
        long nowMs = from.timeOf(state);
        if (state.changes() != before.changes()) {
            newsAtMs = nowMs;
        }
        boolean moves = nowMs != takenAtMs && nowMs - newsAtMs < SETTLE_MS;
        if (isStale || moves || ticks || state.snapshot() != before.snapshot()) {
            isStale = false;
            takenAtMs = nowMs;
            playback.take(state.snapshot(), nowMs, state.behindMs());
        }
        Refusal refusal = state.refusal();
        if (refusal != null && !refusal.equals(before.refusal())) {
            onRefusal.accept(refusal);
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
