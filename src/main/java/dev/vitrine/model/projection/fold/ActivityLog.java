package dev.vitrine.model.projection.fold;

import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;

/// The activity list: lines of text that describe events. Each line belongs to one event; the
/// oldest lines are dropped.
public final class ActivityLog implements Copyable {
    private final RingBuffer<ActivityLine> lines = new RingBuffer<>(SnapshotLimits.ACTIVITY_MAX);

    private boolean isWatched;

    /// Ignores all further calls of `emit`, for a watched cluster. Those lines say that something
    /// happened just now, and why, but a poll knows neither.
    public void takeOnlyObserved() {
        isWatched = true;
    }

    public void emit(long atMs, Severity severity, Subject about, Message words) {
        if (!isWatched) {
            observed(atMs, severity, about, words);
        }
    }

    public void observed(long atMs, Severity severity, Subject about, Message words) {
        lines.add(new ActivityLine(lines.nextSeq(), atMs, severity, words, about));
    }

    public List<ActivityLine> lines() {
        return lines.view();
    }
}
