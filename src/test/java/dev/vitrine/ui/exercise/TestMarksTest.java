package dev.vitrine.ui.exercise;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.classroom.exercise.Verdict;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.expression.Results.Item;
import dev.vitrine.lesson.expression.Results.Kind;
import dev.vitrine.lesson.expression.Results.Mismatch;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.picture.frames.topics.TestOverlay.Alike;
import dev.vitrine.picture.frames.topics.TestOverlay.Committed;
import dev.vitrine.picture.frames.topics.TestOverlay.Records;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;

class TestMarksTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition BILLS = new TopicPartition("bills", 0);
    private static final long MOMENT_MS = 5_000;
    private static final Mismatch TWICE =
            new Mismatch(Kind.DOUBLED, "Dora", new Item("Dora", "Dora: pizza", BILLS, 6));

    private static TestMarks marks(Verdict verdict, List<Lag> atKill, Mismatch... findings) {
        return new TestMarks(
                new Exercise(List.of(), List.of(), "orders", "bills", "billing", ""),
                new TestResult(
                        1,
                        "",
                        verdict,
                        "",
                        "",
                        List.of(findings),
                        MOMENT_MS,
                        0,
                        List.of(),
                        List.of()),
                atKill);
    }

    @Test
    void doubledRecordIsMarkedAtTheEndAndItsFirstCopyAtTheKill() {
        TestMarks marks = marks(Verdict.WRONG, List.of(new Lag(ORDERS, 3, 6, 3, "")), TWICE);
        Committed committed = new Committed(ORDERS, 3, "committed 3 when it was killed");
        Alike first = new Alike(BILLS, Set.of("Dora: pizza"), "will be written again: Dora");

        assertThat(marks.at(MOMENT_MS - 1, id -> 6)).containsExactly(first);
        assertThat(marks.at(MOMENT_MS, id -> 6)).containsExactly(committed, first);
        assertThat(marks.at(2 * MOMENT_MS, id -> 13))
                .containsExactly(committed, new Records(BILLS, List.of(6L), "there twice: Dora"));
    }

    @Test
    void onlyWhatFailedTheTestIsMarked() {
        Mismatch skipped = new Mismatch(Kind.MISSING, "Ann", new Item("Ann", "soup", ORDERS, 0));

        assertThat(marks(Verdict.PASSED, List.of(), TWICE).at(MOMENT_MS, id -> 13)).isEmpty();
        assertThat(marks(Verdict.CRASHED, List.of(), skipped).at(MOMENT_MS, id -> 13)).isEmpty();
        assertThat(marks(Verdict.WRONG, List.of(), TWICE, skipped).at(MOMENT_MS, id -> 13))
                .containsExactly(new Records(ORDERS, List.of(0L), "skipped: Ann"));
    }

    @Test
    void lostLineIsNamedAtTheTopicOfTheResults() {
        Mismatch lost = new Mismatch(Kind.MISSING, "Ann", Item.ofLine("Ann: soup", 0));

        assertThat(marks(Verdict.WRONG, List.of(), lost).at(MOMENT_MS, id -> 0))
                .containsExactly(new Alike(BILLS, Set.of("Ann: soup"), "lost in the end: Ann"));
    }
}
