package dev.vitrine.ui.model;

import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;

/// The record totals of all clients of this process, including clients that have ended.
///
/// @param stored records that a broker has acknowledged, even if they were lost later. A record
///   with acks=0 counts when an audit or a consumer finds it
/// @param read each record that a consumer got, from any producer
/// @param readTwice the reads of a record that the same group had got before. Only the records that
///   the ledger tracks count
public record Score(long sent, long stored, long read, long lost, long readTwice) {
    public static final Score NONE = new Score(0, 0, 0, 0, 0);

    /// @param storedMax the number of stored records according to the ledger. A snapshot does not
    ///   say which records with acks=0 were found
    public static Score of(Snapshot shown, long storedMax) {
        RecordTotals totals = shown.diagnostics().totals();
        return new Score(
                shown.counters().recordsSent(),
                Math.min(storedMax, totals.of(RecordTotals.Kind.ACKNOWLEDGED)),
                shown.counters().recordsRead(),
                totals.of(RecordTotals.Kind.LOST),
                totals.of(RecordTotals.Kind.READ_TWICE));
    }
}
