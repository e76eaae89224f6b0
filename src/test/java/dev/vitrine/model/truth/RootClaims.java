package dev.vitrine.model.truth;

import static dev.vitrine.cluster.live.NodeStatus.State.DOWN;
import static dev.vitrine.cluster.live.NodeStatus.State.PAUSED;

import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// When the cause that a trouble names is so.
final class RootClaims {
    static final String KIND = "root";

    private static final String NODES = "(?:broker|controller|node)s? ([\\d, and]+) (?:is|are) ";

    private RootClaims() {}

    static void addTo(Claims claims) {
        ofStates(claims);
        ofPast(claims);
        ofEnded(claims);
        claims.add(
                KIND,
                ".*",
                (it, truth) ->
                        truth.faults.stream()
                                        .map(RootClaims::words)
                                        .anyMatch(each -> each.text().toString().equals(it.word(0)))
                                || truth.history.earlierFaults.stream()
                                        .map(RootClaims::words)
                                        .anyMatch(
                                                each -> each.past().toString().equals(it.word(0))));
    }

    private static FaultCause words(Fault fault) {
        return fault.asCause(node -> Message.of("broker %s", node));
    }

    /// A harm keeps a cause that has ended.
    private static void ofEnded(Claims claims) {
        String nodes = NODES.replace("is|are", "was|were");
        claims.add(
                KIND,
                nodes + "down",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(node ->
                                        truth.history.has(node + " (killed|stopped|failed)")));
        claims.add(
                KIND,
                nodes + "paused",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(node -> truth.history.has(node + " paused")));
        claims.add(
                KIND,
                nodes + "cut off",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(node ->
                                        truth.history.earlierFaults.stream()
                                                .anyMatch(each ->
                                                        each instanceof Fault.Cut cut
                                                                && List.of(cut.from(), cut.to())
                                                                        .contains(
                                                                                LinkEnd.of(
                                                                                        node)))));
        claims.add(
                KIND,
                "@ was paused",
                (it, truth) -> truth.history.has("did pauseClient " + it.word(1)));
        claims.add(
                KIND,
                "@ (?:was gone|had crashed|had failed)",
                (it, truth) -> truth.history.has(it.word(1) + " (killed|stopped|failed)"));
        claims.add(
                KIND,
                "@ held up a rebalance",
                (it, truth) -> truth.history.has(it.word(1) + " joined .*"));
        claims.add(
                KIND,
                "the transaction of @ was still open",
                (it, truth) -> truth.history.transactions.containsKey(it.word(1)));
        claims.add(
                KIND,
                "no member had heard of the new partitions of @",
                (it, truth) -> truth.history.has(it.word(1) + "-\\d+ added"));
        claims.add(
                KIND,
                "the clock of broker # was set back",
                (it, truth) ->
                        truth.history.count("fault the clock of broker " + it.word(1) + " .*", 0)
                                > 1);
        claims.add(
                KIND,
                "a batch of @ was damaged on the disk of broker #",
                (it, truth) ->
                        truth.history.has(
                                "fault the newest batch of "
                                        + it.word(1)
                                        + " is damaged on the disk of broker "
                                        + it.word(2)));
    }

    private static void ofStates(Claims claims) {
        claims.add(
                KIND,
                NODES + "down",
                (it, truth) -> it.numbers(1).stream().allMatch(node -> truth.is(node, DOWN)));
        claims.add(
                KIND,
                NODES + "paused",
                (it, truth) -> it.numbers(1).stream().allMatch(node -> truth.is(node, PAUSED)));
        claims.add(
                KIND,
                NODES + "cut off",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(node ->
                                        truth.nodes().contains(node) && truth.isCutOff(node)));
        claims.add(KIND, "@ is paused", (it, truth) -> truth.isPaused(it.word(1)));
        claims.add(
                KIND,
                "@ is gone",
                (it, truth) ->
                        truth.hasOrphan(it.word(1)) || !truth.running().contains(it.word(1)));
        claims.add(
                KIND,
                "@ (has crashed|has failed)",
                (it, truth) ->
                        !truth.running().contains(it.word(1))
                                && truth.history.has(
                                        it.word(1)
                                                + (it.word(2).equals("has crashed")
                                                        ? " killed"
                                                        : " failed")));
        claims.add(
                KIND, "@ was stopped", (it, truth) -> truth.history.has(it.word(1) + " stopped"));
        claims.add(
                KIND,
                "most records ha(?:ve|d) the (?:same key|key “@”)",
                (it, truth) ->
                        truth.history.started.stream()
                                .map(truth.sent::of)
                                .anyMatch(sent ->
                                        sent.stream()
                                                .anyMatch(each ->
                                                        each.key() != null
                                                                && (it.word(1) == null
                                                                        || it.word(1)
                                                                                .equals(each.key()))
                                                                && 3L
                                                                                * sent.stream()
                                                                                        .filter(
                                                                                                other ->
                                                                                                        each.key()
                                                                                                                .equals(
                                                                                                                        other
                                                                                                                                .key()))
                                                                                        .count()
                                                                        > sent.size())));
        claims.add(
                KIND,
                "@ has started with the same transactional.id, @",
                (it, truth) ->
                        truth.history.has(
                                "did startProducer name "
                                        + it.word(1)
                                        + " .*transactional.?[iI]d "
                                        + it.word(2)
                                        + ".*"));
        claims.add(
                KIND,
                "its transaction took longer than .*",
                (it, truth) ->
                        truth.history.has(
                                it.client() + " got (PRODUCER_FENCED|INVALID_PRODUCER_EPOCH)"));
        claims.add(
                KIND,
                "@ holds up a rebalance",
                (it, truth) ->
                        truth.isRebalancing(it.group()) && truth.running().contains(it.word(1)));
        claims.add(
                KIND,
                "(.*) need(?:s|ed)? # ms for each record",
                (it, truth) ->
                        Stream.of(it.word(1).split(", | and "))
                                .filter(name -> !name.endsWith(" more"))
                                .allMatch(name ->
                                        truth.history.has(
                                                "did startConsumer name "
                                                        + name
                                                        + " .*processingMs "
                                                        + it.word(2)
                                                        + "\\b.*")));
        claims.add(
                KIND,
                "@ never commit(?:s|ted them)",
                (it, truth) ->
                        truth.history.has(
                                "did startConsumer name " + it.word(1) + " .*commit never.*"));
        claims.add(
                KIND,
                "the transaction of @ is still open",
                (it, truth) ->
                        truth.history.transactions.get(it.word(1)) == TransactionState.ONGOING);
        claims.add(
                KIND,
                "no member has asked for metadata since partitions were added to @",
                (it, truth) ->
                        truth.members(it.group()).stream()
                                .allMatch(each ->
                                        truth.history.count(
                                                        it.partition() + " added",
                                                        truth.nowMs
                                                                - truth.silentMs(
                                                                        each.clientId(),
                                                                        "Metadata"))
                                                > 0));
        claims.add(
                KIND,
                "topic @ does not exist",
                (it, truth) -> truth.partitionsOf(it.word(1)).findAny().isEmpty());
        claims.add(
                KIND,
                "@ has # in-sync replicas?, but acks=all needs min.insync.replicas=#",
                (it, truth) ->
                        truth.partition(it.word(1)).isr().size() == it.number(2)
                                && truth.needs(it.word(1), it.number(3)));
        claims.add(
                KIND,
                "a fault injected this error into @",
                (_, truth) -> truth.history.has("fault .*injected error.*"));
        claims.add(
                KIND,
                "a batch for topic @ is larger than max.message.bytes=#",
                (it, truth) ->
                        it.word(2).equals(truth.history.setting(it.word(1), "max.message.bytes")));
        claims.skip(
                KIND,
                "topic @ has cleanup.policy=compact, .*",
                "RefusalsTest checks the reasons of refusals");
    }

    private static void ofPast(Claims claims) {
        claims.add(
                KIND,
                "its partition.assignment.strategy does not match that of group @",
                (it, truth) ->
                        it.group().equals(it.word(1))
                                && truth.history.has(
                                        it.client() + " got INCONSISTENT_GROUP_PROTOCOL"));
        claims.add(
                KIND,
                "broker # lost its power before .*",
                (it, truth) -> truth.history.troubles.hasLostPower(it.number(1)));
        claims.add(
                KIND,
                "all replicas lost their power .*",
                (it, truth) ->
                        truth.partition(it.partition()).replicas().stream()
                                .allMatch(truth.history.troubles::hasLostPower));
        claims.add(
                KIND,
                "the disk of broker # was wiped",
                (it, truth) ->
                        truth.history.has(
                                "fault the disk of broker " + it.word(1) + " is wiped.*"));
        claims.add(
                KIND,
                "they were damaged on the disk of broker #",
                (it, truth) ->
                        truth.history.has("fault .* damaged on the disk of broker " + it.word(1)));
        claims.add(
                KIND,
                "an unclean election chose broker #, .*",
                (it, truth) -> truth.history.has(it.word(1) + " took \\S+ from outside the ISR"));
        claims.add(
                KIND,
                "broker # took over before .*",
                (it, truth) ->
                        it.statement().partitions().stream()
                                .anyMatch(id ->
                                        truth.history.has(it.word(1) + " took " + id + "( .*)?")));
        claims.add(
                KIND,
                "a broker refused them with @",
                (it, truth) -> truth.history.has(it.client() + " got " + it.word(1)));
        claims.add(
                KIND,
                "no acknowledgement came",
                (it, truth) -> truth.produced(it.client()).failed() > 0 || truth.hadTrouble());
        claims.add(
                KIND,
                "they were too old",
                (it, truth) ->
                        truth.history.setting(it.statement().topic(), "retention.ms") != null);
        claims.add(
                KIND,
                "its offsets were reset",
                (_, truth) -> truth.history.has("did setOffsets .*"));
        claims.add(
                KIND,
                "@ had committed them, and ended .*",
                (it, truth) -> truth.history.has(it.word(1) + " (killed|stopped|failed)"));
        claims.add(
                KIND,
                "@ crashed before .*",
                (it, truth) -> truth.history.has(it.word(1) + " killed"));
        claims.add(
                KIND,
                "@ had not committed them",
                (it, truth) -> truth.consumed(it.word(1)).records() > 0);
        claims.add(KIND, "the log has them twice", (_, truth) -> truth.history.troubledAtMs > 0);
        claims.add(
                KIND,
                "it read with read_uncommitted",
                (_, truth) -> truth.history.has("did startConsumer (?!.*read_committed).*"));
        claims.add(
                KIND,
                "it reads with read_uncommitted",
                (it, truth) ->
                        it.statement().clients().isEmpty()
                                || it.statement().clients().stream()
                                        .anyMatch(each ->
                                                !truth.hasSetting(
                                                        each,
                                                        "isolation.level",
                                                        "read_committed")));
    }
}
