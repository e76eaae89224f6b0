package dev.vitrine.classroom.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.SnapshotFeed;

import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RemoveMembersFromConsumerGroupOptions;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/// The cluster of a lesson that was played to its end, as a student has it in the window.
final class LessonEnd implements AutoCloseable {
    private static final Duration PATIENCE = Duration.ofSeconds(Long.getLong("patience", 120));

    /// A program's output is no event of the cluster, so a wait looks again after this time.
    private static final long LOOK_MS = 50;

    private final SnapshotFeed feed;
    private final Player player;

    LessonEnd(Lesson lesson) {
        EventHub hub = new EventHub();
        feed = new SnapshotFeed(hub);
        player = Player.open(lesson, lesson.timings(), hub, ClusterConfig::repeatable);
    }

    void play() throws InterruptedException {
        player.setHurrying(true);
        LessonOutcome outcome = player.play(new Audience() {});
        player.setHurrying(false);
        assertThat(outcome.passed()).as("%s", outcome).isTrue();
    }

    String brokers() {
        return player.run().cluster().bootstrap();
    }

    Snapshot now() {
        return feed.now();
    }

    void await(String what, Callable<Boolean> isSo) throws Exception {
        long endNanos = System.nanoTime() + PATIENCE.toNanos();
        while (!isSo.call()) {
            assertThat(endNanos - System.nanoTime())
                    .withFailMessage("not seen: %s", what)
                    .isPositive();
            feed.awaitMore(LOOK_MS);
        }
    }

    void act(Action action) {
        player.run().executor().execute(action, false).join();
    }

    void fault(String line) {
        act(Action.parse(line));
    }

    /// Stops those of these clients that still run.
    void stopAll(String... clients) {
        List<String> running = player.run().workload().clients();
        Stream.of(clients)
                .filter(running::contains)
                .forEach(each -> act(new Action.StopClient(each)));
    }

    /// @return the action that starts it again
    Action stopConsumer(String name) {
        var plan = Objects.requireNonNull(player.run().workload().consumerPlan(name));
        stopAll(name);
        return new Action.StartConsumer(plan);
    }

    void awaitHeld(int frames) throws Exception {
        await(frames + " held frames", () -> now().traffic().held() >= frames);
    }

    /// The first partition of a topic.
    PartitionView log(String topic) {
        return Objects.requireNonNull(now().partition(topic, 0), topic);
    }

    /// The end of that partition on its leader.
    long end(String topic) {
        return end(log(topic));
    }

    /// The ends of all partitions of a topic.
    List<Long> ends(String topic) {
        return Objects.requireNonNull(now().topic(topic)).partitions().stream()
                .map(LessonEnd::end)
                .toList();
    }

    private static long end(PartitionView partition) {
        var log = partition.log(partition.leader());
        return log == null ? 0 : log.logEndOffset();
    }

    GroupView group(String name) {
        return Objects.requireNonNull(now().group(name), name);
    }

    /// -1 without a commit.
    long committed(String group, String topic, int partition) throws Exception {
        try (Admin admin = admin()) {
            OffsetAndMetadata offset =
                    admin.listConsumerGroupOffsets(group)
                            .partitionsToOffsetAndMetadata()
                            .get()
                            .get(new TopicPartition(topic, partition));
            return offset == null ? -1 : offset.offset();
        }
    }

    /// Does at once what the session timeout would do to killed members.
    void removeMembers(String group) throws Exception {
        if (!group(group).members().isEmpty()) {
            try (Admin admin = admin()) {
                admin.removeMembersFromConsumerGroup(
                                group, new RemoveMembersFromConsumerGroupOptions())
                        .all()
                        .get();
            }
        }
    }

    /// Deletes the groups of the programs, so that the next language finds the same cluster.
    void forgetOwnGroups() throws Exception {
        for (GroupView group : now().groups()) {
            if (group.name().startsWith("my-")) {
                removeMembers(group.name());
                try (Admin admin = admin()) {
                    admin.deleteConsumerGroups(List.of(group.name())).all().get();
                }
            }
        }
    }

    private Admin admin() {
        return Admin.create(Map.of("bootstrap.servers", brokers()));
    }

    /// @return the timestamp of the record
    long send(String topic, String value) throws Exception {
        return send(topic, null, value);
    }

    long send(String topic, @Nullable String key, String value) throws Exception {
        try (var producer =
                new KafkaProducer<>(
                        Map.of("bootstrap.servers", brokers()),
                        new StringSerializer(),
                        new StringSerializer())) {
            return producer.send(new ProducerRecord<>(topic, key, value)).get().timestamp();
        }
    }

    /// The committed values in the first partition of a topic, from an offset to the present end.
    List<String> values(String topic, long from) throws Exception {
        return records(topic, 0, from, IsolationLevel.READ_COMMITTED).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    List<ConsumerRecord<String, String>> records(
            String topic, int partition, long from, IsolationLevel level) throws Exception {
        Map<String, Object> settings =
                Map.of(
                        "bootstrap.servers",
                        brokers(),
                        "isolation.level",
                        level.toString(),
                        "fetch.max.wait.ms",
                        (int) LOOK_MS);
        TopicPartition log = new TopicPartition(topic, partition);
        long end = ends(topic).get(partition);
        List<ConsumerRecord<String, String>> found = new ArrayList<>();
        try (var consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(log));
            consumer.seek(log, from);
            await(
                    "the end of " + log,
                    () -> {
                        consumer.poll(Duration.ofMillis(LOOK_MS)).forEach(found::add);
                        return consumer.position(log) >= end;
                    });
        }
        return found;
    }

    @Override
    public void close() {
        player.close();
        feed.close();
    }
}
