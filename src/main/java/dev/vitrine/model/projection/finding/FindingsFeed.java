package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.snapshot.Snapshot;

/// Caches the findings of the latest snapshot, so that a window can ask for them in each frame.
public final class FindingsFeed {
    private Snapshot seen = Snapshot.EMPTY;
    private Findings found = Findings.of(seen);

    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    public Findings of(Snapshot now) {
        if (now != seen) {
            seen = now;
            found = Findings.of(now);
        }
        return found;
    }
}
