package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.HashMap;
import java.util.Map;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/// Checks what the last action has achieved, and what is left of a trouble. It keeps what the
/// witness knew when that action began.
///
/// A look does not say whether a read came just before or just after an event. So most counts are
/// upper limits, and [Situations] has scripts with exact numbers.
final class OutcomeClaims {
    private static final String KIND = "outcome";

    private final Map<String, Event.ProducerProgressed> producers = new HashMap<>();
    private final Map<String, Long> pendingMost = new HashMap<>();
    private Map<String, Event.ProducerProgressed> producersBefore = Map.of();

    void take(Event event) {
        switch (event) {
            case Event.ActionBegan _ -> producersBefore = new HashMap<>(producers);
            case Event.ProducerProgressed e -> {
                producers.put(e.client(), e);
                pendingMost.merge(e.client(), e.pending(), Math::max);
            }
            default -> {}
        }
    }

    /// The statements of the outcomes, also of one that the sentence leaves out.
    static Stream<Statement> statements(Snapshot now) {
        return Stream.concat(ActionOutcome.of(now).stream(), ActionOutcome.ofAction(now).stream())
                .flatMap(outcome ->
                        Stream.of(outcome.text(), outcome.more())
                                .filter(each -> !each.isEmpty())
                                .map(each -> new Statement(KIND, each, outcome.subjects())));
    }

    static void addTo(Claims claims) {
        ofRecoveries(claims);
        ofPurposes(claims);
    }

    private static long before(
            Witness truth, String producer, ToLongFunction<Event.ProducerProgressed> count) {
        return Stream.ofNullable(truth.history.outcome.producersBefore.get(producer))
                .mapToLong(count)
                .sum();
    }

    private static void ofRecoveries(Claims claims) {
        claims.add(
                KIND,
                "@ has now stored the # records? that (?:was|were) stuck",
                (it, truth) ->
                        it.number(2)
                                        <= truth.history.outcome.pendingMost.getOrDefault(
                                                it.word(1), 0L)
                                && it.number(2) <= truth.sent.of(it.word(1)).size());
        claims.add(
                KIND,
                "None was lost",
                (it, truth) ->
                        truth.sent.missing(each -> each.id().producer().equals(it.client())) == 0);
        claims.add(
                KIND,
                "@ has caught up: .*",
                (it, truth) ->
                        truth.history.positions.keySet().stream()
                                .anyMatch(each ->
                                        each.startsWith(
                                                TroubleClaims.groupOf(it.word(1), truth) + " ")));
        claims.add(
                KIND,
                "It has missed none, and read none twice",
                (it, truth) ->
                        it.statement().about().getFirst() instanceof Subject.OfClient
                                || TroubleClaims.readAgain(it.group(), truth) == 0);
        claims.add(
                KIND,
                "@ was asked to send, and has stored # records? since then",
                (it, truth) -> it.number(2) <= storedSince(truth, it.word(1)));
    }

    private static long storedSince(Witness truth, String producer) {
        return truth.sent.of(producer).size()
                - before(truth, producer, Event.ProducerProgressed::acknowledged);
    }

    private static void ofPurposes(Claims claims) {
        claims.add(
                KIND,
                "Broker # runs again. Brokers? (.*) (?:is|are) still down",
                (it, truth) ->
                        truth.works(it.number(1))
                                && it.numbers(2).stream()
                                        .allMatch(node -> truth.is(node, NodeStatus.State.DOWN)));
        claims.add(
                "outcome",
                "@ has its partitions again without a rebalance, .*",
                (it, truth) ->
                        truth.plan(it.word(1)).settings().containsKey("group.instance.id")
                                && !truth.isRebalancing(it.group()));
        claims.add(
                KIND,
                "@ runs again(?:, now with (?:acks=(\\w+))?.*)?",
                (it, truth) ->
                        truth.running().contains(it.word(1))
                                && (it.word(2) == null
                                        || truth.plan(it.word(1)).acks().equals(it.word(2))));
        claims.add(
                KIND,
                "The topic @ now has (.*)",
                (it, truth) ->
                        Stream.of(it.word(2).split(", "))
                                .map(each -> each.split("=", 2))
                                .allMatch(each ->
                                        each[1].equals(
                                                truth.history.setting(it.word(1), each[0]))));
        claims.add(
                KIND,
                "(\\S+) was changed. A broker must restart .*",
                (it, truth) -> truth.history.has("did configure .*" + it.word(1) + ".*"));
        claims.add(
                KIND,
                "The offsets of the group @ were reset",
                (it, truth) -> truth.history.has("did setOffsets group " + it.word(1) + " .*"));
        claims.add(
                KIND,
                "Each partition of @ now has # replicas?",
                (it, truth) ->
                        truth.partitionsOf(it.word(1))
                                .allMatch(id ->
                                        truth.partition(id).replicas().size() == it.number(2)));
        claims.add(
                KIND,
                "Broker # now has # replicas, .*",
                (it, truth) ->
                        truth.nodes().contains(it.number(1))
                                && truth.history.partitions.values().stream()
                                                .filter(each ->
                                                        each.replicas().contains(it.number(1)))
                                                .count()
                                        == it.number(2));
    }
}
