package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Usage.Loss;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.model.projection.wait.Wait;
import dev.vitrine.model.projection.wait.Waits;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds acknowledged records that are missing from the leader's log, and producers that still
/// write to a former leader.
///
/// @param standing the ongoing troubles, whose causes have not ended
record LossTroubles(Snapshot now, Waits waits, List<Trouble> standing) {
    /// A producer still writes if its last request is younger than this.
    private static final long WRITING_MS = 5_000;

    Stream<Trouble> find() {
        // With acks=all a former leader acknowledges nothing. Those records are stuck instead.
        List<Trouble> astray =
                now.clients().stream()
                        .filter(each -> each.isHere() && !each.waitsForReplicas())
                        .flatMap(this::astray)
                        .toList();
        List<Trouble> goingOn = Stream.concat(astray.stream(), standing.stream()).toList();
        return Stream.concat(
                astray.stream(),
                now.usage().losses().stream()
                        .filter(each -> each.records() > 0)
                        .sorted(Comparator.comparingLong(Loss::atMs))
                        .collect(
                                Collectors.groupingBy(
                                        each -> List.of(each.client(), each.way()),
                                        LinkedHashMap::new,
                                        Collectors.toList()))
                        .values()
                        .stream()
                        .map(alike -> lost(alike, goingOn)));
    }

    private static Subject about(Loss loss) {
        return new Subject.OfPartition(loss.id().topic(), loss.id().partition());
    }

    private Trouble lost(List<Loss> alike, List<Trouble> goingOn) {
        Loss last = alike.getLast();
        long records = alike.stream().mapToLong(Loss::records).sum();
        long all =
                now.usage().losses().stream()
                        .filter(each -> each.client().equals(last.client()))
                        .mapToLong(Loss::records)
                        .sum();
        Subject client = new Subject.OfClient(last.client());
        // A program from outside may have missed the answer, and sent the records again.
        Message harm =
                Message.of(
                        last.isInApp()
                                ? "%s lost %s that a leader had acknowledged"
                                : "The log has lost %2$s that a broker had acknowledged to %1$s",
                        last.client(),
                        Trouble.amount(records));
        Trouble found =
                Trouble.of(
                                Kind.RECORDS_LOST,
                                harm,
                                Stream.concat(
                                        Stream.of(client), alike.stream().map(LossTroubles::about)))
                        .counting(records)
                        .happened(last.atMs());
        Cause cause = last.cause();
        Trouble explained =
                cause == null
                        ? explained(found, last)
                        : byFormerLeader(found.becauseOfEarlier(cause, goingOn), last);
        return all == records ? explained : CountedTroubles.withTotal(explained, all);
    }

    private Trouble byFormerLeader(Trouble found, Loss loss) {
        return withAcks(
                found.explained(
                        "",
                        Message.of(
                                "Broker %s took over, and the former leader did not know that.",
                                loss.node())),
                loss);
    }

    private Trouble explained(Trouble found, Loss loss) {
        PartitionView partition = now.partition(loss.id());
        boolean isAlone = partition != null && partition.replicas().size() == 1;
        Message text =
                switch (loss.way()) {
                    case POWER ->
                            Message.of(
                                    "broker %s lost its power before it had flushed them",
                                    loss.node());
                    case POWER_OF_ALL ->
                            Message.of(
                                    "all replicas lost their power before they had flushed them");
                    case WIPE -> Message.of("the disk of broker %s was wiped", loss.node());
                    case DAMAGE ->
                            Message.of("they were damaged on the disk of broker %s", loss.node());
                    case UNCLEAN_ELECTION ->
                            Message.of(
                                    "an unclean election chose broker %s, which did not have them",
                                    loss.node());
                    case NOT_COPIED ->
                            Message.of(
                                    "broker %s took over before it had copied them", loss.node());
                };
        Trouble caused =
                found.because(
                        Cause.of(
                                Cause.Kind.PAST,
                                text,
                                "",
                                loss.atMs(),
                                new Subject.OfNode(loss.node())),
                        List.of());
        if (isAlone) {
            return caused.explained(
                    Trouble.REPLICATION_FACTOR,
                    Message.of(
                            "The partition has only one replica, so no other broker had a copy."));
        }
        return switch (loss.way()) {
            case POWER_OF_ALL ->
                    caused.explained(
                            "flush.messages",
                            Message.of(
                                    "Kafka acknowledges a record before it is on a disk. It trusts"
                                            + " that not all replicas fail at once."));
            case POWER, WIPE, DAMAGE ->
                    caused.explained(
                            "",
                            Message.of(
                                    "It leads now, and the followers keep only what the leader"
                                            + " has."));
            case UNCLEAN_ELECTION ->
                    caused.explained(
                            "unclean.leader.election.enable",
                            Message.of("No running replica was sure to have all records."));
            case NOT_COPIED -> withAcks(caused, loss);
        };
    }

    private Trouble withAcks(Trouble found, Loss loss) {
        return loss.acks().equals("1")
                ? found.explained(
                                "acks",
                                AccountLine.sentences(
                                        found.step(),
                                        Message.of(
                                                "With acks=1 a broker answers before any other has"
                                                        + " a copy.")))
                        .advising(Advice.ACKS_ALL)
                : found;
    }

    private Stream<Trouble> astray(ClientView client) {
        ClientActivity activity = now.usage().clients().get(client.name());
        if (activity == null || now.atMs() - activity.producedAtMs() >= WRITING_MS) {
            return Stream.empty();
        }
        Function<PartitionView, Integer> target =
                each -> waits.producers().believedLeader(client, each.id());
        return waits.producers().written(client).stream()
                .filter(each -> now.isFormerLeader(target.apply(each), each))
                .filter(each ->
                        waits.nodes()
                                .blocked(
                                        NumberedName.endOf(client.name()),
                                        target.apply(each),
                                        RequestApi.PRODUCE)
                                .isEmpty())
                .collect(Collectors.groupingBy(target, TreeMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .map(each -> astray(client, each.getKey(), each.getValue()));
    }

    private Trouble astray(ClientView client, int node, List<PartitionView> partitions) {
        List<Wait> reasons =
                Stream.concat(
                                waits.nodes().noControllerFor(node).stream(),
                                waits.nodes().slowed(node).stream())
                        .toList();
        Affected them = new Affected(partitions, Causes.in(now, reasons).orElse(null), reasons);
        boolean isAcksOne = client.acks().equals("1");
        return them.trouble(
                        Kind.WRITES_TO_FORMER_LEADER,
                        Message.of(
                                "%s still writes to broker %s, which no longer leads %s",
                                client.name(), node, them.names(now)),
                        new Subject.OfClient(client.name()),
                        new Subject.OfNode(node))
                .explained(
                        isAcksOne ? "acks" : "",
                        Message.of(
                                isAcksOne
                                        ? "With acks=1 it acknowledges records that it will delete."
                                        : "It has not heard of the new leader, and will delete"
                                                + " these records."));
    }
}
