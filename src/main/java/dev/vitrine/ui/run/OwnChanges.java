package dev.vitrine.ui.run;

import dev.vitrine.lesson.Action;
import dev.vitrine.run.action.ActionLog;

/// Whether the user has changed a cluster while all panels were shown. What a student does in the
/// lesson view is part of the lesson. On the JavaFX thread.
public final class OwnChanges {
    private final ActionLog log;
    private boolean isExploring;

    /// The user's actions when the layout last changed.
    private long before;

    private boolean hadChanged;

    public OwnChanges(ActionLog log, boolean isExploring) {
        this.log = log;
        this.isExploring = isExploring;
    }

    public void setExploring(boolean now) {
        hadChanged = exist();
        before = count();
        isExploring = now;
    }

    public boolean exist() {
        return hadChanged || (isExploring && count() > before);
    }

    private long count() {
        return log.actionsUntil(Long.MAX_VALUE).stream()
                .filter(done -> !done.scripted() && !(done.action() instanceof Action.Time))
                .count();
    }
}
