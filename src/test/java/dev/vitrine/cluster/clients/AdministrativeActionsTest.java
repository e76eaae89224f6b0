package dev.vitrine.cluster.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cluster.live.Role;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position.At;
import dev.vitrine.cluster.workload.NewOffsets.Position.Beginning;
import dev.vitrine.cluster.workload.NewOffsets.Position.End;
import dev.vitrine.cluster.workload.NewOffsets.Position.Time;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.run.action.ActionExecutor;

import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// What a lesson asks an administrator for, as Kafka's own admin client finds it afterwards.
@Tag("slow")
class AdministrativeActionsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final ProducerPlan SHOP =
            new ProducerPlan(
                    "shop",
                    "orders",
                    LessonProducer.AS_PLANNED,
                    "all",
                    true,
                    List.of(),
                    List.of(),
                    0,
                    0,
                    Map.of());

    @Test
    void topicGrowsAndMovesAndIsLedAnewAndGoes() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3, LiveCluster.UNHURRIED);
                Workload workload = kafka.workload()) {
            ActionExecutor hand =
                    new ActionExecutor(kafka.cluster, workload, TimingPreset.CLASSROOM);
            hand.execute(new Action.CreateTopic(orders(List.of(1, 2))), true).join();
            kafka.until("orders is in sync", now -> isr(now).size() == 2);

            List<List<Integer>> more = List.of(List.of(2, 3), List.of(3, 1));
            hand.execute(new Action.CreatePartitions("orders", 3, more), true).join();
            kafka.until("there are three", now -> now.topic("orders").partitions().size() == 3);
            assertThat(kafka.describe("orders").partitions()).hasSize(3);
            assertThat(kafka.describe("orders").partitions().getLast().replicas())
                    .extracting(node -> node.id())
                    .containsExactly(3, 1);

            hand.execute(new Action.Reassign(ORDERS, List.of(3, 1)), true).join();
            kafka.until("broker 2 has left", now -> replicas(now).equals(List.of(3, 1)));
            assertThat(first(kafka).replicas()).extracting(node -> node.id()).containsExactly(3, 1);
            assertThat(first(kafka).leader().id()).isEqualTo(1);

            hand.execute(new Action.Elect(ORDERS, false), true).join();
            kafka.until("broker 3 leads", now -> now.partition("orders", 0).leader() == 3);
            assertThat(first(kafka).leader().id()).isEqualTo(3);

            hand.execute(new Action.DeleteTopic("orders"), true).join();
            kafka.until("orders is gone", now -> now.topic("orders") == null);
            assertThat(kafka.admin.listTopics().names().get()).doesNotContain("orders");
        }
    }

    @Test
    void groupContinuesWhereItIsSet() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(1, LiveCluster.UNHURRIED);
                Workload workload = kafka.workload()) {
            ActionExecutor hand =
                    new ActionExecutor(kafka.cluster, workload, TimingPreset.PRODUCTION);
            hand.execute(new Action.CreateTopic(orders(List.of(1))), true).join();
            hand.execute(new Action.CreatePartitions("orders", 2, List.of()), true).join();
            Action consumer = new Action.StartConsumer(ConsumerPlan.of("till", "tills", "orders"));
            hand.execute(consumer, true).join();
            long hourAgoMs = System.currentTimeMillis() - 3_600_000;
            hand.execute(new Action.StartProducer(SHOP), true).join();
            hand.execute(new Action.Send("shop", 2, 0, "", "", new UtcTime(hourAgoMs), "", 0), true)
                    .join();
            hand.execute(new Action.Send("shop", 3, 0), true).join();
            hand.execute(new Action.Send("shop", 5, 1), true).join();
            kafka.until("all is read", now -> consumed(now) == 10);

            Action.Administrative toBeginning = offsets(NewOffsets.ALL_PARTITIONS, new Beginning());
            assertThatThrownBy(() -> hand.execute(toBeginning, true))
                    .isInstanceOf(WorkloadException.class)
                    .hasMessageStartingWith(
                            "cannot set the offsets of group tills while it has members: stop its"
                                    + " consumers first");

            hand.execute(
                            new Action.SetOffsets(
                                    new NewOffsets("tills", "orders", 0, new Beginning(), true)),
                            true)
                    .join();
            kafka.until(
                    "both are refused", now -> now.group("tills").past().resets().refused() == 2);

            hand.execute(new Action.StopClient("till"), true).join();
            kafka.until("the group is empty", now -> now.group("tills").members().isEmpty());
            assertThat(committed(kafka)).containsExactly(5L, 5L);

            hand.execute(
                            offsets(
                                    NewOffsets.ALL_PARTITIONS,
                                    new Time(new UtcTime(hourAgoMs + 1))),
                            true)
                    .join();
            assertThat(committed(kafka)).containsExactly(2L, 0L);
            hand.execute(
                            offsets(
                                    NewOffsets.ALL_PARTITIONS,
                                    new Time(UtcTime.parse("9999-01-01T00:00"))),
                            true)
                    .join();
            assertThat(committed(kafka)).containsExactly(5L, 5L);

            hand.execute(toBeginning, true).join();
            assertThat(committed(kafka)).containsExactly(0L, 0L);
            hand.execute(offsets(0, new End()), true).join();
            assertThat(committed(kafka)).containsExactly(5L, 0L);
            hand.execute(offsets(1, new At(3)), true).join();
            assertThat(committed(kafka)).containsExactly(5L, 3L);

            hand.execute(consumer, true).join();
            kafka.until("two are read again", now -> consumed(now) == 12);
        }
    }

    private static Action.Administrative offsets(int partition, NewOffsets.Position position) {
        return new Action.SetOffsets(new NewOffsets("tills", "orders", partition, position));
    }

    private static List<Long> committed(LiveCluster kafka) throws Exception {
        var offsets =
                kafka.admin.listConsumerGroupOffsets("tills").partitionsToOffsetAndMetadata().get();
        return Stream.of(0, 1)
                .map(partition ->
                        offsets.get(new org.apache.kafka.common.TopicPartition("orders", partition))
                                .offset())
                .toList();
    }

    private static long consumed(Snapshot now) {
        ClientView till = now.client("till");
        return till == null || till.consumed() == null ? 0 : till.consumed().consumed();
    }

    @Test
    void whatIsNotWaitedForComesToPassWhenThereIsAControllerAgain() throws Exception {
        try (LiveCluster kafka = LiveCluster.ofRoles(List.of(Role.BROKER, Role.CONTROLLER));
                Workload workload = kafka.workload()) {
            ActionExecutor hand =
                    new ActionExecutor(kafka.cluster, workload, TimingPreset.CLASSROOM);
            hand.execute(Action.of(new Fault.Kill(2, false)), true).join();

            CompletableFuture<Void> created =
                    hand.execute(
                            new Action.Unawaited(new Action.CreateTopic(orders(List.of(1)))), true);
            assertThat(created).isNotDone();
            hand.execute(Action.of(new Fault.Restart(2)), true).join();

            kafka.until("orders is there", now -> now.topic("orders") != null);
            assertThat(kafka.describe("orders").partitions()).hasSize(1);
        }
    }

    /// The broker that passes the request on loses the controller's answer, and asks again.
    @Test
    void aTopicIsCreatedThoughTheFirstAnswerIsLost() throws Exception {
        try (LiveCluster kafka = LiveCluster.ofRoles(List.of(Role.BROKER, Role.CONTROLLER));
                Workload workload = kafka.workload()) {
            ActionExecutor hand =
                    new ActionExecutor(kafka.cluster, workload, TimingPreset.CLASSROOM);
            hand.execute(Action.parse("hold CREATE_TOPICS 1->2 controller"), true).join();
            Action.Administrative creation = new Action.CreateTopic(orders(List.of(1)));
            CompletableFuture<Void> created = hand.execute(new Action.Unawaited(creation), true);
            kafka.until("it is asked", now -> now.traffic().held() == 1);
            hand.execute(Action.parse("deliver CREATE_TOPICS 1->2 controller"), true).join();
            kafka.until(
                    "it is answered",
                    now -> now.traffic().waiting().stream().anyMatch(Held::isAnswer));
            hand.execute(Action.parse("swallow CREATE_TOPICS 1->2 controller"), true).join();
            hand.execute(Action.parse("release"), true).join();

            assertThat(created).succeedsWithin(LiveCluster.PATIENCE);
            assertThatThrownBy(() -> hand.execute(creation, true))
                    .hasMessageContaining("already exists");
        }
    }

    private static TopicPlan orders(List<Integer> replicas) {
        return new TopicPlan("orders", 1, replicas.size(), List.of(replicas), Map.of());
    }

    private static TopicPartitionInfo first(LiveCluster kafka) throws Exception {
        return kafka.describe("orders").partitions().getFirst();
    }

    private static List<Integer> isr(Snapshot now) {
        return now.topic("orders") == null ? List.of() : now.partition("orders", 0).isr();
    }

    private static List<Integer> replicas(Snapshot now) {
        return now.partition("orders", 0).replicas();
    }
}
