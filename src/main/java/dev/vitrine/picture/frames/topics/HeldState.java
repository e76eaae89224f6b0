package dev.vitrine.picture.frames.topics;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.DrawingInput;

/// Throttles the snapshots of a picture to ten per second, because the whole window updates with
/// each drawn snapshot.
final class HeldState {
    /// Measured in the frame time of the pulse.
    private static final long HELD_MS = 100;

    private Snapshot snapshot = Snapshot.EMPTY;
    private long dueAtMs = Long.MIN_VALUE;
    private boolean isBehind;

    /// Returns the input with the snapshot to draw: the new snapshot if it is due or the picture is
    /// still, or else the held one.
    @SuppressWarnings("ReferenceEquality") // An unchanged snapshot is the same object.
    DrawingInput take(DrawingInput input) {
        if (input.snapshot() != snapshot && (input.isStill() || input.frameMs() >= dueAtMs)) {
            snapshot = input.snapshot();
            dueAtMs = input.frameMs() + HELD_MS;
        }
        isBehind = input.snapshot() != snapshot;
        return input.with(snapshot);
    }

    Snapshot snapshot() {
        return snapshot;
    }

    boolean isBehind() {
        return isBehind;
    }
}
