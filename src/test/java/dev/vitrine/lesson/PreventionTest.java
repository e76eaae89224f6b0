package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.PuzzleCounts.Count;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The second half of a puzzle follows the student's moves.
final class PreventionTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static PuzzleLessons read(String id) {
        return new PuzzleLessons(SHIPPED.read(SHIPPED.find(id).orElseThrow()));
    }

    @Test
    void moveThatOnlyChangesAChosenSettingRestartsNoClient() {
        PuzzleLessons puzzle = read("break-lost-order");
        Lesson test = puzzle.prevention(puzzle.puzzle().solutions().getFirst());
        assertThat(test.allSteps())
                .flatMap(Lesson.Step::actions)
                .isNotEmpty()
                .allMatch(Action.Break.class::isInstance);
    }

    @Test
    void replicasThatAMoveChangedAreOffered() {
        PuzzleLessons puzzle = read("break-no-orders");
        Puzzle.Solution twoReplicas = puzzle.puzzle().solutions().get(1);
        assertThat(puzzle.prevention(twoReplicas).challenge().mayChange())
                .contains(
                        new ChangeableSetting(
                                ChangeableSetting.Owner.PARTITION,
                                "orders-0",
                                "replicas",
                                List.of("1, 2, 3", "1, 2")));
        assertThat(puzzle.possibleRemedies(twoReplicas.moves()))
                .contains(Map.of("orders-0 replicas", "1, 2, 3"));
    }

    @Test
    void clientSettingThatAMoveChangedIsOffered() {
        PuzzleLessons puzzle = read("break-cooked-twice");
        ConsumerPlan cook = puzzle.lesson().topology().clients().consumers().getFirst().plan();
        Action slow = new Action.StartConsumer(cook.with(cook.commit(), 5_000));
        Lesson test =
                puzzle.prevention(
                        new Puzzle.Solution(
                                List.of(new Puzzle.Move(Lesson.Step.of("", List.of(slow)), 0)),
                                Map.of()));
        assertThat(test.challenge().mayChange().getLast().key()).isEqualTo("cook1 processingMs");
        assertThat(test.allSteps().getLast().actions()).containsExactly(slow);
    }

    @Test
    void comparisonNamesEachHarmOfEitherRun() {
        PuzzleCounts before =
                new PuzzleCounts(Count.LOST, Map.of(Count.LOST, 41L, Count.UNREAD, 2L), 0);
        PuzzleCounts now = new PuzzleCounts(Count.LOST, Map.of(Count.FAILED, 26L), 0);
        assertThat(now.comparedWith(before)).isEqualTo("Before: 41 lost. Now: 0 lost, 26 failed.");
        assertThat(now.comparedWith(null)).isEqualTo("In this test: 0 lost, 26 failed.");
    }
}
