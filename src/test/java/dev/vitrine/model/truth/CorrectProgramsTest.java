package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.player.SnapshotFeed;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/// Correct programs with Kafka's Java clients pause, seek, rebalance, change their subscriptions
/// and start again. None gets a problem, a suspicion or advice. `-Dseeds=100..119` chooses the
/// seeds.
@Tag("slow")
final class CorrectProgramsTest {
    private static final int MOVES = 10;
    private static final Duration POLL = Duration.ofMillis(100);

    /// The words of a guess about a program, or of advice.
    private static final Pattern GUESS =
            Pattern.compile(
                    "(?i)\\b(may|might|perhaps|probably|helps?)\\b|, or (it|its|the program)\\b|its"
                            + " (program|log)\\b");

    @Test
    void noneIsBlamed() throws Exception {
        String[] range = System.getProperty("seeds", Sweep.of("1..8", "1..3")).split("\\.\\.");
        EventHub hub = new EventHub();
        Set<String> blames = new TreeSet<>();
        ClusterConfig config =
                ClusterConfig.ofBrokers(1)
                        .withSettings(Map.of("group.initial.rebalance.delay.ms", "0"));
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Cluster cluster = Cluster.start(config, hub);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            cluster.awaitReady(Duration.ofMinutes(2));
            CompletableFuture<?> all =
                    CompletableFuture.allOf(
                            LongStream.rangeClosed(
                                            Long.parseLong(range[0]),
                                            Long.parseLong(range[range.length - 1]))
                                    .mapToObj(seed ->
                                            CompletableFuture.runAsync(
                                                    new Shop(cluster.bootstrap(), seed)::run,
                                                    threads))
                                    .toArray(CompletableFuture[]::new));
            while (!all.isDone()) {
                LockSupport.parkNanos(POLL.toNanos());
                blames(feed.now()).forEach(blames::add);
            }
            all.get();
            assertThat(feed.now().usage().accounts().all().values())
                    .anyMatch(each -> each.count(ClientAccount.Count.FETCHED) > 0);
        }
        assertThat(blames).isEmpty();
    }

    private static Stream<String> blames(Snapshot now) {
        Findings findings = Findings.of(now);
        return Stream.concat(
                        findings.all().stream(),
                        now.clients().stream()
                                .flatMap(each ->
                                        findings.about(new Subject.OfClient(each.name())).stream()))
                .filter(each ->
                        each.isProblem()
                                || !each.hints().advice().isEmpty()
                                || GUESS.matcher(FindingLines.of(each)).find())
                .map(each -> FindingLines.of(each).replaceAll("\\b\\d+ s\\b", "N s"));
    }

    /// A producer and a group of one or two consumers, with two topics of their own.
    private static final class Shop {
        private final String address;
        private final String name;
        private final Random random;
        private final List<String> topics;
        private final boolean commitsByHand;
        private volatile boolean hasHelper;

        Shop(String address, long seed) {
            this.address = address;
            name = "seed" + seed;
            random = new Random(new SplittableRandom(seed).nextLong());
            topics = List.of(name + "-orders", name + "-emails");
            commitsByHand = random.nextBoolean();
        }

        private Map<String, Object> settings(String client) {
            return new HashMap<>(
                    Map.of("bootstrap.servers", address, "client.id", name + "-" + client));
        }

        private KafkaConsumer<String, String> consumer(String client) {
            Map<String, Object> all = settings(client);
            all.putAll(
                    Map.of(
                            "group.id",
                            name,
                            "auto.offset.reset",
                            "earliest",
                            "enable.auto.commit",
                            !commitsByHand,
                            "heartbeat.interval.ms",
                            500));
            var made = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
            made.subscribe(topics);
            return made;
        }

        void run() {
            try (Admin admin = Admin.create(settings("admin"))) {
                admin.createTopics(
                                topics.stream()
                                        .map(each -> new NewTopic(each, 2, (short) 1))
                                        .toList())
                        .all()
                        .toCompletionStage()
                        .toCompletableFuture()
                        .join();
            }
            CompletableFuture<?> helper = CompletableFuture.completedFuture(null);
            KafkaConsumer<String, String> cook = consumer("cook");
            try (var shop =
                    new KafkaProducer<>(
                            settings("shop"), new StringSerializer(), new StringSerializer())) {
                for (int move = 0; move < MOVES; move++) {
                    work(shop, cook, 15);
                    switch (random.nextInt(6)) {
                        case 0 -> {
                            cook.pause(cook.assignment());
                            work(shop, cook, 40 + random.nextInt(90));
                            cook.resume(cook.assignment());
                        }
                        case 1 -> {
                            for (int tries = 1 + random.nextInt(7); tries > 0; tries--) {
                                cook.seekToBeginning(cook.assignment());
                                work(shop, cook, 6);
                            }
                        }
                        case 2 -> cook.seekToEnd(cook.assignment());
                        case 3 -> {
                            cook.unsubscribe();
                            cook.subscribe(topics.subList(random.nextInt(2), 2));
                            work(shop, cook, 10);
                            cook.unsubscribe();
                            cook.subscribe(topics);
                        }
                        case 4 -> {
                            cook.close();
                            cook = consumer("cook");
                        }
                        default -> {
                            hasHelper = !hasHelper;
                            helper =
                                    hasHelper
                                            ? helper.thenRunAsync(
                                                    this::help, Thread::startVirtualThread)
                                            : helper;
                        }
                    }
                }
            } finally {
                cook.close();
                hasHelper = false;
                helper.join();
            }
        }

        private void help() {
            try (var helper = consumer("helper")) {
                while (hasHelper) {
                    poll(helper);
                }
            }
        }

        private void work(
                KafkaProducer<String, String> shop, KafkaConsumer<String, String> cook, int polls) {
            for (int i = 0; i < polls; i++) {
                if (i % 5 == 0) {
                    shop.send(
                            new ProducerRecord<>(
                                    topics.get(random.nextInt(2)),
                                    "key" + random.nextInt(50),
                                    "tea"));
                }
                poll(cook);
            }
        }

        private void poll(KafkaConsumer<String, String> consumer) {
            if (!consumer.poll(POLL).isEmpty() && commitsByHand) {
                consumer.commitAsync();
            }
        }
    }
}
