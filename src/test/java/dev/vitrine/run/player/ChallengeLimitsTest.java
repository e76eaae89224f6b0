package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.action.ActionExecutor;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// Before the test of a challenge, a student can change what the challenge allows, and nothing
/// else. During the test, the student can change nothing.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ChallengeLimitsTest {
    private static final Lesson LESSON =
            LessonReader.read(
                    "limits.json",
                    """
                    {
                      "title": "T", "summary": "S",
                      "topology": {
                        "brokers": 1,
                        "settings": { "offsets.topic.num.partitions": 1 },
                        "topics": [{ "name": "orders", "partitions": 2 }],
                        "producers": [{ "name": "shop", "topic": "orders", "acks": "1" }],
                        "consumers": [{ "name": "cook1", "topics": ["orders"], "group": "kitchen" }]
                      },
                      "challenge": {
                        "mayChange": [
                          { "producer": "shop", "setting": "acks", "values": ["1", "all"] },
                          { "topic": "orders", "setting": "retention.ms", "values": [1000, 2000] },
                          { "group": "kitchen", "setting": "consumers", "values": [1, 2] }
                        ],
                        "about": "A",
                        "test": [{ "expect": [
                          { "fact": "Three things are changed.", "now": "changes == 3" },
                          { "fact": "Two cooks work.", "now": "members(kitchen) == 2" }
                        ] }]
                      }
                    }
                    """);

    @Test
    void studentChangesOnlyWhatTheChallengeAllows() throws InterruptedException {
        List<String> duringTheTest = new ArrayList<>();
        try (Player player =
                Player.open(LESSON, LESSON.timings(), new EventHub(), config -> config)) {
            LessonOutcome outcome =
                    player.play(
                            new Audience() {
                                @Override
                                public Map<String, String> awaitChanges(
                                        Challenge challenge, ChallengeSettings settings) {
                                    change(player);
                                    return Map.of();
                                }

                                @Override
                                public void onTest(Map<String, String> values) {
                                    duringTheTest.add(
                                            rejection(
                                                    player,
                                                    new Action.Configure(
                                                            new Owner.Topic("orders"),
                                                            "retention.ms",
                                                            "2000")));
                                    duringTheTest.add(
                                            rejection(player, new Action.Send("shop", 1, -1)));
                                }
                            });

            assertThat(duringTheTest)
                    .hasSize(2)
                    .containsOnly("The test is running. Wait for its result.");
            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
            // After the test everything is allowed.
            player.run().executor().execute(new Action.Send("shop", 1, -1), false).join();
        }
    }

    private static String rejection(Player player, Action action) {
        try {
            player.run().executor().change(action).join();
            return "allowed: " + action.text();
        } catch (ClusterException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static void change(Player player) {
        ActionExecutor executor = player.run().executor();
        ProducerPlan shop = Objects.requireNonNull(player.run().workload().producerPlan("shop"));
        assertRejected(executor, Action.of(new Fault.Kill(1, false)));
        assertRejected(executor, new Action.Send("shop", 1, -1));
        assertRejected(executor, new Action.StopClient("shop"));
        assertRejected(executor, new Action.StopClient("cook1"));
        assertRejected(executor, new Action.CreatePartitions("orders", 3, List.of()));
        assertRejected(executor, new Action.StartProducer(shop.withRecordsPerSecond(5)));
        assertThat(player.run().workload().clients()).contains("shop");

        executor.change(new Action.StartProducer(allAcks(shop))).join();
        executor.change(new Action.Configure(new Owner.Topic("orders"), "retention.ms", "5000"))
                .join();
        executor.change(new Action.StartConsumer(ConsumerPlan.of("cook2", "kitchen", "orders")))
                .join();
    }

    private static ProducerPlan allAcks(ProducerPlan plan) {
        return new ProducerPlan(
                plan.name(),
                plan.topic(),
                plan.partition(),
                "all",
                true,
                plan.keys(),
                plan.values(),
                plan.recordBytes(),
                plan.recordsPerSecond(),
                plan.settings());
    }

    private static void assertRejected(ActionExecutor executor, Action action) {
        assertThatExceptionOfType(ClusterException.class)
                .isThrownBy(() -> executor.change(action))
                .withMessage(
                        "This challenge does not allow that. You may change only: shop: acks;"
                                + " orders: retention.ms; kitchen: consumers.");
    }
}
