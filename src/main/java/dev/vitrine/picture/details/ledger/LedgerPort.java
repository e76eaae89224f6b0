package dev.vitrine.picture.details.ledger;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordFate;

import java.util.List;
import java.util.function.Predicate;

/// Access to the ledger of the built-in clients. For the JavaFX thread.
public interface LedgerPort {
    /// All totals. Returns the same instance while nothing has changed.
    Ledger.Report report();

    /// The records that meet a condition, oldest first. Slow: use it for a click, not for every
    /// frame.
    List<RecordFate> fates(Predicate<RecordFate> condition);

    /// Reads the logs to find lost, recovered and duplicate records.
    void audit();
}
