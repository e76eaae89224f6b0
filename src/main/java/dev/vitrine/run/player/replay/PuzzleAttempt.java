package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleVerdict;
import dev.vitrine.lesson.file.ForbiddenMoves;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog.Done;
import dev.vitrine.run.action.UserRequest;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.GoalWatch;
import dev.vitrine.run.player.Player;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// One attempt of a student at a puzzle. It enforces the puzzle's rules, and records the moves for
/// their replay. Any thread may call.
public final class PuzzleAttempt implements Audience {
    /// The maximum number of moves in an attempt, including undone moves.
    private static final int HISTORY_MAX = 24;

    /// The countdown shows only after the goal's condition has held for this long. A shorter time
    /// may be chance.
    private static final long SECONDS_MIN = 3;

    public enum Phase {
        STARTING,
        SOLVING,
        WON,
        STOPPED
    }

    /// @param isStanding false for an undo, and for a move that was undone
    public record Made(long atMs, Lesson.Step step, boolean isStanding) {}

    /// @param seconds for how long the lasting part of the goal has been true; 0 while that may be
    ///   chance
    /// @param endedAtMs when the attempt was won
    /// @param trouble why the attempt has stopped
    /// @param ending the index of the ending that fits the win, see [Puzzle#success(int)]
    /// @param miss why a state that looked like the goal does not count; may be empty
    public record State(
            Phase phase,
            List<Made> history,
            long seconds,
            long endedAtMs,
            String trouble,
            int ending,
            String miss) {
        public static final State STARTING =
                new State(Phase.STARTING, List.of(), 0, 0, "", Puzzle.NO_ENDING, "");

        /// The moves that count. After a win all moves count, because an undone move may have
        /// caused it.
        public List<Made> moves() {
            return history.stream().filter(each -> phase == Phase.WON || each.isStanding).toList();
        }

        /// All of the student's moves until the win, with the original pauses between them.
        public Puzzle.Solution solution() {
            List<Puzzle.Move> moves = new ArrayList<>();
            for (int i = 0; i < history.size(); i++) {
                long nextMs = i + 1 < history.size() ? history.get(i + 1).atMs : endedAtMs;
                moves.add(new Puzzle.Move(history.get(i).step, nextMs - history.get(i).atMs));
            }
            return new Puzzle.Solution(moves, Map.of());
        }
    }

    private final Player player;
    private final Puzzle puzzle;
    private final Consumer<State> listener;
    private final List<Done> earlier = new ArrayList<>();
    private final List<Done> request = new ArrayList<>();
    private long reachedAtMs = Long.MAX_VALUE;
    private volatile State state = State.STARTING;
    private volatile Snapshot latest = Snapshot.EMPTY;
    private volatile Snapshot beforeMove = Snapshot.EMPTY;

    private PuzzleAttempt(Player player, Consumer<State> listener) {
        this.player = player;
        this.puzzle = Objects.requireNonNull(player.lesson().puzzle());
        this.listener = listener;
    }

    /// @param player has an [unsolved][dev.vitrine.lesson.PuzzleLessons#unsolved] puzzle, and has
    ///   not begun
    /// @param listener gets each new state, in order
    public static PuzzleAttempt on(Player player, Consumer<State> listener) {
        PuzzleAttempt attempt = new PuzzleAttempt(player, listener);
        player.run().executor().setLimits(attempt::check);
        player.run().executor().actionLog().setListener(attempt::note);
        return attempt;
    }

    private void check(Action action) {
        State now = state;
        if (action instanceof Action.Time || now.phase == Phase.WON || now.phase == Phase.STOPPED) {
            return;
        }
        if (!UserRequest.isUnderWay()) {
            beforeMove = latest;
        }
        Optional<String> refusal =
                UserRequest.isUndoing()
                        ? Optional.empty()
                        : ForbiddenMoves.ruleAgainst(puzzle.forbidden(), action)
                                .map(Puzzle.Rule::why)
                                .or(() -> whyNoMove(now));
        if (refusal.isPresent()) {
            throw new ClusterException(refusal.get());
        }
    }

    private Optional<String> whyNoMove(State now) {
        if (now.phase == Phase.STARTING) {
            return Optional.of(say("The cluster is still starting."));
        }
        if (UserRequest.isUnderWay()) {
            return Optional.empty();
        }
        if (now.history.size() >= HISTORY_MAX) {
            return Optional.of(say("You have tried a lot on this cluster. Start again."));
        }
        return now.moves().size() < puzzle.movesMax()
                ? Optional.empty()
                : Optional.of(say("You have no move left. Undo one, or start again."));
    }

    /// Adds a finished action to the history, as part of its request's move. A request that began
    /// before the win still counts.
    private synchronized void note(Done done) {
        if (done.action() instanceof Action.Time) {
            return;
        }
        if (!done.follows()) {
            earlier.addAll(request);
            request.clear();
        }
        if (state.phase == Phase.STOPPED
                || (state.phase == Phase.WON
                        && request.isEmpty()
                        && done.atMs() > state.endedAtMs)) {
            return;
        }
        request.add(done);
        if (done.scripted()) {
            return;
        }
        List<Made> history = new ArrayList<>(state.history);
        boolean isUndo = UserRequest.isUndoing();
        if (request.size() > 1) {
            history.removeLast();
        } else if (isUndo) {
            markUndone(history, done.action());
        }
        history.add(new Made(request.getFirst().atMs(), step(), !isUndo));
        set(
                new State(
                        state.phase,
                        List.copyOf(history),
                        state.seconds,
                        state.endedAtMs,
                        "",
                        state.ending,
                        ""));
    }

    private Lesson.Step step() {
        RecordedSession session = new RecordedSession(earlier, request, 0, 0, _ -> beforeMove);
        return Lesson.Step.of(
                ActionSentence.of(session, 0, request.size()),
                request.stream().map(each -> SessionReplay.byRoute(each, session.past())).toList());
    }

    /// Marks the move that an undo reverts as undone. Not every move can be undone, so this is the
    /// last standing move on the same subject, or else the last standing move.
    private static void markUndone(List<Made> history, Action undo) {
        List<Made> standing = history.reversed().stream().filter(Made::isStanding).toList();
        standing.stream()
                .filter(each ->
                        !Collections.disjoint(
                                each.step.actions().getFirst().subjects(), undo.subjects()))
                .findFirst()
                .or(() -> standing.stream().findFirst())
                .ifPresent(move ->
                        history.set(
                                history.lastIndexOf(move), new Made(move.atMs, move.step, false)));
    }

    @Override
    public synchronized boolean isSolving(GoalWatch goal) {
        latest = player.now();
        if (isChangedFromOutside(latest)) {
            stop(
                    say(
                            "Vitrine cannot count what the console or a program does. Start again,"
                                    + " and use the menus."));
        } else if (goal.isReached() && !state.history.isEmpty()) {
            long nowMs = player.run().cluster().clock().nowMs();
            reachedAtMs = Math.min(reachedAtMs, nowMs);
            if (nowMs - reachedAtMs >= PuzzleVerdict.REPORT_MS_MAX
                    || PuzzleVerdict.of(puzzle, latest).isComplete(puzzle)) {
                set(new State(Phase.WON, state.history, 0, nowMs, "", goal.ending(), ""));
            }
        } else {
            long seconds =
                    TimeUnit.MILLISECONDS.toSeconds(
                            Math.min(goal.lastedMs(), puzzle.goal().forMs()));
            long counted = state.history.isEmpty() || seconds < SECONDS_MIN ? 0 : seconds;
            set(
                    new State(
                            Phase.SOLVING,
                            state.history,
                            counted,
                            0,
                            "",
                            Puzzle.NO_ENDING,
                            miss(goal, counted)));
        }
        return state.phase == Phase.SOLVING;
    }

    /// The sentence on why the goal does not count yet; may be empty. If a countdown ends too
    /// early, the sentence says so until the next move or countdown.
    private String miss(GoalWatch goal, long counted) {
        long needed = TimeUnit.MILLISECONDS.toSeconds(puzzle.goal().forMs());
        if (state.history.isEmpty()) {
            return "";
        } else if (!goal.nearMiss().isEmpty() || needed == 0) {
            return goal.nearMiss();
        } else if (counted >= needed && goal.lastedMs() >= puzzle.goal().forMs()) {
            return say("That lasts, but it does not count yet: %s.", goal.found());
        } else if (counted >= state.seconds) {
            return counted == 0 ? state.miss : "";
        }
        return state.seconds < needed
                ? say("That lasted only %s of %s seconds.", state.seconds, needed)
                : "";
    }

    private static boolean isChangedFromOutside(Snapshot now) {
        return now.clients().stream()
                .anyMatch(each ->
                        !each.inApp()
                                && (each.administers()
                                        || each.produces()
                                        || !each.group().isEmpty()));
    }

    @Override
    public synchronized void onEnd(LessonOutcome outcome) {
        if (!outcome.broken().isEmpty()) {
            stop(say("The run stopped early: %s.", outcome.broken()));
        }
    }

    private void stop(String why) {
        set(new State(Phase.STOPPED, state.history, 0, 0, why, Puzzle.NO_ENDING, ""));
    }

    private void set(State next) {
        if (!next.equals(state)) {
            state = next;
            listener.accept(next);
        }
    }
}
