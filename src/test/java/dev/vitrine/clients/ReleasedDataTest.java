package dev.vitrine.clients;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// Opens the data of clusters that ran in the first released version (b2f4017): one of three
/// brokers that was stopped, and one of a single broker that was killed. `orders` holds ten records
/// in two partitions, `prices` is compacted, group `kitchen` has committed offsets.
@Tag("slow")
class ReleasedDataTest {
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    private static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);
    private static final TopicPartition PRICES = new TopicPartition("prices", 0);

    @TempDir Path data;

    @ParameterizedTest
    @CsvSource({"data-clean, 3", "data-killed, 1"})
    void everythingIsStillThere(String sample, int brokers) throws Exception {
        unpack(sample);
        // Commits of a group without members would go after a week.
        Map<String, String> settings = Map.of("offsets.retention.minutes", "2147483647");
        try (LiveCluster kafka = LiveCluster.of(brokers, data, settings)) {
            assertThat(kafka.cluster.nodeIds()).hasSize(brokers);
            assertThat(kafka.describe("orders").partitions())
                    .hasSize(2)
                    .allSatisfy(each -> assertThat(each.replicas()).hasSize(brokers));
            assertThat(setting(kafka.admin, ConfigResource.Type.TOPIC, "orders", "retention.ms"))
                    .isEqualTo("-1");
            assertThat(setting(kafka.admin, ConfigResource.Type.TOPIC, "prices", "cleanup.policy"))
                    .isEqualTo("compact");
            assertThat(setting(kafka.admin, ConfigResource.Type.BROKER, "1", "message.max.bytes"))
                    .isEqualTo("2000000");
            assertThat(committed(kafka.admin)).isEqualTo(Map.of(ORDERS_0, 5L, ORDERS_1, 3L));

            assertThat(read(kafka, ORDERS_0, 5))
                    .containsExactly("order-0", "order-2", "order-4", "order-6", "order-8");
            assertThat(read(kafka, ORDERS_1, 5))
                    .containsExactly("order-1", "order-3", "order-5", "order-7", "order-9");
            assertThat(read(kafka, PRICES, 1)).contains("5");

            try (KafkaProducer<String, String> producer = kafka.producer("acks", "all")) {
                producer.send(new ProducerRecord<>("orders", 0, "customer-0", "order-10")).get();
            }
            assertThat(read(kafka, ORDERS_0, 6)).endsWith("order-8", "order-10");
        }
    }

    private void unpack(String sample) throws IOException {
        InputStream packed =
                Objects.requireNonNull(
                        getClass().getResourceAsStream("/released/" + sample + ".zip.gz"));
        try (ZipInputStream files = new ZipInputStream(new GZIPInputStream(packed))) {
            for (ZipEntry each = files.getNextEntry(); each != null; each = files.getNextEntry()) {
                Path file = data.resolve(each.getName());
                if (each.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.write(file, files.readAllBytes());
                }
            }
        }
    }

    private static String setting(
            Admin admin, ConfigResource.Type type, String resource, String name) throws Exception {
        ConfigResource of = new ConfigResource(type, resource);
        Config config = admin.describeConfigs(List.of(of)).all().get().get(of);
        return config.get(name).value();
    }

    private static Map<TopicPartition, Long> committed(Admin admin) throws Exception {
        Map<TopicPartition, Long> offsets = new HashMap<>();
        Map<TopicPartition, OffsetAndMetadata> committed =
                admin.listConsumerGroupOffsets("kitchen").partitionsToOffsetAndMetadata().get();
        committed.forEach((partition, offset) -> offsets.put(partition, offset.offset()));
        return offsets;
    }

    /// The values of a partition from its start to its end, which is no less than so many.
    private static List<String> read(LiveCluster kafka, TopicPartition partition, int records) {
        List<String> values = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer = kafka.consumer("reader")) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(consumer.assignment());
            long deadline = System.nanoTime() + LiveCluster.PATIENCE.toNanos();
            while (values.size() < records && System.nanoTime() < deadline) {
                for (ConsumerRecord<String, String> each : consumer.poll(Duration.ofMillis(100))) {
                    values.add(each.value());
                }
            }
        }
        return values;
    }
}
