package dev.vitrine.lesson;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.player.Rehearsal;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/// Plays the shipped puzzles. `-Dlessons=break-one-cook` chooses some, and `-Dplays=20` repeats
/// each play.
@Tag("slow")
final class PuzzlesTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final int AT_ONCE = 4;

    static Stream<String> puzzles() {
        String chosen = System.getProperty("lessons", "");
        return SHIPPED.course().lessons().stream()
                .filter(id -> id.startsWith("break-") && (chosen.isEmpty() || chosen.contains(id)));
    }

    private static PuzzleLessons read(String id) {
        return new PuzzleLessons(SHIPPED.read(SHIPPED.find(id).orElseThrow()));
    }

    /// @param passes what each of them must do
    private static void play(List<Lesson> lessons, boolean passes) throws InterruptedException {
        int plays = Integer.getInteger("plays", 1);
        List<String> wrong = new ArrayList<>();
        try (Rehearsal rehearsal = new Rehearsal(AT_ONCE)) {
            List<Future<LessonOutcome>> runs =
                    lessons.stream()
                            .flatMap(each -> Collections.nCopies(plays, each).stream())
                            .map(each -> rehearsal.play(each, each.timings()))
                            .toList();
            for (int i = 0; i < runs.size(); i++) {
                LessonOutcome outcome = Rehearsal.outcome(runs.get(i));
                if (outcome.passed() != passes || !outcome.broken().isEmpty()) {
                    wrong.add(
                            "%s, number %s: %s %s"
                                    .formatted(
                                            outcome.lesson(),
                                            i / plays + 1,
                                            outcome.broken(),
                                            outcome.wrong().stream()
                                                    .map(FactResult::found)
                                                    .toList()));
                }
            }
        }
        assertThat(wrong).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("puzzles")
    void eachSolutionWins(String id) throws InterruptedException {
        PuzzleLessons of = read(id);
        play(of.puzzle().solutions().stream().map(of::solved).toList(), true);
    }

    @ParameterizedTest
    @MethodSource("puzzles")
    void afterTheRemedyTheSameMovesDoNoHarm(String id) throws InterruptedException {
        PuzzleLessons of = read(id);
        List<Puzzle.Solution> preventable =
                of.puzzle().solutions().stream().filter(each -> !each.remedy().isEmpty()).toList();
        play(preventable.stream().map(of::prevention).toList(), true);
        assertThat(preventable)
                .allMatch(each -> of.puzzle().prevention().remedyOf(each.remedy()).isPresent());
    }

    @Test
    void openTransactionHasASecondRemedy() throws InterruptedException {
        PuzzleLessons of = read("break-stopped-reader");
        List<Puzzle.Move> moves = of.puzzle().solutions().getLast().moves();
        Map<String, String> remedy = Map.of("cook1 isolation.level", "read_uncommitted");
        play(List.of(of.prevention(new Puzzle.Solution(moves, remedy))), true);
    }

    @Tag(Sweep.ONLY_WHOLE)
    @ParameterizedTest
    @MethodSource("puzzles")
    void withoutARemedyTheReplayDoesTheHarmAgain(String id) throws InterruptedException {
        PuzzleLessons of = read(id);
        play(
                of.puzzle().solutions().stream()
                        .filter(each -> !each.remedy().isEmpty())
                        .map(each -> of.prevention(new Puzzle.Solution(each.moves(), Map.of())))
                        .toList(),
                false);
    }

    @Test
    void doingNothingNeverWins() throws InterruptedException {
        Puzzle.Solution nothing =
                new Puzzle.Solution(
                        List.of(new Puzzle.Move(Lesson.Step.of("", List.of()), 0)), Map.of());
        play(puzzles().map(id -> read(id).solved(nothing)).toList(), false);
    }
}
