package dev.vitrine.run;

import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.recording.Recording;
import dev.vitrine.workload.LedgerPage;

/// A moment of a recording: its snapshot and its ledger.
///
/// @param ms the requested time
public record RecordedMoment(Recording run, long ms, Snapshot snapshot, LedgerPage ledger) {
    public static RecordedMoment of(Recording run, long ms) {
        return new RecordedMoment(run, ms, run.at(run.momentAt(ms)), run.ledgerAt(ms));
    }
}
