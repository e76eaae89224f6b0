package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.playback.VisibleState;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.DrawingInput;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Remembers the inputs of the stage's last layout, and decides how long that layout can be reused.
/// Drawing only the moving shapes is much cheaper than a new layout. A state with news always gets
/// a new layout.
final class LastDrawing {
    /// The minimum interval between layouts while requests move, in the pulse's time.
    private static final long LAYOUT_INTERVAL_MS = 40;

    /// The minimum interval between layouts in free play, where numbers change all the time.
    private static final long FREE_PLAY_LAYOUT_INTERVAL_MS = 100;

    /// The minimum interval between layouts while records come too fast to follow. All logs then
    /// change in each frame, and the brokers need the CPU.
    private static final long LOADED_LAYOUT_INTERVAL_MS = 250;

    /// The maximum interval between layouts while the cluster's time stands still. The ledger can
    /// change without an event.
    private static final long STANDING_MS_MAX = 2_000;

    private @Nullable DrawingKey seen;
    private @Nullable DrawingKey glance;
    private List<RecordFlow.Transfer> transfers = List.of();
    private List<NodeView> nodes = List.of();
    private List<Object> news = List.of();

    /// The newest snapshot that is known to have these news.
    private Snapshot withoutNews = Snapshot.EMPTY;

    private long atMs;
    private long freshMs;
    private long atFrameMs;
    private long records;
    private boolean isUnderLoad;

    /// When the cluster or its time last differed from the drawing before.
    private long changedAtFrameMs;

    /// Invalidates the layout, so that the next drawing computes a new one.
    void forget() {
        seen = null;
        glance = null;
    }

    /// Stores the inputs of a layout that has just been computed.
    void remember(
            DrawingKey key,
            DrawingInput input,
            ZoomLevel level,
            List<RecordFlow.Transfer> drawnWays) {
        long recordsNow = input.snapshot().counters().recordsAppended();
        isUnderLoad =
                FreePlayPace.isTooFast(input.snapshot())
                        || recordsNow - records
                                > Math.max(LAYOUT_INTERVAL_MS, input.nowMs() - atMs);
        records = recordsNow;
        atFrameMs = input.frameMs();
        if (!standsStill(key, input)) {
            changedAtFrameMs = atFrameMs;
        }
        seen = key;
        glance = level == ZoomLevel.MATRIX ? DrawingKey.ofMatrix(input, key.chosen()) : null;
        transfers = drawnWays;
        nodes = input.snapshot().nodes();
        news = VisibleState.news(input.snapshot());
        withoutNews = input.snapshot();
        atMs = input.nowMs();
        freshMs = DrawingKey.freshMs(input);
    }

    /// Whether the whole drawing is still valid.
    boolean isDrawingValid(DrawingKey now, DrawingInput input) {
        long age = input.nowMs() - atMs;
        if (age < 0) {
            return false;
        }
        return (age < freshMs && now.equals(seen))
                || (glance != null
                        && age < DrawingKey.MATRIX_REUSE_MS
                        && glance.equals(DrawingKey.ofMatrix(input, now.chosen())));
    }

    /// Whether the last layout can be reused, so that only the moving shapes need a redraw.
    boolean canReuseLayout(
            DrawingKey now,
            DrawingInput input,
            boolean isLesson,
            List<RecordFlow.Transfer> waysNow) {
        long age = input.frameMs() - atFrameMs;
        if (input.isStill()
                || age < 0
                || seen == null
                || !now.hasSameViewAs(seen)
                || hasNews(input)) {
            return false;
        }
        if (age < LAYOUT_INTERVAL_MS || (!isLesson && isRecent(input))) {
            return true;
        }
        if (!(isLesson ? waysNow.equals(transfers) : waysNow.containsAll(transfers))
                || !input.snapshot().nodes().equals(nodes)) {
            return false;
        }
        if (!hasPartsOf(now)) {
            return age < DrawingKey.textsFreshMs(input);
        }
        // The longer nothing has changed, the longer the next layout can wait.
        return standsStill(now, input)
                ? age < Math.min(STANDING_MS_MAX, atFrameMs - changedAtFrameMs)
                : age < DrawingKey.textsFreshMs(input);
    }

    /// Whether the last layout is so recent that free play should postpone the next one.
    private boolean isRecent(DrawingInput input) {
        return !input.isStill()
                && input.frameMs() - atFrameMs
                        < (isUnderLoad ? LOADED_LAYOUT_INTERVAL_MS : FREE_PLAY_LAYOUT_INTERVAL_MS);
    }

    /// Whether newly loaded record contents can wait for the next layout, because the last layout
    /// is recent or a transfer will arrive.
    boolean mayPostponeRecords(DrawingInput input) {
        return isRecent(input) || (!input.isStill() && !transfers.isEmpty());
    }

    /// Whether the state has changed in a way that the last layout does not show.
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    private boolean hasNews(DrawingInput input) {
        if (input.snapshot() != withoutNews && news.equals(VisibleState.news(input.snapshot()))) {
            withoutNews = input.snapshot();
        }
        return input.snapshot() != withoutNews;
    }

    /// Whether the last layout shows the same state as the key, apart from requests.
    boolean hasPartsOf(DrawingKey now) {
        return seen != null && now.parts().equals(seen.parts());
    }

    private boolean standsStill(DrawingKey now, DrawingInput input) {
        return input.nowMs() == atMs && now.equals(seen);
    }
}
