package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;

import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.time.Duration;
import java.util.Map;

/// When the waits of a player skip time.
@Timeout(120)
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class HurriedPlayerTest {
    private static final long WAIT_MS = 400;

    /// It has each kind of client. One that cannot be woken up would stop all skips.
    private static final Lesson LESSON =
            LessonReader.read(
                    "small.json",
                    """
                    {
                      "title": "T", "summary": "S", "watchFor": "W",
                      "topology": {
                        "topics": [{ "name": "orders" }],
                        "producers": [{ "name": "shop", "topic": "orders" }],
                        "consumers": [
                          { "name": "ann", "topics": ["orders"], "group": "old" },
                          { "name": "ben", "topics": ["orders"], "group": "new",
                            "settings": { "group.protocol": "consumer" } }
                        ]
                      },
                      "chapters": [{ "title": "C", "steps": [
                        { "act": [{ "send": { "producer": "shop", "records": 1 } }],
                          "wait": [{ "until": "acknowledged(shop) == 1" }] }
                      ] }]
                    }
                    """);

    private Player player;

    private interface Check {
        void run() throws Exception;
    }

    @BeforeEach
    void open() {
        player = Player.open(LESSON, LESSON.timings(), new EventHub(), config -> config);
    }

    @AfterEach
    void close() {
        player.close();
    }

    private void afterTheStep(Check check) throws InterruptedException {
        boolean[] isChecked = {false};
        player.play(
                new Audience() {
                    @Override
                    public void awaitContinue() {
                        assertThatCode(check::run).doesNotThrowAnyException();
                        isChecked[0] = true;
                    }
                });
        assertThat(isChecked).containsExactly(true);
    }

    private long skippedMs() {
        return player.run().cluster().clock().skippedMs();
    }

    private void letTimePass() throws InterruptedException {
        long endMs = player.run().cluster().clock().nowMs() + WAIT_MS;
        while (player.run().cluster().clock().nowMs() < endMs) {
            player.awaitMore(WAIT_MS);
        }
    }

    private void awaitSkips() throws InterruptedException {
        while (skippedMs() < WAIT_MS) {
            player.awaitMore(WAIT_MS);
        }
    }

    @Test
    void timeIsSkippedOnlyOnRequestAndAtNormalSpeed() throws Exception {
        afterTheStep(() -> {
            letTimePass();
            assertThat(skippedMs()).isZero();

            player.setHurrying(true);
            player.run().cluster().clock().setSlowdown(2);
            letTimePass();
            assertThat(skippedMs()).isZero();

            player.run().cluster().clock().setSlowdown(1);
            awaitSkips();
        });
    }

    @Test
    void noTimeIsSkippedWhileAnOutsideClientIsConnected() throws Exception {
        afterTheStep(() -> {
            player.setHurrying(true);
            Admin outside =
                    Admin.create(Map.of("bootstrap.servers", player.run().cluster().bootstrap()));
            try {
                outside.describeCluster().clusterId().get();
                letTimePass();
                assertThat(skippedMs()).isZero();
            } finally {
                outside.close(Duration.ZERO);
            }
            awaitSkips();
        });
    }
}
