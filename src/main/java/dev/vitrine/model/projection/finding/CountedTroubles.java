package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.RecordTotals.Total;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the troubles that the [RecordTotals] count: groups that did not get each record exactly
/// once, and producers that gave up records or stored them twice.
///
/// @param standing the ongoing troubles, whose causes have not ended
record CountedTroubles(Snapshot now, List<Trouble> standing) {
    Stream<Trouble> find() {
        return now.diagnostics().totals().all().entrySet().stream()
                .filter(each -> each.getValue().latest() > 0 && exists(each.getKey()))
                .flatMap(each ->
                        each.getValue().parts().stream()
                                .flatMap(
                                        part -> of(each.getKey(), each.getValue(), part).stream()));
    }

    private Optional<Trouble> of(RecordTotals.Key key, Total total, RecordTotals.Part part) {
        // On a stage that shows records late, the total may be lower than its parts.
        long records =
                total.parts().size() == 1
                        ? total.latest()
                        : Math.min(total.latest(), part.records());
        Cause cause = part.cause();
        return of(key, total, records, cause != null)
                .map(it -> it.counting(records).happened(part.atMs()))
                .map(it -> cause == null ? it : it.becauseOfEarlier(cause, standing))
                .map(it -> records == total.records() ? it : withOthers(it, total));
    }

    private static Trouble withOthers(Trouble trouble, Total total) {
        Message sum = Message.of("With those of other causes, that makes %s.", total.records());
        return total.parts().size() == 1
                ? withTotal(trouble, total.records())
                : trouble.explained(trouble.setting(), AccountLine.sentences(trouble.step(), sum));
    }

    /// Whether a total is still reported. The totals of a deleted group are not; those of producers
    /// always are.
    private boolean exists(RecordTotals.Key key) {
        return key.kind() == RecordTotals.Kind.FAILED
                || key.kind() == RecordTotals.Kind.STORED_AGAIN
                || now.group(key.name()) != null
                || now.client(key.name()) != null;
    }

    /// Appends a sentence with the total number of records, including earlier ones, as the score
    /// shows it.
    static Trouble withTotal(Trouble trouble, long records) {
        return trouble.explained(
                trouble.setting(),
                AccountLine.sentences(
                        trouble.step(), Message.of("With earlier ones, that makes %s.", records)));
    }

    /// @param hasCause whether a cause is known beyond the total's way
    private Optional<Trouble> of(
            RecordTotals.Key key, Total total, long records, boolean hasCause) {
        String name = key.name();
        Message amount =
                hasUnknownGaps(key.topic())
                        ? Message.of("up to %s", Trouble.amount(records))
                        : Trouble.amount(records);
        return switch (key.kind()) {
            case FAILED -> gaveUp(name, amount, total);
            case STORED_AGAIN -> Optional.of(storedAgain(key, records, total));
            case DELETED_UNREAD ->
                    Optional.of(
                            ofReader(
                                    Kind.DELETED_UNREAD,
                                    Message.of(
                                            "Kafka deleted %s that %s had not read", amount, name),
                                    key,
                                    total));
            case SKIPPED ->
                    Optional.of(
                            ofReader(
                                    Kind.SKIPPED,
                                    Message.of("%s skipped %s", name, amount),
                                    key,
                                    total));
            case READ_TWICE ->
                    Optional.of(
                                    ofReader(
                                            Kind.READ_TWICE,
                                            Message.of("%s read %s again", name, amount),
                                            key,
                                            total))
                            .map(it ->
                                    hasCause
                                            ? it.explained(
                                                    "",
                                                    Message.of(
                                                            "%s lost its session before it had"
                                                                    + " committed them.",
                                                            total.by()))
                                            : it);
            case READ_ABORTED ->
                    Optional.of(
                            readAborted(
                                    ofReader(
                                            Kind.READ_ABORTED,
                                            Message.of(
                                                    "%s has read %s of an aborted transaction",
                                                    name, amount),
                                            key,
                                            total),
                                    name));
            case ACKNOWLEDGED, LOST, ABORTED, STORED_LATE, READ_LATE -> Optional.empty();
        };
    }

    /// Whether the topic may have offsets without a record, from compaction or from markers that
    /// the snapshot no longer keeps.
    private boolean hasUnknownGaps(String topic) {
        return Stream.ofNullable(now.topic(topic))
                .flatMap(each -> each.partitions().stream())
                .flatMap(each -> each.logs().stream())
                .anyMatch(log ->
                        log.compactedTo() > 0
                                || log.transactions().size()
                                        >= SnapshotLimits.LOG_TRANSACTIONS_MAX);
    }

    /// The trouble of a producer's failed records. Empty if the way is unknown: a producer that is
    /// closed or aborts drops records on purpose.
    private Optional<Trouble> gaveUp(String producer, Message amount, Total total) {
        if (total.way() == RecordTotals.Way.UNKNOWN) {
            return Optional.empty();
        }
        Trouble found =
                Trouble.of(
                        Kind.GAVE_UP,
                        Message.of("%s gave up on %s", producer, amount),
                        Stream.of(new Subject.OfClient(producer)));
        return Optional.of(explained(found.happened(total.atMs()), total));
    }

    private Trouble ofReader(Kind kind, Message harm, RecordTotals.Key key, Total total) {
        GroupView group = now.group(key.name());
        Stream<Subject> readers =
                group == null
                        ? Stream.of(new Subject.OfClient(key.name()))
                        : ReadTroubles.withMembers(group);
        Stream<Subject> topic =
                key.topic().isEmpty()
                        ? Stream.empty()
                        : Stream.of(new Subject.OfTopic(key.topic()));
        return explained(
                Trouble.of(kind, harm, Stream.concat(readers, topic)).happened(total.atMs()),
                total);
    }

    private Trouble storedAgain(RecordTotals.Key key, long records, Total total) {
        Library library = Library.of(now, key.name());
        Trouble found =
                Trouble.of(
                                Kind.STORED_TWICE,
                                Message.of(
                                        "%s has stored %s {duplicate|duplicates} in %s",
                                        key.name(), records, key.topic()),
                                Stream.of(
                                        new Subject.OfClient(key.name()),
                                        new Subject.OfTopic(key.topic())))
                        .happened(total.atMs());
        return past(found, Message.of("no acknowledgement came"))
                .explained(
                        library.spell("enable.idempotence"),
                        Message.of(
                                "Its records were stored, but it did not hear that in time, and"
                                        + " sent them again."))
                .advising(Advice.IDEMPOTENCE);
    }

    private static Trouble explained(Trouble found, Total total) {
        String by = total.by();
        Message again = Message.of("The next reader begins at the committed offset.");
        return switch (total.way()) {
            case UNKNOWN -> found;
            case REFUSED ->
                    past(found, Message.of("a broker refused them with %s", by))
                            .explained("", Message.of("The leader answered %s.", by));
            case UNANSWERED ->
                    past(found, Message.of("no acknowledgement came"))
                            .explained(
                                    "",
                                    Message.of("They may be stored: the producer does not know."));
            case TOO_OLD ->
                    past(found, Message.of("they were too old"))
                            .explained(
                                    "retention.ms",
                                    Message.of(
                                            "Kafka deletes records after retention.ms, whether they"
                                                    + " were read or not."));
            case TOO_MANY ->
                    past(found, Message.of("the log was too large"))
                            .explained(
                                    "retention.bytes",
                                    Message.of(
                                            "Kafka deletes records beyond retention.bytes, whether"
                                                    + " they were read or not."));
            case DELETED_ON_REQUEST -> past(found, Message.of("an administrator asked for that"));
            case RESET -> past(found, Message.of("its offsets were reset"));
            case COMMITTED_FIRST ->
                    past(
                                    found,
                                    Message.of(
                                            "%s had committed them, and ended before it processed"
                                                    + " them",
                                            by))
                            .explained("", again);
            case NOT_COMMITTED ->
                    past(found, Message.of("%s had not committed them", by)).explained("", again);
            case CRASHED ->
                    past(found, Message.of("%s crashed before it had committed them", by))
                            .explained("", again);
            case NEVER_COMMITS ->
                    past(found, Message.of("%s never committed them", by)).explained("", again);
            case STORED_TWICE ->
                    past(found, Message.of("the log has them twice"))
                            .explained(
                                    "enable.idempotence",
                                    Message.of("Their producer sent them again."));
        };
    }

    private static Trouble past(Trouble found, Message cause) {
        return found.because(Cause.of(Cause.Kind.PAST, cause, "", found.sinceMs()), List.of());
    }

    private Trouble readAborted(Trouble found, String reader) {
        List<String> spared = spared(reader);
        boolean hasChanged =
                now.usage().clients().values().stream()
                        .anyMatch(each ->
                                (each.group().equals(reader) || each.name().equals(reader))
                                        && each.isReadCommitted());
        Trouble caused =
                past(
                        found,
                        Message.of(
                                hasChanged
                                        ? "it read with read_uncommitted"
                                        : "it reads with read_uncommitted"));
        return spared.isEmpty()
                ? caused.explained("isolation.level", Message.EMPTY).advising(Advice.READ_COMMITTED)
                : caused.explained(
                        "isolation.level",
                        Message.of(
                                "%s did not, because {2$it reads|they read} with read_committed.",
                                NameLists.of(spared), spared.size()));
    }

    /// The other readers of topics with aborted records that have read no aborted record, because
    /// they use `read_committed`.
    private List<String> spared(String reader) {
        RecordTotals totals = now.diagnostics().totals();
        Set<String> topics =
                totals.all().keySet().stream()
                        .filter(key -> key.kind() == RecordTotals.Kind.ABORTED)
                        .map(RecordTotals.Key::topic)
                        .collect(Collectors.toSet());
        return now.usage().clients().values().stream()
                .filter(each -> each.isInApp() && each.isReadCommitted() && !each.hasLeft())
                .filter(each ->
                        each.readings().keySet().stream()
                                .anyMatch(id -> topics.contains(id.topic())))
                .map(each -> each.group().isEmpty() ? each.name() : each.group())
                .distinct()
                .filter(name ->
                        !name.equals(reader)
                                && totals.of(RecordTotals.Kind.READ_ABORTED, name) == 0)
                .toList();
    }
}
