package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.export.film.DatedStage;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Moment;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The scripted states, each from the first event on.
public final class Exhibits {
    private static final double WIDTH = 1_000;
    private static final double HEIGHT = 770;

    private static final List<Integer> ONE = List.of(1, 2, 3);
    private static final List<Integer> TWO = List.of(2, 3, 1);
    private static final List<Integer> THREE = List.of(3, 1, 2);

    private static @Nullable List<Exhibit> told;

    private Exhibits() {}

    /// @param fullName with its group: `stage-healthy`
    public static Exhibit named(String fullName) {
        return all().stream()
                .filter(exhibit -> exhibit.fullName().equals(fullName))
                .findFirst()
                .orElseThrow();
    }

    /// All exhibits: those of the stage, then those of the side panel and the charts. They are
    /// created once, since that takes seconds.
    public static synchronized List<Exhibit> all() {
        if (told == null) {
            told = emit();
        }
        return told;
    }

    private static List<Exhibit> emit() {
        List<Exhibit> all = new ArrayList<>();
        all.addAll(
                List.of(
                        empty(),
                        healthy(),
                        leaderKilled(),
                        failedOver(),
                        outOfSync(),
                        truncated(),
                        outsideClient(),
                        trouble(),
                        nineBrokers()));
        all.addAll(StageExhibits.all());
        all.addAll(RecordExhibits.all());
        all.addAll(LessonClientExhibits.all());
        all.addAll(HeldExhibits.all());
        all.addAll(FaultExhibits.all());
        all.addAll(LogsExhibits.all());
        all.addAll(LedgerExhibits.all());

        all.addAll(InsightExhibits.all());
        all.addAll(GroupExhibits.all());
        all.addAll(TransactionExhibits.all());
        all.addAll(ClientMetadataExhibits.all());
        all.addAll(TrafficExhibits.all());
        all.add(film(failedOver()));
        return List.copyOf(all);
    }

    /// The stage of a film, with the sentence and the row of the failover's last phase. A frame has
    /// its sentence in one language, so the stage gets a new frame for each drawing.
    private record FilmStage(DatedStage stage, Exhibit of) implements DrawingSource {
        @Override
        public String id() {
            return stage.id();
        }

        @Override
        public String describe(Snapshot snapshot) {
            return stage.describe(snapshot);
        }

        @Override
        public Drawing draw(DrawingInput input, TextMeasure measure) {
            showFrame(stage, of);
            return stage.draw(input, measure);
        }
    }

    private static void showFrame(DatedStage stage, Exhibit of) {
        Snapshot now = of.snapshot();
        Episode failover =
                now.diagnostics().episodes().stream()
                        .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                        .findFirst()
                        .orElseThrow();
        PhaseText text = PhaseText.of(failover, failover.phases().getLast(), now);
        stage.show(
                new Frame(
                        DrawingInput.NO_PULSE,
                        now,
                        new Moment(now, of.nowMs(), null),
                        List.of(),
                        null,
                        new PhaseList(
                                failover, failover.phases().size() - 1, true, false, false, 0),
                        new Sentence(
                                Sentence.Kind.PHASE,
                                Texts.say(text.text()),
                                Texts.say(text.more())),
                        0,
                        null));
    }

    private static Exhibit film(Exhibit of) {
        return new Exhibit(
                () -> new FilmStage(new DatedStage(ClusterScript.START_MS, null), of),
                of.name(),
                of.text() + ", in a film",
                of.snapshot(),
                of.nowMs(),
                null,
                1_280,
                720);
    }

    private static Exhibit exhibit(
            String name, String words, ClusterScript script, @Nullable Subject selection) {
        return Exhibit.of(Stages::detailed, name, words, script, selection, WIDTH, HEIGHT);
    }

    private static Exhibit empty() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(1, 1);
        script.pass(2_000);
        return exhibit("empty", "Three brokers that hold nothing yet", script, null);
    }

    /// Three brokers, two topics, two producers, two groups, and traffic.
    private static ClusterScript running() {
        return running("all");
    }

    /// @param acks of the producer `checkout`
    private static ClusterScript running(String acks) {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(2, 4);
        script.foundTopic("orders", "orders-id", List.of(ONE, TWO, THREE), 2, 4, 2);
        script.foundTopic("payments", "payments-id", List.of(ONE, TWO), 1, 4);
        script.topic("__consumer_offsets", List.of(ONE, TWO, THREE, ONE, TWO));
        script.logs("orders", 0, 866, Map.of(1, 868L, 2, 867L, 3, 866L));
        script.logs("orders", 1, 1_040, Map.of(2, 1_042L, 3, 1_041L, 1, 1_040L));
        script.logs("orders", 2, 1_014, Map.of(3, 1_016L, 1, 1_015L, 2, 1_014L));
        script.logs("payments", 0, 12, Map.of(1, 12L, 2, 12L, 3, 12L));
        script.logs("payments", 1, 10, Map.of(2, 10L, 3, 10L, 1, 10L));
        script.producer("checkout", "orders", settings("acks", acks, "rate", "120 rec/s"));
        script.producer("web-clicks", "payments", settings("acks", "1", "rate", "40 rec/s"));
        for (int node = 1; node <= 3; node++) {
            script.connect("checkout", node, "apache-kafka-java 4.4.0");
            script.connect("web-clicks", node, "apache-kafka-java 4.4.0");
        }
        groups(script);
        script.produced("checkout", 3_046, 3_041, 0, 5);
        script.produced("web-clicks", 22, 22, 0, 0);
        script.ask("web-clicks", 1, "Produce", "payments-0 ×1");
        script.answer("web-clicks", 1, "Produce", "NONE");
        script.pass(900);
        return script;
    }

    private static void groups(ClusterScript script) {
        for (String member : List.of("billing-1", "billing-2", "billing-3")) {
            script.consumer(member, "orders", "billing");
            for (int node = 1; node <= 3; node++) {
                script.connect(member, node, "apache-kafka-java 4.4.0");
            }
        }
        script.consumer("spark-0", "orders", "analytics");
        for (int node = 1; node <= 3; node++) {
            script.connect("spark-0", node, "apache-kafka-java 4.4.0");
        }
        stable(script);
        TopicPartition orders0 = new TopicPartition("orders", 0);
        TopicPartition orders1 = new TopicPartition("orders", 1);
        TopicPartition orders2 = new TopicPartition("orders", 2);
        long[] behind = {2, 2, 6, 4, 9, 14, 22, 31, 28, 17, 12, 8};
        long high = 866;
        for (long lag : behind) {
            script.grow("orders", 0, 10);
            high += 10;
            script.commit("billing", orders0, high - lag);
            script.commit("analytics", orders0, high - (lag + 11) / 12);
            script.pass(500);
        }
        script.commit("billing", orders0, 981);
        script.commit("billing", orders1, 1_034);
        script.commit("billing", orders2, 1_011);
        script.commit("billing", new TopicPartition("payments", 0), 12);
        script.commit("billing", new TopicPartition("payments", 1), 10);
        script.commit("analytics", orders0, 985);
        script.commit("analytics", orders1, 1_039);
        script.commit("analytics", orders2, 1_014);
        script.consumed("billing-1", 993);
        script.consumed("billing-2", 1_044);
        script.consumed("billing-3", 1_011);
        script.consumed("spark-0", 3_038);
    }

    private static void stable(ClusterScript script) {
        script.group(3, "billing", "consumer", "Stable", 11, "uniform", billing());
        script.group(
                1,
                "analytics",
                "classic",
                "Stable",
                3,
                "range",
                List.of(ClusterScript.member("spark-0", "orders", 0, 1, 2)));
    }

    private static List<GroupMember> billing() {
        return List.of(
                ClusterScript.member("billing-1", ordered("orders", 0, "payments", 0)),
                ClusterScript.member("billing-2", ordered("orders", 1, "payments", 1)),
                ClusterScript.member("billing-3", "orders", 2));
    }

    private static Map<String, List<Integer>> ordered(String a, int pa, String b, int pb) {
        Map<String, List<Integer>> assignment = new LinkedHashMap<>();
        assignment.put(a, List.of(pa));
        assignment.put(b, List.of(pb));
        return assignment;
    }

    private static Map<String, String> settings(String a, String va, String b, String vb) {
        Map<String, String> settings = new LinkedHashMap<>();
        settings.put(a, va);
        settings.put(b, vb);
        return settings;
    }

    /// Requests in flight, seven of them moving at the end.
    private static void traffic(ClusterScript script, List<Integer> leaders) {
        script.ask("checkout", leaders.get(2), "Produce", "orders-2 ×2");
        script.pass(70);
        read(script, "billing-2", leaders.get(1), "orders-1");
        script.pass(90);
        script.ask("web-clicks", leaders.get(3), "Produce", "payments-1 ×1");
        script.pass(90);
        read(script, "spark-0", leaders.get(0), "orders-0");
        script.pass(100);
        script.ask("checkout", leaders.get(1), "Produce", "orders-1 ×3");
        read(script, "billing-3", leaders.get(2), "orders-2");
        script.pass(110);
        script.ask("checkout", leaders.get(0), "Produce", "orders-0 ×2");
        script.pass(130);
    }

    private static void read(ClusterScript script, String client, int node, String subject) {
        script.ask(client, node, "Fetch", subject);
        script.answer(client, node, "Fetch", "NONE");
    }

    private static Exhibit healthy() {
        ClusterScript script = running();
        traffic(script, List.of(1, 2, 3, 2));
        return exhibit("healthy", "Three brokers with traffic", script, null);
    }

    private static ClusterScript killed() {
        ClusterScript script = running();
        traffic(script, List.of(1, 2, 3, 2));
        script.pass(900);
        script.end(2, Event.Ending.KILLED);
        script.pass(300);
        return script;
    }

    private static Exhibit leaderKilled() {
        return exhibit(
                "leader-killed",
                "Broker 2 is gone; nobody has been elected yet",
                killed(),
                new Subject.OfPartition("orders", 1));
    }

    private static ClusterScript elected() {
        ClusterScript script = killed();
        script.pass(300);
        script.controller(3, 7);
        script.partition("orders", 0, List.of(1, 3), 1);
        script.partition("orders", 1, List.of(3, 1), 3);
        script.partition("orders", 2, List.of(3, 1), 3);
        script.partition("payments", 0, List.of(1, 3), 1);
        script.partition("payments", 1, List.of(3, 1), 3);
        script.append(3, "orders", 1, 1_041, 1_044, 5);
        script.append(1, "orders", 1, 1_040, 1_040, 4);
        script.append(1, "orders", 1, 1_041, 1_042, 5);
        script.high(3, "orders", 1, 1_043);
        script.high(1, "orders", 1, 1_042);
        script.append(1, "orders", 0, 988, 990, 2);
        script.append(3, "orders", 0, 986, 988, 2);
        script.high(1, "orders", 0, 989);
        script.high(3, "orders", 0, 987);
        script.append(3, "payments", 1, 10, 12, 5);
        script.append(1, "payments", 1, 10, 11, 5);
        script.high(3, "payments", 1, 12);
        script.high(1, "payments", 1, 11);
        return script;
    }

    private static Exhibit failedOver() {
        ClusterScript script = elected();
        script.partition("__consumer_offsets", 1, List.of(3, 1), 3);
        script.partition("__consumer_offsets", 4, List.of(3, 1), 3);
        script.group(3, "billing", "consumer", "Reconciling", 12, "uniform", billing());
        script.produced("checkout", 3_071, 3_064, 0, 7);
        traffic(script, List.of(1, 3, 3, 3));
        return exhibit(
                "failed-over",
                "Broker 3 leads orders-1 in epoch 5; five partitions are under-replicated",
                script,
                null);
    }

    private static Exhibit outOfSync() {
        ClusterScript script = running();
        script.partition("orders", 1, List.of(2, 3), 2);
        script.partition("orders", 0, List.of(1, 2), 1);
        script.append(2, "orders", 1, 1_042, 1_047, 4);
        script.append(3, "orders", 1, 1_041, 1_046, 4);
        script.high(2, "orders", 1, 1_046);
        script.high(3, "orders", 1, 1_046);
        script.append(1, "orders", 0, 988, 992, 2);
        script.append(2, "orders", 0, 987, 992, 2);
        script.high(1, "orders", 0, 993);
        script.high(2, "orders", 0, 993);
        traffic(script, List.of(1, 2, 3, 2));
        return exhibit(
                "out-of-sync",
                "Broker 1 lags behind on orders-1, broker 3 on orders-0",
                script,
                new Subject.OfReplica("orders", 1, 1));
    }

    /// acks=1, followers held back, the leader killed and brought back: five acknowledged records
    /// are lost.
    private static Exhibit truncated() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.controller(3, 2);
        script.foundTopic("orders", "orders-id", List.of(ONE));
        script.log(1, "orders", 0, 10, 15, new EpochStart(0, 0));
        script.log(2, "orders", 0, 10, 10, new EpochStart(0, 0));
        script.log(3, "orders", 0, 10, 10, new EpochStart(0, 0));
        script.producer("checkout", "orders", settings("acks", "1", "rate", "5 rec/s"));
        for (int node = 1; node <= 3; node++) {
            script.connect("checkout", node, "apache-kafka-java 4.4.0");
        }
        script.produced("checkout", 15, 15, 0, 0);
        script.end(1, Event.Ending.KILLED);
        script.pass(900);
        script.partition("orders", 0, List.of(2, 3), 2);
        script.append(2, "orders", 0, 10, 12, 1);
        script.append(3, "orders", 0, 10, 12, 1);
        script.high(2, "orders", 0, 13);
        script.high(3, "orders", 0, 13);
        script.emit(
                new Event.RecordsLost(
                        Event.OUTSIDE, script.nowMs(), "checkout", "orders", 0, 10, 14));
        script.pass(4_000);
        script.start(1);
        script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 10, 15));
        script.produced("checkout", 18, 18, 0, 0);
        script.ask("checkout", 2, "Produce", "orders-0 ×1");
        script.pass(350);
        return exhibit(
                "truncated",
                "The old leader is back and cuts off five records that were acknowledged",
                script,
                null);
    }

    private static Exhibit outsideClient() {
        ClusterScript script = running();
        script.connect("kcat", 1, "librdkafka 2.12.0");
        script.connect("kcat", 3, "librdkafka 2.12.0");
        script.connect("tail", 3, "librdkafka 2.12.0");
        traffic(script, List.of(1, 2, 3, 2));
        for (int i = 0; i < 3; i++) {
            script.ask("kcat", 3, "Produce", "orders-2 ×1");
            script.answer("kcat", 3, "Produce", "NONE");
            script.pass(120);
        }
        script.ask("tail", 3, "Fetch", "orders-2");
        script.answer("tail", 3, "Fetch", "NONE");
        script.pass(260);
        return exhibit("outside-client", "kcat writes and another one reads", script, null);
    }

    /// Broker 1 is fenced, broker 2 stops, broker 3 is the old leader of lost records.
    private static Exhibit trouble() {
        ClusterScript script = running("1");
        script.emit(new Event.BrokerFencingChanged(2, script.nowMs(), 1, 1, true, false));
        script.partition("orders", 0, List.of(2), 2);
        script.partition("orders", 1, List.of(2), 2);
        script.partition("orders", 2, List.of(2), 2);
        script.partition("payments", 0, List.of(), -1);
        script.append(2, "orders", 2, 1_014, 1_014, 3);
        script.high(2, "orders", 2, 1_015);
        script.end(3, Event.Ending.POWER_LOST);
        script.emit(
                new Event.RecordsLost(
                        Event.OUTSIDE, script.nowMs(), "checkout", "orders", 2, 1_014, 1_015));
        script.emit(new Event.NodeStopping(2, script.nowMs()));
        script.produced("checkout", 3_120, 3_041, 12, 67);
        script.emit(
                new Event.ClientStopped(
                        Event.OUTSIDE,
                        script.nowMs(),
                        "web-clicks",
                        new Reason.Other("stopped by hand")));
        script.group(
                1,
                "analytics",
                "classic",
                "PreparingRebalance",
                4,
                "range",
                List.of(
                        ClusterScript.member("spark-0", "orders", 0, 1, 2),
                        ClusterScript.member("spark-1", Map.of())));
        script.ask("checkout", 2, "Produce", "orders-0 ×2");
        script.pass(400);
        script.answer("checkout", 2, "Produce", "NOT_ENOUGH_REPLICAS");
        script.pass(350);
        return exhibit(
                "trouble", "A fenced broker, a stopping one, and lost records", script, null);
    }

    private static Exhibit nineBrokers() {
        ClusterScript script = new ClusterScript();
        script.nodes(9);
        script.controller(5, 3);
        List<List<Integer>> placement = new ArrayList<>();
        for (int partition = 0; partition < 36; partition++) {
            placement.add(
                    List.of(
                            partition % 9 + 1,
                            (partition + 1 + partition / 9) % 9 + 1,
                            (partition + 6) % 9 + 1));
        }
        script.foundTopic("clicks", "clicks-id", placement);
        for (int partition = 0; partition < 36; partition++) {
            Map<Integer, Long> ends = new LinkedHashMap<>();
            for (int node : placement.get(partition)) {
                ends.put(node, 400L + 7 * partition % 50);
            }
            script.logs("clicks", partition, 398L + 7 * partition % 50, ends);
        }
        script.end(7, Event.Ending.POWER_LOST);
        script.pass(12_300);
        return Exhibit.of(
                Stages::detailed,
                "nine-brokers",
                "Nine brokers with twelve replicas each",
                script,
                null,
                1_200,
                HEIGHT);
    }
}
