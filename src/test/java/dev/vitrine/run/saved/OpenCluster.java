package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.engine.broker.Broker;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.serialization.StringDeserializer;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A kept cluster that runs at a later date, and what Kafka's clients find in it.
final class OpenCluster implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(2);

    final KeptCluster kept;
    final Cluster cluster;
    final Admin admin;

    OpenCluster(Path folder, Duration later) {
        this(folder, later, Map.of());
    }

    /// @param more settings of the brokers, besides those that the cluster has
    OpenCluster(Path folder, Duration later, Map<String, String> more) {
        kept = KeptCluster.take(folder);
        ClusterConfig config = kept.plan().config().withDataDir(kept.data());
        Map<String, String> settings = new TreeMap<>(config.settings());
        settings.putAll(more);
        cluster = start(config.withSettings(settings), later);
        cluster.awaitReady(PATIENCE);
        admin = Admin.create(client());
    }

    /// The brokers look for expired records, commits and producers all the time.
    static Cluster start(ClusterConfig config, Duration later) {
        Map<String, String> settings = new TreeMap<>(config.settings());
        settings.put("log.initial.task.delay.ms", "0");
        Stream.of("log.retention", "offsets.retention", "producer.id.expiration")
                .forEach(each -> settings.put(each + ".check.interval.ms", "50"));
        return Cluster.start(
                config.withBasePort(0).withSettings(settings),
                new EventHub(),
                Broker::new,
                () -> System.currentTimeMillis() + later.toMillis());
    }

    Map<String, Object> client() {
        return Map.of("bootstrap.servers", cluster.bootstrap(), "fetch.max.wait.ms", 20);
    }

    List<TopicPartition> partitions() throws Exception {
        return admin
                .describeTopics(admin.listTopics().names().get())
                .allTopicNames()
                .get()
                .values()
                .stream()
                .flatMap(topic ->
                        topic.partitions().stream()
                                .map(each -> new TopicPartition(topic.name(), each.partition())))
                .toList();
    }

    /// Reads all topics until it has this many records. After a start the high watermarks may still
    /// rise.
    List<ConsumerRecord<String, String>> read(int count) throws Exception {
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(client(), new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(partitions());
            consumer.seekToBeginning(consumer.assignment());
            while (all.size() < count) {
                var more = consumer.poll(PATIENCE);
                assertThat(more.nextOffsets())
                        .as("more than %s of %s records", all.size(), count)
                        .isNotEmpty();
                more.forEach(all::add);
            }
        }
        return all;
    }

    /// The offsets that `read_committed` gets from the first partition of a topic.
    ///
    /// @param end its last stable offset
    List<Long> committedOffsets(String topic, long end) {
        Map<String, Object> settings = new HashMap<>(client());
        settings.put("isolation.level", "read_committed");
        TopicPartition id = new TopicPartition(topic, 0);
        List<Long> committed = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(id));
            consumer.seekToBeginning(List.of(id));
            assertThat(consumer.endOffsets(List.of(id))).containsEntry(id, end);
            while (consumer.position(id) < end) {
                consumer.poll(PATIENCE).forEach(each -> committed.add(each.offset()));
            }
        }
        return committed;
    }

    /// Counts the records in the first segments of partitions on broker 1.
    Map<String, Integer> recordsByCompression(String... partitions) throws IOException {
        Map<String, Integer> counts = new HashMap<>();
        for (String partition : partitions) {
            Path log = kept.data().resolve("node-1/" + partition, "0".repeat(20) + ".log");
            for (var batch :
                    MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(log)))
                            .batches()) {
                batch.forEach(_ -> counts.merge(batch.compressionType().name, 1, Integer::sum));
            }
        }
        return counts;
    }

    /// Each as `key=value`, or as its key if it has no value.
    static List<String> headers(ConsumerRecord<?, ?> record) {
        return Stream.of(record.headers().toArray()).map(OpenCluster::text).toList();
    }

    private static String text(Header header) {
        return header.value() == null
                ? header.key()
                : header.key() + "=" + new String(header.value(), StandardCharsets.UTF_8);
    }

    Map<String, Long> commits(String group) throws Exception {
        Map<String, Long> offsets = new TreeMap<>();
        admin.listConsumerGroupOffsets(group)
                .partitionsToOffsetAndMetadata()
                .get()
                .forEach((id, commit) -> offsets.put(id.toString(), commit.offset()));
        return offsets;
    }

    @Override
    public void close() {
        admin.close();
        // Several brokers need seconds for a clean shutdown, so they end as in a crash.
        if (cluster.nodeIds().size() > 1) {
            cluster.discard();
        }
        cluster.close();
        kept.close();
    }
}
