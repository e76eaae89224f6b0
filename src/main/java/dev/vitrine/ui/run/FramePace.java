package dev.vitrine.ui.run;

/// Decides in which frames of the screen a [RunView] is updated. On the JavaFX thread.
public final class FramePace {
    /// The update period while frames are saved: 33 updates a second.
    private static final long SAVING_NANOS = 30_000_000;

    /// The update period of a hidden window. Such a window still records its run, and lessons wait
    /// for its frames.
    private static final long HIDDEN_NANOS = 200_000_000;

    private boolean isSaving;
    private boolean isHidden;

    /// @param isSaving whether about every second frame is left out
    public void setSaving(boolean isSaving) {
        this.isSaving = isSaving;
    }

    public void setHidden(boolean isHidden) {
        this.isHidden = isHidden;
    }

    /// Whether a new period has begun since the last update. The periods are fixed intervals of the
    /// clock, so two views use the same frames, and a late frame does not delay the next ones.
    ///
    /// @param lastNanos the time of the last frame with an update
    public boolean isDue(long lastNanos, long nowNanos) {
        long period = isHidden ? HIDDEN_NANOS : isSaving ? SAVING_NANOS : 1;
        return Math.floorDiv(lastNanos, period) != Math.floorDiv(nowNanos, period);
    }
}
