package dev.vitrine.ui.run;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.ui.draw.DrawingView;

/// Decides which state the window shows: the one that the stage has drawn. So all numbers on the
/// screen change in the same frame.
final class ShownMoment {
    /// How long a state is kept while only heartbeats and fetches happen, in the pulse's time.
    private static final long KEPT_MS = 100;

    private final DrawingView stage;
    private Snapshot shown = Snapshot.EMPTY;
    private long frameMs;

    /// Whether `frame` has been called. Until then, each drawn state is taken at once.
    private boolean hasFrames;

    private long takenAtMs;

    ShownMoment(DrawingView stage) {
        this.stage = stage;
    }

    void frame(long atMs) {
        frameMs = atMs;
        hasFrames = true;
    }

    /// The snapshot that the window should show. Draws the stage first if that is due. An unchanged
    /// state is the same object.
    @SuppressWarnings("ReferenceEquality")
    Snapshot take() {
        Snapshot drawn = stage.drawnSnapshot();
        if (drawn != shown
                && (!hasFrames
                        || frameMs - takenAtMs >= KEPT_MS
                        || StageLayout.differ(drawn, shown))) {
            shown = drawn;
            takenAtMs = frameMs;
        }
        return shown;
    }
}
