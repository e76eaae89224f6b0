package dev.vitrine.run.player.replay;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.action.ActionLog.Done;
import dev.vitrine.run.action.ActionLog.Entry;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.ForwardingAudience;
import dev.vitrine.run.player.LessonFailedException;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.StateComparison;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/// Replays a lesson up to a moment. It gives the answers and repeats the actions of the user from
/// the first run. After that the user continues.
///
/// ```text
/// entries of the action log ──► the user
/// ```
///
/// The steps of the lesson wait as usual. A step that was running at that moment is played to its
/// end.
public final class ReplayAudience extends ForwardingAudience {
    private final Audience user;
    private final Player player;
    private final long untilMs;
    private final LongFunction<Snapshot> past;
    private final Consumer<List<String>> onFinished;
    private final Deque<Entry> remaining;
    private final List<String> differences = new ArrayList<>();
    private long repairsLeft;
    private boolean isOver;

    /// How long the user's actions since the last step may need to take effect.
    private long effectMsMax;

    /// @param user gets all calls, and continues the lesson afterwards
    /// @param player plays the lesson again
    /// @param first the action log of the first run
    /// @param untilMs the moment at which the user continues
    /// @param past returns the state of the first run at a time
    /// @param onFinished is called once when the user can continue, on the player's thread; gets a
    ///   sentence for each difference from the first run
    public ReplayAudience(
            Audience user,
            Player player,
            ActionLog first,
            long untilMs,
            LongFunction<Snapshot> past,
            Consumer<List<String>> onFinished) {
        this.user = user;
        this.player = player;
        this.untilMs = untilMs;
        this.past = past;
        this.onFinished = onFinished;
        this.remaining = new ArrayDeque<>(first.until(untilMs));
        this.repairsLeft = remaining.stream().filter(ActionLog.Repaired.class::isInstance).count();
        remaining.removeIf(ActionLog.Repaired.class::isInstance);
    }

    @Override
    public Audience next() {
        return user;
    }

    /// The user can do nothing during the replay.
    @Override
    public boolean isPerson() {
        return isOver && user.isPerson();
    }

    @Override
    public OptionalLong awaitAnswer(Question question) throws InterruptedException {
        return nextUserEntry() instanceof ActionLog.Answer(long _, OptionalLong answer)
                ? answer
                : user.awaitAnswer(question);
    }

    @Override
    public void awaitShow() throws InterruptedException {
        if (!(nextUserEntry() instanceof ActionLog.Shown)) {
            user.awaitShow();
        }
    }

    /// Repeats what the student did in this turn. The lesson does the rest, as in the first run.
    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        try {
            return nextUserEntry() instanceof ActionLog.Shown
                    ? CompletableFuture.completedFuture(null)
                    : user.onTurn(turn);
        } catch (InterruptedException e) {
            // The user has left. The player notices it at its next wait.
            Thread.currentThread().interrupt();
            return new CompletableFuture<>();
        }
    }

    /// During the replay, agrees to as many repairs as the user did in the first run. Afterwards,
    /// asks the user.
    @Override
    public boolean awaitRepair(String missing, List<Action> repairs) throws InterruptedException {
        return isOver ? user.awaitRepair(missing, repairs) : repairsLeft-- > 0;
    }

    @Override
    public void awaitContinue() throws InterruptedException {
        if (!(nextUserEntry() instanceof ActionLog.Continued)) {
            user.awaitContinue();
        }
    }

    /// Repeats the actions up to the user's next answer or "continue".
    ///
    /// @return the log entry of that input; null when the replay is over
    private @Nullable Entry nextUserEntry() throws InterruptedException {
        while (!remaining.isEmpty()) {
            Entry next = remaining.remove();
            if (!(next instanceof Done entry)) {
                return next;
            }
            if (!entry.scripted() && isRepeated(entry.action())) {
                repeat(SessionReplay.byRoute(entry, past));
                effectMsMax = SessionReplay.effectMsMax(entry.atMs(), untilMs);
            }
        }
        finish();
        return null;
    }

    /// Whether the replay repeats an action. It skips time commands, except one that resumes a
    /// paused clock: the lesson may have paused it.
    private boolean isRepeated(Action action) {
        return !(action instanceof Action.Time(TimeCommand command))
                || (command instanceof TimeCommand.GoOn
                        && player.run().cluster().clock().isPaused());
    }

    private void finish() throws InterruptedException {
        if (isOver) {
            return;
        }
        Snapshot then = past.apply(untilMs);
        Snapshot now = player.awaitState(then, effectMsMax);
        for (Action pace : SessionReplay.pace(then.traffic())) {
            repeat(pace);
        }
        differences.addAll(StateComparison.differences(then, now));
        isOver = true;
        onFinished.accept(List.copyOf(differences));
    }

    private void repeat(Action action) throws InterruptedException {
        try {
            player.execute(action, false);
        } catch (LessonFailedException e) {
            differences.add(e.getMessage() + ".");
        } catch (ClusterException | WorkloadException e) {
            differences.add(
                    "\"" + action.text() + "\" did not work again: " + e.getMessage() + ".");
        }
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        effectMsMax = 0;
        user.onStepDone(number, step, snapshot);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        try {
            // Repeats the actions after the end of the lesson, and those that are left if the
            // lesson ended earlier this time.
            while (!isOver) {
                nextUserEntry();
            }
            user.onEnd(outcome);
        } catch (InterruptedException e) {
            // The user has left.
            Thread.currentThread().interrupt();
        }
    }
}
