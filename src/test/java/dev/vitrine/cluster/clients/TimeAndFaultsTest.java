package dev.vitrine.cluster.clients;

import static dev.vitrine.cluster.clients.LiveCluster.read;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand.Goal;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/// What becomes of Kafka's own clients when the cluster's time stands still or is slow, and when
/// its links and disks fail.
@Timeout(180)
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class TimeAndFaultsTest {
    private static void apply(LiveCluster kafka, String words) throws Exception {
        kafka.cluster.apply(Fault.parse(words)).get(20, TimeUnit.SECONDS);
    }

    private static List<String> activity(Snapshot now) {
        return now.activity().stream().map(ActivityLine::text).toList();
    }

    // ---- time ----------------------------------------------------------------------------------

    /// What the cluster's clock shows, and the wall's before and after that was looked at.
    private record Clocks(long beforeNanos, long clusterMs, long afterNanos) {
        static Clocks of(LiveCluster kafka) {
            return new Clocks(System.nanoTime(), kafka.cluster.clock().nowMs(), System.nanoTime());
        }
    }

    @Test
    void slowedAHundredTimesAnElectionTakesAHundredTimesAsLong() throws Exception {
        int slowdown = 100;
        int fetchTimeoutMs = 150;
        Map<String, String> quick =
                Map.of(
                        "controller.quorum.fetch.timeout.ms", Integer.toString(fetchTimeoutMs),
                        "controller.quorum.election.timeout.ms", "50",
                        "controller.quorum.election.backoff.max.ms", "20");
        try (LiveCluster kafka = LiveCluster.of(3, quick)) {
            kafka.cluster.clock().setSlowdown(slowdown);
            Snapshot before = kafka.until("a controller", now -> now.controller().isKnown());
            int victim = before.controller().node();
            Clocks from = Clocks.of(kafka);
            kafka.cluster.kill(victim, false);
            Snapshot after =
                    kafka.await(
                            "another controller",
                            now -> now.controller().isKnown() && now.controller().node() != victim);
            Clocks to = Clocks.of(kafka);
            long clusterMs = to.clusterMs - from.clusterMs;
            // The timeouts are those of the cluster's clock, and that is what the wall waits for.
            // (A follower's begins with its last answer, which may be a quarter of it old.)
            assertThat(clusterMs).isGreaterThan(fetchTimeoutMs / 2);
            assertThat((to.afterNanos - from.beforeNanos) / 1_000_000)
                    .isGreaterThanOrEqualTo(slowdown * (clusterMs - 1));
            assertThat((to.beforeNanos - from.afterNanos) / 1_000_000)
                    .isLessThanOrEqualTo(slowdown * (clusterMs + 1));
            assertThat(after.traffic().slowdown()).isEqualTo(slowdown);
        }
    }

    @Test
    void itRunsToTheNextProduceAndStandsStillThere() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                Workload workload = kafka.workload()) {
            kafka.createTopic("orders", 1, 3);
            kafka.cluster.clock().pause();
            workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(5));
            Event reached = kafka.cluster.runUntil(Goal.PRODUCE).get(60, TimeUnit.SECONDS);
            assertThat(reached)
                    .isInstanceOfSatisfying(
                            Event.RequestReceived.class,
                            e -> assertThat(e.clientId()).isEqualTo("checkout"));
            Snapshot then = kafka.await("it stands still", now -> now.traffic().paused());
            assertThat(kafka.cluster.clock().isPaused()).isTrue();
            // A step more, and another, and the record goes on its way.
            int steps = 0;
            while (kafka.now().partition("orders", 0).highWatermark()
                    == then.partition("orders", 0).highWatermark()) {
                assertThat(kafka.cluster.step()).isTrue();
                assertThat(++steps).isLessThan(2_000);
            }
            kafka.cluster.clock().resume();
        }
    }

    // ---- links ---------------------------------------------------------------------------------

    @Test
    void heldProduceRequestsAreAnsweredInOrderAfterRelease() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer =
                        kafka.producer("linger.ms", 0, "batch.size", 0)) {
            kafka.createTopic("orders", 1, 3);
            producer.send(new ProducerRecord<>("orders", "k", "first")).get();
            apply(kafka, "hold PRODUCE clients->any");
            List<Future<RecordMetadata>> sent = new ArrayList<>();
            List<Integer> answered = new ArrayList<>();
            for (int i = 0; i < 5; i++) {
                int number = i;
                sent.add(
                        producer.send(
                                new ProducerRecord<>("orders", "k", "held-" + i),
                                (_, _) -> answered.add(number)));
            }
            Snapshot held = kafka.until("requests wait", now -> !now.traffic().waiting().isEmpty());
            assertThat(held.traffic().waiting())
                    .allMatch(frame -> frame.isHeld() && frame.from() == Event.OUTSIDE);
            assertThat(answered).isEmpty();
            apply(kafka, "release");
            long offset = 1;
            for (Future<RecordMetadata> each : sent) {
                assertThat(each.get(60, TimeUnit.SECONDS).offset()).isEqualTo(offset++);
            }
            assertThat(answered).containsExactly(0, 1, 2, 3, 4);
            kafka.until("nothing waits", now -> now.traffic().waiting().isEmpty());
        }
    }

    @Test
    void ofTwoProducersOneIsHeldAndTheOtherGoesOn() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> checkout = kafka.producer("client.id", "checkout");
                KafkaProducer<String, String> billing = kafka.producer("client.id", "billing")) {
            kafka.createTopic("orders", 1, 3);
            checkout.send(new ProducerRecord<>("orders", "k", "first")).get();
            apply(kafka, "hold PRODUCE checkout->any");
            Future<RecordMetadata> held =
                    checkout.send(new ProducerRecord<>("orders", "k", "held"));
            kafka.until("it waits", now -> !now.traffic().waiting().isEmpty());
            assertThat(
                            billing.send(new ProducerRecord<>("orders", "k", "passes"))
                                    .get(60, TimeUnit.SECONDS)
                                    .offset())
                    .isEqualTo(1);
            assertThat(held).isNotDone();
            assertThat(kafka.now().traffic().waiting())
                    .isNotEmpty()
                    .allMatch(frame -> frame.client().equals("checkout"));
            apply(kafka, "release PRODUCE checkout->any");
            assertThat(held.get(60, TimeUnit.SECONDS).offset()).isEqualTo(2);
        }
    }

    @Test
    void aConsumerThatIsCutOffLosesItsPartitionsToTheOther() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3, Map.of("group.min.session.timeout.ms", "1000"));
                Workload workload = kafka.workload()) {
            kafka.createTopic("orders", 2, 3);
            for (String name : List.of("till-1", "till-2")) {
                workload.startConsumer(
                        ConsumerPlan.of(name, "till", "orders")
                                .withDefaults(
                                        Map.of(
                                                "session.timeout.ms", "2000",
                                                "heartbeat.interval.ms", "200")));
            }
            kafka.until("each has one", now -> readers(now).equals(List.of("till-1", "till-2")));
            apply(kafka, "cut till-1 any");
            kafka.until("one has both", now -> readers(now).equals(List.of("till-2", "till-2")));
            apply(kafka, "heal till-1 any");
            kafka.until("each has one", now -> readers(now).equals(List.of("till-1", "till-2")));
        }
    }

    /// The clients that have the partitions of a group, by name.
    private static List<String> readers(Snapshot now) {
        GroupView group = now.group("till");
        return group == null
                ? List.of()
                : group.members().stream()
                        .flatMap(member -> member.assignment().stream().map(_ -> member.clientId()))
                        .sorted()
                        .toList();
    }

    @Test
    void aSwallowedProduceIsSentAgainAndIsThereOnce() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer = kafka.producer()) {
            kafka.createTopic("orders", 1, 3);
            producer.send(new ProducerRecord<>("orders", "k", "first")).get();
            apply(kafka, "hold PRODUCE clients->any");
            Future<RecordMetadata> sent =
                    producer.send(new ProducerRecord<>("orders", "k", "second"));
            kafka.until("it waits", now -> !now.traffic().waiting().isEmpty());
            apply(kafka, "swallow");
            // The client connects anew and sends it again, and that waits too.
            kafka.until(
                    "it is told, and waits again",
                    now ->
                            activity(now).stream()
                                            .anyMatch(line -> line.startsWith("the user dropped "))
                                    && !now.traffic().waiting().isEmpty());
            apply(kafka, "release");
            assertThat(sent.get(60, TimeUnit.SECONDS).offset()).isEqualTo(1);
            try (KafkaConsumer<String, String> consumer = kafka.consumer("audit")) {
                consumer.subscribe(List.of("orders"));
                assertThat(read(consumer, 1)).hasSize(1);
            }
            assertThat(kafka.now().partition("orders", 0).highWatermark()).isEqualTo(2);
        }
    }

    @Test
    void aOneWayCutMakesTheRightSideFail() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3)) {
            kafka.createTopic("orders", 3, 3);
            Snapshot before = kafka.until("a controller", now -> now.controller().isKnown());
            int controller = before.controller().node();
            int cutOff = controller == 1 ? 2 : 1;
            int well = 6 - controller - cutOff;
            // Its heartbeats get lost; what the controller says to it would arrive.
            apply(kafka, "cut-one-way " + cutOff + " " + controller);
            Snapshot after =
                    kafka.await("who is not heard is fenced", now -> now.node(cutOff).fenced());
            assertThat(after.node(well).fenced()).isFalse();
            assertThat(after.node(controller).fenced()).isFalse();
            assertThat(after.controller().node()).isEqualTo(controller);
            kafka.await(
                    "it leads nothing and is in no in-sync set",
                    now ->
                            now.partitions().stream()
                                    .allMatch(p ->
                                            p.leader() != cutOff && !p.isr().contains(cutOff)));
            apply(kafka, "heal " + cutOff + " " + controller);
            kafka.until("it is back", now -> !now.node(cutOff).fenced());
        }
    }

    @Test
    void delayedFetchesKeepAFollowerInSyncUntilTheyAreTooSlow() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3, Map.of("replica.lag.time.max.ms", "1500"));
                Workload workload = kafka.workload()) {
            kafka.createTopic("orders", 1, 3);
            int leader = kafka.leader("orders", 0);
            int follower = leader == 1 ? 2 : 1;
            workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(50));
            apply(kafka, "delay FETCH " + follower + "->" + leader + " 20..60");
            kafka.until(
                    "records are committed all the same",
                    now -> now.partition("orders", 0).highWatermark() > 100);
            assertThat(kafka.now().partition("orders", 0).isr()).contains(follower);
            apply(kafka, "delay FETCH " + follower + "->" + leader + " 8000");
            kafka.until(
                    "it falls out", now -> !now.partition("orders", 0).isr().contains(follower));
            apply(kafka, "heal");
            kafka.until(
                    "it comes back", now -> now.partition("orders", 0).isr().contains(follower));
        }
    }

    // ---- nodes and disks -----------------------------------------------------------------------

    @Test
    void aFullDiskEndsItsBrokerAndOthersLead() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                Workload workload = kafka.workload()) {
            kafka.createTopic("orders", 1, 3);
            int leader = kafka.leader("orders", 0);
            workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(50));
            apply(kafka, "full-disk " + leader);
            Snapshot after =
                    kafka.until(
                            "another leads",
                            now -> {
                                int now0 = now.partition("orders", 0).leader();
                                return now0 > 0 && now0 != leader;
                            });
            assertThat(after.node(leader).state()).isEqualTo(Snapshot.NodeState.DISK_FAILED);
            assertThat(after.node(leader).detail()).contains("No space left on device");
            long then = after.partition("orders", 0).highWatermark();
            apply(kafka, "mend-disk " + leader);
            apply(kafka, "restart " + leader);
            kafka.until(
                    "it is in sync again",
                    now ->
                            now.partition("orders", 0).isr().size() == 3
                                    && now.partition("orders", 0).highWatermark() > then);
        }
    }

    @Test
    void aSlowDiskSlowsWhatIsWrittenAndNothingIsLost() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer =
                        kafka.producer("linger.ms", 0, "batch.size", 0)) {
            kafka.createTopic("orders", 1, 3);
            producer.send(new ProducerRecord<>("orders", "k", "first")).get();
            int leader = kafka.leader("orders", 0);
            apply(kafka, "slow-disk " + leader + " 100");
            assertThat(kafka.cluster.faults()).containsExactly(new Fault.SlowDisk(leader, 100));
            long fromMs = kafka.cluster.clock().nowMs();
            for (int i = 0; i < 5; i++) {
                producer.send(new ProducerRecord<>("orders", "k", "slow-" + i)).get();
            }
            assertThat(kafka.cluster.clock().nowMs() - fromMs).isGreaterThanOrEqualTo(500);
            apply(kafka, "mend-disk " + leader);
            assertThat(kafka.cluster.faults()).isEmpty();
        }
    }

    @Test
    void aCorruptSegmentIsFoundByWhoReadsIt() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer = kafka.producer()) {
            kafka.createTopic("orders", 1, 3);
            producer.send(new ProducerRecord<>("orders", "k", "value")).get();
            int leader = kafka.leader("orders", 0);
            apply(kafka, "corrupt " + leader + " orders-0");
            try (KafkaConsumer<String, String> consumer = kafka.consumer("audit")) {
                consumer.subscribe(List.of("orders"));
                assertThatThrownBy(() -> read(consumer, 1))
                        .rootCause()
                        .hasMessageContaining("Record is corrupt");
            }
            // Killed and started again it finds the damage, cuts it off, and fetches what it lacks.
            kafka.cluster.kill(leader, false);
            kafka.until(
                    "another leads",
                    now -> {
                        int now0 = now.partition("orders", 0).leader();
                        return now0 > 0 && now0 != leader;
                    });
            kafka.cluster.restart(leader);
            kafka.until(
                    "it is in sync again",
                    now -> now.partition("orders", 0).isr().contains(leader));
            try (KafkaConsumer<String, String> consumer = kafka.consumer("audit")) {
                consumer.subscribe(List.of("orders"));
                assertThat(read(consumer, 1)).containsEntry("k", "value");
            }
        }
    }

    @Test
    void aClockThatIsFarAheadStampsWhatItsBrokerAppends() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer = kafka.producer()) {
            kafka.createTopic("orders", 1, 3);
            setLogAppendTime(kafka);
            int leader = kafka.leader("orders", 0);
            long beforeMs =
                    producer.send(new ProducerRecord<>("orders", "k", "a")).get().timestamp();
            apply(kafka, "skew " + leader + " 3600000");
            long aheadMs =
                    producer.send(new ProducerRecord<>("orders", "k", "b")).get().timestamp();
            assertThat(aheadMs - beforeMs).isGreaterThanOrEqualTo(3_600_000);
            // The picture goes by the cluster's time.
            assertThat(kafka.now().atMs()).isLessThan(beforeMs + 600_000);
            apply(kafka, "skew " + leader + " 0");
            long laterMs =
                    producer.send(new ProducerRecord<>("orders", "k", "c")).get().timestamp();
            assertThat(laterMs).isGreaterThanOrEqualTo(aheadMs);
        }
    }

    private static void setLogAppendTime(LiveCluster kafka)
            throws ExecutionException, InterruptedException {
        var topic =
                new org.apache.kafka.common.config.ConfigResource(
                        org.apache.kafka.common.config.ConfigResource.Type.TOPIC, "orders");
        var set =
                new org.apache.kafka.clients.admin.AlterConfigOp(
                        new org.apache.kafka.clients.admin.ConfigEntry(
                                "message.timestamp.type", "LogAppendTime"),
                        org.apache.kafka.clients.admin.AlterConfigOp.OpType.SET);
        kafka.everywhere(kafka.admin.incrementalAlterConfigs(Map.of(topic, List.of(set))).all());
    }

    @Test
    void anOutsideClientThatGivesUpIsSeenToHaveDoneSo() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(3);
                KafkaProducer<String, String> producer =
                        kafka.producer(
                                "client.id", "outsider",
                                "request.timeout.ms", 1_000,
                                // Time enough for the first record on a machine that is busy.
                                "delivery.timeout.ms", 5_000,
                                "linger.ms", 0)) {
            kafka.createTopic("orders", 1, 3);
            producer.send(new ProducerRecord<>("orders", "k", "first")).get();
            kafka.cluster.clock().pause();
            assertThatThrownBy(() ->
                            producer.send(new ProducerRecord<>("orders", "k", "v"))
                                    .get(60, TimeUnit.SECONDS))
                    .hasCauseInstanceOf(org.apache.kafka.common.errors.TimeoutException.class);
            producer.close(Duration.ZERO);
            Snapshot still =
                    kafka.await(
                            "it is told, and gone from the stage",
                            now ->
                                    activity(now).stream().anyMatch(TimeAndFaultsTest::isGivenUp)
                                            && !now.client("outsider").isHere());
            assertThat(still.client("outsider").gone().toString())
                    .isEqualTo("gave up in the pause");
            kafka.cluster.clock().resume();
            // What it had sent is taken now, and does not bring it back.
            Snapshot after =
                    kafka.until(
                            "time goes on",
                            now -> now.atMs() > still.atMs() + 1_000 && !now.traffic().paused());
            assertThat(after.client("outsider").isHere()).isFalse();
        }
    }

    /// It waits for the leader and then, for news of that, for another: who notices first is named.
    private static boolean isGivenUp(String line) {
        return line.matches("outsider gave up waiting for broker \\d while time stood still");
    }

    @Test
    void whoComesWhileTimeStandsStillAndGivesUpIsSeenToo() throws Exception {
        try (LiveCluster kafka = LiveCluster.of(1)) {
            kafka.createTopic("orders", 1, 1);
            kafka.cluster.clock().pause();
            try (KafkaProducer<String, String> producer =
                    kafka.producer("client.id", "latecomer", "max.block.ms", 1_000)) {
                assertThatThrownBy(
                                () -> producer.send(new ProducerRecord<>("orders", "k", "v")).get())
                        .hasCauseInstanceOf(org.apache.kafka.common.errors.TimeoutException.class);
            }
            kafka.await(
                    "it is told",
                    now ->
                            activity(now)
                                    .contains(
                                            "latecomer gave up waiting for broker 1 while time"
                                                    + " stood still"));
        }
    }
}
