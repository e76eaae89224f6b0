package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals.Total;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// Finds the outcomes of troubles that have ended since the last action: stuck records were stored,
/// or a group has caught up. An outcome also says so if no harm remains.
record Recoveries(Snapshot now) {
    Stream<ActionOutcome> find() {
        LastAction action = now.diagnostics().lastAction();
        long fromMs = action == null ? 0 : action.before().atMs();
        return now.diagnostics().totals().all().entrySet().stream()
                .filter(each ->
                        each.getKey().kind().isRecovery() && each.getValue().atMs() > fromMs)
                .flatMap(each ->
                        each.getKey().kind() == Kind.STORED_LATE
                                ? storedLate(each.getKey().name(), each.getValue())
                                : Stream.of(caughtUp(each.getKey().name(), each.getValue())));
    }

    private Stream<ActionOutcome> storedLate(String name, Total total) {
        boolean hasLost =
                now.usage().losses().stream().anyMatch(each -> each.client().equals(name));
        return Stream.ofNullable(now.client(name))
                .filter(each -> !each.asksForNoAnswer())
                .map(_ ->
                        new ActionOutcome(
                                ActionOutcome.Kind.STORED_LATE,
                                Message.of(
                                        "%s has now stored the %s {record that was|records that"
                                                + " were} stuck.",
                                        name, total.latest()),
                                hasLost ? Message.EMPTY : Message.of("None was lost."),
                                List.of(new Subject.OfClient(name)),
                                total.atMs()));
    }

    private ActionOutcome caughtUp(String name, Total total) {
        RecordTotals totals = now.diagnostics().totals();
        // Repeated reads are counted only for the records of the app's producers.
        boolean isWhole =
                now.topics().stream().noneMatch(Snapshot.TopicView::isFedFromOutside)
                        && Stream.of(Kind.SKIPPED, Kind.DELETED_UNREAD, Kind.READ_TWICE)
                                .allMatch(kind -> totals.of(kind, name) == 0);
        return new ActionOutcome(
                ActionOutcome.Kind.CAUGHT_UP,
                Message.of("%s has caught up: it has read the records that waited.", name),
                isWhole ? Message.of("It has missed none, and read none twice.") : Message.EMPTY,
                List.of(
                        now.group(name) == null
                                ? new Subject.OfClient(name)
                                : new Subject.OfGroup(name)),
                total.atMs());
    }
}
