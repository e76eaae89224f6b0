package dev.vitrine.ui.run;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;

/// Tracks whether the user has changed a cluster while all panels were shown. Actions in the lesson
/// view are part of the lesson, and do not count. Use it only on the JavaFX thread.
public final class OwnChanges {
    private final ActionLog log;
    private boolean isExploring;

    /// The number of the user's actions when the layout last changed.
    private long before;

    private boolean hadChanged;

    /// The time of the last snapshot in the lesson view. A tool that had ended by then belongs to
    /// the lesson.
    private long inLessonUntilMs = Long.MIN_VALUE;

    public OwnChanges(ActionLog log, boolean isExploring) {
        this.log = log;
        this.isExploring = isExploring;
    }

    public void setExploring(boolean now) {
        hadChanged = exist();
        before = count();
        isExploring = now;
    }

    /// Looks for changes by the console and by the user's programs, which do not appear in the
    /// action log.
    ///
    /// @return whether this call has found the first change
    public boolean observe(Snapshot now) {
        if (hadChanged) {
            return false;
        }
        if (!isExploring) {
            inLessonUntilMs = now.atMs();
        }
        hadChanged =
                now.topics().stream().anyMatch(Snapshot.TopicView::isFedFromOutside)
                        || (isExploring
                                && now.clients().stream()
                                        .anyMatch(each ->
                                                !each.inApp()
                                                        && (each.isHere()
                                                                || each.goneAtMs()
                                                                        > inLessonUntilMs)
                                                        && (each.administers()
                                                                || !each.group().isEmpty())));
        return hadChanged;
    }

    public boolean exist() {
        return hadChanged || (isExploring && count() > before);
    }

    private long count() {
        return log.count(done -> !done.scripted() && !(done.action() instanceof Action.Time));
    }
}
