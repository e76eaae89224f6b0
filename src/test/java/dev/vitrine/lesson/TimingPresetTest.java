package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.run.player.Rehearsal;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Shorter timeouts must not cause what Kafka's own timeouts would not.
@Tag("slow")
final class TimingPresetTest {
    /// The coordinator reads a member's heartbeats only after it has answered its commit.
    @ParameterizedTest
    @EnumSource
    void aCommitTimesOutBeforeASession(TimingPreset timings) {
        assertThat(ms("offsets.commit.timeout.ms", timings))
                .isLessThan(ms("session.timeout.ms", timings))
                .isLessThan(ms("group.consumer.session.timeout.ms", timings));
    }

    private static int ms(String setting, TimingPreset timings) {
        return TimingPreset.table().stream()
                .filter(row -> row.setting().equals(setting))
                .findFirst()
                .orElseThrow()
                .ms(timings);
    }

    /// Only the followers' fetches are held. Behind a held fetch of its own, the consumer could not
    /// ask for its coordinator again.
    @ParameterizedTest
    @EnumSource
    void aMemberStaysInItsGroupWhileItsCommitWaits(TimingPreset timings) throws Exception {
        Lesson lesson =
                LessonReader.read(
                        "commit.json",
                        """
                        {
                          "title": "T", "summary": "S", "watchFor": "W",
                          "topology": {
                            "brokers": 3,
                            "settings": { "offsets.topic.num.partitions": 1,
                                          "replica.lag.time.max.ms": 600000 },
                            "topics": [{ "name": "orders", "replicationFactor": 1 }],
                            "producers": [{ "name": "shop", "topic": "orders", "recordsPerSecond": 1 }],
                            "consumers": [{ "name": "cook", "topics": ["orders"], "group": "kitchen" }]
                          },
                          "chapters": [{ "title": "C", "steps": [
                            { "wait": [{ "until": "committed(kitchen, orders-0) > 0" }] },
                            { "let": { "before": "acknowledged(shop)" },
                              "act": [{ "fault": "hold FETCH 2->1" }, { "fault": "hold FETCH 3->1" },
                                      { "fault": "hold FETCH 1->2" }, { "fault": "hold FETCH 3->2" },
                                      { "fault": "hold FETCH 1->3" }, { "fault": "hold FETCH 2->3" }],
                              "wait": [{ "until": "acknowledged(shop) > before + 30" }],
                              "expect": [{ "fact": "It stays.", "always": "members(kitchen) == 1" }] }
                          ] }]
                        }
                        """);
        try (Rehearsal rehearsal = new Rehearsal(1)) {
            LessonOutcome outcome = rehearsal.play(lesson, timings).get();
            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
        }
    }
}
