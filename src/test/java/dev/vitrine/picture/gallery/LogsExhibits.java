package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.ReplicasPicture;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The Logs view.
final class LogsExhibits {
    private static final List<Integer> REPLICAS = List.of(2, 1, 3);
    private static final String TOPIC = "orders";
    private static final int NUMBER = 1;
    private static final TopicPartition ID = new TopicPartition(TOPIC, NUMBER);
    private static final Subject SELECTED = new Subject.OfPartition(TOPIC, NUMBER);

    private LogsExhibits() {}

    static List<Exhibit> all() {
        return List.of(
                uncleanElection(),
                uncleanElection().in(440, 250, "in-the-panel", "The same in the side panel"),
                leaderAheadAndAFollowerBehind(),
                acknowledgedByOneAndLost(),
                compacted(),
                duplicate(),
                nobodyLeads());
    }

    private static Exhibit exhibit(String name, String words, ClusterScript script) {
        return exhibit(name, words, script, SELECTED, Set.of(), -1);
    }

    /// @param gone offsets that compaction removed
    /// @param twice an offset whose record is in the log again after it; -1 for none
    private static Exhibit exhibit(
            String name,
            String words,
            ClusterScript script,
            Subject selection,
            Set<Long> gone,
            long twice) {
        Snapshot snapshot = script.snapshot();
        return new Exhibit(
                () ->
                        new ReplicasPicture(
                                new CannedLogs(snapshot, script.nowMs() - 60_000, gone, twice),
                                ZoneOffset.UTC,
                                () -> {}),
                name,
                words,
                snapshot,
                script.nowMs(),
                selection,
                1_060,
                360);
    }

    /// What a broker found on its disk.
    private record Found(int node, long high, long end, EpochStart... epochs) {}

    /// Three brokers; the first of them that found a log of `orders-1` leads it, and all are in
    /// sync.
    private static ClusterScript begun(int leaderEpoch, Found... logs) {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(3, 11);
        script.foundTopic(TOPIC, "orders-id", List.of(List.of(1, 2, 3), REPLICAS), 0, leaderEpoch);
        for (int node : REPLICAS) {
            script.log(node, TOPIC, 0, 0, 0);
        }
        for (Found log : logs) {
            script.log(log.node, TOPIC, NUMBER, log.high, log.end, log.epochs);
        }
        return script;
    }

    private static ClusterScript alike(long end) {
        EpochStart zero = new EpochStart(0, 0);
        return begun(
                0,
                new Found(2, end, end, zero),
                new Found(1, end, end, zero),
                new Found(3, end, end, zero));
    }

    private static void killed(ClusterScript script, Event.Ending how) {
        script.end(2, how);
        script.pass(900);
    }

    /// Broker 1 leads; it and broker 3 have what came since.
    private static void append(
            ClusterScript script, long base, long lastOf1, long lastOf3, int epoch) {
        script.append(1, TOPIC, NUMBER, base, lastOf1, epoch);
        script.append(3, TOPIC, NUMBER, base, lastOf3, epoch);
    }

    private static void high(ClusterScript script, long high) {
        script.high(1, TOPIC, NUMBER, high);
        script.high(3, TOPIC, NUMBER, high);
    }

    /// Broker 2 restarts and truncates its log where it diverged from broker 1's.
    private static void backAndCut(ClusterScript script, long from, long end) {
        script.emit(
                new Event.RecordsLost(
                        Event.OUTSIDE, script.nowMs(), "checkout", TOPIC, NUMBER, from, end - 1));
        script.pass(4_000);
        script.start(2);
        script.emit(new Event.LogTruncated(2, script.nowMs(), TOPIC, NUMBER, from, end));
    }

    /// Broker 2 stored records that no other broker had copied, and died; broker 1 became leader
    /// nevertheless.
    private static ClusterScript unclean() {
        EpochStart four = new EpochStart(4, 0);
        ClusterScript script =
                begun(
                        5,
                        new Found(2, 1_028, 1_036, four, new EpochStart(5, 1_028)),
                        new Found(1, 1_028, 1_028, four),
                        new Found(3, 1_028, 1_028, four));
        script.partition(TOPIC, NUMBER, List.of(2), 2);
        script.high(2, TOPIC, NUMBER, 1_036);
        script.producer("checkout", TOPIC, Map.of("acks", "1"));
        script.group(3, "billing", "consumer", "Stable", 4, "uniform", List.of());
        script.commit("billing", ID, 1_025);
        killed(script, Event.Ending.KILLED);
        script.partition(TOPIC, NUMBER, List.of(1), 1);
        append(script, 1_028, 1_031, 1_030, 6);
        script.partition(TOPIC, NUMBER, List.of(1, 3), 1);
        high(script, 1_031);
        backAndCut(script, 1_028, 1_036);
        script.pass(300);
        return script;
    }

    private static Exhibit uncleanElection() {
        return exhibit(
                "unclean-election",
                "Eight records that broker 2 acknowledged are cut off as it returns",
                unclean());
    }

    private static Exhibit leaderAheadAndAFollowerBehind() {
        EpochStart four = new EpochStart(4, 0);
        EpochStart five = new EpochStart(5, 38);
        ClusterScript script =
                begun(
                        5,
                        new Found(2, 41, 44, four, five),
                        new Found(1, 41, 42, four, five),
                        new Found(3, 33, 33, four));
        script.partition(TOPIC, NUMBER, List.of(2, 1), 2);
        script.group(3, "billing", "consumer", "Stable", 4, "uniform", List.of());
        script.group(3, "audit", "classic", "Stable", 2, "range", List.of());
        script.commit("billing", ID, 39);
        script.commit("audit", ID, 12);
        return exhibit(
                "behind",
                "Three records are not committed, and broker 3 is out of sync",
                script,
                new Subject.OfReplica(TOPIC, NUMBER, 1),
                Set.of(),
                -1);
    }

    /// Lesson S6, after the old leader has fetched what lies at those offsets now.
    private static Exhibit acknowledgedByOneAndLost() {
        EpochStart zero = new EpochStart(0, 0);
        ClusterScript script =
                begun(
                        0,
                        new Found(2, 10, 15, zero),
                        new Found(1, 10, 10, zero),
                        new Found(3, 10, 10, zero));
        script.producer("checkout", TOPIC, Map.of("acks", "1"));
        killed(script, Event.Ending.KILLED);
        script.partition(TOPIC, NUMBER, List.of(1, 3), 1);
        append(script, 10, 17, 17, 1);
        high(script, 18);
        backAndCut(script, 10, 15);
        script.append(2, TOPIC, NUMBER, 10, 17, 1);
        script.high(2, TOPIC, NUMBER, 18);
        script.partition(TOPIC, NUMBER, List.of(1, 3, 2), 1);
        script.pass(300);
        return exhibit(
                "acks-1-lost",
                "Five records acknowledged with acks=1 are gone, and others lie at their offsets",
                script);
    }

    private static Exhibit compacted() {
        ClusterScript script = alike(20);
        for (int node : REPLICAS) {
            script.emit(
                    new Event.LogCompacted(
                            node, script.nowMs(), TOPIC, NUMBER, 0, 14, 3, 1, 1_800, 500, 0));
        }
        return exhibit(
                "compacted",
                "Compaction kept the last record of each key, at its offset",
                script,
                SELECTED,
                Set.of(0L, 1L, 3L, 4L, 5L, 7L, 10L, 11L),
                -1);
    }

    private static Exhibit duplicate() {
        return exhibit(
                "duplicate",
                "A retry without idempotence put a record into the log twice",
                alike(12),
                SELECTED,
                Set.of(),
                6);
    }

    /// Only broker 2 was in sync, and it is down.
    private static Exhibit nobodyLeads() {
        EpochStart zero = new EpochStart(0, 0);
        ClusterScript script =
                begun(
                        0,
                        new Found(2, 22, 30, zero),
                        new Found(1, 22, 22, zero),
                        new Found(3, 22, 24, zero));
        script.partition(TOPIC, NUMBER, List.of(2), 2);
        script.high(2, TOPIC, NUMBER, 30);
        script.end(2, Event.Ending.POWER_LOST);
        script.partition(TOPIC, NUMBER, List.of(2), -1);
        script.pass(2_000);
        return exhibit(
                "nobody-leads", "The only replica in sync is down, its log as it was", script);
    }
}
