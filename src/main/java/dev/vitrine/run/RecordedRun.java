package dev.vitrine.run;

import dev.vitrine.cluster.recording.Recording;

/// A run from a file, or the past of a live run. Nothing can change it. Any thread may call.
public record RecordedRun(Recording recording) implements Run {
    /// Computes a moment of the run, which is slow.
    ///
    /// @param ms in the engine's time
    public RecordedMoment at(long ms) {
        return at(ms, recording.momentAt(ms));
    }

    /// Computes the moment after exactly this number of events.
    public RecordedMoment at(long ms, long events) {
        return new RecordedMoment(this, ms, recording.at(events), recording.ledgerAt(ms));
    }

    /// Computes a moment, with its number of events clamped to two limits. Many events can have the
    /// same time.
    public RecordedMoment at(long ms, long eventsMin, long eventsMax) {
        return at(ms, Math.max(eventsMin, Math.min(recording.momentAt(ms), eventsMax)));
    }

    @Override
    public RecordedMoment latest() {
        return at(recording.lastMs());
    }
}
