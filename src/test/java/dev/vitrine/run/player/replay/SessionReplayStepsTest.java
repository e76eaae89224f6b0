package dev.vitrine.run.player.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.SettingChange;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.StateComparison;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Checks the steps of a replay. The test makes up the recorded states; no cluster runs.
final class SessionReplayStepsTest {
    private static final long BETWEEN_MS = 1_000;

    private final Projector projector = new Projector();
    private final TreeMap<Long, Snapshot> past = new TreeMap<>(Map.of(0L, projector.snapshot()));
    private final ActionLog actionLog = new ActionLog();
    private final Map<String, String> ids = new TreeMap<>();
    private long nowMs = BETWEEN_MS;
    private int partitionEpoch;

    /// Adds an action and the events until the next one.
    private void execute(Action action) {
        nowMs += BETWEEN_MS;
        actionLog.add(new ActionLog.Done(nowMs, action, false));
    }

    private void emit(Event event) {
        projector.apply(event);
        past.put(++nowMs, projector.snapshot());
    }

    private List<Step> again() {
        Lesson.Topology free = Lesson.Topology.ofBrokers(3, Map.of());
        return SessionReplay.of(free, actionLog, nowMs + 1, ms -> past.floorEntry(ms).getValue())
                .lesson()
                .chapters()
                .stream()
                .flatMap(chapter -> chapter.steps().stream())
                .toList();
    }

    private static Action create(String topic, int partitions) {
        return new Action.CreateTopic(
                new TopicPlan(topic, partitions, 3, List.of(), Map.of("retention.ms", "-1")));
    }

    private void appears(String topic, int partitions) {
        String id = topic + nowMs;
        ids.put(topic, id);
        emit(new Event.TopicCreated(1, nowMs, topic, id, Map.of("retention.ms", "-1")));
        for (int number = 0; number < partitions; number++) {
            appears(topic, number, List.of(2, 3, 1));
        }
    }

    private void appears(String topic, int number, List<Integer> replicas) {
        emit(
                new Event.PartitionChanged(
                        1,
                        nowMs,
                        topic,
                        number,
                        replicas,
                        replicas,
                        replicas.getFirst(),
                        0,
                        partitionEpoch++));
    }

    private void holds(String topic, long records) {
        emit(
                new Event.ReplicaOpened(
                        2,
                        nowMs,
                        topic,
                        0,
                        0,
                        records,
                        records,
                        List.of(new Event.EpochStart(0, 0))));
    }

    private void startsShop(double recordsPerSecond) {
        execute(
                new Action.StartProducer(
                        ProducerPlan.of("shop", "orders").withRecordsPerSecond(recordsPerSecond)));
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        nowMs,
                        "shop",
                        Event.ClientKind.PRODUCER,
                        "orders",
                        "",
                        Map.of()));
    }

    private void hasSent(long records) {
        emit(new Event.ProducerProgressed(Event.OUTSIDE, nowMs, "shop", records, records, 0, 0));
    }

    @Test
    void twoClustersKeepTheEarlierLeftValueAndPlaceRecordsThemselves() {
        execute(create("orders", 2));
        appears("orders", 2);
        startsShop(0);
        hasSent(3);
        holds("orders", 3);
        SessionReplay replay =
                SessionReplay.of(
                        Lesson.Topology.ofBrokers(3, Map.of()),
                        actionLog,
                        nowMs + 1,
                        ms -> past.floorEntry(ms).getValue());
        SideBySide acks = sides(replay, "shop acks=1", "shop acks=0");
        SideBySide size = sides(replay, "orders partitions=1", "orders partitions=6");

        assertThat(replay.lesson(null, acks).actions()).contains(new Action.Send("shop", 3, 0));
        assertThat(replay.lesson(acks, size).actions())
                .contains(new Action.Send("shop", 3, LessonProducer.AS_PLANNED))
                .anyMatch(each ->
                        each instanceof Action.StartProducer(var plan) && plan.acks().equals("1"));
        assertThat(replay.lesson(acks, null).sideBySide()).isNull();
    }

    private static SideBySide sides(SessionReplay replay, String left, String right) {
        return new SideBySide(
                SettingChange.parse(left, replay.lesson()),
                SettingChange.parse(right, replay.lesson()),
                "",
                "");
    }

    @Test
    void pausedProducerStaysPaused() {
        execute(create("orders", 1));
        appears("orders", 1);
        startsShop(50);
        execute(new Action.PauseClient("shop"));

        assertThat(again().getLast().actions()).isEmpty();

        execute(new Action.ResumeClient("shop"));
        assertThat(again().getLast().actions()).containsExactly(new Action.ResumeClient("shop"));
    }

    @Test
    void topicWithTheNameOfADeletedOneIsCreatedAgain() {
        execute(create("orders", 2));
        appears("orders", 2);
        startsShop(0);
        execute(new Action.Send("shop", 9, LessonProducer.AS_PLANNED));
        holds("orders", 9);
        hasSent(9);
        execute(new Action.DeleteTopic("orders"));
        emit(new Event.TopicDeleted(1, nowMs, "orders", ids.get("orders")));
        execute(create("orders", 1));
        appears("orders", 1);
        execute(new Action.Send("shop", 4, LessonProducer.AS_PLANNED));
        holds("orders", 4);
        hasSent(13);

        List<Step> steps = again();
        assertThat(steps.get(2).actions()).containsExactly(new Action.Send("shop", 9, 0));
        assertThat(steps.get(5).actions()).containsExactly(new Action.Send("shop", 4, 0));
        assertThat(replicas(steps.get(0))).hasSize(2);
        assertThat(replicas(steps.get(4))).hasSize(1);
    }

    private static List<List<Integer>> replicas(Step step) {
        return ((Action.CreateTopic) step.actions().getFirst()).topic().replicas();
    }

    @Test
    void recordByHandIsSentAgainAfterItsTopicIsCreated() {
        Action send = new Action.SendRecord(new HandRecord("orders", 0, null, "soup", List.of()));
        appears("orders", 1);
        execute(send);
        holds("orders", 1);

        assertThat(again().getFirst().actions())
                .extracting(Action::text)
                .containsExactly("create topic orders", send.text());
    }

    @Test
    void tombstoneIsSentOnce() {
        execute(create("orders", 1));
        appears("orders", 1);
        startsShop(0);
        execute(new Action.DeleteKey("shop", "ann"));
        holds("orders", 1);
        hasSent(1);

        assertThat(again().get(2).actions()).containsExactly(new Action.DeleteKey("shop", "ann"));
    }

    /// The end of a transaction has an offset, too.
    @Test
    void transactionEndsAfterItsRecords() {
        Action begin = new Action.Transact("shop", TransactionCall.BEGIN);
        Action commit = new Action.Transact("shop", TransactionCall.COMMIT);
        execute(create("orders", 1));
        appears("orders", 1);
        startsShop(0);
        execute(begin);
        execute(new Action.Send("shop", 2, LessonProducer.AS_PLANNED));
        holds("orders", 2);
        hasSent(2);
        execute(commit);
        holds("orders", 3);
        emit(
                new Event.LogTransactionChanged(
                        2, nowMs, "orders", 0, new Event.LogTransaction(70, 0, 2, true)));

        assertThat(again().stream().flatMap(step -> step.actions().stream()).skip(2))
                .containsExactly(begin, new Action.Send("shop", 2, 0), commit);
    }

    /// A consumer reports its progress later. In another run the hold may start before that.
    @Test
    void replayDoesNotWaitForConsumersWhileFramesAreHeld() {
        execute(create("orders", 1));
        appears("orders", 1);
        execute(new Action.StartConsumer(ConsumerPlan.of("till", "tills", "orders")));
        emit(
                new Event.ClientStarted(
                        Event.OUTSIDE,
                        nowMs,
                        "till",
                        Event.ClientKind.CONSUMER,
                        "orders",
                        "tills",
                        Map.of()));
        execute(Action.of(Fault.parse("hold FETCH any->2")));
        emit(new Event.ConsumerProgressed(Event.OUTSIDE, nowMs, "till", 10, 0, Map.of()));
        execute(Action.of(Fault.parse("slow-disk 1 5")));
        execute(Action.of(Fault.parse("release")));

        assertThat(again())
                .extracting(step ->
                        step.expectations().stream()
                                .anyMatch(fact -> fact.condition().toString().contains("consumed")))
                .containsExactly(false, false, false, false, true, false);
    }

    /// These records do not exist in the replay, and their client is long gone.
    @Test
    void replayDoesNotWaitForRecordsOfOutsideClients() {
        emit(new Event.NodeStarted(2, nowMs, true, true, 9_092, 0, ""));
        execute(create("orders", 1));
        appears("orders", 1);
        execute(create("payments", 1));
        appears("payments", 1);
        emit(new Event.ClientConnected(2, nowMs, 7, Event.OUTSIDE, "kcat", "", "/127.0.0.1"));
        emit(
                new Event.RequestReceived(
                        2,
                        nowMs,
                        7,
                        Event.OUTSIDE,
                        "kcat",
                        "Produce",
                        13,
                        1,
                        100,
                        "orders-0",
                        Map.of("orders", List.of(0))));
        holds("orders", 57);
        emit(new Event.ClientDisconnected(2, nowMs, 7));
        nowMs += SnapshotLimits.GONE_CLIENT_KEPT_MS + 1;
        startsShop(0);
        holds("payments", 5);
        assertThat(projector.snapshot().client("kcat")).isNull();

        assertThat(again().get(2).expectations().toString())
                .contains("logEnd(payments-0, 2) >= 5")
                .doesNotContain("logEnd(orders-0");
        assertThat(StateComparison.differences(projector.snapshot(), projector.snapshot()))
                .containsExactly("The records that outside clients wrote to orders are missing.");
    }

    /// Kafka rejects partitions that already exist.
    @Test
    void addedPartitionsAreAddedAtTheSameStep() {
        execute(create("orders", 1));
        appears("orders", 1);
        execute(new Action.CreatePartitions("orders", 2, List.of()));
        appears("orders", 1, List.of(3, 1, 2));

        assertThat(replicas(again().getFirst())).containsExactly(List.of(2, 3, 1));
        assertThat(again().get(1).actions())
                .containsExactly(
                        new Action.CreatePartitions("orders", 2, List.of(List.of(3, 1, 2))));
    }

    /// The user may have acted before the topic existed.
    @Test
    void unawaitedTopicIsCreatedWhenItAppears() {
        var asked = (Action.Administrative) create("orders", 1);
        execute(new Action.Unawaited(asked));
        execute(Action.of(new Fault.SlowDisk(1, 1)));
        appears("orders", 1);

        assertThat(again().getFirst().actions()).isEmpty();
        assertThat(again().get(1).actions())
                .extracting(Action::text)
                .containsExactly("slow-disk 1 1", "create topic orders");
    }

    /// Otherwise the topic would not exist, and the steps would wait for its leader.
    @Test
    void topicOfAnOutsideClientIsCreated() {
        appears("early", 1);
        execute(Action.of(new Fault.SlowDisk(1, 1)));
        appears("late", 2);
        startsShop(0);
        appears("orders", 1);

        List<Step> steps = again();
        assertThat(steps.get(0).actions())
                .extracting(Action::text)
                .containsExactly("create topic early", "slow-disk 1 1", "create topic late");
        assertThat(steps.get(0).actions().getLast())
                .isEqualTo(
                        new Action.CreateTopic(
                                new TopicPlan(
                                        "late",
                                        2,
                                        3,
                                        List.of(List.of(2, 3, 1), List.of(2, 3, 1)),
                                        Map.of("retention.ms", "-1"))));
        assertThat(steps.get(1).actions())
                .as("Kafka creates a topic that a client asks for, but anywhere")
                .extracting(Action::text)
                .containsExactly("create topic orders", "start producer shop on orders, acks=all");
    }

    @Test
    void aProducerThatCrashedIsNotResumedAtTheEnd() {
        ActionLog done = new ActionLog();
        ProducerPlan shop = ProducerPlan.of("shop", "orders").withRecordsPerSecond(1);
        done.add(new ActionLog.Done(100, new Action.StartProducer(shop), false));
        done.add(new ActionLog.Done(200, new Action.CrashClient("shop"), false));

        SessionReplay replay =
                SessionReplay.of(Topology.ofBrokers(3, Map.of()), done, 300, _ -> Snapshot.EMPTY);

        assertThat(replay.lesson().actions()).endsWith(new Action.CrashClient("shop"));
    }
}
