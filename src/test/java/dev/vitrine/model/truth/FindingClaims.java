package dev.vitrine.model.truth;

import static dev.vitrine.cluster.live.NodeStatus.State.PAUSED;

import dev.vitrine.cluster.live.LoggedRecord;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// When each kind of finding is true.
final class FindingClaims {
    private FindingClaims() {}

    static void addTo(Claims claims) {
        ofCluster(claims);
        ofRecords(claims);
        ofGroups(claims);
        ofConsumers(claims);
        exempt(claims);
    }

    private static void ofCluster(Claims claims) {
        claims.add(
                "finding CONNECTED_TO_PAUSED",
                "Broker # is paused,.*",
                (it, truth) -> truth.is(it.number(1), PAUSED));

        claims.add(
                "finding NO_COORDINATOR",
                "Kafka needs the internal topic @ .*",
                (it, truth) -> !truth.history.has(it.word(1) + " created"));
        claims.add(
                "finding NO_REPLICAS",
                "Broker # has .*",
                (it, truth) ->
                        truth.nodes().contains(it.number(1))
                                && truth.partitions()
                                        .noneMatch(each -> each.replicas().contains(it.number(1))));
        claims.add(
                "finding NOT_LEADING",
                "Broker # is in sync, but does not lead @, .*",
                (it, truth) ->
                        truth.partition(it.word(2)).leader() != it.number(1)
                                && truth.partition(it.word(2)).isr().contains(it.number(1))
                                && truth.partition(it.word(2)).replicas().getFirst()
                                        == it.number(1));
    }

    private static void ofRecords(Claims claims) {
        claims.add(
                "finding OF_ACCOUNT",
                "@ left without .*",
                (it, truth) ->
                        truth.history.has(it.word(1) + " (killed|stopped|failed)")
                                && truth.history.count(
                                                it.word(1) + " started",
                                                truth.nowMs - truth.silentMs(it.word(1), "Produce"))
                                        > 0);

        claims.add(
                "finding RECORDS_FAILED",
                "@ gave up on #.*",
                (it, truth) -> Math.abs(truth.produced(it.word(1)).failed() - it.number(2)) <= 2);

        claims.add(
                "finding OF_ACCOUNT",
                "@ asked for a producer id.*",
                (it, truth) -> truth.history.has(it.word(1) + " (killed|stopped|failed)"));
        for (String kind : List.of("KEY_MOVED", "KEY_SPLIT")) {
            claims.add(
                    "finding " + kind,
                    "@ has records with (?:# keys?|the keys? (.*)) in two partitions",
                    FindingClaims::hasSplitKeys);
        }
        claims.add(
                "sign MOVED",
                "this key was in (.*)",
                (it, truth) ->
                        partitionsByKey(it.word(1).replaceFirst("-\\d+$", ""), truth)
                                .values()
                                .stream()
                                .anyMatch(each ->
                                        each.containsAll(List.of(it.word(1), it.partition()))));
        claims.add(
                "finding SETTING_LIMITED",
                "@ has min.insync.replicas=#, but only # replicas?",
                (it, truth) ->
                        it.number(2) > it.number(3)
                                && truth.partitionsOf(it.word(1))
                                        .map(truth::partition)
                                        .anyMatch(each -> each.replicas().size() == it.number(3)));
        claims.add(
                "finding SETTING_LIMITED",
                "@ has min.insync.replicas=#, but @ writes with acks=#",
                (it, truth) ->
                        truth.history.has(
                                "did startProducer name "
                                        + it.word(3)
                                        + " .*acks "
                                        + it.word(4)
                                        + ".*"));
        claims.add(
                "finding SETTING_LIMITED",
                "@ has retention.ms=#, but cleanup.policy=compact",
                (it, truth) ->
                        truth.history.has("did .*retention.ms.*\\b" + it.word(2) + "\\b.*")
                                && truth.history.has("did .*compact.*"));
        claims.add(
                "finding NEW_PARTITIONS_EMPTY",
                "@ is empty: @ has not .*",
                (it, truth) ->
                        truth.log(it.word(1), log -> log.logEndOffset() == 0)
                                && truth.history.count(
                                                it.word(1) + " added",
                                                truth.nowMs
                                                        - truth.silentMs(it.word(2), "Metadata"))
                                        > 0);
        claims.add(
                "finding HOT_PARTITION",
                "@ has # of the # .*",
                (it, truth) ->
                        it.number(3) <= offsetsOf(truth.partition(it.word(1)).topic(), truth)
                                && truth.log(
                                        it.word(1), log -> log.logEndOffset() == it.number(2)));
        claims.add(
                "finding OPEN_SEGMENT",
                "All records of @ .*",
                (it, truth) ->
                        !truth.history.has(it.word(1) + " compacted")
                                && truth.log(it.word(1), log -> log.logStartOffset() == 0));
    }

    private static void ofGroups(Claims claims) {
        claims.add(
                "finding REBALANCING",
                "The group @ .*",
                (it, truth) -> truth.isRebalancing(it.word(1)));
        claims.add(
                "finding REJOINS",
                "@ has joined the group @ again # times. .*",
                (it, truth) ->
                        truth.history.count(it.word(1) + " joined " + it.word(2), 0)
                                > it.number(3));
        claims.add(
                "finding REBALANCE_LOOP",
                "The group @ had # .*",
                (it, truth) ->
                        truth.history.count(".* (left|joined) " + it.word(1), 0) >= it.number(2));
        claims.add(
                "finding COMMIT_BEYOND_END",
                "The group @ has committed offset # of @, but the log ends at #",
                (it, truth) ->
                        truth.committed(it.word(1), it.word(3)) == it.number(2)
                                && truth.log(
                                        it.word(3), log -> log.logEndOffset() == it.number(4)));
        claims.add(
                "finding LAG_OF_MARKERS",
                "The group @ has a lag of # in @, .*",
                (it, truth) ->
                        truth.records(it.word(3), truth.committed(it.word(1), it.word(3))).stream()
                                .limit(it.number(2))
                                .allMatch(LoggedRecord::control));
        claims.add(
                "finding NO_PARTITION",
                "@ has no partition: the group @ has # members for # .*",
                (it, truth) ->
                        assigned(it.word(2), truth) == it.number(4)
                                && truth.members(it.word(2)).size() == it.number(3)
                                && owns(it.word(1), it.word(2), 0, truth));
    }

    private static void ofConsumers(Claims claims) {
        claims.add(
                "finding OF_ACCOUNT",
                "@ began at the end, and passed over # .*",
                (it, truth) ->
                        truth.hasSetting(it.word(1), "auto.offset.reset", "latest")
                                && it.number(2)
                                        <= offsetsOf(
                                                truth.partition(it.partition()).topic(), truth));
        claims.add(
                "finding OF_ACCOUNT",
                "@ has got no record: the group @ .*",
                (it, truth) ->
                        truth.log(
                                it.partition(),
                                log ->
                                        truth.committed(it.word(2), it.partition())
                                                >= log.highWatermark()));
        claims.add(
                "finding OF_ACCOUNT",
                "@ asked for offset .*",
                (it, truth) -> truth.history.has(it.word(1) + " got OFFSET_OUT_OF_RANGE"));
        // A member that stands still can be the cause of its group's lag.
        for (String kind : List.of("finding NO_PROGRESS", RootClaims.KIND)) {
            claims.add(
                    kind,
                    "@ has not fetched for # s",
                    (it, truth) ->
                            Math.min(
                                            truth.silentMs(it.word(1), "Fetch"),
                                            truth.silentMs(it.word(1), "ShareFetch"))
                                    >= it.number(2) * 1_000L);
        }
        for (String kind : List.of("finding NO_PROGRESS", "finding OF_ACCOUNT", RootClaims.KIND)) {
            claims.add(
                    kind,
                    "@ has fetched @ up to offset #, and the commit stands at offset #",
                    (it, truth) ->
                            truth.committed(it.group(), it.word(2)) == it.number(4)
                                    && it.number(3) < truth.highestEnd(it.word(2)));
        }
        claims.add(
                "finding OF_ACCOUNT",
                "@ has fetched records, and the group @ has no commit for (.*)",
                (it, truth) ->
                        it.partitions(3).stream()
                                .allMatch(id -> truth.committed(it.word(2), id) < 0));
        claims.add("finding PAUSED", "@ is paused.*", (it, truth) -> truth.isPaused(it.word(1)));
    }

    /// The most offsets that the partitions of a topic ever had.
    private static long offsetsOf(String topic, Witness truth) {
        return truth.partitionsOf(topic).mapToLong(truth::highestEnd).sum();
    }

    private static long assigned(String group, Witness truth) {
        return truth.members(group).stream()
                .mapToLong(each -> RawHistory.ids(each.assignment()).size())
                .sum();
    }

    static boolean owns(String client, String group, int partitions, Witness truth) {
        return truth.members(group).stream()
                .anyMatch(each ->
                        each.clientId().equals(client)
                                && RawHistory.ids(each.assignment()).size() == partitions);
    }

    /// The partitions of a topic in which each key was acknowledged.
    private static Map<String, Set<String>> partitionsByKey(String topic, Witness truth) {
        Map<String, Set<String>> places = new HashMap<>();
        truth.history.started.stream()
                .flatMap(client -> truth.sent.of(client).stream())
                .filter(each ->
                        each.partition() != null && each.partition().startsWith(topic + "-"))
                .forEach(each ->
                        places.computeIfAbsent(each.key(), _ -> new HashSet<>())
                                .add(each.partition()));
        return places;
    }

    /// Whether the named keys, or at least as many, were acknowledged in two partitions of the
    /// topic.
    private static boolean hasSplitKeys(Claims.Said it, Witness truth) {
        Map<String, Set<String>> places = partitionsByKey(it.word(1), truth);
        places.values().removeIf(partitions -> partitions.size() < 2);
        return it.word(3) == null
                ? places.size() >= it.number(2)
                : Pattern.compile("“(.*?)”")
                        .matcher(it.word(3))
                        .results()
                        .allMatch(key -> places.containsKey(key.group(1)));
    }

    private static void exempt(Claims claims) {
        claims.exempt.put(
                "finding UNREAD_SUBSCRIPTION",
                "Kafka's own assignors do not cause it; see LookAlikesTest");
        Stream.of("NOT_WATCHED", "NO_ANSWER", "SEEN_UNHEALTHY", "SEEN_MOVING", "NOT_VISIBLE")
                .forEach(each ->
                        claims.exempt.put(
                                "finding " + each, "only a watched cluster has it; see WatchTest"));
        Stream.of("WAITS", "STATE")
                .forEach(each ->
                        claims.exempt.put("finding " + each, "CauseClaims checks its forms"));
        Stream.of("DENIED", "THROTTLED", "SIMILAR_TOPIC", "MISSING_TOPIC")
                .forEach(each ->
                        claims.exempt.put(
                                "finding " + each,
                                "the random student does not cause it; a program of MistakesTest"
                                        + " does"));
    }
}
