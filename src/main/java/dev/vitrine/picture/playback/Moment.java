package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RecordedMoment;

import org.jspecify.annotations.Nullable;

/// A state of one cluster, as its events say.
///
/// @param nowMs the cluster's time, not before the snapshot's
/// @param recorded null for the present of a running cluster
public record Moment(Snapshot snapshot, long nowMs, @Nullable RecordedMoment recorded) {
    static final Moment EMPTY = new Moment(Snapshot.EMPTY, 0, null);

    static Moment of(RecordedMoment recorded) {
        Snapshot snapshot = recorded.snapshot();
        return new Moment(snapshot, Math.max(recorded.ms(), snapshot.atMs()), recorded);
    }

    long events() {
        return snapshot.counters().events();
    }
}
