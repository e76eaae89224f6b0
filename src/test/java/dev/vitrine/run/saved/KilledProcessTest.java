package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.workload.Workload;

import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A process is killed while its cluster runs, or while it saves that cluster.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class KilledProcessTest {
    private static final int RECORDS = 200;

    /// Prints each record that is acknowledged, and "saving" before it saves.
    public static final class Victim {
        private Victim() {}

        public static void main(String[] arguments) throws Exception {
            Path home = Path.of(arguments[0]);
            KeptCluster kept = new KeptClusters(home).create();
            kept.store(ClusterFileTest.plan());
            Cluster cluster = start(kept);
            cluster.awaitReady(Duration.ofMinutes(2));
            new Workload(cluster::bootstrap, cluster.clientClock(), _ -> {})
                    .administrator()
                    .createTopic("orders", 1, 3, Map.of("min.insync.replicas", "2"));
            try (var producer =
                    new KafkaProducer<>(
                            Map.of("bootstrap.servers", cluster.bootstrap()),
                            new StringSerializer(),
                            new StringSerializer())) {
                for (int i = 1; i < 100 * RECORDS; i++) {
                    producer.send(
                                    new ProducerRecord<>(
                                            "orders", Integer.toString(i), "x".repeat(20_000)))
                            .get();
                    System.out.println(i);
                    if (i % RECORDS == 0) {
                        System.out.println("saving " + i);
                        ClusterFile.save(cluster, kept.plan(), home.resolve("saved"));
                    }
                }
            }
        }
    }

    private static Cluster start(KeptCluster kept) {
        return Cluster.start(kept.plan().config().withBasePort(0).withDataDir(kept.data()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"317", "saving 400"})
    void everyAcknowledgedRecordIsThere(String lastLine, @TempDir Path home) throws Exception {
        Process victim =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Victim.class.getName(),
                                home.toString())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        int acknowledged = 0;
        try (BufferedReader lines = victim.inputReader()) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                acknowledged = Integer.parseInt(line.replace("saving ", ""));
                if (line.equals(lastLine)) {
                    while (line.startsWith("saving") && victim.isAlive() && !isSaving(home)) {
                        Thread.onSpinWait();
                    }
                    victim.toHandle().destroyForcibly();
                }
            }
        } finally {
            victim.destroyForcibly().waitFor();
        }

        KeptClusters clusters = new KeptClusters(home);
        assertThat(acknowledged).isGreaterThan(RECORDS);
        has(clusters.list().getFirst().folder(), acknowledged);
        has(ClusterFile.open(home.resolve("saved"), clusters), RECORDS);
    }

    private static boolean isSaving(Path home) throws IOException {
        try (Stream<Path> files = Files.list(home)) {
            return files.anyMatch(each -> each.toString().endsWith(".tmp"));
        }
    }

    private static void has(Path folder, int records) {
        try (KeptCluster kept = KeptCluster.take(folder);
                Cluster cluster = start(kept);
                var consumer =
                        new KafkaConsumer<>(
                                Map.of(
                                        "bootstrap.servers",
                                        cluster.bootstrap(),
                                        "auto.offset.reset",
                                        "earliest"),
                                new StringDeserializer(),
                                new StringDeserializer())) {
            consumer.assign(List.of(new TopicPartition("orders", 0)));
            int next = 1;
            while (next <= records) {
                var read = consumer.poll(Duration.ofMinutes(2));
                assertThat(read).as("record %s", next).isNotEmpty();
                for (var each : read) {
                    assertThat(each.key()).isEqualTo(Integer.toString(next++));
                }
            }
        }
    }
}
