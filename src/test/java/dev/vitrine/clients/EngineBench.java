package dev.vitrine.clients;

import dev.vitrine.live.Cluster;
import dev.vitrine.live.ClusterConfig;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;

/// How fast three brokers serve Kafka's Java client, without a window. Not a test, because the
/// numbers depend on the machine: `mvn -q -Pbench -Dbench=dev.vitrine.clients.EngineBench`.
final class EngineBench {
    /// The first rounds also show how the JVM warms up.
    private static final int ROUNDS = 5;

    private static final int PARTITIONS = 6;
    private static final int RECORDS = 100_000;
    private static final int SINGLE_RECORDS = 1_000;
    private static final byte[] VALUE = new byte[1_000];

    private EngineBench() {}

    public static void main(String[] args) throws Exception {
        System.out.println("round  produce/s  consume/s  end to end: median     p99");
        for (int round = 1; round <= ROUNDS; round++) {
            try (Cluster cluster = Cluster.start(ClusterConfig.ofBrokers(3))) {
                cluster.awaitReady(LiveCluster.PATIENCE);
                measure(round, cluster);
            }
        }
    }

    private static void measure(int round, Cluster cluster) throws Exception {
        Map<String, Object> client = Map.of("bootstrap.servers", cluster.bootstrap());
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic("orders", PARTITIONS, (short) 3))).all().get();
        }
        cluster.awaitPropagation(LiveCluster.PATIENCE);
        try (KafkaProducer<byte[], byte[]> producer = producer(cluster, 5);
                KafkaProducer<byte[], byte[]> immediate = producer(cluster, 0);
                KafkaConsumer<byte[], byte[]> consumer =
                        new KafkaConsumer<>(
                                client, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            long start = System.nanoTime();
            produce(producer, RECORDS);
            long produced = System.nanoTime();
            consumer.assign(
                    IntStream.range(0, PARTITIONS)
                            .mapToObj(partition -> new TopicPartition("orders", partition))
                            .toList());
            consumer.seekToBeginning(consumer.assignment());
            consume(consumer, RECORDS);
            long consumed = System.nanoTime();
            long[] nanos = endToEnd(immediate, consumer);
            System.out.printf(
                    Locale.ROOT,
                    "%5d %10.0f %10.0f %16.1f ms %4.1f ms%n",
                    round,
                    RECORDS * 1e9 / (produced - start),
                    RECORDS * 1e9 / (consumed - produced),
                    nanos[nanos.length / 2] / 1e6,
                    nanos[nanos.length * 99 / 100] / 1e6);
        }
    }

    private static KafkaProducer<byte[], byte[]> producer(Cluster cluster, int lingerMs) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap(), "linger.ms", lingerMs),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /// The sorted times from sending a single record until the consumer has it.
    private static long[] endToEnd(
            KafkaProducer<byte[], byte[]> producer, KafkaConsumer<byte[], byte[]> consumer)
            throws ExecutionException, InterruptedException {
        long[] nanos = new long[SINGLE_RECORDS];
        for (int i = 0; i < nanos.length; i++) {
            long start = System.nanoTime();
            produce(producer, 1);
            consume(consumer, 1);
            nanos[i] = System.nanoTime() - start;
        }
        Arrays.sort(nanos);
        return nanos;
    }

    private static void produce(KafkaProducer<byte[], byte[]> producer, int count)
            throws ExecutionException, InterruptedException {
        List<Future<RecordMetadata>> sent = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            sent.add(producer.send(new ProducerRecord<>("orders", VALUE)));
        }
        for (Future<RecordMetadata> answer : sent) {
            answer.get();
        }
    }

    private static void consume(KafkaConsumer<byte[], byte[]> consumer, int count) {
        Duration patience = LiveCluster.PATIENCE;
        for (int read = 0; read < count; ) {
            int more = consumer.poll(patience).count();
            if (more == 0) {
                throw new IllegalStateException("read only " + read + " of " + count + " records");
            }
            read += more;
        }
    }
}
