package dev.vitrine.conformance;

import static java.util.Map.entry;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Like [ConformanceTest], for coordinators below `min.insync.replicas`. One of three brokers is
/// stopped. A script raises the setting of an internal topic to 3, and later lowers it again.
final class MinIsrConformanceTest {
    private static final String AREA = "min-isr";
    private static final Pattern ONLY = Pattern.compile(System.getProperty("conformance.only", ""));
    private static final int BROKERS = 3;
    private static final List<String> INTERNAL_TOPICS =
            List.of("__consumer_offsets", "__transaction_state", "__share_group_state");

    /// The timeouts are shorter than the time that a script waits for an answer.
    private static final Map<String, String> SETTINGS =
            Map.ofEntries(
                    entry("offsets.topic.num.partitions", "1"),
                    entry("transaction.state.log.num.partitions", "1"),
                    entry("share.coordinator.state.topic.num.partitions", "1"),
                    entry("offsets.commit.timeout.ms", "1000"),
                    entry("share.coordinator.write.timeout.ms", "1000"),
                    entry("group.initial.rebalance.delay.ms", "0"),
                    entry("group.consumer.assignment.interval.ms", "0"),
                    entry("group.share.assignment.interval.ms", "0"));

    @Test
    void answersAreKafkas() throws IOException {
        Assumptions.assumeTrue(
                Script.ofArea(AREA).stream()
                        .anyMatch(it -> ONLY.matcher(AREA + "/" + it.name()).find()));
        ClusterConfig config =
                ClusterConfig.ofBrokers(BROKERS)
                        .withSettings(SETTINGS)
                        .withRacks(List.of("rack1", "rack2", "rack3"));
        try (RealKafka real = RealKafka.start(BROKERS, SETTINGS);
                Cluster cluster = Cluster.start(config)) {
            cluster.awaitReady(Duration.ofSeconds(60));
            Side kafka =
                    withoutLastBroker(
                            "Kafka", real.bootstrap(), real.processes().getLast()::destroy);
            Side vitrine =
                    withoutLastBroker(
                            "Vitrine", cluster.bootstrap(), () -> cluster.stop(BROKERS).join());
            LoginConformanceTest.compare(
                    new Runner(kafka, vitrine, "run", ONLY, List::of), List.of(AREA));
        }
    }

    /// Creates the internal topics on all brokers, and then stops the last broker.
    private static Side withoutLastBroker(String name, String bootstrap, Runnable stop) {
        Side all = new Side(name, ConformanceTest.addresses(bootstrap));
        for (int keyType = 0; keyType < INTERNAL_TOPICS.size(); keyType++) {
            all.findCoordinator(keyType, "group:AAAAAAAAAAAAAAAAAAAAAg:0");
            all.awaitInSync(INTERNAL_TOPICS.get(keyType), BROKERS);
        }
        stop.run();
        Side rest = new Side(name, all.brokers().headMap(BROKERS));
        INTERNAL_TOPICS.forEach(topic -> rest.awaitInSync(topic, BROKERS - 1));
        rest.coordinator("conformance");
        rest.awaitProducerIds();
        return rest;
    }
}
