package dev.vitrine.model.truth;

import static dev.vitrine.cluster.live.NodeStatus.State.DOWN;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// When the harm of each kind of trouble is so, and its step. [RootClaims] checks the cause.
///
/// A look does not say whether a read came just before or just after an event. So most counts are
/// upper limits, and [Situations] has scripts with exact numbers.
final class TroubleClaims {
    private static final String RECORDS = "(?:up to )?# records?";
    private static final String STEP = "step";

    private final Map<String, Long> starts = new HashMap<>();

    /// By keys such as `orders-0 7`.
    private final Set<String> aborted = new HashSet<>();

    private final Set<Integer> lostPower = new HashSet<>();

    void take(Event event) {
        switch (event) {
            case Event.LogStartMoved e ->
                    starts.merge(e.topic() + "-" + e.partition(), e.logStartOffset(), Math::max);
            case Event.NodeEnded e when e.ending() == Event.Ending.POWER_LOST ->
                    lostPower.add(e.node());
            case Event.LogTransactionChanged e when e.transaction().isAborted() ->
                    LongStream.range(e.transaction().firstOffset(), e.transaction().markerOffset())
                            .forEach(offset ->
                                    aborted.add(e.topic() + "-" + e.partition() + " " + offset));
            default -> {}
        }
    }

    boolean hasLostPower(int node) {
        return lostPower.contains(node);
    }

    static Stream<Statement> statements(Trouble trouble) {
        Cause cause = trouble.cause();
        List<Subject> about = trouble.subjects();
        return Stream.of(
                        Stream.of(
                                new Statement("finding " + trouble.kind(), trouble.harm(), about)),
                        Stream.ofNullable(cause)
                                .map(each -> new Statement(RootClaims.KIND, each.text(), about)),
                        Stream.of(trouble.step().toString().split("(?<=\\.) "))
                                // That is the first of its reasons, which are checked as causes.
                                .filter(each ->
                                        !each.isEmpty() && !each.startsWith("As a result, "))
                                .map(each -> new Statement(STEP, each, about)))
                .flatMap(each -> each);
    }

    static void addTo(Claims claims) {
        ofCluster(claims);
        ofProducers(claims);
        ofReaders(claims);
        ofSteps(claims);
    }

    /// Whether the text names exactly the partitions that it stands at, and each of them is so.
    private static boolean each(
            Claims.Said it, int part, Witness truth, Predicate<Event.PartitionChanged> isSo) {
        List<String> ids = it.statement().partitions();
        Set<String> named = new HashSet<>();
        for (String name : it.word(part).split(", | and ")) {
            List<String> ofTopic = truth.partitionsOf(name).toList();
            named.addAll(ofTopic.isEmpty() ? List.of(name) : ofTopic);
        }
        boolean isSummed = named.removeIf(name -> name.endsWith(" more"));
        return (isSummed ? ids.containsAll(named) : named.equals(Set.copyOf(ids)))
                && ids.stream().map(truth::partition).allMatch(isSo);
    }

    private static void ofCluster(Claims claims) {
        claims.add(
                "finding ALL_DOWN",
                ".*",
                (_, truth) -> truth.nodes().stream().allMatch(each -> truth.is(each, DOWN)));
        claims.add("finding NO_MAJORITY", ".*", (_, truth) -> !truth.hasMajority());
        claims.add(
                "finding LEADER_DOWN",
                "No working broker leads (.*)",
                (it, truth) ->
                        each(it, 1, truth, id -> id.leader() >= 0 && !truth.works(id.leader())));
        claims.add(
                "finding NO_LEADER",
                "Nobody leads (.*)",
                (it, truth) -> each(it, 1, truth, id -> id.leader() < 0));
        claims.add(
                "finding FOLLOWER_DOWN",
                "New records of (.*) (?:have to wait|are acknowledged, but not copied)",
                (it, truth) ->
                        each(
                                it,
                                1,
                                truth,
                                id ->
                                        id.isr().stream()
                                                .anyMatch(node ->
                                                        node != id.leader()
                                                                && !truth.canCopy(node, id))));
        for (String kind : List.of("TOO_FEW_IN_SYNC", "FEWER_IN_SYNC")) {
            claims.add(
                    "finding " + kind,
                    "Only # of # replicas of (.*) (?:is|are) in sync",
                    (it, truth) ->
                            each(
                                    it,
                                    3,
                                    truth,
                                    id ->
                                            id.isr().size() == it.number(1)
                                                    && id.replicas().size() == it.number(2)));
            claims.add(
                    "finding " + kind,
                    "Some replicas of (.*) are not in sync",
                    (it, truth) ->
                            each(it, 1, truth, id -> id.isr().size() < id.replicas().size()));
        }
        claims.add(
                "finding NO_COORDINATOR",
                "The group @ cannot commit",
                (it, truth) -> CauseClaims.cannotStore(truth.history.offsetsOf(it.word(1)), truth));
        claims.add(
                "finding LINK_FAULT",
                "The network has a fault: (.*)",
                (it, truth) ->
                        claims.objection(
                                        new Statement(RootClaims.KIND, it.word(1), List.of()),
                                        truth)
                                .isEmpty());
        claims.add(
                "finding MACHINE_FAULT",
                "A machine has a fault: (.*)",
                (it, truth) ->
                        claims.objection(
                                        new Statement(RootClaims.KIND, it.word(1), List.of()),
                                        truth)
                                .isEmpty());
        claims.add(
                "finding CANNOT_JOIN",
                "@ cannot join the group @",
                (it, truth) ->
                        truth.members(it.word(2)).stream()
                                        .noneMatch(each -> each.clientId().equals(it.word(1)))
                                && CauseClaims.cannotStore(
                                        truth.history.offsetsOf(it.word(2)), truth));
        claims.exempt.put("finding EARLIER_HARM", "it is checked as the kind of its trouble");
    }

    private static void ofProducers(Claims claims) {
        claims.add(
                "finding RECORDS_LOST",
                "@ lost # records? .*",
                (it, truth) ->
                        it.number(2) <= truth.missing(it.word(1))
                                && it.number(2) <= truth.produced(it.word(1)).lost());
        // The producer may have given up before the answer came, so the brokers' answers count.
        claims.add(
                "finding RECORDS_LOST",
                "The log has lost # records? .* to @",
                (it, truth) ->
                        it.number(1) <= truth.history.tallies.lostAfterAnswer(it.word(2), truth));
        claims.add(
                "finding WRITES_TO_FORMER_LEADER",
                "@ still writes to broker #, which no longer leads (.*)",
                (it, truth) ->
                        truth.silentMs(it.word(1), "Produce") < 6_000
                                && Stream.ofNullable(
                                                truth.history.asked.get(
                                                        it.word(1) + " Produce " + it.partition()))
                                        .allMatch(last ->
                                                last.node()
                                                        != truth.partition(it.partition()).leader())
                                && each(
                                        it,
                                        3,
                                        truth,
                                        id ->
                                                id.leader() != it.number(2)
                                                        && id.replicas().contains(it.number(2))));
        claims.add(
                "finding GAVE_UP",
                "@ gave up on # records?",
                (it, truth) -> it.number(2) <= truth.produced(it.word(1)).failed());
        claims.add(
                "finding STORED_TWICE",
                "@ has stored # duplicates? in @",
                (it, truth) -> it.number(2) <= truth.history.tallies.duplicates(it.word(1)));
        claims.add(
                "finding STUCK",
                "# records? of @ (?:is|are) stuck",
                (it, truth) -> it.number(1) <= truth.sent.pending(it.word(2)).size());
        claims.add(
                "finding REFUSED",
                "@ cannot store # records?",
                (it, truth) ->
                        it.number(2) <= truth.sent.pending(it.word(1)).size()
                                && truth.lately(it.word(1) + " got .*"));
        for (String kind : List.of("REFUSED", "FENCED", "TOO_LARGE")) {
            claims.add(
                    "finding " + kind,
                    "Broker # (?:refused|answered) @ with @",
                    (it, truth) ->
                            truth.history.requests.keySet().stream()
                                            .anyMatch(each ->
                                                    each.startsWith(it.word(2) + " ")
                                                            && each.endsWith(" " + it.word(1)))
                                    && truth.history.count(
                                                    it.word(2) + " got " + it.word(3),
                                                    truth.nowMs - 31_000)
                                            > 0);
        }
        claims.add(
                "finding CANNOT_WRITE",
                "@ (?:cannot store|gets no acknowledgement for) records(?: in .*)?",
                (it, truth) ->
                        truth.history.requests.keySet().stream()
                                        .anyMatch(each -> each.startsWith(it.word(1) + " "))
                                && (truth.hadTrouble()
                                        || truth.partitions()
                                                .noneMatch(each ->
                                                        each.topic()
                                                                .equals(it.statement().topic()))));
    }

    /// A consumer without a group reads in the name of the group "".
    static String groupOf(String reader, Witness truth) {
        return truth.history.reads.keySet().stream().anyMatch(each -> each.startsWith(reader + " "))
                        || truth.history.groups.containsKey(reader)
                ? reader
                : "";
    }

    static long readAgain(String reader, Witness truth) {
        String prefix = groupOf(reader, truth) + " ";
        return truth.history.reads.entrySet().stream()
                .filter(each -> each.getKey().startsWith(prefix))
                .mapToLong(each -> each.getValue() - 1)
                .sum();
    }

    /// The offsets of each partition before a mark that a group has not read.
    private static long unread(String group, Map<String, Long> marks, Witness truth) {
        return marks.entrySet().stream()
                .mapToLong(each ->
                        LongStream.range(0, each.getValue())
                                .filter(offset -> truth.reads(group, each.getKey(), offset) == 0)
                                .count())
                .sum();
    }

    private static void ofReaders(Claims claims) {
        claims.add(
                "finding DELETED_UNREAD",
                "Kafka deleted " + RECORDS + " that @ had not read",
                (it, truth) ->
                        it.number(1) <= unread(it.word(2), truth.history.troubles.starts, truth));
        // The group may have read them after a second reset, or the log may have lost them.
        claims.add(
                "finding SKIPPED",
                "@ skipped " + RECORDS,
                (it, truth) ->
                        it.number(2)
                                <= (truth.history.count("did setOffsets .*", 0) > 1
                                                || truth.sent.everMissing(_ -> true) > 0
                                        ? truth.history.highestEnds.values().stream()
                                                .mapToLong(each -> each)
                                                .sum()
                                        : unread(
                                                it.word(1),
                                                truth.history.commits.getOrDefault(
                                                        it.word(1), Map.of()),
                                                truth)));
        claims.add(
                "finding READ_TWICE",
                "@ read # records? again",
                (it, truth) -> it.number(2) <= truth.history.score.readTwice());
        claims.add(
                "finding READ_ABORTED",
                "@ has read # records? of an aborted transaction",
                (it, truth) ->
                        it.number(2)
                                <= truth.history.troubles.aborted.stream()
                                        .filter(each ->
                                                truth.history.reads.containsKey(
                                                        groupOf(it.word(1), truth) + " " + each))
                                        .count());
        claims.add(
                "finding LAG_GROWS",
                "The group @ falls behind, with a lag of #",
                (it, truth) -> truth.hasLag(it.word(1), it.number(2)));
        claims.add(
                "finding HELD_BACK",
                "@ waits at offset # of @",
                (it, truth) ->
                        truth.hasSetting(it.word(1), "isolation.level", "read_committed")
                                && truth.log(
                                        it.word(3),
                                        log ->
                                                log.lastStableOffset() <= it.number(2)
                                                        && it.number(2) < log.highWatermark()));
        for (String kind : List.of("MEMBER_VANISHED", "UNREAD", "GROUP_WAITS")) {

            claims.add(
                    "finding " + kind,
                    "(?:The group )?@ gets no records from (.*)",
                    (it, truth) -> each(it, 2, truth, id -> !truth.getsRecords(it.word(1), id)));
        }
    }

    /// A refusal may be older than the last change of the setting.
    private static boolean neededOnce(String partition, int replicas, Witness truth) {
        return truth.needs(partition, replicas)
                || truth.history.has("did .*min.insync.replicas.*\\b" + replicas + "\\b.*");
    }

    private static void ofSteps(Claims claims) {
        claims.add(
                STEP,
                "Only brokers? (.*) (?:is|are) sure to have all records",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(node ->
                                        truth.partition(it.partition()).replicas().contains(node)
                                                && !truth.works(node)));
        claims.add(
                STEP,
                "Records with acks=all need # .*",
                (it, truth) -> truth.needs(it.partition(), it.number(1)));
        claims.add(
                STEP,
                "The leader answer(?:s|ed) @: too few replicas are in sync, # of the # needed",
                (it, truth) ->
                        truth.history.has(it.client() + " got " + it.word(1))
                                && it.number(2) < it.number(3)
                                && it.statement().partitions().stream()
                                        .anyMatch(id -> neededOnce(id, it.number(3), truth)));
        claims.add(
                STEP,
                "The reason: @ has # in-sync replicas?, but acks=all needs min.insync.replicas=#",
                (it, truth) ->
                        it.number(2) < it.number(3) && neededOnce(it.word(1), it.number(3), truth));
        claims.add(
                STEP,
                "The leader answer(?:s|ed) @(?:: (?!too few replicas).*)?",
                (it, truth) -> truth.history.has(it.client() + " got " + it.word(1)));
        claims.add(
                STEP,
                "Broker # took over, and .*",
                (it, truth) ->
                        it.statement().partitions().stream()
                                .anyMatch(id ->
                                        truth.history.has(it.word(1) + " took " + id + "( .*)?")));
        claims.add(
                STEP,
                "The disk of broker # was wiped, .*",
                (it, truth) ->
                        truth.history.has(
                                "fault the disk of broker " + it.word(1) + " is wiped.*"));
        claims.add(
                STEP,
                "They all go to @, .*",
                (it, truth) -> truth.history.partitions.containsKey(it.word(1)));
        claims.add(
                STEP,
                "@ lost its session before .*",
                (it, truth) -> truth.history.has(it.word(1) + " left .*"));
        claims.add(
                STEP,
                "A topic gets default.replication.factor=1 .*",
                (it, truth) -> truth.partition(it.partition()).replicas().size() == 1);
        claims.add(
                STEP,
                "With acks=1 .*",
                (it, truth) ->
                        truth.history.has(
                                "did startProducer name "
                                        + (it.statement().clients().isEmpty()
                                                ? "\\S+"
                                                : it.client())
                                        + " .*acks 1.*"));
        claims.add(
                STEP,
                "Each second, ([\\d.]+) records? comes? in, and ([\\d.]+) go(?:es)? out",
                (it, truth) ->
                        Double.parseDouble(it.word(2)) <= Double.parseDouble(it.word(1))
                                && Double.parseDouble(it.word(1))
                                        <= truth.history.recordsPerSecond() + 0.05);
        claims.add(
                STEP,
                "The coordinator of this group is the leader of @",
                (it, truth) -> truth.history.offsetsOf(it.group()).equals(it.word(1)));
        claims.add(
                STEP,
                "(?:The|Each) partition has only one replica, .*",
                (it, truth) -> truth.partition(it.partition()).replicas().size() == 1);
        claims.add(
                STEP,
                "The group has no other member",
                (it, truth) -> truth.members(it.group()).isEmpty());
        claims.add(
                STEP,
                "(.*) did not, because .* with read_committed",
                (it, truth) ->
                        Stream.of(it.word(1).split(", | and "))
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
                STEP,
                "(Of this lag,|The group waits for it|In # s the logs grew|With earlier ones,|With"
                        + " those of other causes,|The reason:|# records? ha(s|ve) no reader) .*",
                "tests of the findings have these numbers");
        claims.skip(
                STEP,
                "\\D*(acks=all\\D*)?|With the usual settings, that takes up to 5 minutes\\.?",
                "it explains a rule of Kafka, or repeats the harm and the cause");
    }
}
