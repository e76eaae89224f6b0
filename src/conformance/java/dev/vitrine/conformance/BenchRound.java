package dev.vitrine.conformance;

import dev.vitrine.conformance.BenchFigures.Figure;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/// One round of [KafkaBench] on one cluster, with a new topic. The clients have Kafka's default
/// settings, which include `acks=all`. Only single records are sent with `linger.ms=0`.
final class BenchRound {
    static final short BROKERS = 3;

    private static final int PARTITIONS = 6;
    private static final int VALUE_BYTES = 1_000;
    private static final int DEFAULT_LINGER_MS = 5;
    private static final long SINGLE_EVERY_NANOS = 1_000_000;
    private static final Duration POLL_MAX = Duration.ofSeconds(30);

    private final Servers servers;
    private final BenchFigures figures;
    private final String topic = "orders-" + UUID.randomUUID();

    BenchRound(Servers servers, BenchFigures figures) {
        this.servers = servers;
        this.figures = figures;
    }

    /// @param records how many are sent at full speed, and then read
    /// @param singles how many are then sent one by one
    void run(int records, int singles)
            throws ExecutionException, InterruptedException, IOException {
        Map<String, Object> client = Map.of("bootstrap.servers", servers.bootstrap());
        try (Admin admin = Admin.create(client)) {
            admin.createTopics(List.of(new NewTopic(topic, PARTITIONS, BROKERS))).all().get();
            try (KafkaProducer<byte[], byte[]> batching = producer(DEFAULT_LINGER_MS);
                    KafkaProducer<byte[], byte[]> immediate = producer(0);
                    KafkaConsumer<byte[], byte[]> consumer =
                            new KafkaConsumer<>(
                                    client,
                                    new ByteArrayDeserializer(),
                                    new ByteArrayDeserializer())) {
                connect(batching);
                connect(immediate);
                consumer.assign(
                        IntStream.range(0, PARTITIONS)
                                .mapToObj(index -> new TopicPartition(topic, index))
                                .toList());
                consumer.endOffsets(consumer.assignment()).forEach(consumer::seek);
                produce(batching, records);
                consume(consumer, records);
                endToEnd(immediate, consumer, singles);
            }
            figures.add(Figure.MEMORY, servers.megabytes());
            admin.deleteTopics(List.of(topic)).all().get();
        }
    }

    private KafkaProducer<byte[], byte[]> producer(int lingerMs) {
        return new KafkaProducer<>(
                Map.of("bootstrap.servers", servers.bootstrap(), "linger.ms", lingerMs),
                new ByteArraySerializer(),
                new ByteArraySerializer());
    }

    /// Afterwards the producer has its id and its connections, and all followers fetch.
    private void connect(KafkaProducer<byte[], byte[]> producer)
            throws ExecutionException, InterruptedException {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            producer.send(new ProducerRecord<>(topic, partition, null, new byte[0])).get();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // The consumer fails if a record is missing.
    private void send(KafkaProducer<byte[], byte[]> producer, byte[] value) {
        producer.send(new ProducerRecord<>(topic, value));
    }

    private void produce(KafkaProducer<byte[], byte[]> producer, int records) {
        byte[] value = new byte[VALUE_BYTES];
        double used = servers.processorSeconds();
        long start = System.nanoTime();
        for (int i = 0; i < records; i++) {
            send(producer, value);
        }
        producer.flush();
        figures.add(Figure.PRODUCE, records * 1e6 / (System.nanoTime() - start));
        figures.add(Figure.PRODUCE_PROCESSOR, servers.processorSeconds() - used);
    }

    private void consume(KafkaConsumer<byte[], byte[]> consumer, int records) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        double used = servers.processorSeconds();
        long busy = threads.getCurrentThreadCpuTime();
        long start = System.nanoTime();
        for (int read = 0; read < records; ) {
            read += poll(consumer).count();
        }
        long nanos = System.nanoTime() - start;
        figures.add(Figure.CONSUME, records * 1e6 / nanos);
        figures.add(
                Figure.CONSUMER_BUSY, (threads.getCurrentThreadCpuTime() - busy) * 100.0 / nanos);
        figures.add(Figure.CONSUME_PROCESSOR, servers.processorSeconds() - used);
    }

    private void endToEnd(
            KafkaProducer<byte[], byte[]> producer,
            KafkaConsumer<byte[], byte[]> consumer,
            int singles) {
        CompletableFuture<Void> sent =
                CompletableFuture.runAsync(() -> sendSingles(producer, singles));
        long[] nanos = new long[singles];
        for (int read = 0; read < singles; ) {
            for (ConsumerRecord<byte[], byte[]> record : poll(consumer)) {
                nanos[read++] = System.nanoTime() - ByteBuffer.wrap(record.value()).getLong();
            }
        }
        sent.join();
        Arrays.sort(nanos);
        figures.add(Figure.MEDIAN, nanos[singles / 2] / 1e6);
        figures.add(Figure.P99, nanos[(int) (singles * 0.99)] / 1e6);
    }

    /// It waits for no answer, so a pause of the cluster counts for every record that it delays.
    private void sendSingles(KafkaProducer<byte[], byte[]> producer, int singles) {
        long start = System.nanoTime();
        for (int i = 0; i < singles; i++) {
            LockSupport.parkNanos(start + i * SINGLE_EVERY_NANOS - System.nanoTime());
            byte[] value = new byte[VALUE_BYTES];
            ByteBuffer.wrap(value).putLong(System.nanoTime());
            send(producer, value);
        }
    }

    private static ConsumerRecords<byte[], byte[]> poll(KafkaConsumer<byte[], byte[]> consumer) {
        ConsumerRecords<byte[], byte[]> records = consumer.poll(POLL_MAX);
        if (records.isEmpty()) {
            throw new IllegalStateException(
                    "records are missing after " + POLL_MAX.toSeconds() + " s");
        }
        return records;
    }
}
