package dev.vitrine.ui;

import dev.vitrine.cluster.tools.OwnJava;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;

/// The clients of [BusyBench], in a process of their own: one producer with `acks=all`, and a group
/// of consumers. The arguments are the bootstrap address and the number of partitions. It ends when
/// its input is closed.
final class OutsideLoad {
    static final int CONSUMERS = 20;
    static final int RECORDS_PER_SECOND = 2_000;

    private static final String TOPIC = "big";
    private static final String VALUE = "x".repeat(100);
    private static final long PAUSE_MS = 20;

    private final AtomicLong acknowledged = new AtomicLong();
    private final AtomicLong read = new AtomicLong();

    private OutsideLoad() {}

    static Process start(String bootstrap, String partitions) throws IOException {
        List<String> options = List.of("-Dorg.slf4j.simpleLogger.log.org.apache.kafka=error");
        return new ProcessBuilder(
                        OwnJava.command(options, OutsideLoad.class, bootstrap, partitions))
                .redirectOutput(ProcessBuilder.Redirect.INHERIT)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
    }

    public static void main(String[] args)
            throws InterruptedException, ExecutionException, IOException {
        String bootstrap = args[0];
        try (Admin admin = Admin.create(Map.<String, Object>of("bootstrap.servers", bootstrap))) {
            NewTopic topic = new NewTopic(TOPIC, Integer.parseInt(args[1]), (short) 3);
            admin.createTopics(List.of(topic)).all().get();
        }
        OutsideLoad load = new OutsideLoad();
        long began = System.nanoTime();
        Thread.ofPlatform().daemon().start(() -> load.produce(bootstrap));
        Thread.ofPlatform().daemon().start(() -> load.consume(bootstrap));
        var _ = System.in.read();
        long seconds = Duration.ofNanos(System.nanoTime() - began).toSeconds();
        System.out.printf(
                "clients: %d records acknowledged and %d read in %d s%n",
                load.acknowledged.get(), load.read.get(), seconds);
        Runtime.getRuntime().halt(0);
    }

    private void produce(String bootstrap) {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", bootstrap, "client.id", "fast", "linger.ms", 5);
        try (var producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            long began = System.nanoTime();
            long sent = 0;
            do {
                for (; sent < (System.nanoTime() - began) / 1e9 * RECORDS_PER_SECOND; sent++) {
                    var _ =
                            producer.send(
                                    new ProducerRecord<>(TOPIC, Long.toString(sent), VALUE),
                                    (_, error) -> acknowledged.addAndGet(error == null ? 1 : 0));
                }
            } while (pause());
        }
    }

    private void consume(String bootstrap) {
        List<KafkaConsumer<String, String>> consumers = new ArrayList<>();
        for (int i = 0; i < CONSUMERS; i++) {
            Map<String, Object> settings =
                    Map.of(
                            "bootstrap.servers",
                            bootstrap,
                            "group.id",
                            "readers",
                            "client.id",
                            "c" + i);
            consumers.add(
                    new KafkaConsumer<>(
                            settings, new StringDeserializer(), new StringDeserializer()));
            consumers.getLast().subscribe(List.of(TOPIC));
        }
        do {
            consumers.forEach(each -> read.addAndGet(each.poll(Duration.ZERO).count()));
        } while (pause());
    }

    /// @return whether to go on
    private static boolean pause() {
        try {
            Thread.sleep(PAUSE_MS);
            return true;
        } catch (InterruptedException e) {
            return false;
        }
    }
}
