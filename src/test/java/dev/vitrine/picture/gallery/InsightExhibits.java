package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.engine.event.Event.ReplicaRole;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.charts.ChartsPicture;
import dev.vitrine.picture.details.charts.MetricStrip;
import dev.vitrine.picture.shapes.DrawingSource;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/// The quorum, the chains of causes, the checks and the charts.
public final class InsightExhibits {
    private static final TopicPartition ORDERS_2 = new TopicPartition("orders", 2);

    /// The replicas of each partition of `orders`, its first leader first.
    private static final List<List<Integer>> PLACEMENT =
            List.of(List.of(1, 2, 3), List.of(1, 3, 2), List.of(3, 1, 2));

    private final ClusterScript script = new ClusterScript();
    private final List<Event.MetadataApplied> metadata = new ArrayList<>();
    private long offset;

    private InsightExhibits() {}

    static List<Exhibit> all() {
        return List.of(
                exhibit(
                        () -> new MetricStrip(_ -> {}, () -> {}),
                        "violated",
                        "A cluster that breaks two of its promises",
                        broken(),
                        null,
                        1_280,
                        MetricStrip.HEIGHT),
                exhibit(
                        () -> new ChartsPicture(_ -> {}, _ -> {}),
                        "storm",
                        "A minute in which a broker was killed and came back",
                        storm(),
                        null,
                        1_100,
                        420),
                exhibit(
                        () -> new MetricStrip(_ -> {}, () -> {}),
                        "strip",
                        "The metrics of a cluster with a dead broker",
                        failover(),
                        null,
                        1_280,
                        MetricStrip.HEIGHT));
    }

    /// The last moment of a script that has no picture.
    public static Snapshot snapshotOf(String name) {
        InsightExhibits told =
                switch (name) {
                    case "failover" -> failover();
                    case "no quorum" -> lost();
                    case "refused" -> rejected();
                    case "loop" -> loop();
                    case "broken" -> broken();
                    case "without power" -> withoutPower();
                    default -> throw new IllegalArgumentException(name);
                };
        return told.script.snapshot();
    }

    private static Exhibit exhibit(
            Supplier<DrawingSource> source,
            String name,
            String words,
            InsightExhibits told,
            @Nullable Subject selection,
            double width,
            double height) {
        return Exhibit.of(source, name, words, told.script, selection, width, height);
    }

    private void emit(Event event) {
        script.emit(event);
    }

    private void role(int node, int term, QuorumRole role, int leader, Reason why) {
        emit(new Event.QuorumRoleTaken(node, script.nowMs(), term, role, leader, why));
    }

    private void vote(int voter, int term, int candidate, boolean preVote, boolean granted) {
        emit(new Event.VoteCast(voter, script.nowMs(), term, candidate, preVote, granted));
    }

    private void log(int node, long end, long high) {
        emit(new Event.MetadataLogMoved(node, script.nowMs(), end, high));
    }

    private void applied(String type, String words, Reason why) {
        offset++;
        metadata.add(
                new Event.MetadataApplied(
                        Event.OUTSIDE, script.nowMs(), offset, epoch(), type, words, why));
        script.up().forEach(node -> applied(node, metadata.getLast()));
    }

    private void applied(int node, Event.MetadataApplied record) {
        emit(
                new Event.MetadataApplied(
                        node,
                        script.nowMs(),
                        record.offset(),
                        record.term(),
                        record.type(),
                        record.words(),
                        record.why()));
    }

    /// A node that starts applies all of the metadata's log.
    private void restart(int node) {
        script.start(node);
        metadata.forEach(record -> applied(node, record));
    }

    private int epoch() {
        return script.snapshot().controller().epoch();
    }

    private void partition(int number, List<Integer> isr, int leader, Reason why) {
        script.metadata("orders", number, isr, leader);
        applied("PartitionChanged", number, isr, leader, why);
    }

    private void applied(String type, int number, List<Integer> isr, int leader, Reason why) {
        applied(
                type,
                "orders-"
                        + number
                        + " is led by broker "
                        + leader
                        + ", epoch "
                        + script.leaderEpoch("orders", number)
                        + ", in sync "
                        + isr,
                why);
    }

    private static InsightExhibits running() {
        InsightExhibits told = new InsightExhibits();
        told.script.nodes(3);
        told.role(1, 3, QuorumRole.FOLLOWER, 1, Reason.NONE);
        for (int follower = 2; follower <= 3; follower++) {
            told.role(follower, 3, QuorumRole.FOLLOWER, 1, new Reason.LeaderFound(1, 3));
        }
        told.role(
                1,
                3,
                QuorumRole.LEADER,
                1,
                new Reason.ElectionWon(List.of(1, 2), List.of(1, 2, 3)));
        told.emit(new Event.ControllerActivated(1, told.script.nowMs(), 3));
        for (int node = 1; node <= 3; node++) {
            told.emit(
                    new Event.BrokerRegistered(
                            1, told.script.nowMs(), node, node, "127.0.0.1", 19_090 + node, ""));
            told.emit(
                    new Event.BrokerFencingChanged(
                            1, told.script.nowMs(), node, node, false, false));
            told.applied(
                    "BrokerUnfenced", "broker " + node + " is alive and may lead", Reason.NONE);
        }
        told.script.topicCreated("orders", "orders-id");
        told.applied("TopicCreated", "topic orders is created", Reason.NONE);
        for (int number = 0; number < PLACEMENT.size(); number++) {
            List<Integer> replicas = PLACEMENT.get(number);
            told.script.partitionCreated("orders", number, replicas, 0);
            told.applied("PartitionCreated", number, replicas, replicas.getFirst(), Reason.NONE);
        }
        for (int node = 1; node <= 3; node++) {
            told.log(node, told.offset + 1, told.offset + 1);
        }
        for (int number = 0; number <= 2; number++) {
            told.script.logs("orders", number, 40, Map.of(1, 40L, 2, 40L, 3, 40L));
            told.script.grow("orders", number, 10);
        }
        told.script.producer("checkout", "orders", Map.of("acks", "all"));
        told.script.produced("checkout", 30, 30, 0, 0);
        told.script.pass(9_000);
        return told;
    }

    /// Broker 1, controller and leader of two partitions, is killed.
    private static InsightExhibits failover() {
        InsightExhibits told = running();
        told.killBrokerOne();
        told.script.pass(1_480);
        told.fenceBrokerOne();
        told.log(2, told.offset + 3, told.offset + 2);
        told.log(3, told.offset + 2, told.offset + 1);
        told.emit(
                new Event.MetadataFollowerAdvanced(
                        2, told.script.nowMs(), 4, 3, true, told.offset + 2));
        told.script.pass(700);
        return told;
    }

    private void killBrokerOne() {
        script.end(1, Event.Ending.KILLED);
        script.pass(640);
        Reason silent = new Reason.FetchTimedOut(1, 500);
        role(2, 3, QuorumRole.PROSPECTIVE, 1, silent);
        vote(3, 3, 2, true, true);
        script.pass(12);
        role(2, 4, QuorumRole.CANDIDATE, -1, new Reason.PreVoteWon(List.of(2, 3)));
        vote(3, 4, 2, false, true);
        script.pass(9);
        role(2, 4, QuorumRole.LEADER, 2, new Reason.ElectionWon(List.of(2, 3), List.of(1, 2, 3)));
        role(3, 4, QuorumRole.FOLLOWER, 2, new Reason.LeaderFound(2, 4));
        script.pass(20);
        emit(new Event.ControllerActivated(2, script.nowMs(), 4));
    }

    private void fenceBrokerOne() {
        Reason fenced = new Reason.BrokerFenced(1);
        partition(0, List.of(2, 3), 2, fenced);
        partition(1, List.of(3, 2), 3, fenced);
        partition(2, List.of(3, 2), 3, fenced);
        for (int number = 0; number < PLACEMENT.size(); number++) {
            script.roles("orders", number);
        }
        emit(new Event.BrokerFencingChanged(2, script.nowMs(), 1, 1, true, false));
        applied(
                "BrokerFenced",
                "broker 1 is fenced: no heartbeat for broker.session.timeout.ms = 1500",
                new Reason.BrokerSessionTimedOut(1500));
    }

    private static InsightExhibits rejected() {
        InsightExhibits told = running();
        told.emit(
                new Event.ConfigChanged(
                        1, told.script.nowMs(), "topic orders", "min.insync.replicas", "3"));
        told.applied("ConfigChanged", "min.insync.replicas of topic orders is 3", Reason.NONE);
        told.script.pass(20_000);
        told.killBrokerOne();
        told.script.pass(1_480);
        told.fenceBrokerOne();
        told.script.pass(300);
        Map<String, List<Integer>> orders = Map.of("orders", List.of(0));
        told.emit(
                new Event.RequestReceived(
                        2,
                        told.script.nowMs(),
                        77,
                        Event.OUTSIDE,
                        "checkout",
                        "Produce",
                        13,
                        1,
                        100,
                        "orders-0",
                        orders));
        told.emit(
                new Event.ResponseSent(
                        2,
                        told.script.nowMs(),
                        77,
                        Event.OUTSIDE,
                        "checkout",
                        "Produce",
                        1,
                        50,
                        0,
                        "NOT_ENOUGH_REPLICAS"));
        return told;
    }

    private static InsightExhibits loop() {
        InsightExhibits told = running();
        List<Event.GroupMember> both =
                List.of(
                        ClusterScript.member("kitchen-1", "orders", 0, 1),
                        ClusterScript.member("kitchen-2", "orders", 2));
        List<Event.GroupMember> one = List.of(ClusterScript.member("kitchen-2", "orders", 0, 1, 2));
        told.rebalance(1, both, both);
        for (int i = 0; i < 3; i++) {
            told.script.pass(6_000);
            told.emit(
                    new Event.GroupMemberLeft(
                            1,
                            told.script.nowMs(),
                            "kitchen",
                            both.getFirst().memberId(),
                            new Reason.MemberRequested("consumer poll timeout has expired.")));
            told.rebalance(2 * i + 2, one, one);
            told.script.pass(4_000);
            told.rebalance(2 * i + 3, both, both);
        }
        told.script.pass(1_500);
        return told;
    }

    private void rebalance(
            int generation, List<Event.GroupMember> before, List<Event.GroupMember> after) {
        script.group(
                1, "kitchen", "classic", "PreparingRebalance", generation - 1, "range", before);
        script.pass(40);
        script.group(1, "kitchen", "classic", "Stable", generation, "range", after);
    }

    private static InsightExhibits lost() {
        InsightExhibits told = failover();
        told.script.end(2, Event.Ending.KILLED);
        told.script.pass(610);
        Reason silent = new Reason.FetchTimedOut(2, 500);
        told.role(3, 4, QuorumRole.PROSPECTIVE, 2, silent);
        told.script.pass(400);
        return told;
    }

    private static InsightExhibits withoutPower() {
        InsightExhibits told = failover();
        for (int node = 2; node <= 3; node++) {
            told.script.end(node, Event.Ending.POWER_LOST);
        }
        told.script.pass(4_000);
        for (int node = 2; node <= 3; node++) {
            told.restart(node);
        }
        told.emit(
                new Event.RecordsLost(
                        Event.OUTSIDE, told.script.nowMs(), "checkout", "orders", 0, 46, 49));
        told.script.pass(900);
        return told;
    }

    private static InsightExhibits broken() {
        InsightExhibits told = failover();
        ClusterScript script = told.script;
        script.impossible(
                new Event.ReplicaRoleTaken(
                        2, script.nowMs(), "orders", 1, ReplicaRole.LEADER, 1, 2));
        script.append(3, "orders", 1, 50, 52, 1);
        script.impossible(new Event.HighWatermarkMoved(3, script.nowMs(), "orders", 1, 53));
        told.script.pass(1_200);
        return told;
    }

    /// Traffic with a broker that is killed in its middle and comes back.
    private static InsightExhibits storm() {
        InsightExhibits told = running();
        told.script.consumer("billing-1", "orders", "billing");
        told.script.group(
                1,
                "billing",
                "classic",
                "Stable",
                1,
                "range",
                List.of(ClusterScript.member("billing-1", "orders", 0, 1, 2)));
        for (int node = 1; node <= 3; node++) {
            told.script.connect("checkout", node, "java");
            told.script.connect("billing-1", node, "java");
        }
        Traffic traffic = told.new Traffic();
        for (int second = 0; second < 24; second++) {
            traffic.second(second, List.of(1, 1, 3));
        }
        told.killBrokerOne();
        traffic.stalled();
        traffic.stalled();
        told.fenceBrokerOne();
        traffic.committed();
        for (int second = 26; second < 46; second++) {
            traffic.second(second, List.of(2, 3, 3));
        }
        told.restart(1);
        told.emit(
                new Event.BrokerRegistered(2, told.script.nowMs(), 1, 90, "127.0.0.1", 19_091, ""));
        told.applied("BrokerRegistered", "broker 1 registered", Reason.NONE);
        told.emit(new Event.BrokerFencingChanged(2, told.script.nowMs(), 1, 90, false, false));
        told.applied("BrokerUnfenced", "broker 1 is alive and may lead", Reason.NONE);
        Reason back = new Reason.LeaderProposedIsr(List.of(), List.of(1));
        traffic.catchUp(1);
        told.partition(0, List.of(1, 2, 3), 2, back);
        told.partition(1, List.of(1, 3, 2), 3, back);
        told.partition(2, List.of(3, 1, 2), 3, back);
        for (int second = 46; second < 58; second++) {
            traffic.second(second, List.of(2, 3, 3));
        }
        return told;
    }

    /// A producer at about 120 records a second, and a consumer that keeps up with most of it.
    private final class Traffic {
        private long sent = 30;
        private int waiting;
        private long consumed;

        void second(int number, List<Integer> leaders) {
            for (int partition = 0; partition < 3; partition++) {
                int leader = leaders.get(partition);
                int records = 34 + (number * 7 + partition * 11) % 17;
                script.ask("checkout", leader, "Produce", "orders-" + partition);
                script.pass(3 + (number * 5 + partition) % 9);
                script.grow("orders", partition, records);
                long end = script.end(leader, new TopicPartition("orders", partition));
                sent += records;
                script.answer("checkout", leader, "Produce", "NONE");
                script.ask("billing-1", leader, "Fetch", "orders-" + partition);
                script.pass(40 + (number * 13 + partition * 29) % 90);
                script.answer("billing-1", leader, "Fetch", "NONE");
                long read = Math.max(0, end - (number * 3 + partition) % 23);
                script.commit("billing", new TopicPartition("orders", partition), read);
            }
            script.produced("checkout", sent, sent, 0, 0);
            consumed = sent - number % 7 * 9L;
            read();
            script.pass(1_000 - script.nowMs() % 1_000);
        }

        /// Two of the partitions have no leader, and the third still waits for broker 1.
        void stalled() {
            script.pass(300);
            for (int node : List.of(3, 2)) {
                long end = script.end(node, ORDERS_2);
                script.append(node, "orders", 2, end, end + 39, 0);
            }
            waiting += 40;
            script.produced("checkout", sent + 80 + waiting, sent, 0, 80 + waiting);
            read();
            script.pass(1_000 - script.nowMs() % 1_000);
        }

        /// It waits no longer.
        void committed() {
            for (int node : List.of(3, 2)) {
                script.high(node, "orders", 2, script.end(node, ORDERS_2));
            }
            sent += waiting;
            waiting = 0;
        }

        /// A restarted follower fetches what it missed.
        void catchUp(int node) {
            for (int number = 0; number < PLACEMENT.size(); number++) {
                script.catchUp(node, new TopicPartition("orders", number));
            }
        }

        private void read() {
            emit(
                    new Event.ConsumerProgressed(
                            Event.OUTSIDE,
                            script.nowMs(),
                            "billing-1",
                            Math.max(0, consumed),
                            0,
                            Map.of("orders", List.of(0, 1, 2))));
        }
    }
}
