package dev.vitrine.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonCluster;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The requests that episodes draw come in the same order on Apache Kafka, as its relay sees them.
final class RequestOrderTest {
    private static final int EVENTS_MAX = 1_000_000;
    private static final long POLL_PAUSE_MS = 100;

    private static final String LESSON =
            """
            { "title": "Requests", "summary": "For a test.",
              "topology": { "brokers": 3, "controllers": 1, "topics": [{ "name": "orders", "replicas": [[2, 3], [1, 3]] }],
                "settings": { "offsets.topic.num.partitions": 1 } },
              "chapters": [{ "title": "Requests", "steps": [
                { "narrate": "Before.", "act": [%s], "wait": [{ "for": "the start", "until": "%s", "withinMs": 60000 }] },
                { "narrate": "The change.", "act": [%s], "wait": [{ "for": "the end", "until": "%s", "withinMs": 60000 }] } ] }] }
            """;

    @TempDir Path folder;

    @Test
    void inAFailoverTheProducerAsksAndThenWrites() throws Exception {
        String send = "{\"send\": {\"producer\": \"shop\", \"records\": 1, \"partition\": 0}}";
        String start = "{\"startProducer\": {\"name\": \"shop\", \"topic\": \"orders\"}}";

        compare(
                "failover",
                LESSON.formatted(
                        start + "," + send,
                        "acknowledged(shop) == 1",
                        "{\"fault\": \"kill 2\"}," + send,
                        "acknowledged(shop) == 2"),
                Event.NodeEnded.class::isInstance,
                Map.of("shop", List.of("Metadata", "Produce")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "eager | 'partition.assignment.strategy':"
                        + " 'org.apache.kafka.clients.consumer.RangeAssignor' | Heartbeat JoinGroup"
                        + " SyncGroup OffsetFetch | JoinGroup SyncGroup OffsetFetch",
                "cooperative | 'partition.assignment.strategy':"
                    + " 'org.apache.kafka.clients.consumer.CooperativeStickyAssignor' | Heartbeat"
                    + " JoinGroup SyncGroup JoinGroup SyncGroup | JoinGroup SyncGroup Heartbeat"
                    + " JoinGroup SyncGroup OffsetFetch",
                "consumer | 'group.protocol': 'consumer' | ConsumerGroupHeartbeat |"
                        + " ConsumerGroupHeartbeat OffsetFetch"
            },
            quoteCharacter = '`')
    void aSecondMemberJoins(String name, String setting, String ofFirst, String ofSecond)
            throws Exception {
        String start =
                "{'startConsumer': {'name': '%s', 'group': 'kitchen', 'topics': ['orders'],"
                        + " 'settings': {%s}}}";
        String send =
                "{'startProducer': {'name': 'shop', 'topic': 'orders'}}, {'send': {'producer':"
                        + " 'shop', 'records': 1, 'partition': 0}}, {'send': {'producer': 'shop',"
                        + " 'records': 1, 'partition': 1}}";
        String more =
                "{'startProducer': {'name': 'kiosk', 'topic': 'orders', 'recordsPerSecond': 10,"
                        + " 'keys': ['a', 'b', 'c', 'd', 'e']}}";

        compare(
                name,
                LESSON.formatted(
                                send + "," + start.formatted("ann", setting),
                                "consumed(ann) == 2",
                                start.formatted("ben", setting) + "," + more,
                                "consumed(ben) > 10")
                        .replace('\'', '"'),
                event -> event instanceof Event.ClientStarted e && e.client().equals("ben"),
                Map.of("ann", List.of(ofFirst.split(" ")), "ben", List.of(ofSecond.split(" "))));
    }

    private void compare(
            String name, String json, Predicate<Event> change, Map<String, List<String>> expected)
            throws Exception {
        Lesson lesson =
                new LessonLibrary(folder, LessonLibrary.ENGLISH)
                        .read(Files.writeString(folder.resolve(name + ".json"), json));
        for (boolean isKafka : List.of(false, true)) {
            EventHub hub = new EventHub();
            List<Event> events = new ArrayList<>();
            try (Subscription all = hub.open(EVENTS_MAX)) {
                assertThat(play(lesson, name, isKafka, hub).broken()).isEmpty();
                all.drain(events::add);
            }
            expected.forEach((client, requests) ->
                    assertThat(
                                    deciding(
                                            events.stream().dropWhile(change.negate()),
                                            client,
                                            requests))
                            .as("%s on %s", client, isKafka ? "Kafka" : "Vitrine")
                            .startsWith(requests.toArray(String[]::new)));
        }
    }

    private static LessonOutcome play(Lesson lesson, String name, boolean isKafka, EventHub hub)
            throws IOException, InterruptedException {
        if (isKafka) {
            return LessonsOnKafkaTest.play(lesson, "order-" + name, POLL_PAUSE_MS, hub);
        }
        try (Player player =
                Player.open(
                        lesson,
                        hub,
                        new EventHub(),
                        () ->
                                LiveRun.on(
                                        Cluster.start(
                                                LessonCluster.forPlaying(
                                                        lesson.topology(), lesson.timings()),
                                                hub),
                                        lesson.timings()))) {
            return player.play(new Audience() {});
        }
    }

    /// The answered requests of these APIs, without repetitions in a row. A classic heartbeat
    /// decides only if it announces a rebalance.
    private static List<String> deciding(Stream<Event> events, String client, List<String> apis) {
        List<String> order = new ArrayList<>();
        events.forEach(event -> {
            if (event instanceof Event.ResponseSent e
                    && e.clientId().equals(client)
                    && apis.contains(e.api())
                    && e.api().equals("Heartbeat") == e.hasError()
                    && (order.isEmpty() || !order.getLast().equals(e.api()))) {
                order.add(e.api());
            }
        });
        return order;
    }
}
