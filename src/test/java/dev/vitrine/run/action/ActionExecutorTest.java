package dev.vitrine.run.action;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.HandSender;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionLog.Done;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

@Timeout(60)
@Tag("slow")
final class ActionExecutorTest {
    private final EventHub hub = new EventHub();
    private LiveRun run;
    private ActionExecutor hand;

    @BeforeEach
    void aCluster() {
        TimingPreset timings = TimingPreset.CLASSROOM;
        run = LiveRun.start(LiveRun.config(Topology.ofBrokers(3, Map.of()), timings), timings, hub);
        run.cluster().awaitReady(Duration.ofSeconds(60));
        hand = run.executor();
    }

    @AfterEach
    void close() {
        run.close();
    }

    private void execute(String line) {
        hand.execute(hand.read(line), false).join();
    }

    @Test
    void linesCanUseAllActionsOfLessons() {
        execute("{ \"createTopic\": { \"name\": \"orders\", \"partitions\": 2 } }");
        execute(
                "{ \"startProducer\": { \"name\": \"shop\", \"topic\": \"orders\","
                        + " \"keys\": [\"ann\"] } }");
        execute("{ \"send\": { \"producer\": \"shop\", \"records\": 3, \"partition\": 1 } }");
        execute("{ \"deleteKey\": { \"producer\": \"shop\", \"key\": \"ann\" } }");
        execute(
                "{ \"startProducer\": { \"name\": \"bank\", \"topic\": \"orders\","
                        + " \"transactionalId\": \"bank\" } }");
        execute("{ \"beginTransaction\": \"bank\" }");
        execute("{ \"abortTransaction\": \"bank\" }");
        execute("hold FETCH 2->1");
        execute("{ \"fault\": \"slow-disk 2 5\" }");

        assertThat(run.workload().administrator().partitions()).containsEntry("orders", 2);
        assertThat(run.workload().clients()).containsExactly("bank", "shop");
        assertThat(run.cluster().faults())
                .containsExactlyInAnyOrder(
                        Fault.parse("hold FETCH 2->1"), new Fault.SlowDisk(2, 5));
        assertThat(hand.actionLog().until(Long.MAX_VALUE))
                .extracting(entry -> ((Done) entry).action().text())
                .containsExactly(
                        "create topic orders",
                        "start producer shop on orders, acks=all",
                        "shop sends 3 records to partition 1",
                        "shop deletes ann",
                        "start producer bank on orders, acks=all",
                        "bank begins a transaction",
                        "bank aborts its transaction",
                        "hold FETCH 2->1",
                        "slow-disk 2 5");
    }

    @Test
    void pausedProducerSendsNothingWhenItRestarts() {
        execute("{ \"createTopic\": { \"name\": \"orders\" } }");
        Action start =
                hand.read(
                        "{ \"startProducer\": { \"name\": \"shop\", \"topic\": \"orders\","
                                + " \"recordsPerSecond\": 1000 } }");
        Action pause = new Action.PauseClient("shop");

        hand.executeAll(List.of(start, pause));
        for (int i = 0; i < 20; i++) {
            hand.executeAll(List.of(new Action.StopClient("shop"), start, pause));
        }

        assertThat(run.workload().ledger().produced("shop").sent()).isZero();
    }

    @Test
    void faultThatCanDoNothingIsRefused() {
        assertThatThrownBy(() -> execute("hold BROKER_HEARTBEAT 2->1"))
                .hasMessageContaining("write controller after the link");
        assertThat(run.cluster().faults()).isEmpty();
    }

    @Test
    void recordsByHandGoToThePartitionsInTurnAndARefusalIsSaid() {
        execute(
                "{ \"createTopic\": { \"name\": \"orders\", \"partitions\": 2,"
                        + " \"settings\": { \"max.message.bytes\": 200 } } }");
        String send = "{ \"sendRecord\": { \"topic\": \"orders\", \"value\": \"%s\" } }";

        execute(send.formatted("soup"));
        assertThatThrownBy(() -> execute(send.formatted("x".repeat(300))))
                .hasMessageContainingAll("the record for orders was not acknowledged", "larger");
        execute(send.formatted(""));

        assertThat(run.workload().hand().last())
                .isEqualTo(new HandSender.Stored(new TopicPartition("orders", 1), 0));
        assertThat(hand.actionLog().actionsUntil(Long.MAX_VALUE))
                .extracting(done -> done.action().text())
                .containsExactly(
                        "create topic orders",
                        "send a record to orders",
                        "send a record to orders");
    }

    @Test
    void unawaitedRequestDoesNotBlock() {
        String unawaited = "{ \"createTopic\": { \"name\": \"orders\" }, \"unawaited\": true }";

        assertThat(hand.read(unawaited).isAwaited()).isFalse();
    }

    @Test
    void numberOfUnawaitedRequestsIsLimited() {
        run.cluster().clock().pause();
        for (int i = 0; i < ActionExecutor.UNAWAITED_MAX; i++) {
            hand.execute(unawaited(i), false);
        }

        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> hand.execute(unawaited(-1), false))
                .withMessage("the cluster has not answered 20 earlier requests yet");
    }

    private static Action unawaited(int number) {
        return new Action.Unawaited(new Action.DeleteTopic("orders" + number));
    }

    @Test
    void administrativeChangeReachesEveryBroker() {
        List.of("1->2", "1->3", "2->1", "2->3", "3->1", "3->2")
                .forEach(link -> execute("delay FETCH " + link + " 150"));
        try (Subscription events = hub.open(1 << 16)) {
            execute("{ \"createTopic\": { \"name\": \"orders\" } }");

            Set<Integer> heard = new TreeSet<>();
            events.drain(event -> {
                if (event instanceof Event.TopicCreated created) {
                    heard.add(created.node());
                }
            });
            assertThat(heard).containsExactly(1, 2, 3);
        }
    }

    @Test
    void brokersRestartForASettingThatTheyReadWhenTheyStart() {
        execute("kill 3");

        execute(
                "{ \"configure\": { \"allBrokers\": true, \"setting\": \"num.partitions\","
                        + " \"value\": 4 } }");

        assertThat(run.cluster().nodes())
                .extracting(NodeStatus::state)
                .containsExactly(
                        NodeStatus.State.RUNNING, NodeStatus.State.RUNNING, NodeStatus.State.DOWN);
        execute("restart 3");
        run.cluster().awaitReady(Duration.ofSeconds(30));
        for (int broker = 1; broker <= 3; broker++) {
            assertThat(setting(broker, "num.partitions")).isEqualTo("4");
        }
    }

    private String setting(int broker, String name) {
        return run.workload().administrator().settings(new Owner.Broker(broker)).stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow()
                .value();
    }

    @Test
    void nobodyReachesABrokerThatAdvertisesAnUnusedPort() throws Exception {
        execute("{ \"createTopic\": { \"name\": \"orders\", \"replicas\": [[2]] } }");
        advertise("PLAINTEXT://127.0.0.1:unused");
        try (Subscription events = hub.open(1 << 16)) {
            execute(
                    "{ \"startProducer\": { \"name\": \"shop\", \"topic\": \"orders\","
                            + " \"settings\": { \"bootstrap.servers\": \"broker 2\" } } }");
            execute("{ \"send\": { \"producer\": \"shop\" } }");

            // It gets the metadata, cannot connect, and asks again.
            await(events, 3, event -> isRequest(event, ApiKeys.METADATA));
            assertThat(run.workload().ledger().produced("shop").pending()).isEqualTo(1);

            execute("{ \"configure\": { \"broker\": 2, \"setting\": \"advertised.listeners\" } }");

            await(events, 1, event -> isRequest(event, ApiKeys.PRODUCE));
        }
    }

    private void advertise(String address) {
        execute(
                "{ \"configure\": { \"broker\": 2, \"setting\": \"advertised.listeners\","
                        + " \"value\": \""
                        + address
                        + "\" } }");
    }

    private static boolean isRequest(Event event, ApiKeys api) {
        return event instanceof Event.RequestReceived request
                && request.clientId().equals("shop")
                && request.api().equals(api.name);
    }

    private static void await(Subscription events, int times, Predicate<Event> wanted)
            throws InterruptedException {
        int[] left = {times};
        while (left[0] > 0) {
            events.drain(event -> left[0] -= wanted.test(event) ? 1 : 0);
            if (left[0] > 0) {
                events.await(Duration.ofSeconds(1));
            }
        }
    }

    @Test
    void brokerAdvertisesOnlyThisComputer() throws IOException {
        try (ServerSocket other = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThatExceptionOfType(ClusterException.class)
                    .isThrownBy(() -> advertise("PLAINTEXT://127.0.0.1:" + other.getLocalPort()))
                    .withMessageStartingWith("cannot advertise port " + other.getLocalPort());
        }
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> advertise("PLAINTEXT://kafka:9092"))
                .withMessage(
                        "advertised.listeners must be PLAINTEXT://127.0.0.1: and a port, or the"
                                + " word unused for a port at which nobody listens");
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() ->
                        execute(
                                "{ \"configure\": { \"broker\": 2, \"setting\": \"node.id\","
                                        + " \"value\": 7 } }"))
                .withMessage("node.id cannot be set: each node has its own value");
    }

    @Test
    void failedActionIsNotLogged() {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> execute("restart 2"))
                .withMessage("node 2 is not down");
        assertThatExceptionOfType(FaultSyntaxException.class).isThrownBy(() -> execute("dance"));
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> execute("{ \"stopClient\": \"shop\" }"))
                .withMessageContaining("there is no client \"shop\"");

        assertThat(hand.actionLog().until(Long.MAX_VALUE)).isEmpty();
    }

    @Test
    void administrativeActionIsRejectedWhileTimeIsPaused() {
        run.cluster().clock().pause();
        TopicPlan orders = new TopicPlan("orders", 1, 1, List.of(), Map.of());

        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> hand.execute(new Action.CreateTopic(orders), false))
                .withMessage("can't run \"create topic orders\" while time is paused");
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> hand.read("{ \"stopClient\": \"shop\" }"))
                .withMessage("can't run an action in JSON while time is paused");
        assertThat(hand.actionLog().until(Long.MAX_VALUE)).isEmpty();
    }
}
