package dev.vitrine.ui;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.lesson.challenge.Activity;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.run.Session;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/// Says when the window and its cluster have come to rest. Ask it once in each frame.
final class WindowRest implements BooleanSupplier {
    /// Frames in which the stage may still fetch the records that it shows.
    private static final int QUIET_FRAMES = 5;

    private final WindowParts window;
    private final Supplier<DrawingView> stage;
    private final long quietMs;
    private List<Object> progress = List.of();
    private Drawing drawing = Drawing.EMPTY;
    private @Nullable Activity activity;
    private long changedAtMs;
    private int frames;

    /// @param quietMs for how long nothing must change, in the cluster's time
    WindowRest(WindowParts window, Supplier<DrawingView> stage, long quietMs) {
        this.quietMs = quietMs;
        this.window = window;
        this.stage = stage;
    }

    @Override
    public boolean getAsBoolean() {
        Session session = window.session();
        if (session == null || window.playback().isBehind()) {
            return false;
        }
        LiveRun run = session.run();
        Snapshot now = window.shown();
        DilatableClock clock = run.cluster().clock();
        if (activity == null) {
            activity = new Activity(run.cluster(), run.workload(), run.timings());
        }
        List<Object> next = StillSnapshots.progress(now);
        if (!next.equals(progress)) {
            progress = next;
            changedAtMs = now.atMs();
            frames = 0;
        }
        Drawing drawn = stage.get().drawing();
        if (clock.isPaused() && !drawn.equals(drawing)) {
            drawing = drawn;
            frames = 0;
        }
        // The snapshot's time counts, because a slow window reads its events late.
        boolean isQuiet =
                (activity.isStuck(now) || !activity.isBusy(now))
                        && now.atMs() - changedAtMs >= quietMs;
        return ++frames > QUIET_FRAMES && (clock.isPaused() || isQuiet);
    }
}
