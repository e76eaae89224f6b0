package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Facts that a teacher wrote from the guide, and that are true of what the cluster does.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TeachersFactsTest {
    private static void holds(String json) throws InterruptedException {
        Lesson lesson = LessonReader.read("own", json);
        try (Player player =
                Player.open(lesson, lesson.timings(), new EventHub(), ClusterConfig::repeatable)) {
            player.setHurrying(true);
            LessonOutcome outcome = player.play(new Audience() {});

            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
        }
    }

    @Test
    void secondResultOfARecordIsADuplicate() throws InterruptedException {
        holds(
                """
                { "title": "Twice", "summary": "A new group member repeats the work.",
                  "topology": { "brokers": 1, "topics": [{ "name": "orders" }, { "name": "bills" }],
                    "producers": [{ "name": "shop", "topic": "orders" }],
                    "consumers": [{ "name": "till", "topics": ["orders"], "group": "till",
                      "commit": "after processing", "writesTo": "bills" }] },
                  "chapters": [{ "title": "One", "steps": [
                    { "narrate": "The commit is held.",
                      "act": [{ "fault": "hold OFFSET_COMMIT till->any" }, { "send": { "producer": "shop" } }],
                      "wait": [{ "until": "held(till, OFFSET_COMMIT) > 0" }],
                      "expect": [{ "fact": "One bill.", "now": "duplicates(bills) == 0" }] },
                    { "narrate": "The till crashes.",
                      "act": [{ "crashClient": "till" }, { "fault": "swallow OFFSET_COMMIT till->any" },
                        { "fault": "release" },
                        { "startConsumer": { "name": "next", "topics": ["orders"], "group": "till",
                          "commit": "after processing", "writesTo": "bills" } }],
                      "wait": [{ "until": "committed(till, orders-0) == 1" }],
                      "expect": [{ "fact": "Two bills.", "now": "duplicates(bills) == 1" }] }] }] }
                """);
    }

    /// Lessons of released versions rely on it.
    @Test
    void producerCountsItsErrorsAnewWithANewSetting() throws InterruptedException {
        holds(
                """
                { "title": "Large", "summary": "The broker refuses a record.",
                  "topology": { "brokers": 1,
                    "topics": [{ "name": "scans", "settings": { "max.message.bytes": 1000 } }],
                    "producers": [{ "name": "lab", "topic": "scans", "recordBytes": 5000 }] },
                  "chapters": [{ "title": "One", "steps": [
                    { "narrate": "A scan.", "act": [{ "send": { "producer": "lab" } }],
                      "wait": [{ "until": "failed(lab) == 1" }] },
                    { "narrate": "A lower limit.",
                      "act": [{ "configure": { "producer": "lab", "setting": "max.request.size", "value": 2000 } },
                        { "send": { "producer": "lab" } }],
                      "wait": [{ "until": "failed(lab) == 2" }],
                      "expect": [{ "fact": "No error.", "now": "errors(lab, MESSAGE_TOO_LARGE) == 0" }] }] }] }
                """);
    }
}
