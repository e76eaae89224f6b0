package dev.vitrine.ui.run;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;

/// Whether the user has changed a cluster while all panels were shown. What a student does in the
/// lesson view is part of the lesson. On the JavaFX thread.
public final class OwnChanges {
    private final ActionLog log;
    private boolean isExploring;

    /// The user's actions when the layout last changed.
    private long before;

    private boolean hadChanged;

    /// A tool that had ended by then belongs to the lesson.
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

    /// The console and the user's programs do not appear in the log of actions.
    ///
    /// @return whether it has found the first change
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
