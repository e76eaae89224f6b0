package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.presenter.ChallengeModel.State;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Wins each puzzle in the window. Each verdict shows its evidence, no change fails the second
/// half, and an offered one passes it.
@Tag("slow")
final class PuzzleWaysTest {
    private PuzzleStudent student;

    static Stream<Arguments> solutions() {
        return PuzzleStudent.SHIPPED.course().lessons().stream()
                .filter(id -> id.startsWith("break-") && Sweep.has(id))
                .flatMap(id ->
                        IntStream.range(0, Sweep.of(solutionsOf(id).size(), 1))
                                .mapToObj(i -> Arguments.of(id, i)));
    }

    private static List<Puzzle.Solution> solutionsOf(String id) {
        return PuzzleStudent.SHIPPED
                .read(PuzzleStudent.SHIPPED.find(id).orElseThrow())
                .puzzle()
                .solutions();
    }

    private static Puzzle.Move move(Action... actions) {
        return new Puzzle.Move(Lesson.Step.of("", List.of(actions)), 1_000);
    }

    @AfterEach
    void close() {
        student.open().close();
    }

    private void win(String id, String name, List<Puzzle.Move> moves) {
        student = PuzzleStudent.in(id);
        student.make(moves);
        student.seesEvidence(name + "-won");
    }

    /// @return the line that says whose moves the test plays
    private String prevent(String name) {
        Lesson second = student.prevent();
        String about = student.text("#puzzle-text");
        assertThat(student.test(Map.of())).isEqualTo(State.FAILED);
        student.seesEvidence(name + "-failed");
        assertThat(student.test(second.challenge().solution())).isEqualTo(State.PASSED);
        student.seesEvidence(name + "-passed");
        return about;
    }

    @ParameterizedTest
    @MethodSource("solutions")
    void aStoredSolution(String id, int index) {
        Puzzle.Solution solution = solutionsOf(id).get(index);
        win(id, id + index, solution.moves());

        assertThat(prevent(id + index))
                .contains(
                        solution.remedy().isEmpty() ? "the test plays these" : "your moves again");
    }

    /// The shop has written with acks=all before, in the same epoch.
    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aLossNamesTheAcksOfItsRecords() {
        win("break-lost-order", "acks", solutionsOf("break-lost-order").getFirst().moves());

        student.reads("#puzzle-text", "With acks=1");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void recordsThatAreTooLargeCount() {
        win(
                "break-no-orders",
                "too-large",
                List.of(
                        move(
                                new Action.Configure(
                                        new Administrator.Owner.Topic("orders"),
                                        "max.message.bytes",
                                        "10"))));

        assertThat(student.text("#puzzle-sentence") + student.text("#puzzle-text"))
                .contains("large")
                .doesNotContain("in-sync");
        assertThat(prevent("too-large")).contains("your moves again");
        assertThat(student.text("#puzzle-sentence"))
                .contains("You have undone", "max.message.bytes");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aLostMajorityIsNamedAndNoSettingHidesIt() {
        win(
                "break-no-orders",
                "majority",
                List.of(
                        move(Action.parse("cut 2 1"), Action.parse("cut 2 3")),
                        move(Action.parse("cut 3 1"))));

        assertThat(student.text("#puzzle-sentence")).contains("stuck, because").contains("cut off");
        assertThat(student.text("#puzzle-text")).contains("These brokers are also the controllers");
        assertThat(prevent("majority")).contains("the test plays these");
        assertThat(Fx.on(() -> student.open().has("#change-shop-acks"))).isFalse();
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void theProducerThatWritesHasTheSettings() {
        ProducerPlan checkout =
                new ProducerPlan(
                        "checkout",
                        "orders",
                        -1,
                        "all",
                        true,
                        List.of("Ann"),
                        List.of(),
                        0,
                        2,
                        Map.of());
        win(
                "break-one-cook",
                "checkout",
                List.of(
                        move(new Action.CrashClient("shop")),
                        move(new Action.StartProducer(checkout))));

        assertThat(prevent("checkout")).contains("your moves again");
        assertThat(Fx.on(() -> student.model().challenge().valuesProperty().get().keySet()))
                .containsExactly(
                        "shop keys",
                        "checkout keys",
                        "shop partitioner.class",
                        "checkout partitioner.class");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aCrashedConsumerKeepsItsSettingsWhenAnotherTakesOver() {
        Action.StartConsumer second =
                (Action.StartConsumer)
                        solutionsOf("break-cooked-twice")
                                .getFirst()
                                .moves()
                                .getLast()
                                .step()
                                .actions()
                                .getFirst();
        win(
                "break-cooked-twice",
                "takeover",
                List.of(
                        move(new Action.CrashClient("cook1")),
                        move(new Action.StartConsumer(second.plan().another("cook2")))));

        assertThat(prevent("takeover")).contains("your moves again");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aSettingThatStopsAllOrdersDoesNotPass() {
        win("break-two-leaders", "stopped", solutionsOf("break-two-leaders").getFirst().moves());
        student.prevent();

        assertThat(student.test(Map.of("shop acks", "all", "orders min.insync.replicas", "3")))
                .isEqualTo(State.FAILED);
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void remedyThatIsLessSafeSaysSo() {
        win("break-no-orders", "less-safe", solutionsOf("break-no-orders").get(1).moves());
        student.prevent();
        assertThat(student.test(Map.of("orders min.insync.replicas", "1"))).isEqualTo(State.PASSED);
        student.seesEvidence("less-safe-passed");
        assertThat(student.text("#puzzle-status")).contains("less safe", "Before: ", "Now: ");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void studentCanChooseThreeReplicasAgain() {
        win("break-no-orders", "replicas", solutionsOf("break-no-orders").get(1).moves());
        student.prevent();
        assertThat(student.test(Map.of("orders-0 replicas", "1, 2, 3"))).isEqualTo(State.PASSED);
        student.seesEvidence("replicas-passed");
        assertThat(student.text("#puzzle-status")).startsWith("✓ Test passed.");
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aCountdownThatDoesNotWinSaysWhy() {
        student = PuzzleStudent.in("break-one-cook");
        student.make(List.of(move(new Action.CrashClient("shop"))));

        student.reads("#puzzle-sentence", "no cook has enough work");
    }
}
