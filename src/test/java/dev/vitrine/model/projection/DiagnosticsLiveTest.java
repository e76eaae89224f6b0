package dev.vitrine.model.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.clients.LiveCluster;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;

/// The folds over a real cluster: they read the sentences that the engine really says.
@Timeout(120)
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class DiagnosticsLiveTest {
    private static final int EVENTS_MAX = 200_000;

    private final EventHub hub = new EventHub();
    private final Subscription subscription = hub.open(EVENTS_MAX);
    private final Projector projector = new Projector();
    private final LiveCluster kafka;
    private final Cluster cluster;
    private final Workload workload;
    private Snapshot snapshot = Snapshot.EMPTY;

    DiagnosticsLiveTest() {
        Map<String, String> settings =
                new TreeMap<>(TimingPreset.CLASSROOM.settings(TimingPreset.Where.BROKER));
        settings.put("offsets.topic.num.partitions", "3");
        // On a busy machine a thread may wait for half a second: then there would be an election.
        settings.put("controller.quorum.fetch.timeout.ms", "1500");
        kafka = LiveCluster.of(3, settings, hub);
        cluster = kafka.cluster;
        workload = kafka.workload();
    }

    @AfterEach
    void close() {
        workload.close();
        kafka.close();
        subscription.close();
    }

    private Snapshot await(String what, Predicate<Snapshot> wanted) throws InterruptedException {
        long endNanos = System.nanoTime() + Duration.ofSeconds(30).toNanos();
        while (true) {
            subscription.drain(projector::apply);
            snapshot = projector.snapshot();
            if (wanted.test(snapshot)) {
                return snapshot;
            }
            if (System.nanoTime() > endNanos || !subscription.await(Duration.ofSeconds(5))) {
                throw new AssertionError("never: " + what + "\n" + activity());
            }
        }
    }

    /// Brokers hear of it one after the other, and a client may ask any of them.
    private void createOrders(int partitions, Map<String, String> settings) {
        workload.administrator().createTopic("orders", partitions, 3, settings);
        awaitHeard();
    }

    private void awaitHeard() {
        assertThat(cluster.awaitPropagation(Duration.ofSeconds(30))).as("all have heard").isTrue();
    }

    /// Awaits that what happened last is of that kind, and told with all that led to it: a change
    /// that is seen is told one event later, with the record of metadata that made it.
    private CauseChain awaitWhy(
            String what, Subject about, ClusterChange.Kind last, Predicate<Snapshot> wanted)
            throws InterruptedException {
        Predicate<Snapshot> told =
                now -> {
                    CauseChain why = CauseChain.ofLast(now.diagnostics().changes(), about);
                    return why != null
                            && why.links().getFirst().kind() == last
                            && why.end() == CauseChain.End.ROOT;
                };
        Snapshot then = await(what, wanted.and(told));
        return Objects.requireNonNull(CauseChain.ofLast(then.diagnostics().changes(), about));
    }

    private String activity() {
        List<String> lines = new ArrayList<>();
        snapshot.diagnostics()
                .changes()
                .forEach(h ->
                        lines.add(h.seq() + " ← " + h.cause() + " " + h.text() + " | " + h.why()));
        return String.join("\n", lines);
    }

    private static double metric(Snapshot snapshot, String name) {
        return snapshot.diagnostics().metrics().now().stream()
                .filter(metric -> metric.name().equals(name))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow();
    }

    private static boolean isWhole(Snapshot now) {
        return now.nodes().stream().allMatch(Snapshot.NodeView::isUp)
                && now.underReplicated() == 0
                && now.offline() == 0
                && now.controller().isKnown();
    }

    @Test
    void aStormTripsNoInvariantAndTheMetricsAreWhatAnAdminClientReports() throws Exception {
        createOrders(3, Map.of("min.insync.replicas", "2"));
        workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(200));
        workload.startProducer(
                ProducerPlan.of("books", "orders")
                        .with("transactional.id", "books")
                        .withRecordsPerSecond(10));
        workload.startConsumer(ConsumerPlan.of("billing-1", "billing", "orders"));
        await("records flow", now -> now.counters().recordsAppended() > 200);
        for (int victim : new int[] {2, 3, 1}) {
            cluster.kill(victim, false);
            await(
                    "broker " + victim + " is fenced, and others lead",
                    now ->
                            now.node(victim).fenced()
                                    && now.controller().isKnown()
                                    && now.offline() == 0
                                    && now.partitions().stream()
                                            .noneMatch(p -> p.isr().contains(victim)));
            cluster.restart(victim);
            await("all are in sync again", DiagnosticsLiveTest::isWhole);
        }
        cluster.kill(2, false);
        await("the controller fences 2", now -> now.underReplicated() > 0 && now.node(2).fenced());
        workload.stop("checkout");
        workload.stop("books");
        workload.stop("billing-1");
        Snapshot rest =
                await(
                        "nobody counts on broker 2",
                        now -> now.partitions().stream().noneMatch(p -> p.isr().contains(2)));
        assertThat(rest.diagnostics().checks()).filteredOn(result -> !result.holds()).isEmpty();
        assertThat(rest.diagnostics().checks())
                .extracting(InvariantResult::checked)
                .doesNotContain(0L);
        assertTheMetricsAreWhatAnAdminClientReports(rest);
    }

    private void assertTheMetricsAreWhatAnAdminClientReports(Snapshot rest) throws Exception {
        awaitHeard();
        int underReplicated = 0;
        int offline = 0;
        int underMinIsr = 0;
        try (Admin admin =
                Admin.create(
                        Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrap()))) {
            for (TopicDescription topic :
                    admin.describeTopics(
                                    List.of("orders", "__consumer_offsets", "__transaction_state"))
                            .allTopicNames()
                            .get()
                            .values()) {
                int minIsr = topic.name().equals("__consumer_offsets") ? 1 : 2;
                for (TopicPartitionInfo each : topic.partitions()) {
                    underReplicated += each.isr().size() < each.replicas().size() ? 1 : 0;
                    underMinIsr += each.isr().size() < minIsr ? 1 : 0;
                    offline += each.leader() == null || each.leader().isEmpty() ? 1 : 0;
                }
            }
        }
        assertThat(metric(rest, "UnderReplicatedPartitions"))
                .isEqualTo(underReplicated)
                .isPositive();
        assertThat(metric(rest, "UnderMinIsrPartitionCount")).isEqualTo(underMinIsr);
        assertThat(metric(rest, "OfflinePartitionsCount")).isEqualTo(offline);
        assertThat(metric(rest, "ActiveControllerCount")).isEqualTo(1);
    }

    @Test
    void aLeaderChangeGoesBackToTheKillByWayOfTheSessionTimeout() throws Exception {
        createOrders(3, Map.of());
        await("orders", now -> now.partition("orders", 2) != null && isWhole(now));
        int partition = 0;
        while (snapshot.partition("orders", partition).leader() == snapshot.controller().node()) {
            partition++;
        }
        int index = partition;
        int victim = snapshot.partition("orders", index).leader();
        cluster.kill(victim, false);
        CauseChain why =
                awaitWhy(
                        "another leads",
                        new Subject.OfPartition("orders", index),
                        ClusterChange.Kind.LEADER,
                        now ->
                                now.partition("orders", index).leader() != victim
                                        && now.node(victim).fenced());
        assertThat(why.links())
                .extracting(ClusterChange::kind)
                .containsExactly(
                        ClusterChange.Kind.LEADER,
                        ClusterChange.Kind.FENCING,
                        ClusterChange.Kind.NODE);
        assertThat(why.links().get(1).setting()).isEqualTo("broker.session.timeout.ms = 1500");
        assertThat(why.links().getLast().text()).isEqualTo("broker " + victim + " is killed");
    }

    @Test
    void aNewControllerGoesBackToTheKillByWayOfTheFetchTimeout() throws Exception {
        await("a controller", now -> now.controller().isKnown() && isWhole(now));
        int victim = snapshot.controller().node();
        cluster.kill(victim, false);
        Snapshot after =
                await(
                        "another controller",
                        now -> now.controller().isKnown() && now.controller().node() != victim);
        CauseChain why =
                CauseChain.ofLast(
                        after.diagnostics().changes(),
                        new Subject.OfNode(after.controller().node()));
        assertThat(why.end()).as("%s", why).isEqualTo(CauseChain.End.ROOT);
        assertThat(why.links().getFirst().kind()).isEqualTo(ClusterChange.Kind.CONTROLLER);
        assertThat(why.links())
                .extracting(ClusterChange::setting)
                .contains("controller.quorum.fetch.timeout.ms = 1500");
        assertThat(why.links().getLast().text()).isEqualTo("broker " + victim + " is killed");
    }

    @Test
    void aSlowFollowerGoesBackToTheCutByWayOfTheLagTime() throws Exception {
        createOrders(3, Map.of());
        var checkout =
                workload.startProducer(
                        ProducerPlan.of("checkout", "orders").withRecordsPerSecond(50));
        await("orders", now -> now.partition("orders", 2) != null && isWhole(now));
        int controller = snapshot.controller().node();
        int partition = 0;
        while (snapshot.partition("orders", partition).leader() == controller) {
            partition++;
        }
        int index = partition;
        int leader = snapshot.partition("orders", index).leader();
        int follower = 6 - controller - leader;
        cluster.apply(Fault.parse("cut " + leader + " " + follower)).join();
        // Records without a key may avoid a partition for long, and a follower that lacks nothing
        // stays in sync.
        checkout.send(1, index);
        CauseChain why =
                awaitWhy(
                        "the follower is out of sync",
                        new Subject.OfPartition("orders", index),
                        ClusterChange.Kind.IN_SYNC,
                        now -> !now.partition("orders", index).isr().contains(follower));
        assertThat(why.links())
                .extracting(ClusterChange::kind)
                .containsExactly(
                        ClusterChange.Kind.IN_SYNC,
                        ClusterChange.Kind.PROPOSAL,
                        ClusterChange.Kind.FAULT);
        assertThat(why.links().get(1).setting()).isEqualTo("replica.lag.time.max.ms = 3000");
        assertThat(snapshot.diagnostics().checks()).allMatch(InvariantResult::holds);
    }

    @Test
    void aRejectedBatchGoesBackToTheKillThatShrankTheInSyncSet() throws Exception {
        createOrders(1, Map.of("min.insync.replicas", "3"));
        await("orders", now -> now.partition("orders", 0) != null && isWhole(now));
        int victim =
                List.of(1, 2, 3).stream()
                        .filter(node -> node != snapshot.controller().node())
                        .filter(node -> node != snapshot.partition("orders", 0).leader())
                        .findFirst()
                        .orElseThrow();
        cluster.kill(victim, false);
        awaitWhy(
                "two are in sync",
                new Subject.OfPartition("orders", 0),
                ClusterChange.Kind.IN_SYNC,
                now -> now.partition("orders", 0).isr().size() == 2);
        workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(20));
        CauseChain why = awaitError("checkout", "NOT_ENOUGH_REPLICAS");
        assertThat(why.links().getFirst().setting()).isEqualTo("min.insync.replicas = 3");
        assertThat(why.links().get(1).kind()).isEqualTo(ClusterChange.Kind.IN_SYNC);
        assertThat(why.links().getLast().text()).isEqualTo("broker " + victim + " is killed");
    }

    @Test
    void anErrorOfADeletedTopicGoesBackToItsDeletion() throws Exception {
        createOrders(1, Map.of());
        workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(20));
        await("records flow", now -> now.counters().recordsAppended() > 10);
        admin(admin -> admin.deleteTopics(List.of("orders")).all().get());
        CauseChain why = awaitError("checkout", "UNKNOWN_TOPIC");
        assertThat(why.links().getLast().text()).isEqualTo("topic orders is deleted");
    }

    @Test
    void aRebalanceGoesBackToThePartitionsThatWereAdded() throws Exception {
        createOrders(2, Map.of());
        workload.startConsumer(
                ConsumerPlan.of("billing-1", "billing", "orders")
                        .with("group.protocol", "consumer"));
        await("the group is settled", now -> isStable(now, 2));
        admin(admin ->
                admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(4))).all().get());
        await("it reads four partitions", now -> isStable(now, 4));
        List<ClusterChange> changes = snapshot.diagnostics().changes();
        ClusterChange called =
                changes.stream()
                        .filter(each -> each.text().contains("needs a rebalance"))
                        .findFirst()
                        .orElseThrow();
        assertThat(called.text())
                .isEqualTo("group billing needs a rebalance: topic orders changed");
        CauseChain why = CauseChain.of(changes, called);
        assertThat(why.end()).isEqualTo(CauseChain.End.ROOT);
        assertThat(why.links().getLast().text()).startsWith("orders-3 is added, ");
        assertThat(why.links().getLast().why()).isEqualTo("partitions were added: 4, before 2");
        assertThat(
                        changes.stream()
                                .filter(each -> each.about().equals(called.about()))
                                .filter(each -> each.cause() == called.seq()))
                .as("the group's next step goes back to it")
                .hasSize(1);
    }

    @Test
    void aMemberThatIsStuckLeavesForTheReasonThatItsClientGives() throws Exception {
        createOrders(1, Map.of());
        workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(20));
        workload.startConsumer(
                ConsumerPlan.of("billing-1", "billing", "orders")
                        .with(ConsumerPlan.Commit.AUTO, ConsumerPlan.PROCESSING_MS_MAX)
                        .with("max.poll.interval.ms", "1500"));
        Predicate<ClusterChange> leaves =
                each -> each.text().equals("billing-1 leaves group billing");
        await("it leaves", now -> now.diagnostics().changes().stream().anyMatch(leaves));
        List<ClusterChange> changes = snapshot.diagnostics().changes();
        CauseChain why =
                CauseChain.of(changes, changes.stream().filter(leaves).findFirst().orElseThrow());
        assertThat(why.links().getFirst().why()).contains("poll timeout has expired");
        assertThat(why.end()).isEqualTo(CauseChain.End.UNKNOWN);
    }

    @Test
    void aConsumerThatIsTooSlowMakesARebalanceLoop() throws Exception {
        createOrders(1, Map.of());
        workload.startProducer(ProducerPlan.of("checkout", "orders").withRecordsPerSecond(20));
        workload.startConsumer(
                ConsumerPlan.of("billing-1", "billing", "orders")
                        .with(ConsumerPlan.Commit.AUTO, 1_500)
                        .with("max.poll.records", "1")
                        .with("max.poll.interval.ms", "700"));
        await(
                "a loop",
                now ->
                        now.diagnostics().incidents().stream()
                                .anyMatch(is -> is.kind() == Incident.Kind.REBALANCE_LOOP));
        assertThat(snapshot.diagnostics().incidents())
                .filteredOn(is -> is.kind() == Incident.Kind.REBALANCE_LOOP)
                .extracting(Incident::about)
                .containsExactly(new Subject.OfGroup("billing"));
    }

    private static boolean isStable(Snapshot now, int partitions) {
        return now.groups().stream()
                .anyMatch(group ->
                        group.name().equals("billing")
                                && group.state() == GroupState.STABLE
                                && group.members().stream()
                                                .mapToInt(m -> m.assignment().size())
                                                .sum()
                                        == partitions);
    }

    private interface Asking {
        void ask(Admin admin) throws Exception;
    }

    private void admin(Asking asking) throws Exception {
        try (Admin admin =
                Admin.create(
                        Map.of(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG, cluster.bootstrap()))) {
            asking.ask(admin);
        }
    }

    /// Awaits that a client is answered an error whose name begins so, and that all that led to it
    /// is told.
    private CauseChain awaitError(String client, String error) throws InterruptedException {
        Predicate<ClusterChange> wanted =
                each ->
                        each.kind() == ClusterChange.Kind.ERROR
                                && each.about().equals(new Subject.OfClient(client))
                                && each.text().contains(": " + error);
        Function<Snapshot, Optional<CauseChain>> chain =
                now ->
                        now.diagnostics().changes().stream()
                                .filter(wanted)
                                .findFirst()
                                .map(each -> CauseChain.of(now.diagnostics().changes(), each));
        Snapshot then =
                await(
                        error,
                        now ->
                                chain.apply(now)
                                        .filter(why -> why.end() == CauseChain.End.ROOT)
                                        .isPresent());
        return chain.apply(then).orElseThrow();
    }
}
