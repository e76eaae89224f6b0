package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonReader;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A fault does what its words say, and no more.
@Tag("slow")
final class NamedFaultsTest {
    private static LessonOutcome play(String steps) throws Exception {
        String text =
                """
                {
                  "title": "T", "summary": "S", "watchFor": "W",
                  "topology": {
                    "brokers": 2,
                    "controllers": 1,
                    "topics": [{ "name": "orders", "replicas": [[1, 2]] },
                               { "name": "bills", "replicas": [[1, 2]] }],
                    "producers": [{ "name": "shop", "topic": "orders", "acks": "1" },
                                  { "name": "till", "topic": "bills" }]
                  },
                  "chapters": [{ "title": "C", "steps": [%s] }]
                }
                """;
        Lesson lesson = LessonReader.read("faults.json", text.formatted(steps));
        try (Rehearsal rehearsal = new Rehearsal(1)) {
            return rehearsal.play(lesson, TimingPreset.CLASSROOM).get();
        }
    }

    private static void allHolds(String steps) throws Exception {
        LessonOutcome outcome = play(steps);
        assertThat(outcome.broken()).isEmpty();
        assertThat(outcome.wrong()).isEmpty();
    }

    @Test
    void holdFromABrokerToAClientHoldsOnlyTheAnswers() throws Exception {
        allHolds(
                """
                { "act": [{ "fault": "hold PRODUCE 1->shop" }, { "send": { "producer": "shop" } }],
                  "wait": [{ "until": "held() > 0 or acknowledged(shop) == 1" }],
                  "expect": [{ "fact": "It is stored, and the shop does not know.",
                               "now": "logEnd(orders-0) == 1 and acknowledged(shop) == 0" }] },
                { "act": [{ "fault": "deliver PRODUCE 1->shop" }],
                  "wait": [{ "until": "acknowledged(shop) == 1" }] }
                """);
    }

    @Test
    void holdOfOnePartitionLetsTheOthersBeCopied() throws Exception {
        allHolds(
                """
                { "act": [{ "fault": "hold FETCH 2->1 orders-0" },
                          { "send": { "producer": "shop" } }, { "send": { "producer": "till" } }],
                  "wait": [{ "until": "isr(orders-0) == {1} and acknowledged(till) == 1" }],
                  "expect": [{ "fact": "Only the order is not copied.",
                               "now": "logEnd(orders-0, 2) == 0 and logEnd(bills-0, 2) == 1" },
                             { "fact": "The bills stay in sync.",
                               "always": "isr(bills-0) == {1, 2}" }] },
                { "act": [{ "fault": "release FETCH 2->1 orders-0" }],
                  "wait": [{ "until": "logEnd(orders-0, 2) == 1 and isr(orders-0) == {1, 2}" }] }
                """);
    }
}
