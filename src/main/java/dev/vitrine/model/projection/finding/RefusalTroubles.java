package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Accounts;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.model.projection.snapshot.Usage;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.DeniedWaits;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the clients that a broker refuses.
record RefusalTroubles(Snapshot now, Waits waits) {
    Stream<Trouble> find() {
        return Stream.concat(
                now.usage().refusals().stream().map(this::refused),
                now.rights().denials().entrySet().stream()
                        .map(each -> denied(each.getKey(), each.getValue())));
    }

    /// A recent refusal of the client with a definite error; empty if there is none. A producer
    /// retries within a second, so an ongoing refusal stays recent.
    static Optional<Usage.Refused> fresh(Snapshot now, String client) {
        return now.usage().refusals().stream()
                .filter(each ->
                        each.client().equals(client)
                                && !each.error().isEmpty()
                                && !UnknownOutcome.isUnknownAfter(each.error())
                                && now.atMs() - each.atMs() < RecordTotals.STUCK_MS)
                .findFirst();
    }

    /// The cause of a refusal. Null if the error has several possible causes, and the state does
    /// not show which it was.
    static @Nullable Cause cause(Snapshot now, Usage.Refused refused) {
        return kindOf(refused) == Kind.FENCED
                ? whyFenced(now, refused)
                        .map(text ->
                                Cause.of(
                                        Cause.Kind.SETTING,
                                        text,
                                        "transactional.id",
                                        refused.sinceMs()))
                        .orElse(null)
                : Cause.of(Cause.Kind.SETTING, refused.why(), "", refused.sinceMs());
    }

    private static Kind kindOf(Usage.Refused refused) {
        return switch (refused.error()) {
            case "MESSAGE_TOO_LARGE", "RECORD_LIST_TOO_LARGE" -> Kind.TOO_LARGE;
            case "PRODUCER_FENCED", "INVALID_PRODUCER_EPOCH" -> Kind.FENCED;
            default -> Kind.REFUSED;
        };
    }

    private Trouble refused(Usage.Refused refused) {

        Object client =
                refused.client().isEmpty()
                        ? Message.of("a client without a name")
                        : refused.client();
        boolean isUnknown = UnknownOutcome.isUnknownAfter(refused.error());
        Message harm =
                refused.error().isEmpty()
                        ? Message.of("Broker %s closed a connection of %s", refused.node(), client)
                        : Message.of(
                                isUnknown
                                        ? "Broker %s answered %s with %s"
                                        : "Broker %s refused %s with %s",
                                refused.node(),
                                client,
                                refused.error());
        List<Wait> reasons = reasons(refused);
        Optional<Cause> deeper = Causes.in(now, reasons);
        Message step =
                isUnknown
                        ? Message.of("So the outcome is unknown.")
                        : deeper.isPresent() && refused.error().startsWith("NOT_ENOUGH_REPLICAS")
                                ? Message.of("The reason: %s.", refused.why())
                                : Message.EMPTY;
        Trouble found =
                Trouble.of(
                                kindOf(refused),
                                harm,
                                Stream.concat(
                                        Stream.of(
                                                new Subject.OfClient(refused.client()),
                                                new Subject.OfNode(refused.node())),
                                        usedBy(refused.client())))
                        .explained("", step);
        Cause cause = deeper.isPresent() ? deeper.get() : cause(now, refused);
        return cause != null
                ? found.because(cause, reasons)
                : found.since(refused.sinceMs())
                        .explained(
                                "",
                                AccountLine.sentences(
                                        step, Message.of("The reason: %s.", refused.why())));
    }

    /// Explains why a producer was fenced: by a newer producer with its transactional id, or by a
    /// transaction timeout. The error is the same for both, so this reads the coordinator's state.
    private static Optional<Message> whyFenced(Snapshot now, Usage.Refused refused) {
        Accounts accounts = now.usage().accounts();
        for (TransactionView transaction : now.transactions()) {
            String id = transaction.transactionalId();
            if (accounts.of(refused.client())
                    .filter(its -> its.values("transactional.id").contains(id))
                    .isEmpty()) {
                continue;
            }
            String owner = accounts.owners().getOrDefault(id, refused.client());
            if (!owner.equals(refused.client())) {
                return Optional.of(
                        Message.of("%s has started with the same transactional.id, %s", owner, id));
            }
            for (TransactionView.Step step : transaction.steps().reversed()) {
                if (step.why() instanceof Reason.TransactionTimedOut(long ms)) {
                    return Optional.of(
                            Message.of(
                                    "its transaction took longer than transaction.timeout.ms=%s",
                                    ms));
                }
            }
        }
        return Optional.empty();
    }

    /// The wait reasons behind a refusal. Only injected errors and `NOT_ENOUGH_REPLICAS` errors
    /// have a deeper cause than a setting.
    private List<Wait> reasons(Usage.Refused refused) {
        List<Wait> injected = waits.nodes().failing(refused.client());
        ClientView client = now.client(refused.client());
        return !injected.isEmpty()
                        || client == null
                        || !refused.error().startsWith("NOT_ENOUGH_REPLICAS")
                ? injected
                : waits.producers().written(client).stream()
                        .filter(each ->
                                each.leader() == refused.node()
                                        && each.isr().size() < SettingsFold.minInSyncOf(now, each))
                        .flatMap(each -> waits.partitions().whyOutOfSync(each).stream())
                        .distinct()
                        .toList();
    }

    /// The client's topics and group, which a refusal also concerns.
    private Stream<Subject> usedBy(String client) {
        return Stream.ofNullable(now.usage().clients().get(client))
                .flatMap(its ->
                        Stream.<Subject>concat(
                                its.topics().stream().map(Subject.OfTopic::new),
                                Stream.of(its.group())
                                        .filter(name -> !name.isEmpty())
                                        .map(Subject.OfGroup::new)));
    }

    private Trouble denied(String client, Denial denial) {
        return Trouble.of(
                        Kind.DENIED,
                        Message.of("Broker %s refused %s", denial.node(), client),
                        Stream.of(new Subject.OfClient(client)))
                .because(DeniedWaits.cause(denial), DeniedWaits.causes(now, denial));
    }
}
