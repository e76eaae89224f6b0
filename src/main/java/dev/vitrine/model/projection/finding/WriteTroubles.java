package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.config.QuotaKey;
import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.PartitionWaits;
import dev.vitrine.model.projection.wait.ThrottleWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds producers that cannot store their records, and throttled clients. Only a producer of the
/// app reports its waiting records.
///
/// @param stuckMs after this time without an acknowledgement, a record is stuck
record WriteTroubles(Snapshot now, Waits waits, long stuckMs) {
    Stream<Trouble> find() {
        return now.clients().stream()
                .filter(each -> each.isHere() || (!each.inApp() && now.usage().mayRun(each.name())))
                .flatMap(client ->
                        Stream.concat(
                                client.inApp()
                                        ? stuck(client)
                                        : client.produces() ? blocked(client) : Stream.empty(),
                                throttled(client)));
    }

    private Stream<Trouble> stuck(ClientView producer) {
        Usage.Refused refusal = RefusalTroubles.fresh(now, producer.name()).orElse(null);
        Map<Optional<Cause>, List<PendingRecords>> byCause = new LinkedHashMap<>();
        boolean isAnyLate = false;
        for (PendingRecords pile : producer.delivery().piles()) {
            boolean isLate = now.atMs() - pile.dueAtMs() >= stuckMs;
            isAnyLate |= isLate;
            Optional<Cause> cause = Causes.in(now, reasons(producer, pile));
            if (isLate || cause.isPresent()) {
                byCause.computeIfAbsent(cause, _ -> new ArrayList<>()).add(pile);
            }
        }
        if (!isAnyLate && refusal == null) {
            return Stream.empty();
        }
        return byCause.entrySet().stream()
                .filter(each ->
                        refusal != null
                                || each.getValue().stream()
                                        .anyMatch(pile -> now.atMs() - pile.dueAtMs() >= stuckMs))
                .map(each -> stuck(producer, each.getValue(), each.getKey().orElse(null), refusal));
    }

    private List<Wait> reasons(ClientView producer, PendingRecords pile) {
        List<Wait> reasons =
                waits.producers()
                        .ofRecords(producer, now.partition(pile.topic(), pile.partition()));
        return reasons.isEmpty() && now.atMs() - pile.dueAtMs() >= stuckMs
                ? waits.producers().slow(producer)
                : reasons;
    }

    private Trouble stuck(
            ClientView producer,
            List<PendingRecords> piles,
            @Nullable Cause cause,
            Usage.@Nullable Refused refusal) {
        long records = piles.stream().mapToLong(PendingRecords::records).sum();
        List<PartitionView> partitions =
                piles.stream()
                        .flatMap(each ->
                                Stream.ofNullable(now.partition(each.topic(), each.partition())))
                        .toList();
        List<Wait> reasons = reasons(producer, piles.getFirst());
        List<Wait> tree = PartitionWaits.named(partitions.stream().limit(1).toList(), reasons);
        Stream<Subject> about =
                Stream.concat(
                        Stream.of(new Subject.OfClient(producer.name())),
                        partitions.stream().map(PartitionWaits::subject));
        if (refusal != null
                && partitions.stream().anyMatch(each -> each.leader() == refusal.node())) {
            return Trouble.of(
                            Kind.REFUSED,
                            Message.of(
                                    "%s cannot store %s", producer.name(), Trouble.amount(records)),
                            about)
                    .counting(records)
                    .because(cause == null ? RefusalTroubles.cause(now, refusal) : cause, tree)
                    .explained(
                            "",
                            cause != null
                                            && refusal.error().startsWith("NOT_ENOUGH_REPLICAS")
                                            && reasons.getFirst() instanceof Wait.State first
                                            && !first.setting().isEmpty()
                                    ? Message.of(
                                            "The leader answers %s: %s.",
                                            refusal.error(), first.text())
                                    : Message.of("The leader answers %s.", refusal.error()));
        }
        boolean isLed = partitions.stream().allMatch(each -> waits.nodes().works(each.leader()));
        Trouble found =
                Trouble.of(
                                cause != null && cause.kind() == Cause.Kind.QUOTA
                                        ? Kind.THROTTLED
                                        : Kind.STUCK,
                                Message.of(
                                        "%s of %s {3$is|are} stuck",
                                        Trouble.amount(records), producer.name(), records),
                                about)
                        .counting(records)
                        .because(cause, tree)
                        .explained("", isLed ? Affected.step(reasons, cause) : Message.EMPTY);
        return cause == null ? found.since(piles.getFirst().dueAtMs() + stuckMs) : found;
    }

    private Stream<Trouble> blocked(ClientView producer) {
        Subject about = new Subject.OfClient(producer.name());
        List<PartitionView> written = waits.producers().written(producer);
        Stream<Affected> all =
                Affected.of(now, written.stream(), waits.producers().ofRecords(producer));
        if (written.isEmpty()) {
            List<Wait> reasons = waits.producers().ofRecords(producer, null);
            all = Stream.of(new Affected(written, Causes.in(now, reasons).orElse(null), reasons));
        }
        return all.filter(them -> them.cause() != null && them.cause().kind() != Cause.Kind.QUOTA)
                .map(them ->
                        isOnlyUnanswered(producer, them)
                                ? unanswered(producer, them)
                                : them.trouble(
                                                Kind.CANNOT_WRITE,
                                                written.isEmpty()
                                                        ? Message.of(
                                                                "%s cannot store records",
                                                                producer.name())
                                                        : Message.of(
                                                                "%s cannot store records in %s",
                                                                producer.name(), them.names(now)),
                                                about)
                                        .explained(
                                                "", Affected.step(them.reasons(), them.cause())));
    }

    /// Whether the producer's requests reach leaders that store the records, so that only the
    /// acknowledgements are missing.
    private boolean isOnlyUnanswered(ClientView producer, Affected them) {
        return !them.partitions().isEmpty()
                && waits.producers().ofRecords(producer, null).isEmpty()
                && them.partitions().stream()
                        .allMatch(each ->
                                waits.nodes().works(each.leader())
                                        && List.of(-1, each.leader())
                                                .contains(
                                                        waits.producers()
                                                                .believedLeader(
                                                                        producer, each.id()))
                                        && !waits.nodes()
                                                .stopsRequests(
                                                        NumberedName.endOf(producer.name()),
                                                        each.leader(),
                                                        RequestApi.PRODUCE)
                                        && (!producer.waitsForReplicas()
                                                || each.isr().size()
                                                        >= SettingsFold.minInSyncOf(now, each)));
    }

    private Trouble unanswered(ClientView producer, Affected them) {
        return them.trouble(
                        Kind.CANNOT_WRITE,
                        Message.of(
                                "%s gets no acknowledgement for records in %s",
                                producer.name(), them.names(now)),
                        new Subject.OfClient(producer.name()))
                .explained("", Message.of("They may be stored: the producer does not know."));
    }

    private Stream<Trouble> throttled(ClientView client) {
        return Stream.of(QuotaKey.PRODUCER_BYTE_RATE, QuotaKey.CONSUMER_BYTE_RATE)
                .map(key -> new ThrottleWaits(now).of(client.name(), key))
                .filter(reasons -> !reasons.isEmpty())
                .limit(1)
                .map(reasons ->
                        Trouble.of(
                                        Kind.THROTTLED,
                                        Message.of("A broker slows down %s", client.name()),
                                        Stream.of(new Subject.OfClient(client.name())))
                                .because(Causes.in(now, reasons).orElse(null), reasons)
                                .explained(
                                        "",
                                        Message.of(
                                                "The client pauses after a request, and gets no"
                                                        + " error.")));
    }
}
