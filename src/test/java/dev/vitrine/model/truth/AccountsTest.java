package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.classroom.exercise.ExamplePrograms;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.account.Account;
import dev.vitrine.model.projection.account.AccountLine;
import dev.vitrine.model.projection.account.Library;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientAccount.Count;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Tally;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Real programs count what they do, and their accounts must have the same numbers.
@Tag("slow")
final class AccountsTest {
    private static final String NAME = "counter";

    /// It has the client id of the producer before it.
    private static final String CONSUMER = NAME + " #2";

    private static final Duration POLL = Duration.ofMillis(200);

    private final EventHub hub = new EventHub();
    private final Subscription events = hub.open(1_000_000);
    private final Cluster cluster =
            Cluster.start(
                    ClusterConfig.ofBrokers(1)
                            .withSettings(
                                    Map.of(
                                            "group.initial.rebalance.delay.ms",
                                            "0",
                                            "offsets.topic.num.partitions",
                                            "1",
                                            "transaction.state.log.num.partitions",
                                            "1")),
                    hub);

    @BeforeEach
    void createTopic() throws Exception {
        cluster.awaitReady(Duration.ofMinutes(2));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", cluster.bootstrap()))) {
            admin.createTopics(List.of(new NewTopic(NAME, 2, (short) 1))).all().get();
        }
    }

    @AfterEach
    void close() {
        cluster.close();
        events.close();
    }

    /// The cluster ends first, so that no event is on its way.
    private Snapshot end() {
        cluster.close();
        Projector projector = Projector.forFindings();
        events.drain(projector::apply);
        return projector.snapshot();
    }

    private static String text(Snapshot now, String client) {
        List<AccountLine> lines = Account.of(now, client);
        assertThat(lines).hasSizeBetween(2, Account.LINES_MAX);
        return lines.stream()
                .map(each -> each.whole().toString())
                .collect(Collectors.joining("\n"));
    }

    /// @param known the records in each partition, those that were read, and the commits
    private void check(List<Long> known, Library library, String session) {
        Snapshot now = end();
        ClientAccount producer = now.usage().accounts().of(NAME).orElseThrow();
        ClientAccount account = now.usage().accounts().of(CONSUMER).orElseThrow();
        assertThat(
                        Stream.concat(
                                producer.written().values().stream().map(Tally::stored),
                                Stream.of(Count.FETCHED, Count.COMMITS).map(account::count)))
                .isEqualTo(known.stream().filter(each -> each > 0).toList());
        assertThat(Stream.of(producer, account).map(Library::of)).containsOnly(library);
        assertThat(text(now, NAME))
                .contains(
                        "It wrote 30 records, with one record in each request.",
                        "A sample of them has 5 different keys: “",
                        "It first sent records after")
                .doesNotContain("fetched", "subscribed");
        assertThat(text(now, CONSUMER))
                .contains(
                        "It subscribed to counter.",
                        "Its group gave it counter-0, counter-1.",
                        "It fetched 30 records",
                        "It got its first partitions after",
                        "had been in the log for")
                .doesNotContain("It wrote");
        assertThat(account.values("session.timeout.ms")).containsExactly("41000");
        assertThat(library.spell("session.timeout.ms")).isEqualTo(session);
    }

    private List<Long> run(String program, String file) throws IOException {
        Process process =
                new ProcessBuilder(program, file, cluster.bootstrap(), NAME)
                        .redirectErrorStream(true)
                        .start();
        try {
            List<String> lines = process.inputReader().lines().toList();
            assertThat(lines.getLast()).as("%s", lines).matches("[\\d ]+");
            return Stream.of(lines.getLast().split(" ", -1)).map(Long::valueOf).toList();
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void librdkafka() throws Exception {
        Optional<String> python = ExamplePrograms.findPython();
        assumeTrue(python.isPresent(), "no Python has confluent-kafka");
        check(
                run(python.get(), "src/test/programs/mistakes/counts.py"),
                Library.LIBRDKAFKA,
                "session.timeout.ms");
    }

    @Test
    void javaScript() throws IOException {
        assumeTrue(
                Files.isDirectory(Path.of("src/test/js/node_modules")),
                "the client is not installed: npm ci --prefix src/test/js");
        check(run("node", "src/test/js/counts.mjs"), Library.PLATFORMATIC, "sessionTimeout");
    }

    private Map<String, Object> settings(String client, Map<String, Object> more) {
        Map<String, Object> all = new HashMap<>(more);
        all.putAll(Map.of("bootstrap.servers", cluster.bootstrap(), "client.id", client));
        return all;
    }

    private KafkaProducer<String, String> producer(String client, Map<String, Object> more) {
        return new KafkaProducer<>(
                settings(client, more), new StringSerializer(), new StringSerializer());
    }

    /// It commits after each poll that has records.
    ///
    /// @return its commits
    private long read(String client, String isolation, int records) {
        try (var consumer =
                new KafkaConsumer<>(
                        settings(
                                client,
                                Map.of(
                                        "group.id",
                                        client,
                                        "auto.offset.reset",
                                        "earliest",
                                        "enable.auto.commit",
                                        false,
                                        "session.timeout.ms",
                                        41_000,
                                        "max.poll.records",
                                        10,
                                        "isolation.level",
                                        isolation)),
                        new StringDeserializer(),
                        new StringDeserializer())) {
            consumer.subscribe(List.of(NAME));
            long commits = 0;
            for (int left = records; left > 0; ) {
                int got = consumer.poll(POLL).count();
                left -= got;
                if (got > 0) {
                    consumer.commitSync();
                    commits++;
                }
            }
            return commits;
        }
    }

    @Test
    void java() throws Exception {
        long[] written = new long[2];
        try (var producer = producer(NAME, Map.of())) {
            for (int i = 0; i < 30; i++) {
                written[
                        producer.send(new ProducerRecord<>(NAME, "key" + i % 5, "tea"))
                                .get()
                                .partition()]++;
            }
        }
        check(
                List.of(written[0], written[1], 30L, read(NAME, "read_uncommitted", 30)),
                Library.JAVA,
                "session.timeout.ms");
    }

    @Test
    void onlyTheRecordsOfTheAbortedProducerCount() throws Exception {
        long twoDaysAgoMs = System.currentTimeMillis() - Duration.ofHours(50).toMillis();
        try (var till = producer("till", Map.of("transactional.id", "till"));
                var shop = producer("shop", Map.of())) {
            till.initTransactions();
            till.beginTransaction();
            for (int i = 0; i < 3; i++) {
                till.send(new ProducerRecord<>(NAME, 0, null, "bill")).get();
                shop.send(new ProducerRecord<>(NAME, 0, twoDaysAgoMs, null, "tea")).get();
            }
            read("early", "read_uncommitted", 6);
            till.abortTransaction();
        }
        try (var next =
                producer("next", Map.of("transactional.id", "till", "compression.type", "gzip"))) {
            next.initTransactions();
            next.beginTransaction();
            next.send(new ProducerRecord<>("other", "bill")).get();
            next.commitTransaction();
        }
        read("careful", "read_committed", 3);
        read("late", "read_uncommitted", 6);
        Snapshot now = end();
        assertThat(List.of(text(now, "early"), text(now, "late")))
                .allMatch(each ->
                        each.contains(
                                "read_uncommitted, and got 3 aborted records. [isolation.level]"));
        assertThat(text(now, "careful")).contains("It fetched 3 records").doesNotContain("aborted");
        assertThat(text(now, "till"))
                .contains("0 committed, 1 aborted, 0 open", "also used by next");
        assertThat(text(now, "next")).contains("1 committed, 0 aborted", "compression.type=gzip");
        assertThat(text(now, "shop"))
                .contains("2 days old", "expires in the producer", "has no key");
    }
}
