package dev.vitrine.model.projection.outcome;

import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.model.projection.outcome.RecordEffect.Kind;
import dev.vitrine.model.projection.snapshot.LastAction.Baseline;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Finds what has happened to records between two moments. The sentence below the stage, saved
/// lessons and the editor all ask it.
///
/// @param hasSettled whether the later moment is the end of a lesson's step. Then no record is on
///   its way, so smaller effects count
public record RecordEffects(Baseline before, Snapshot now, boolean hasSettled) {
    /// After this time without an answer, a record is stuck. A failover with classroom timings is
    /// shorter.
    static final long STUCK_MS = 3_000;

    private static final long SETTLED_STUCK_MS = 500;
    private static final long SETTLED_LAG_MIN = 3;

    /// How long a refusal counts. A producer tries again within a second.
    private static final long REFUSED_MS = 3_000;

    /// A group that keeps up has less lag than this, or than the records of two seconds.
    private static final long LAG_MIN = 5;

    /// After these errors a producer looks for the leader.
    private static final List<String> NO_REFUSALS =
            List.of("NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_OR_PARTITION", "UNKNOWN_TOPIC_ID");

    /// The worst first.
    public List<RecordEffect> find() {
        RecordTotals grown = now.diagnostics().totals().since(before.totals());
        return Stream.of(
                        grown.all().entrySet().stream()
                                .flatMap(each -> counted(each.getKey(), each.getValue())),
                        now.clients().stream()
                                .filter(ClientView::isHere)
                                .flatMap(each -> pending(each, grown)),
                        now.groups().stream().flatMap(this::lag))
                .flatMap(each -> each)
                .sorted(Comparator.comparing(RecordEffect::kind))
                .toList();
    }

    private Stream<RecordEffect> counted(RecordTotals.Key key, RecordTotals.Total total) {
        Kind kind =
                switch (key.kind()) {
                    case LOST -> Kind.LOST;
                    case FAILED -> Kind.FAILED;
                    case DELETED_UNREAD -> Kind.DELETED_UNREAD;
                    case SKIPPED -> Kind.SKIPPED;
                    case READ_ABORTED -> Kind.READ_ABORTED;
                    case READ_TWICE -> Kind.READ_TWICE;
                    case ACKNOWLEDGED, ABORTED -> null;
                };
        if (kind == null) {
            return Stream.empty();
        }
        boolean isOfProducer = kind == Kind.LOST || kind == Kind.FAILED;
        GroupView group = isOfProducer ? null : now.group(key.name());
        return Stream.of(
                new RecordEffect(
                        kind,
                        key.name(),
                        key.topic(),
                        total.records(),
                        isOfProducer || !hasUnknownGaps(key.topic()),
                        "",
                        group == null
                                ? List.of(new Subject.OfClient(key.name()))
                                : withMembers(group),
                        total.atMs()));
    }

    private boolean hasUnknownGaps(String topic) {
        return Stream.ofNullable(now.topic(topic))
                .flatMap(each -> each.partitions().stream())
                .flatMap(each -> each.logs().stream())
                .anyMatch(log ->
                        log.compactedTo() > 0
                                || log.transactions().size()
                                        >= SnapshotLimits.LOG_TRANSACTIONS_MAX);
    }

    private static List<Subject> withMembers(GroupView group) {
        return Stream.<Subject>concat(
                        Stream.of(new Subject.OfGroup(group.name())),
                        group.members().stream().map(each -> new Subject.OfClient(each.clientId())))
                .toList();
    }

    private Stream<RecordEffect> pending(ClientView producer, RecordTotals grown) {
        String name = producer.name();
        List<PendingRecords> piles = overdue(producer, now.atMs());
        if (piles.isEmpty()) {
            long stuck =
                    before.clients().stream()
                            .filter(each -> each.name().equals(name))
                            .mapToLong(each -> records(overdue(each, before.atMs())))
                            .sum();
            return stuck > 0
                            && !producer.asksForNoAnswer()
                            && grown.of(RecordTotals.Kind.FAILED, name) == 0
                            && grown.of(RecordTotals.Kind.ACKNOWLEDGED, name) >= stuck
                    ? Stream.of(ofProducer(Kind.STORED_AT_LAST, name, stuck, ""))
                    : Stream.empty();
        }
        List<Snapshot.Message> refusals =
                now.messages().stream()
                        .filter(each ->
                                each.from().equals(name)
                                        && each.failsRecords()
                                        && !UnknownOutcome.follows(each.error())
                                        && now.atMs() - each.endedAtMs() < REFUSED_MS
                                        && !NO_REFUSALS.contains(each.error())
                                        && now.isUp(each.to()))
                        .toList();
        long refused =
                records(
                        producer.delivery().piles().stream()
                                .filter(pile ->
                                        refusals.stream()
                                                .flatMap(each -> each.about().stream())
                                                .anyMatch(id ->
                                                        id.partition() == pile.partition()
                                                                && id.topic().equals(pile.topic())))
                                .toList());
        return Stream.of(
                refused > 0
                        ? ofProducer(Kind.REFUSED, name, refused, refusals.getLast().error())
                        : ofProducer(Kind.STUCK, name, records(piles), ""));
    }

    private RecordEffect ofProducer(Kind kind, String name, long records, String error) {
        return new RecordEffect(
                kind,
                name,
                "",
                records,
                true,
                error,
                List.of(new Subject.OfClient(name)),
                kind.isHarm() ? now.atMs() : 0);
    }

    private List<PendingRecords> overdue(ClientView producer, long atMs) {
        return producer.delivery().piles().stream()
                .filter(each -> atMs - each.dueAtMs() >= (hasSettled ? SETTLED_STUCK_MS : STUCK_MS))
                .toList();
    }

    private static long records(List<PendingRecords> piles) {
        return piles.stream().mapToLong(PendingRecords::records).sum();
    }

    private Stream<RecordEffect> lag(GroupView group) {
        long usual =
                hasSettled
                        ? SETTLED_LAG_MIN
                        : Math.max(LAG_MIN, 2L * now.counters().recordsPerSecond());
        return before.groups().stream()
                .filter(then ->
                        then.name().equals(group.name()) && then.isLagKnown() && group.isLagKnown())
                .map(then -> group.totalLag() - then.totalLag())
                .filter(growth -> Math.abs(growth) >= usual)
                .map(growth ->
                        new RecordEffect(
                                growth > 0 ? Kind.LAG_GREW : Kind.LAG_FELL,
                                group.name(),
                                "",
                                group.totalLag(),
                                true,
                                "",
                                withMembers(group),
                                growth > 0 ? now.atMs() : 0));
    }
}
