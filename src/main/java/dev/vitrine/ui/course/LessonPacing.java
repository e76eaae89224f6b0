package dev.vitrine.ui.course;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.lesson.RecordOffset;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.support.failure.Failures;
import dev.vitrine.ui.run.RunView;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Pauses and resumes the cluster's clock to match the student's pace. While a lesson waits for the
/// student, the cluster's time stands still. After an action of the student, time runs until the
/// effect is visible.
///
/// ```text
/// running ── the lesson waits ──► standing still ── the student acts ──► running until quiet ──┐
///    ▲              ▲                     │                                                    │
///    └── the lesson goes on ──────────────┘                     ▲────────────────────────────┘
/// ```
///
/// With all panels open, the user controls the time, and the lesson only waits for the phases of an
/// episode. Thread-safe.
final class LessonPacing implements Pacing {
    /// The longest wait for the picture to catch up with the cluster, in real time.
    private static final long PICTURE_MS_MAX = 8_000;

    /// How long time goes on after the student did something, in the cluster's time.
    private static final long EFFECT_MS_MIN = 1_500;

    private static final long EFFECT_MS_MAX = 15_000;

    /// The number of frames that the window needs to draw events that are folded.
    private static final int FRAMES_TO_READ = 3;

    private final DilatableClock clock;
    private final RunView view;

    /// Whether the lesson waits for the picture of an episode. In the lesson view, the cluster
    /// stands still meanwhile.
    private volatile boolean awaitsEpisode;

    /// Whether the lesson view is shown; guarded by this object, like all fields below.
    private boolean isShown;

    /// Whether the lesson waits for the student, and the cluster should stand still.
    private boolean waits;

    /// Whether the speaker of a lecture has stopped the time.
    private boolean isFrozen;

    /// Whether this object has paused the time.
    private boolean isPaused;

    /// When the student last did something, in the cluster's time.
    private long actedAtMs = Long.MIN_VALUE / 2;

    /// The number of the student's actions that are in progress.
    private int runningActions;

    /// Completes when the picture shows everything up to [#pictureAtMs].
    private @Nullable CompletableFuture<Void> picture;

    /// Completes when the events before the awaited picture are folded; null until a frame asks.
    private @Nullable CompletableFuture<Void> folded;

    private int framesToRead;
    private long pictureAtMs;

    /// @param clock the cluster's clock
    /// @param view shows the cluster; only used on the JavaFX thread
    LessonPacing(DilatableClock clock, RunView view) {
        this.clock = clock;
        this.view = view;
    }

    @Override
    public void awaitPicture() throws InterruptedException {
        CompletableFuture<Void> shown = new CompletableFuture<>();
        synchronized (this) {
            picture = shown;
            folded = null;
            framesToRead = FRAMES_TO_READ;
        }
        // Wait beyond the timeout during an episode. It ends by itself, unless the user has paused
        // it.
        boolean isOver = false;
        while (!isOver) {
            isOver = isShownInTime(shown) || !awaitsEpisode;
        }
    }

    /// Waits for the picture, and returns false after a timeout. On a busy machine, a late picture
    /// must not block the lesson.
    private static boolean isShownInTime(CompletableFuture<Void> shown)
            throws InterruptedException {
        try {
            shown.get(PICTURE_MS_MAX, TimeUnit.MILLISECONDS);
            return true;
        } catch (TimeoutException e) {
            return false;
        } catch (ExecutionException e) {
            throw new IllegalStateException("a picture does not fail", e);
        }
    }

    @Override
    public synchronized void beginWait(boolean runsOn) {
        waits = !runsOn;
        actedAtMs = Long.MIN_VALUE / 2;
        pauseOrResume(true);
    }

    @Override
    public synchronized void endWait() {
        waits = false;
        pauseOrResume(true);
    }

    @Override
    public void followNextRecord() {
        Platform.runLater(view.playback()::followNextRecord);
    }

    @Override
    public void follow(RecordOffset record) throws InterruptedException {
        CompletableFuture<Boolean> begun =
                CompletableFuture.completedFuture(
                                RecordPlace.of(record.partition(), record.offset()))
                        .thenComposeAsync(view.playback()::follow, Platform::runLater);
        try {
            if (begun.get()) {
                awaitPicture();
            }
        } catch (ExecutionException e) {
            Failures.report(e);
        }
    }

    /// Call it when the student acts on the stage. Time then runs until the effect is visible.
    synchronized void act() {
        if (waits) {
            actedAtMs = clock.nowMs();
            pauseOrResume(false);
        }
    }

    /// Runs an action of the student on the caller's thread. Time goes on until it is done, also if
    /// the cluster seems quiet in between: a new setting restarts one broker after the other.
    void during(Runnable action) {
        countActions(1);
        try {
            action.run();
        } finally {
            countActions(-1);
        }
    }

    private synchronized void countActions(int change) {
        runningActions += change;
        act();
    }

    /// @param frozen whether time stands still, whatever the lesson does
    synchronized void setFrozen(boolean frozen) {
        isFrozen = frozen;
        pauseOrResume(true);
    }

    void setSlowdown(int times) {
        clock.setSlowdown(times);
    }

    int slowdown() {
        return clock.slowdown();
    }

    synchronized void setShown(boolean shown) {
        isShown = shown;
        pauseOrResume(true);
    }

    /// Call it in each frame of the window. Ends the wait for the picture once that has caught up,
    /// and pauses the clock once the cluster is quiet.
    ///
    /// @param frameMs the time on the screen
    synchronized void frame(Snapshot now, long frameMs) {
        CompletableFuture<Void> awaited = picture;
        boolean hadEpisode = awaitsEpisode;
        awaitsEpisode = awaited != null && view.playback().isBehind();
        if (awaitsEpisode != hadEpisode) {
            pauseOrResume(true);
        }
        if (awaitsEpisode || (awaited != null && !isFolded())) {
            framesToRead = FRAMES_TO_READ;
        } else if (awaited != null) {
            if (framesToRead > 0 && --framesToRead == 0) {
                pictureAtMs = view.playback().settledAtMs();
            }
            if (framesToRead == 0 && (!isShown || frameMs >= pictureAtMs)) {
                picture = null;
                awaited.complete(null);
            }
        }
        if (waits && !isPaused) {
            pauseOrResume(isQuiet(now));
        }
    }

    private boolean isFolded() {
        if (folded == null) {
            folded = view.folded();
        }
        return folded.isDone();
    }

    private void pauseOrResume(boolean isQuiet) {
        long sinceMs = clock.nowMs() - actedAtMs;
        boolean isOver = sinceMs >= EFFECT_MS_MAX || (isQuiet && sinceMs >= EFFECT_MS_MIN);
        boolean pauses =
                isFrozen
                        || (isShown && (awaitsEpisode || (waits && isOver && runningActions == 0)));
        if (pauses && !isPaused && !clock.isPaused()) {
            isPaused = true;
            clock.pause();
        } else if (!pauses && isPaused) {
            isPaused = false;
            clock.resume();
        }
    }

    /// Whether the cluster has reacted to everything: no dead leader, no fenced broker, no
    /// rebalance.
    private static boolean isQuiet(Snapshot now) {
        for (NodeView node : now.nodes()) {
            if (node.isUp() && node.broker() && node.fenced()) {
                return false;
            }
        }
        for (PartitionView partition : now.partitions()) {
            NodeView leader = now.node(partition.leader());
            if (leader != null && !leader.isUp()) {
                return false;
            }
        }
        for (GroupView group : now.groups()) {
            boolean someGone =
                    group.members().stream()
                            .map(member -> now.client(member.clientId()))
                            .anyMatch(LessonPacing::isGone);
            if (group.state().isRebalancing() || someGone) {
                return false;
            }
        }
        return true;
    }

    private static boolean isGone(@Nullable ClientView client) {
        return client != null && !client.isHere();
    }
}
