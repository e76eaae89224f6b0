package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.Released;
import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.TimingPreset;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// A cluster comes back whole, whatever its topics are called and however long it lay on a disk.
@Tag("slow")
final class SavedClusterTest {
    private static final Duration MONTH = Duration.ofDays(30);
    private static final String LETTERS = "aAbBzZ09._-";
    private static final List<String> HARD_NAMES =
            List.of(
                    "orders",
                    "Orders",
                    "ORDERS",
                    "aux.events",
                    "AUX.events",
                    "con.test",
                    "nul",
                    "node",
                    ".hidden",
                    "._mac",
                    "...",
                    "__MACOSX",
                    "x-stray",
                    "x".repeat(249));

    @TempDir Path home;

    private KeptClusters clusters() {
        return new KeptClusters(home.resolve("clusters"));
    }

    private Path create(int brokers) {
        try (KeptCluster kept = clusters().create()) {
            kept.store(
                    new ClusterPlan(
                            brokers,
                            0,
                            List.of(),
                            Map.of("offsets.topic.num.partitions", "1"),
                            TimingPreset.CLASSROOM,
                            List.of(),
                            true,
                            Ordinals.NONE,
                            Event.LastRun.UNKNOWN));
            kept.setWanted(true);
            return kept.folder();
        }
    }

    static IntStream seeds() {
        return IntStream.rangeClosed(1, Sweep.isWhole() ? 3 : 1);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void recordsCommitsSettingsAndProducersAreTheSameMonthsLater(int seed) throws Exception {
        Random random = new Random(seed);
        int brokers = 1 + (seed - 1) % 3;
        List<String> names = new ArrayList<>(HARD_NAMES);
        for (int length = 10; length < 16; length++) {
            names.add(
                    random.ints(length, 0, LETTERS.length())
                            .mapToObj(i -> LETTERS.substring(i, i + 1))
                            .collect(Collectors.joining()));
        }
        Collections.shuffle(names, random);
        Path file = home.resolve("saved");
        int count;
        Set<String> before;
        try (OpenCluster open = new OpenCluster(create(brokers), Duration.ZERO)) {
            open.admin
                    .createTopics(
                            names.stream()
                                    .map(name ->
                                            new NewTopic(
                                                            name,
                                                            1 + random.nextInt(2),
                                                            (short) (1 + random.nextInt(brokers)))
                                                    .configs(
                                                            Map.of(
                                                                    "retention.ms",
                                                                    Integer.toString(
                                                                            random.nextInt(
                                                                                    3_600_000,
                                                                                    9_000_000)))))
                                    .toList())
                    .all()
                    .get();
            assertThat(open.cluster.awaitPropagation(OpenCluster.PATIENCE)).isTrue();
            count = fill(open, random);
            before = content(open, count);
            ClusterFile.save(open.cluster, open.kept.plan(), file);
        }
        Path folder = ClusterFile.open(file, clusters());
        try (KeptCluster kept = KeptCluster.take(folder)) {
            assertThat(kept.missingLogs()).isEmpty();
        }
        assertThat(clusters().list().getFirst().topics()).contains("aux.events", "node", "Orders");
        for (int months = 1; months <= 2; months++) {
            try (OpenCluster open = new OpenCluster(folder, MONTH.multipliedBy(months))) {
                assertThat(content(open, count)).isEqualTo(before);
            }
        }
    }

    /// @return the number of records
    private static int fill(OpenCluster open, Random random) throws Exception {
        int count = 0;
        Map<TopicPartition, OffsetAndMetadata> commits = new LinkedHashMap<>();
        try (var producer =
                new KafkaProducer<>(
                        open.client(), new StringSerializer(), new StringSerializer())) {
            for (TopicPartition id : open.partitions()) {
                int records = 1 + random.nextInt(4);
                for (int i = 0; i < records; i++) {
                    producer.send(
                                    new ProducerRecord<>(
                                            id.topic(),
                                            id.partition(),
                                            "key " + count++,
                                            "value " + random.nextLong()))
                            .get();
                }
                commits.put(id, new OffsetAndMetadata(records));
            }
        }
        open.admin.alterConsumerGroupOffsets("kitchen", commits).all().get();
        return count;
    }

    private static Set<String> content(OpenCluster open, int count) throws Exception {
        Set<String> all = new TreeSet<>();
        open.read(count).forEach(each -> all.add(each.toString()));
        all.add(open.commits("kitchen").toString());
        List<TopicPartition> partitions = open.partitions();
        open.admin
                .describeProducers(partitions)
                .all()
                .get()
                .forEach((id, producers) -> all.add(id + " " + producers));
        open.admin
                .describeConfigs(
                        partitions.stream()
                                .map(id ->
                                        new ConfigResource(ConfigResource.Type.TOPIC, id.topic()))
                                .distinct()
                                .toList())
                .all()
                .get()
                .forEach((topic, settings) ->
                        settings.entries()
                                .forEach(each ->
                                        all.add(
                                                topic.name()
                                                        + " "
                                                        + each.name()
                                                        + "="
                                                        + each.value())));
        return all;
    }

    @Test
    void anAgeGoesOnWhereItStoppedButServeCountsTheWholeTime() {
        Path folder = create(1);
        long dateMs;
        try (OpenCluster open = new OpenCluster(folder, Duration.ZERO)) {
            dateMs = open.cluster.clock().dateMs() - 1;
            open.cluster.clock().advance(Duration.ofHours(1).toMillis());
        }
        try (OpenCluster open = new OpenCluster(folder, MONTH)) {
            assertThat(Duration.ofMillis(open.cluster.clock().ageMs(dateMs)).toHours())
                    .isEqualTo(1);
        }
        try (Cluster served =
                OpenCluster.start(
                        ClusterConfig.ofStored(folder.resolve(KeptCluster.DATA)), MONTH)) {
            assertThat(served.clock().ageMs(dateMs)).isGreaterThan(MONTH.toMillis());
        }
    }

    @Test
    void savingNamesALogThatItCannotTake() throws IOException {
        try (OpenCluster open = new OpenCluster(create(1), Duration.ZERO)) {
            Files.createFile(
                    Files.createDirectory(open.kept.data().resolve("node-1/my orders-0"))
                            .resolve("0".repeat(20) + ".log"));
            assertThatThrownBy(() ->
                            ClusterFile.save(open.cluster, open.kept.plan(), home.resolve("saved")))
                    .hasMessageContaining("my orders-0");
            assertThat(home.resolve("saved")).doesNotExist();
        }
    }

    @Test
    void aReleasedFileIsWholeAMonthLater() throws Exception {
        try (OpenCluster open =
                new OpenCluster(ClusterFile.open(PassedOnFilesTest.SHOP, clusters()), MONTH)) {
            assertThat(countsByTopic(open, 332)).isEqualTo("{orders=327, payments=5}");
            assertThat(open.commits("kitchen").values()).containsExactly(150L, 75L, 72L, 76L);
            assertThat(open.commits("audit").values()).containsExactly(151L, 75L, 73L, 76L);
            assertThat(open.kept.plan().actions())
                    .contains(new Action.PauseClient("shop"))
                    .map(Action::startedClient)
                    .contains("shop", "cook1", "cook2", "audit1");
        }
    }

    /// Its topic keeps records for ten seconds, so they rightly expire while the test runs.
    @Test
    void aReleasedKeptClusterWithARemovedBrokerHasNotAged() throws Exception {
        Path folder =
                Released.unpack("f9d43900/clusters", clusters().root())
                        .resolve("cluster-16364576816968151150");
        try (OpenCluster open = new OpenCluster(folder, MONTH)) {
            long ranAtMs = Instant.parse("2027-01-01T12:30:00Z").toEpochMilli();
            assertThat(open.cluster.clock().ageMs(ranAtMs))
                    .isBetween(0L, Duration.ofMinutes(15).toMillis());
            assertThat(open.cluster.nodeIds()).containsExactly(1, 2, 3);
            assertThat(open.commits("kitchen"))
                    .containsOnlyKeys("orders-0", "orders-1", "orders-2");
        }
    }

    @Test
    void aReleasedKeptClusterIsWholeAMonthLater() throws Exception {
        Path folder =
                Released.unpack("f9d43900/clusters", clusters().root())
                        .resolve("cluster-5477298454699426517");
        assertThat(clusters().list()).hasSize(2);
        try (KeptCluster kept = KeptCluster.take(folder)) {
            assertThat(kept.missingLogs()).isEmpty();
        }
        try (OpenCluster open = new OpenCluster(folder, MONTH)) {
            assertThat(open.cluster.nodeIds()).hasSize(6);
            assertThat(open.partitions()).hasSize(30);
            assertThat(countsByTopic(open, 761)).isEqualTo("{orders=394, payments=5, stock=362}");
        }
    }

    private static String countsByTopic(OpenCluster open, int records) throws Exception {
        return open.read(records).stream()
                .collect(
                        Collectors.groupingBy(
                                ConsumerRecord::topic, TreeMap::new, Collectors.counting()))
                .toString();
    }
}
