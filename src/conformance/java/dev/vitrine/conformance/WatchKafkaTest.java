package dev.vitrine.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.config.BrokerSettings;
import dev.vitrine.live.LoggedRecord;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.watch.NameFilter;
import dev.vitrine.watch.RecordFetch;
import dev.vitrine.watch.Target;
import dev.vitrine.watch.Watcher;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.Workload;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.security.scram.ScramLoginModule;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Watches Apache Kafka. `-Dconformance.jars` names the jars of another version.
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class WatchKafkaTest {
    private static final String PASSWORD = "tiger-tiger";
    @TempDir Path folder;

    private static Workload kitchen(RealKafka kafka, List<List<Integer>> replicas) {
        Workload clients = new Workload(kafka::bootstrap, System::currentTimeMillis, _ -> {});
        clients.administrator().createTopic("orders", replicas, Map.of());
        clients.startProducer(
                ProducerPlan.of("shop", "orders")
                        .withRecordsPerSecond(5)
                        .with("batch.size", "100"));
        clients.startConsumer(ConsumerPlan.of("cook1", "kitchen", "orders"));
        return clients;
    }

    private static void run(String... command) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder(command).start().waitFor()).isZero();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "no signal freezes a process")
    void whileBrokersFail() throws IOException, InterruptedException {
        try (RealKafka kafka = RealKafka.start(3, Map.of("offsets.topic.num.partitions", "3"));
                Watcher watcher =
                        new Watcher(
                                new Target(
                                        kafka.bootstrap(),
                                        null,
                                        NameFilter.ALL,
                                        NameFilter.of("kitchen")))) {
            watcher.until(
                    "three brokers", now -> now.nodes().size() == 3 && now.controller().isKnown());
            try (Stream<Path> logs = Files.list(kafka.data(1))) {
                assertThat(logs).noneMatch(each -> each.toString().contains("__consumer_offsets"));
            }
            Workload clients =
                    kitchen(kafka, List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2)));
            try {
                Snapshot healthy =
                        watcher.until(
                                "all logs and a commit",
                                now ->
                                        now.hasMembers("kitchen")
                                                && now.group("kitchen").isLagKnown()
                                                && now.partitions().stream()
                                                        .allMatch(each ->
                                                                each.logs().size() == 3
                                                                        && each.highWatermark()
                                                                                > 0));
                assertThat(healthy.node(2).rack()).isEqualTo("rack2");
                clients.startConsumer(ConsumerPlan.of("cook2", "kitchen", "orders"));
                watcher.untilSaid("The group kitchen got the member cook2");
                watcher.until(
                        "two owners",
                        now ->
                                now.group("kitchen").members().stream()
                                        .noneMatch(each -> each.assignment().isEmpty()));

                run("kill", "-STOP", "" + kafka.processes().get(2).pid());
                watcher.untilSaid("Broker 3 stopped answering");
                watcher.untilSaid("Broker 1 became the leader of orders-2");
                run("kill", "-CONT", "" + kafka.processes().get(2).pid());
                watcher.until("all in sync", now -> now.brokersDown() + now.underReplicated() == 0);
                assertThat(watcher.said).doesNotContain("Broker 3 became the leader of orders-2");

                kafka.processes().get(1).destroyForcibly();
                watcher.untilSaid("Broker 3 became the leader of orders-1");
                kafka.processes().get(2).destroyForcibly();
                Snapshot last =
                        watcher.until(
                                "no controller",
                                now -> now.brokersDown() == 2 && !now.controller().isKnown());
                assertThat(last.partition("orders", 1).leader()).as("what Kafka says").isEqualTo(3);
                assertThat(last.isInDoubt()).isTrue();
            } finally {
                clients.abort();
            }
        }
    }

    @Test
    void withTlsScramAndOnlyTheRightToDescribe() throws Exception {
        String store = folder.resolve("store.p12").toString().replace('\\', '/');
        run(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "SAN=ip:127.0.0.1",
                "-keystore",
                store,
                "-storepass",
                PASSWORD);
        Map<String, String> settings =
                Map.of(
                        "ssl.keystore.location",
                        store,
                        "ssl.keystore.password",
                        PASSWORD,
                        "sasl.enabled.mechanisms",
                        "SCRAM-SHA-256",
                        "authorizer.class.name",
                        BrokerSettings.STANDARD_AUTHORIZER,
                        "super.users",
                        "User:ANONYMOUS",
                        "offsets.topic.replication.factor",
                        "1",
                        "offsets.topic.num.partitions",
                        "1");
        String login =
                """
                security.protocol=SASL_SSL
                sasl.mechanism=SCRAM-SHA-256
                sasl.jaas.config=%s required username="ann" password="%s";
                """
                        .formatted(ScramLoginModule.class.getName(), PASSWORD);
        String trust =
                "ssl.truststore.location=%s%nssl.truststore.password=%s".formatted(store, PASSWORD);
        try (RealKafka kafka = RealKafka.withLogins(settings, Map.of());
                Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrap()))) {
            admin.alterUserScramCredentials(
                            List.of(
                                    new UserScramCredentialUpsertion(
                                            "ann",
                                            new ScramCredentialInfo(
                                                    ScramMechanism.SCRAM_SHA_256, 4_096),
                                            PASSWORD)))
                    .all()
                    .get();
            try (Workload _ = kitchen(kafka, List.of(List.of(1)))) {
                assertThatThrownBy(() -> new Watcher(target(kafka, "")))
                        .hasMessageContaining("expects TLS");
                assertThatThrownBy(() -> new Watcher(target(kafka, login)))
                        .hasMessageContaining("TLS handshake");
                assertThatThrownBy(
                                () -> new Watcher(target(kafka, "security.protocol=SSL\n" + trust)))
                        .hasMessageContaining("without a login");
                assertThatThrownBy(() ->
                                new Watcher(target(kafka, login.replace(PASSWORD, "x") + trust)))
                        .hasMessageContaining("rejects the user name");
                Target target = target(kafka, login + trust);
                try (Watcher watcher = new Watcher(target);
                        RecordFetch fetch = new RecordFetch(target)) {
                    watcher.untilSaid("No topic is visible.*right Describe.*");
                    watcher.untilSaid("The cluster does not tell its active controller.*");
                    admin.createAcls(
                                    Stream.of(ResourceType.TOPIC, ResourceType.GROUP)
                                            .map(type ->
                                                    new AclBinding(
                                                            new ResourcePattern(
                                                                    type, "*", PatternType.LITERAL),
                                                            new AccessControlEntry(
                                                                    "User:ann",
                                                                    "*",
                                                                    AclOperation.DESCRIBE,
                                                                    AclPermissionType.ALLOW)))
                                            .toList())
                            .all()
                            .get();
                    Snapshot now =
                            watcher.until(
                                    "the lag",
                                    it ->
                                            it.hasMembers("kitchen")
                                                    && it.group("kitchen").isLagKnown()
                                                    && it.partition("orders", 0).logEnd() > 0);
                    assertThatThrownBy(() ->
                                    fetch.read(
                                            now.diagnostics()
                                                    .observation()
                                                    .poll()
                                                    .brokers()
                                                    .getFirst(),
                                            "orders",
                                            0,
                                            0,
                                            1,
                                            LoggedRecord.Extent.WHOLE))
                            .hasMessageContaining("right Read");
                    assertThat(watcher.events.toString()).doesNotContain(PASSWORD);
                }
            }
        }
    }

    private Target target(RealKafka kafka, String settings) throws IOException {
        return new Target(
                "127.0.0.1:" + kafka.loginPort(),
                Files.writeString(folder.resolve("client.properties"), settings),
                NameFilter.ALL,
                NameFilter.ALL);
    }
}
