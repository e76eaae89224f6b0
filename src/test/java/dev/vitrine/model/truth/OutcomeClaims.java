package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Checks the outcome of the last action. It keeps what the witness knew when that action began.
///
/// A look does not say whether a read came just before or just after an event. So most counts are
/// upper limits, and [Situations] has scripts with exact numbers.
final class OutcomeClaims {
    private static final String KIND = "outcome";

    private static final String RECORDS = "(?:up to )?# records?";

    private final Map<String, Long> starts = new HashMap<>();
    private final Map<String, Event.ProducerProgressed> producers = new HashMap<>();

    /// By keys such as `orders-0 7`.
    private final Set<String> aborted = new HashSet<>();

    private final Map<String, Long> lost = new HashMap<>();
    private Map<String, Long> startsBefore = Map.of();
    private Map<String, Event.ProducerProgressed> producersBefore = Map.of();
    private Set<String> readBefore = Set.of();
    private long readTwiceBefore;
    private long beganMs;

    void take(Event event, RawHistory history) {
        switch (event) {
            case Event.ActionBegan e -> {
                beganMs = e.atMs();
                startsBefore = new HashMap<>(starts);
                producersBefore = new HashMap<>(producers);
                readBefore = new HashSet<>(history.reads.keySet());
                readTwiceBefore = history.score.readTwice();
                lost.clear();
            }
            case Event.LogStartMoved e ->
                    starts.merge(e.topic() + "-" + e.partition(), e.logStartOffset(), Math::max);
            case Event.ProducerProgressed e -> producers.put(e.client(), e);
            case Event.RecordsLost e ->
                    lost.merge(e.client(), e.lastOffset() - e.baseOffset() + 1, Long::sum);
            case Event.LogTransactionChanged e when e.transaction().isAborted() ->
                    LongStream.range(e.transaction().firstOffset(), e.transaction().markerOffset())
                            .forEach(offset ->
                                    aborted.add(e.topic() + "-" + e.partition() + " " + offset));
            default -> {}
        }
    }

    /// The statements of all effects, also of those that the sentence leaves out.
    static Stream<Statement> statements(Snapshot now) {
        return ActionOutcome.of(now).stream()
                .flatMap(outcome ->
                        outcome.effects().stream()
                                .flatMap(effect -> {
                                    String text = outcome.text(effect, now).toString();
                                    // "After …" is a statement of its own.
                                    int rest =
                                            text.startsWith("After ") ? text.indexOf(", ") + 2 : 0;
                                    return Stream.of(
                                                    text.substring(rest),
                                                    text.substring(0, Math.max(0, rest - 2)),
                                                    outcome.more(effect, now).toString())
                                            .filter(each -> !each.isEmpty())
                                            .map(each ->
                                                    new Statement(KIND, each, effect.subjects()));
                                }));
    }

    static void addTo(Claims claims) {
        ofProducers(claims);
        ofGroups(claims);
        ofPurposes(claims);
        claims.add(
                KIND,
                "After (?:broker )?@ was (killed|stopped|started|paused|resumed)",
                (it, truth) ->
                        truth.history.count(
                                                it.word(1) + " (" + it.word(2) + "|asked to stop)",
                                                truth.history.outcome.beganMs - Judge.LOOK_MS)
                                        > 0
                                || truth.history.has(
                                        "did "
                                                + it.word(2).replaceFirst("d$", "Client ")
                                                + it.word(1)));
        claims.add(
                KIND,
                "After the (?:fault began|repair)",
                (_, truth) ->
                        truth.history.count(
                                        "fault .*", truth.history.outcome.beganMs - Judge.LOOK_MS)
                                > 0);
        claims.add(KIND, "After the reset", (_, truth) -> truth.history.has("did setOffsets .*"));
        claims.add(
                KIND,
                "After your (?:change|last action)",
                (_, truth) -> truth.history.has("did .*"));
    }

    private static long before(
            Witness truth, String producer, ToLongFunction<Event.ProducerProgressed> count) {
        return Stream.ofNullable(truth.history.outcome.producersBefore.get(producer))
                .mapToLong(count)
                .sum();
    }

    private static void ofProducers(Claims claims) {
        claims.add(
                KIND,
                "@ lost # records? that a leader had acknowledged",
                (it, truth) ->
                        it.number(2) <= truth.missing(it.word(1))
                                && it.number(2)
                                        <= truth.history.outcome.lost.getOrDefault(it.word(1), 0L));
        claims.add(
                KIND,
                "@ gave up on # records?",
                (it, truth) ->
                        it.number(2)
                                == truth.produced(it.word(1)).failed()
                                        - before(
                                                truth,
                                                it.word(1),
                                                Event.ProducerProgressed::failed));
        claims.add(
                KIND,
                "@ is stuck with # records?",
                (it, truth) -> it.number(2) <= truth.sent.pending(it.word(1)).size());
        claims.add(
                KIND,
                "@ cannot store # records?, because the leader answers @",
                (it, truth) ->
                        it.number(2) <= truth.sent.pending(it.word(1)).size()
                                && truth.lately(it.word(1) + " got " + it.word(3)));
        claims.add(
                KIND,
                "@ could at last store # records?",
                (it, truth) ->
                        it.number(2) <= before(truth, it.word(1), Event.ProducerProgressed::pending)
                                && it.number(2) <= storedSince(truth, it.word(1)));
        claims.add(
                KIND,
                "@ was asked to send, and has stored # records? since then",
                (it, truth) -> it.number(2) <= storedSince(truth, it.word(1)));
    }

    private static long storedSince(Witness truth, String producer) {
        return truth.sent.of(producer).size()
                - before(truth, producer, Event.ProducerProgressed::acknowledged);
    }

    /// The offsets of each partition between two marks that a group had not read before the action.
    private long unread(String group, Map<String, Long> from, Map<String, Long> to) {
        return to.entrySet().stream()
                .mapToLong(each ->
                        LongStream.range(from.getOrDefault(each.getKey(), 0L), each.getValue())
                                .filter(offset ->
                                        !readBefore.contains(
                                                group + " " + each.getKey() + " " + offset))
                                .count())
                .sum();
    }

    /// A consumer without a group reads in the name of the group "".
    private static long readAborted(Witness truth, String reader) {
        String group = truth.history.groups.containsKey(reader) ? reader : "";
        return truth.history.outcome.aborted.stream()
                .filter(each -> truth.history.reads.containsKey(group + " " + each))
                .count();
    }

    private static void ofGroups(Claims claims) {
        claims.add(
                KIND,
                "Kafka deleted " + RECORDS + " that @ had not read",
                (it, truth) -> {
                    OutcomeClaims own = truth.history.outcome;
                    return it.number(1) <= own.unread(it.word(2), own.startsBefore, own.starts);
                });
        claims.add(
                KIND,
                "@ skipped " + RECORDS,
                (it, truth) ->
                        it.number(2)
                                <= truth.history.outcome.unread(
                                        it.word(1),
                                        truth.history.outcome.startsBefore,
                                        truth.history.commits.getOrDefault(it.word(1), Map.of())));
        claims.add(
                KIND,
                "@ read # records? again",
                (it, truth) ->
                        it.number(2)
                                <= truth.history.score.readTwice()
                                        - truth.history.outcome.readTwiceBefore);
        claims.add(
                KIND,
                "the lag of @ (?:grew|fell) to # records?",
                (it, truth) -> truth.hasLag(it.word(1), it.number(2)));
        claims.add(
                KIND,
                "@ has read # records? of an aborted transaction",
                (it, truth) -> it.number(2) <= readAborted(truth, it.word(1)));
        claims.add(
                KIND,
                "(.*) did not, because .* with read_committed",
                (it, truth) ->
                        Stream.of(it.word(1).split(", "))
                                .allMatch(name ->
                                        truth.running().stream()
                                                .anyMatch(each ->
                                                        (each.equals(name)
                                                                        || truth.plan(each)
                                                                                .group()
                                                                                .equals(name))
                                                                && truth.hasSetting(
                                                                        each,
                                                                        "isolation.level",
                                                                        "read_committed"))));
        claims.skip(
                KIND, "A consumer with isolation.level=read_committed .*", "it is a rule of Kafka");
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
