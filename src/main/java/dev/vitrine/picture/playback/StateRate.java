package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow.Transfer;

import java.util.List;

/// Limits how often the drawn state changes. Each new state costs a layout of the stage, and an
/// update of all bars and panels.
final class StateRate {
    private static final long LESSON_MS_MIN = 40;

    /// In free play numbers change all the time. This also holds for heartbeats and fetches.
    private static final long FREE_PLAY_MS_MIN = 100;

    /// While records come too fast to follow, all logs change in each frame, and the brokers need
    /// the processor.
    private static final long LOADED_MS_MIN = 250;

    /// The interval while no record arrives and no node changes.
    private static final long BETWEEN_ARRIVALS_MS = 250;

    private Snapshot shown = Snapshot.EMPTY;
    private List<Object> news = List.of();
    private List<Transfer> transfers = List.of();
    private long takenAtMs = Long.MIN_VALUE / 2;
    private long newsAtMs = Long.MIN_VALUE / 2;
    private long waitsMs;

    /// The state to draw: the new one if it is due, or else the one before.
    ///
    /// @param atMs the time of a clock that never stops
    /// @param isUrgent whether the new state must be drawn at once
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    Snapshot take(
            Snapshot next, List<Transfer> ways, boolean isLesson, long atMs, boolean isUrgent) {
        waitsMs = 0;
        if (next == shown) {
            return shown;
        }
        long dueAtMs = newsAtMs + intervalMs(next, ways, isLesson);
        if (!isUrgent && atMs < dueAtMs) {
            waitsMs = dueAtMs - atMs;
            return shown;
        }
        List<Object> nextNews = VisibleState.news(next);
        if (!nextNews.equals(news)) {
            news = nextNews;
            newsAtMs = atMs;
        } else if (!isUrgent && atMs < takenAtMs + FREE_PLAY_MS_MIN) {
            return shown;
        }
        shown = next;
        transfers = ways;
        takenAtMs = atMs;
        return shown;
    }

    private long intervalMs(Snapshot next, List<Transfer> ways, boolean isLesson) {
        if (!next.nodes().equals(shown.nodes())) {
            return isLesson ? LESSON_MS_MIN : FREE_PLAY_MS_MIN;
        } else if (isLesson) {
            return ways.equals(transfers) ? BETWEEN_ARRIVALS_MS : LESSON_MS_MIN;
        } else if (FreePlayPace.isTooFast(next)) {
            return LOADED_MS_MIN;
        }
        return !transfers.isEmpty() && ways.containsAll(transfers)
                ? BETWEEN_ARRIVALS_MS
                : FREE_PLAY_MS_MIN;
    }

    /// How long the newest state still has to wait; 0 if it is drawn, or has no news.
    long waitsMs() {
        return waitsMs;
    }
}
