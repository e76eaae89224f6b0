package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.replay.PreventionSearch;
import dev.vitrine.run.player.replay.PuzzleAttempt;

import org.jspecify.annotations.Nullable;

import java.util.function.Consumer;

/// Connects the first half of a puzzle to the window. When the student wins, it stops the cluster's
/// time and searches for the moves of the second half.
final class PuzzlePlay {
    private final Lesson puzzle;
    private final LessonPlay lesson;
    private final Player player;
    private final LessonModel model;
    private final Runnable onWin;

    /// The number of moves so far, and the snapshot at the last move. They need no lock, because
    /// the attempt reports one state at a time.
    private int moves;

    private Snapshot atLastMove = Snapshot.EMPTY;

    /// Null before the win. Only used on the JavaFX thread.
    private @Nullable PreventionSearch search;

    /// @param onWin runs on the JavaFX thread
    PuzzlePlay(Lesson puzzle, LessonPlay lesson, Player player, LessonModel model, Runnable onWin) {
        this.puzzle = puzzle;
        this.lesson = lesson;
        this.player = player;
        this.model = model;
        this.onWin = onWin;
        model.narrationProperty().set(puzzle.summary());
    }

    Audience attempt() {
        return PuzzleAttempt.on(player, this::take);
    }

    private void take(PuzzleAttempt.State state) {
        boolean isWon = state.phase() == PuzzleAttempt.Phase.WON;
        if (isWon) {
            lesson.stopTime();
        }
        if (state.history().size() != moves) {
            moves = state.history().size();
            atLastMove = player.now();
        }
        Snapshot from = atLastMove;
        long outOfSequence = isWon ? outOfSequence(player) : 0;
        lesson.show(() -> {
            // The stage is empty until the first step.
            model.stepProperty().set(1);
            model.puzzle().setStopped(state.endedAtMs(), from, outOfSequence);
            model.puzzle().stateProperty().set(state);
            if (isWon) {
                lesson.report(new ProgressEvent.GoalReached());
                onWin.run();
                searchFor(state);
            }
        });
    }

    /// Counts the records that the player's consumers have read after a newer record with the same
    /// key.
    static long outOfSequence(Player player) {
        return player.now().clients().stream()
                .filter(each -> each.inApp() && each.consumes())
                .mapToLong(
                        each -> player.run().workload().ledger().consumed(each.name()).lateOfKey())
                .sum();
    }

    /// Starts the search for the second half, and ends any earlier search. A move that began before
    /// the win may end after it, and then causes a second call.
    private void searchFor(PuzzleAttempt.State won) {
        Thread.startVirtualThread(end());
        search =
                new PreventionSearch(
                        new PuzzleLessons(puzzle), won.solution().moves(), player.run().timings());
        model.puzzle().searchingProperty().set(false);
    }

    /// @param then gets the second half on the JavaFX thread, unless the student has left
    void prevent(Consumer<Lesson> then) {
        PreventionSearch asked = search;
        if (asked == null || model.puzzle().searchingProperty().get()) {
            return;
        }
        model.puzzle().searchingProperty().set(true);
        var _ =
                asked.result()
                        .whenComplete((found, _) ->
                                lesson.show(() -> {
                                    if (asked.equals(search)) {
                                        if (found != null && found.hasOwnMoves()) {
                                            model.puzzle().keepCounts();
                                        }

                                        // If the search could not start its clusters, for example
                                        // on a full disk, the stored moves are the safe choice.
                                        then.accept(
                                                found == null
                                                        ? new PuzzleLessons(puzzle)
                                                                .storedPrevention()
                                                        : found.challenge());
                                    }
                                }));
    }

    /// @return a task that ends the search, and blocks until its clusters have stopped
    Runnable end() {
        PreventionSearch running = search;
        search = null;
        return running == null ? () -> {} : running::close;
    }
}
