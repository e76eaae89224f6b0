package dev.vitrine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.security.PlainUsers;

import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Like [ConformanceTest], for one broker with a SASL listener and an authorizer.
/// `-Dconformance.only=rights/` runs some of its scripts.
final class LoginConformanceTest {
    private static final Pattern ONLY = Pattern.compile(System.getProperty("conformance.only", ""));
    private static final Map<String, String> SETTINGS =
            Map.of(
                    "authorizer.class.name",
                    BrokerSettings.STANDARD_AUTHORIZER,
                    "super.users",
                    "User:ANONYMOUS",
                    "sasl.enabled.mechanisms",
                    "PLAIN,SCRAM-SHA-256,SCRAM-SHA-512",
                    "connection.failed.authentication.delay.ms",
                    "0",
                    "offsets.topic.num.partitions",
                    "1",
                    "offsets.topic.replication.factor",
                    "1");

    /// The users of SASL/PLAIN.
    private static final Map<String, String> USERS =
            Map.of("ann", Wire.PASSWORD, "ben", Wire.PASSWORD);

    @Test
    void answersAreKafkas() throws IOException {
        List<String> areas =
                Stream.of("login", "rights")
                        .filter(area ->
                                Script.ofArea(area).stream()
                                        .anyMatch(
                                                it -> ONLY.matcher(area + "/" + it.name()).find()))
                        .toList();
        Assumptions.assumeFalse(areas.isEmpty());
        ClusterConfig config =
                ClusterConfig.ofBrokers(1)
                        .withSettings(SETTINGS)
                        .withRacks(List.of("rack1"))
                        .withSasl(Optional.of(new SaslConfig(0, new PlainUsers(USERS))));
        try (RealKafka real = RealKafka.withLogins(SETTINGS, USERS);
                Cluster cluster = Cluster.start(config)) {
            cluster.awaitReady(Duration.ofSeconds(60));
            Side kafka = side("Kafka", real.bootstrap(), real.loginPort());
            Side vitrine = side("Vitrine", cluster.bootstrap(), cluster.loginPorts().getFirst());
            compare(new Runner(kafka, vitrine, "run", ONLY, List::of), areas);
        }
    }

    private static Side side(String name, String bootstrap, int loginPort) {
        Side side = new Side(name, ConformanceTest.addresses(bootstrap));
        side.loginPort = loginPort;
        side.coordinator("conformance");
        side.awaitProducerIds();
        return side;
    }

    static void compare(Runner runner, List<String> areas) throws IOException {
        Known known = new Known();
        List<Path> withDifferences = new ArrayList<>();
        for (String area : areas) {
            int callsBefore = runner.calls();
            runner.run(area);
            List<Difference> all =
                    runner.differences().stream().filter(it -> it.area().equals(area)).toList();
            List<Difference> unknown = all.stream().filter(it -> known.of(it).isEmpty()).toList();
            Path page = Report.write(area, unknown, runner.transcript());
            System.out.printf(
                    "%s: %d calls, %d differences, %d of them known%n",
                    area, runner.calls() - callsBefore, all.size(), all.size() - unknown.size());
            if (!unknown.isEmpty()) {
                withDifferences.add(page);
            }
        }
        assertThat(withDifferences).isEmpty();
        assertThat(known.unmet(new TreeSet<>(areas))).isEmpty();
    }
}
