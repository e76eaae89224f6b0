package dev.vitrine.picture.sides;

import java.util.OptionalLong;

/// Finds when two runs diverged: the beginning of their first lasting difference. Two clusters
/// never act in the same millisecond, so a short difference does not count once it is over.
public final class Parting {
    /// The minimum duration of a lasting difference, in the clusters' time.
    static final long LASTING_MS = 1_000;

    private OptionalLong sinceMs = OptionalLong.empty();
    private boolean hasLasted;

    /// Must be called for each new state, in order.
    public void observe(boolean differs, long nowMs) {
        hasLasted |= sinceMs.isPresent() && nowMs - sinceMs.getAsLong() >= LASTING_MS;
        if (!hasLasted && differs != sinceMs.isPresent()) {
            sinceMs = differs ? OptionalLong.of(nowMs) : OptionalLong.empty();
        }
    }

    /// When the first lasting difference began, or else the current difference; empty if there is
    /// neither.
    public OptionalLong atMs() {
        return sinceMs;
    }

    /// Whether [#atMs] is final.
    public boolean hasLasted() {
        return hasLasted;
    }
}
