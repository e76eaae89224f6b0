package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.QuotaEntity;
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
    void settingsOfBrokersGroupsAndQuotasThatAMoveChangedAreOffered() {
        PuzzleLessons puzzle = read("break-no-orders");
        List<Action> changes =
                List.of(
                        new Action.Configure(
                                new Administrator.Owner.AllBrokers(), "message.max.bytes", "10"),
                        new Action.Configure(
                                new Administrator.Owner.Broker(2), "message.max.bytes", "20"),
                        new Action.Configure(
                                new Administrator.Owner.Group("kitchen"),
                                "consumer.session.timeout.ms",
                                "50000"),
                        new Action.Configure(
                                new Administrator.Owner.Clients(
                                        new QuotaEntity(null, "shop", null)),
                                "producer_byte_rate",
                                "1"));
        for (Action change : changes) {
            Action.Configure set = (Action.Configure) change;
            List<Puzzle.Move> moves =
                    List.of(new Puzzle.Move(Lesson.Step.of("", List.of(change)), 0));

            ChangeableSetting offered =
                    puzzle.prevention(new Puzzle.Solution(moves, Map.of()))
                            .challenge()
                            .mayChange()
                            .getLast();

            assertThat(offered.setting()).isEqualTo(set.setting());
            assertThat(offered.values()).containsExactly(ChangeableSetting.DEFAULT, set.value());
            assertThat(puzzle.possibleRemedies(moves))
                    .contains(Map.of(offered.key(), ChangeableSetting.DEFAULT));
            assertThat(
                            changes.stream()
                                    .map(each -> offered.in(each, ChangeableSetting.DEFAULT))
                                    .filter(each -> !changes.contains(each)))
                    .containsExactly(new Action.Configure(set.owner(), set.setting(), null));
        }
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
