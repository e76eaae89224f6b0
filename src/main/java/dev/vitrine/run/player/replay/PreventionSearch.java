package dev.vitrine.run.player.replay;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.player.Rehearsal;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/// Chooses the moves for the second half of a puzzle. The student's own moves are fair only if they
/// cause the harm again, and if a setting prevents it. A student can win in unplanned ways, so this
/// class plays the moves on other clusters to check both conditions.
public final class PreventionSearch implements AutoCloseable {
    /// The most remedies that are tried.
    private static final int TRIES_MAX = 8;

    /// The number of parallel runs: the moves with unchanged settings, and one remedy.
    private static final int PARALLEL_RUNS = 2;

    /// @param challenge a challenge whose solution passes its test
    /// @param hasOwnMoves whether it uses the student's moves; false for those of the puzzle's
    ///   first solution
    public record Result(Lesson challenge, boolean hasOwnMoves) {}

    private final CompletableFuture<Result> result = new CompletableFuture<>();
    private final Thread search;

    /// Starts the search in the background.
    public PreventionSearch(PuzzleLessons puzzle, List<Puzzle.Move> moves, TimingPreset timings) {
        search =
                Thread.ofVirtual()
                        .name("prevention-search")
                        .start(() -> {
                            try {
                                result.complete(find(puzzle, moves, timings));
                            } catch (InterruptedException _) {
                                result.cancel(false);
                            } catch (RuntimeException e) {
                                result.completeExceptionally(e);
                            }
                        });
    }

    public CompletableFuture<Result> result() {
        return result;
    }

    private static Result find(PuzzleLessons puzzle, List<Puzzle.Move> moves, TimingPreset timings)
            throws InterruptedException {
        List<Lesson> tries =
                puzzle.possibleRemedies(moves).stream()
                        .limit(TRIES_MAX)
                        .map(values -> puzzle.prevention(new Puzzle.Solution(moves, values)))
                        .toList();
        try (Rehearsal rehearsal = new Rehearsal(PARALLEL_RUNS)) {
            Future<LessonOutcome> unchanged =
                    rehearsal.play(
                            puzzle.prevention(new Puzzle.Solution(moves, Map.of())), timings);
            List<Future<LessonOutcome>> runs =
                    tries.stream().map(each -> rehearsal.play(each, timings)).toList();
            LessonOutcome again = Rehearsal.outcome(unchanged);
            for (int i = 0; i < tries.size() && !again.passed() && again.broken().isEmpty(); i++) {
                if (Rehearsal.outcome(runs.get(i)).passed()) {
                    return new Result(tries.get(i), true);
                }
            }
        }
        return new Result(puzzle.storedPrevention(), false);
    }

    /// Ends the search, and waits until its clusters have stopped.
    @Override
    public void close() {
        search.interrupt();
        try {
            search.join();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
