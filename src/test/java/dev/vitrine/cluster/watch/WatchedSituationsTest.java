package dev.vitrine.cluster.watch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.Role;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LogReadText;
import dev.vitrine.ui.model.ClusterStatus;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.apache.kafka.common.requests.MetadataResponse;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/// What happens every day in a company's cluster gets a true sentence, and no false alarm.
@Tag("slow")
final class WatchedSituationsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private Cluster cluster;
    private Admin admin;

    private void oneBroker() throws Exception {
        start(ClusterConfig.ofRoles(List.of(Role.COMBINED)).withBasePort(0));
    }

    private void threeBrokers() throws Exception {
        start(ClusterSetup.DEFAULT.withPort(0).forWindow().config(TimingPreset.CLASSROOM, null));
    }

    private void start(ClusterConfig config) throws Exception {
        cluster = Cluster.start(config);
        cluster.awaitReady(Duration.ofMinutes(2));
        admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()));
        admin.createTopics(List.of(new NewTopic("orders", Map.of(0, List.of(1))))).all().get();
        assertThat(cluster.awaitPropagation(Duration.ofMinutes(2))).isTrue();
    }

    @AfterEach
    void stop() {
        admin.close(Duration.ZERO);
        cluster.close();
    }

    private Watcher watcher() {
        return new Watcher(Target.of(cluster.bootstrap()));
    }

    private void commit(String group, long offset) throws Exception {
        admin.alterConsumerGroupOffsets(group, Map.of(ORDERS, new OffsetAndMetadata(offset)))
                .all()
                .get();
    }

    private KafkaProducer<byte[], byte[]> producer(String setting, String value) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), setting, value),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    private static void send(KafkaProducer<byte[], byte[]> producer, int records, int bytes)
            throws Exception {
        for (int i = 0; i < records; i++) {
            producer.send(new ProducerRecord<>("orders", 0, null, new byte[bytes])).get();
        }
    }

    private void send(int records) throws Exception {
        try (var producer = producer("acks", "all")) {
            send(producer, records, 1);
        }
    }

    @Test
    void aThrottledBrokerAnswers() throws Exception {
        oneBroker();
        send(3);
        try (Between between = new Between(cluster.bootstrap())) {
            between.change = each -> each.maybeSetThrottleTimeMs(200);
            try (Watcher watcher = new Watcher(between.target())) {
                assertThat(watcher.poll().partition("orders", 0).logEnd()).isEqualTo(3);
                watcher.poll();
                assertThat(watcher.said).singleElement().asString().contains("request_percentage");
            }
        }
    }

    @Test
    void aFrozenBrokerIsNamedWhateverTimeoutTheFileHas(@TempDir Path folder) throws Exception {
        threeBrokers();
        Path file = Files.writeString(folder.resolve("client"), "request.timeout.ms=86400000");
        try (Watcher watcher =
                new Watcher(
                        new Target(cluster.bootstrap(), file, NameFilter.ALL, NameFilter.ALL))) {
            watcher.poll();
            send(2);
            cluster.apply(Fault.parse("pause 3")).join();
            assertThat(watcher.poll().partition("orders", 0).logEnd()).isEqualTo(2);
            assertThat(watcher.said).contains("Broker 3 stopped answering");
        }
    }

    @Test
    void aClusterThatReturnsAfterAGapIsReported() throws Exception {
        oneBroker();
        try (Watcher watcher = watcher()) {
            watcher.poll();
            cluster.kill(1, false);
            watcher.untilSaid("Broker 1 stopped answering");
            watcher.pollAfter(60_000);
            cluster.restart(1);
            watcher.until("the broker", now -> now.brokersDown() == 0);
            assertThat(watcher.said).contains("Broker 1 answered again");
        }
    }

    @Test
    void anOldBrokerTellsTheCommitsOfEachGroup() throws Exception {
        oneBroker();
        send(5);
        commit("billing", 1);
        commit("kitchen", 4);
        try (Between between = new Between(cluster.bootstrap())) {
            between.change =
                    each -> {
                        if (each instanceof ApiVersionsResponse versions) {
                            versions.apiVersion(ApiKeys.OFFSET_FETCH.id).setMaxVersion((short) 7);
                        }
                    };
            try (Watcher watcher = new Watcher(between.target())) {
                assertThat(
                                watcher
                                        .until("both groups", now -> now.groups().size() == 2)
                                        .groups()
                                        .stream()
                                        .flatMap(each -> each.lags().stream())
                                        .map(each -> each.committed()))
                        .containsExactly(1L, 4L);
            }
        }
    }

    @Test
    void aNewClusterMayHaveALowerEpoch() throws Exception {
        oneBroker();
        try (Between between = new Between(cluster.bootstrap());
                Watcher watcher = new Watcher(between.target())) {
            between.change =
                    each -> {
                        if (each instanceof MetadataResponse metadata) {
                            metadata.data().setClusterId("former");
                        } else if (each instanceof DescribeQuorumResponse quorum) {
                            quorum.data()
                                    .topics()
                                    .getFirst()
                                    .partitions()
                                    .getFirst()
                                    .setLeaderEpoch(99);
                        }
                    };
            watcher.until("the former controller", now -> now.controller().epoch() == 99);
            between.change = _ -> {};
            Snapshot last =
                    watcher.until(
                            "the new one",
                            now -> now.controller().isKnown() && now.controller().epoch() < 99);
            assertThat(last.diagnostics().violated()).isZero();
        }
    }

    @Test
    void aReassignmentIsAMoveAndNoAlarm() throws Exception {
        threeBrokers();
        send(3);
        try (Watcher early = watcher()) {
            early.poll();
            Fault held = Fault.parse("hold FETCH 2->1");
            cluster.apply(held).join();
            admin.alterPartitionReassignments(
                            Map.of(ORDERS, Optional.of(new NewPartitionReassignment(List.of(2)))))
                    .all()
                    .get();
            assertThat(cluster.awaitPropagation(Duration.ofMinutes(2))).isTrue();
            assertThat(early.poll().underReplicated()).isZero();
            try (Watcher late = watcher()) {
                assertThat(late.poll().partition("orders", 0).removing()).containsExactly(1);
                assertThat(late.said)
                        .containsExactly("A reassignment is moving 1 partition, such as orders-0.");
            }
            cluster.apply(held.end()).join();
            assertThat(
                            early.untilSaid("The replicas of orders-0 changed to 2")
                                    .partition("orders", 0)
                                    .adding())
                    .isEmpty();
            assertThat(early.said)
                    .contains("A reassignment began to copy orders-0 to broker 2")
                    .noneMatch(each -> each.contains("outside the ISR"));
        }
    }

    @Test
    void aDeletedGroupGoesWhileABrokerIsDownAndOneWithoutItsCoordinatorStays() throws Exception {
        threeBrokers();
        // A broker without a replica would be forgotten, and not be down.
        admin.createTopics(List.of(new NewTopic("spread", 1, (short) 3))).all().get();

        commit("billing", 0);
        commit("kitchen", 0);
        try (Watcher watcher = watcher()) {
            watcher.until("both groups", now -> now.groups().size() == 2);
            cluster.stop(3).join();
            admin.deleteConsumerGroups(List.of("billing")).all().get();
            Snapshot now = watcher.untilSaid("The group billing disappeared");
            cluster.kill(now.group("kitchen").coordinator(), false);
            IntStream.range(0, 5).forEach(_ -> watcher.poll());
            assertThat(watcher.poll().groups())
                    .extracting(Snapshot.GroupView::name)
                    .containsExactly("kitchen");
        }
    }

    @Test
    void aMissingControllerAndItsReturnAreSaid() throws Exception {
        threeBrokers();
        try (Watcher watcher = watcher()) {
            watcher.until("a controller", now -> now.controller().isKnown());
            cluster.kill(2, false);
            cluster.kill(3, false);
            ClusterStatus bar =
                    ClusterStatus.of(watcher.untilSaid("No active controller answers.*"));
            assertThat(bar.noController().text()).isEqualTo("no controller");
            cluster.restart(2);
            watcher.untilSaid("An active controller answered again: node [12]");
        }
    }

    @Test
    void newGroupsNewPartitionsAndUnreadRecordsThatAreDeletedHaveSentences() throws Exception {
        oneBroker();
        send(5);
        try (Watcher watcher = watcher()) {
            watcher.poll();
            commit("billing", 2);
            commit("kitchen", 2);
            admin.createPartitions(Map.of("orders", NewPartitions.increaseTo(2))).all().get();
            admin.createTopics(List.of(new NewTopic("bills", 2, (short) 1))).all().get();
            watcher.until(
                    "all of it", now -> now.groups().size() == 2 && now.partitions().size() == 4);
            admin.deleteRecords(Map.of(ORDERS, RecordsToDelete.beforeOffset(4))).all().get();
            watcher.poll();
            // A poll can miss a commit that came just before the deletion.
            commit("kitchen", 4);
            watcher.poll();
            assertThat(watcher.poll().activity())
                    .extracting(Snapshot.ActivityLine::text)
                    .containsExactlyInAnyOrder(
                            "The group billing appeared",
                            "The group kitchen appeared",
                            "The topic bills appeared",
                            "The partition orders-1 was added",
                            "Records of orders-0 were deleted before the group billing had"
                                    + " committed them");
        }
    }

    /// Two large records do not fit into one fetch, so the first comes without its marker.
    @Test
    void aRecordHasTheOutcomeOfItsTransaction() throws Exception {
        oneBroker();
        try (var producer = producer("transactional.id", "till");
                Watcher watcher = watcher();
                RecordFetch fetch = new RecordFetch(Target.of(cluster.bootstrap()))) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, 2, 600_000);
            producer.abortTransaction();
            producer.beginTransaction();
            send(producer, 2, 600_000);
            producer.commitTransaction();
            producer.beginTransaction();
            send(producer, 1, 1);
            Snapshot now = watcher.poll();
            Event.SeenBroker broker = now.diagnostics().observation().poll().brokers().getFirst();
            assertThat(
                            IntStream.range(0, 7)
                                    .mapToObj(offset ->
                                            fetch.read(
                                                    broker,
                                                    "orders",
                                                    0,
                                                    offset,
                                                    1,
                                                    LoggedRecord.Extent.BEGINNING))
                                    .map(each ->
                                            LogReadText.of(each, (_, _) -> null).rows().getFirst())
                                    .map(row ->
                                            TransactionPart.of(
                                                            now.partition("orders", 0).log(1), row)
                                                    .word()))
                    .containsExactly(
                            "aborted",
                            "aborted",
                            "abort marker",
                            "committed",
                            "committed",
                            "commit marker",
                            "open");
        }
    }
}
