package dev.vitrine.cluster.workload;

import dev.vitrine.cluster.workload.ledger.Ledger;
import dev.vitrine.engine.event.Event;

import java.util.List;
import java.util.Map;

/// Makes the progress events of one consumer. Belongs to that consumer's thread.
final class ProgressEvents {
    private final ConsumerPlan plan;
    private final Ledger ledger;
    private long reported;

    ProgressEvents(ConsumerPlan plan, Ledger ledger) {
        this.plan = plan;
        this.ledger = ledger;
        this.reported = ledger.consumed(plan.name()).records();
    }

    Event next(long nowMs, Map<String, List<Integer>> assignment) {
        Ledger.Consumed totals = ledger.consumed(plan.name());
        List<Event.ReadOffsets> reads =
                ledger.readsSince(plan.name(), reported).stream()
                        .map(run ->
                                new Event.ReadOffsets(
                                        run.id().topic(),
                                        run.id().partition(),
                                        run.from(),
                                        run.to()))
                        .toList();
        reported = totals.records();
        return new Event.ConsumerProgressed(
                Event.OUTSIDE,
                nowMs,
                plan.name(),
                totals.records(),
                totals.duplicates(),
                assignment,
                ledger.readTwice(plan.name(), plan.group()),
                reads);
    }
}
