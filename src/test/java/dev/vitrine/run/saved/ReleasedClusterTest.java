package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.cluster.live.Subscription;

import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.config.ConfigResource.Type;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/// The cluster that d68d7dee saved while broker 3 was dead, a month later.
@Tag("slow")
final class ReleasedClusterTest {
    private static final int RECORDS = 99;
    private static final int EVENTS_MAX = 10_000;

    @TempDir static Path home;
    private static OpenCluster open;
    private static List<ConsumerRecord<String, String>> records;

    @BeforeAll
    static void opens() throws Exception {
        Path folder =
                ClusterFile.open(
                        Released.file("d68d7dee/my.vitrine-cluster"), new KeptClusters(home));
        // The cleaner could remove more records of the compacted topic.
        open = new OpenCluster(folder, Duration.ofDays(30), Map.of("log.cleaner.enable", "false"));
        records = open.read(RECORDS);
    }

    @AfterAll
    static void closes() {
        open.close();
    }

    private static List<ConsumerRecord<String, String>> of(String topic) {
        return records.stream().filter(each -> each.topic().equals(topic)).toList();
    }

    private static String setting(Type type, String resource, String name) throws Exception {
        ConfigResource of = new ConfigResource(type, resource);
        ConfigEntry entry = open.admin.describeConfigs(List.of(of)).all().get().get(of).get(name);
        return entry.value();
    }

    @Test
    void topicsHaveTheirRecords() throws Exception {
        assertThat(open.cluster.nodeIds()).containsExactly(1, 2, 3);
        assertThat(open.kept.plan().lastRun().down()).containsExactly(3);
        assertThat(records).hasSize(RECORDS);
        assertThat(of("big"))
                .map(ConsumerRecord::serializedValueSize)
                .containsExactly(1_000_000, 1_000_000);
        assertThat(of("jobs"))
                .map(ConsumerRecord::value)
                .isEqualTo(IntStream.range(0, 20).mapToObj(n -> "j" + n).toList());
        assertThat(setting(Type.TOPIC, "jobs", "retention.ms")).isEqualTo("3600000");
        assertThat(of("Mixed.case_name"))
                .map(ConsumerRecord::offset)
                .isEqualTo(LongStream.rangeClosed(7, 19).boxed().toList());
        assertThat(of("moving")).hasSize(20);
    }

    @Test
    void theCompactedTopicHasItsGapsAndItsTombstone() throws Exception {
        assertThat(setting(Type.TOPIC, "prices", "cleanup.policy")).isEqualTo("compact");
        assertThat(of("prices"))
                .map(ConsumerRecord::offset)
                .containsExactly(26L, 27L, 28L, 30L, 31L, 32L);
        assertThat(of("prices").get(3))
                .returns("k4", ConsumerRecord::key)
                .returns(null, ConsumerRecord::value);
    }

    @Test
    void recordsKeepTheirHeadersAndTheirCompression() throws Exception {
        assertThat(of("heads")).map(ConsumerRecord::partition).hasSize(20).containsOnly(0, 1);
        for (var record : of("heads")) {
            assertThat(OpenCluster.headers(record)).containsExactly("a=1", "a=2", "none", "ü=☃");
        }
        assertThat(open.recordsByCompression("heads-0", "heads-1"))
                .isEqualTo(Map.of("none", 4, "gzip", 4, "lz4", 4, "zstd", 4, "snappy", 4));
    }

    @Test
    void transactionsKeepTheirOutcome() {
        List<Long> committed = open.committedOffsets("txn", 18);

        assertThat(committed).containsExactly(0L, 1L, 2L, 3L, 4L, 12L, 13L, 14L, 15L, 16L);
        assertThat(of("txn"))
                .map(ConsumerRecord::offset)
                .filteredOn(offset -> !committed.contains(offset))
                .containsExactly(6L, 7L, 8L, 9L, 10L, 18L, 19L, 20L);
    }

    @Test
    void theOpenTransactionHoldsAnOffset() throws Exception {
        TransactionDescription billing =
                open.admin.describeTransactions(List.of("billing")).description("billing").get();

        assertThat(billing)
                .returns(TransactionState.ONGOING, TransactionDescription::state)
                .returns(1L, TransactionDescription::producerId)
                .returns(3, TransactionDescription::producerEpoch)
                .returns(900_000L, TransactionDescription::transactionTimeoutMs);
        assertThat(billing.topicPartitions())
                .contains(
                        new TopicPartition("txn", 0),
                        new TopicPartition(
                                "__consumer_offsets", Utils.abs("pending".hashCode()) % 3));
        assertThat(open.commits("pending")).isEmpty();
    }

    @Test
    void groupsKeepTheirOffsets() throws Exception {
        var cooks =
                open.admin
                        .listShareGroupOffsets(Map.of("cooks", new ListShareGroupOffsetsSpec()))
                        .partitionsToOffsetInfo("cooks")
                        .get()
                        .get(new TopicPartition("jobs", 0));
        var groups = open.admin.describeConsumerGroups(List.of("g-consumer")).all().get();

        assertThat(open.commits("g-classic")).isEqualTo(Map.of("jobs-0", 12L));
        assertThat(open.commits("g-consumer")).isEqualTo(Map.of("jobs-0", 15L));
        assertThat(groups.get("g-consumer").type()).isEqualTo(GroupType.CONSUMER);
        assertThat(cooks.startOffset()).isEqualTo(12);
        assertThat(cooks.lag()).contains(8L);
    }

    @Test
    void rightsQuotasUsersAndSettingsAreStillThere() throws Exception {
        assertThat(open.admin.describeAcls(AclBindingFilter.ANY).values().get())
                .singleElement()
                .asString()
                .contains("resourceType=TOPIC, name=jobs, patternType=LITERAL")
                .contains("principal=User:ann, host=*, operation=WRITE, permissionType=ALLOW");
        assertThat(open.admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
                .containsEntry(
                        new ClientQuotaEntity(Map.of("client-id", "camera")),
                        Map.of("producer_byte_rate", 1_024.0));
        var ben = open.admin.describeUserScramCredentials().description("ben").get();
        assertThat(ben.credentialInfos())
                .containsExactly(new ScramCredentialInfo(ScramMechanism.SCRAM_SHA_256, 4_096));
        assertThat(setting(Type.BROKER, "", "message.max.bytes")).isEqualTo("2000000");
        assertThat(setting(Type.GROUP, "cooks", "share.auto.offset.reset")).isEqualTo("earliest");
    }

    @Test
    @Timeout(120)
    void theMoveOfAPartitionEnds() throws Exception {
        try (Subscription events = open.cluster.hub().open(EVENTS_MAX)) {
            while (!replicasOfMoving().equals(List.of(1, 3))) {
                assertThat(events.await(OpenCluster.PATIENCE)).isTrue();
                events.drain(_ -> {});
            }
        }

        assertThat(open.admin.listPartitionReassignments().reassignments().get()).isEmpty();
    }

    private static List<Integer> replicasOfMoving() throws Exception {
        var topics = open.admin.describeTopics(List.of("moving")).allTopicNames().get();
        return topics.get("moving").partitions().getFirst().replicas().stream()
                .map(Node::id)
                .toList();
    }
}
