package dev.vitrine.ui.run;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.picture.details.ledger.LedgerPort;
import dev.vitrine.run.RunData;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/// Reads the ledger of the shown moment for a view.
final class ShownLedger implements LedgerPort {
    /// How long a copy of the totals is reused. The view reads them in each frame.
    private static final long REPORT_NANOS = 100_000_000;

    private final TimeTravel travel;
    private final Runnable audit;

    /// The data from which the cached [#report] was read.
    private @Nullable RunData source;

    private Ledger.Report report = Ledger.Report.EMPTY;
    private long askedAtNanos;

    ShownLedger(TimeTravel travel, Runnable audit) {
        this.travel = travel;
        this.audit = audit;
    }

    @Override
    public Ledger.Report report() {
        RunData data = travel.data().orElse(null);
        if (!Objects.equals(data, source) || System.nanoTime() - askedAtNanos >= REPORT_NANOS) {
            source = data;
            askedAtNanos = System.nanoTime();
            Ledger.Report next = data == null ? Ledger.Report.EMPTY : data.report();
            report = next.equals(report) ? report : next;
        }
        return report;
    }

    @Override
    public List<RecordFate> fates(Predicate<RecordFate> condition) {
        return travel.data().map(data -> data.fates(condition)).orElse(List.of());
    }

    @Override
    public void audit() {
        audit.run();
    }
}
