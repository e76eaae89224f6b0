package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.ledger.LedgerPort;
import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.details.logs.ShownLogs;
import dev.vitrine.run.RunData;
import dev.vitrine.run.action.UserRequest;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.run.CommandQueue.Order;

import javafx.application.Platform;
import javafx.beans.property.ReadOnlyObjectProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The window's access to the current session. The user's commands run in the background, in the
/// order of one [CommandQueue]. All methods are for the JavaFX thread.
public final class CurrentSession {
    private final Commands commands;
    private final Notifications notifications;
    private final TimeTravel travel;
    private final Undo undo = new Undo();

    /// The number of the user's newest command that can be undone.
    private long undoable;

    private final CommandQueue queue;

    private Supplier<Optional<String>> guard = Optional::empty;

    /// Volatile, because commands read it on background threads.
    private volatile @Nullable Session session;

    public CurrentSession(Commands commands, Notifications notifications, TimeTravel travel) {
        this.commands = commands;
        this.notifications = notifications;
        this.travel = travel;
        queue =
                new CommandQueue(
                        CompletableFuture.delayedExecutor(
                                CommandQueue.SLOW_MS, TimeUnit.MILLISECONDS, Platform::runLater),
                        () ->
                                notifications.info(
                                        say("Your action waits until the one before has ended.")));
    }

    /// The running session, whatever moment is shown. Null while a cluster starts, and for a run
    /// from a file.
    public @Nullable Session session() {
        return session;
    }

    /// The controls of the shown run. Empty for a moment of the past, for a run from a file, and
    /// while a cluster starts. Every command gets its session here.
    public Optional<Session> controls() {
        return travel.isPast() ? Optional.empty() : Optional.ofNullable(session);
    }

    /// @param guard returns the reason while the shown view refuses all commands; otherwise empty
    public void setGuard(Supplier<Optional<String>> guard) {
        this.guard = guard;
    }

    public void replace(@Nullable Session next) {
        session = next;
        queue.cancel();
        undo.forget();
    }

    /// Runs a command. Shows an error if the command fails or is not possible now.
    public void command(Consumer<Session> action) {
        showFailure(attempt(action));
    }

    /// Runs a command that controls the time, and shows a failure. The command may overtake a slow
    /// command.
    public void controlTime(Consumer<Session> action) {
        showFailure(attempt(Order.PASSES_SLOW, action));
    }

    /// Shows the error of a failed command. Cancellations are ignored, because the user has left
    /// that cluster.
    private void showFailure(CompletableFuture<?> of) {
        Futures.whenDone(
                of,
                (_, failure) -> {
                    if (failure != null && !(failure instanceof CancellationException)) {
                        notifications.error(String.valueOf(failure.getMessage()));
                    }
                });
    }

    /// Calls `then` at once if the session accepts commands now. Otherwise shows the reason.
    public void whenReady(Consumer<Session> then) {
        ready().ifPresentOrElse(then, () -> notifications.error(rejection()));
    }

    /// Whether the session accepts commands now.
    public boolean isReady() {
        return ready().isPresent();
    }

    public boolean canUndo() {
        return isReady() && !undo.newestProperty().get().equals(Undo.Newest.NONE);
    }

    private Optional<Session> ready() {
        return controls().filter(now -> !now.isReplaying() && guard.get().isEmpty());
    }

    /// Why [#ready] is empty, in a sentence.
    private String rejection() {
        Optional<String> guarded = guard.get();
        if (guarded.isPresent()) {
            return guarded.get();
        }
        if (travel.isOver()) {
            return say("This is a recorded run and can't be changed.");
        }
        if (travel.isWatching()) {
            return say("Vitrine only watches this cluster, and changes nothing.");
        }
        if (session == null) {
            return say("The cluster is still starting.");
        }
        if (controls().isEmpty()) {
            return say(
                    "This is the past and can't be changed. Go back to live, or fork the run"
                            + " here.");
        }
        return say("Still replaying your actions up to that moment.");
    }

    /// Runs a command that can be undone, and shows a failure.
    public void command(String name, Consumer<Session> action, Undo.Step back) {
        showFailure(attempt(name, action, back));
    }

    /// Runs a fault or a repair that can be undone, and shows a failure. The command may overtake a
    /// slow command.
    public void changeFaults(String name, Consumer<Session> action, Undo.Step back) {
        travel.playback().act();
        CompletableFuture<Session> done = attempt(Order.PASSES_SLOW, numbered(++undoable, action));
        pushUndo(name, done, back);
        showFailure(done);
    }

    /// Runs a command that can be undone.
    ///
    /// @return as [#attempt(Consumer)]
    public CompletableFuture<Session> attempt(
            String name, Consumer<Session> action, Undo.Step back) {
        CompletableFuture<Session> done = attempt(numbered(++undoable, action));
        pushUndo(name, done, back);
        return done;
    }

    private void pushUndo(String name, CompletableFuture<Session> done, Undo.Step step) {
        Consumer<Session> back = step.back();
        undo.push(
                name,
                done,
                back == null ? step : new Undo.Step(step.text(), numbered(-undoable, back)));
    }

    private static Consumer<Session> numbered(long number, Consumer<Session> work) {
        return on -> UserRequest.numbered(number, () -> work.accept(on));
    }

    /// Runs a command.
    ///
    /// @return completes on the JavaFX thread; the message of a failure is a sentence
    public CompletableFuture<Session> attempt(Consumer<Session> action) {
        travel.playback().act();
        return attempt(Order.STRICT, action);
    }

    private CompletableFuture<Session> attempt(Order order, Consumer<Session> action) {
        Session now = ready().orElse(null);
        if (now == null) {
            return CompletableFuture.failedFuture(new CompletionException(rejection(), null));
        }
        return queue.add(
                order, () -> inBackground(now, () -> UserRequest.run(() -> action.accept(now))));
    }

    private CompletableFuture<Session> inBackground(Session on, Runnable request) {
        return commands.ask(() -> {
            try {
                request.run();
            } catch (RuntimeException e) {
                // A cluster that closes fails its commands in many ways, and none is a bug.
                if (on == session) {
                    throw e;
                }
            }
            return on;
        });
    }

    public void showError(String sentence) {
        notifications.error(sentence);
    }

    /// The action that [#undo] takes back; its name is empty if there is none.
    public ReadOnlyObjectProperty<Undo.Newest> newestActionProperty() {
        return undo.newestProperty();
    }

    /// Undoes the last action, when the commands before have ended.
    public void undo() {
        travel.playback().act();
        whenReady(now ->
                undo.press()
                        .ifPresentOrElse(
                                press -> undo(now, press),
                                () -> notifications.info(say("There is nothing to undo."))));
    }

    private void undo(Session on, Undo.Press press) {
        CompletableFuture<Session> done = queue.add(Order.STRICT, () -> takeBack(on, press));
        Futures.whenDone(
                done,
                (_, failure) -> {
                    if (failure == null) {
                        press.step().ifPresent(step -> confirm(press, step));
                    } else if (on != session || on.cluster().clock().isPaused()) {
                        press.refuse();
                    } else {
                        press.fail(String.valueOf(failure.getMessage()));
                    }
                });
        showFailure(done);
    }

    private CompletableFuture<Session> takeBack(Session on, Undo.Press press) {
        Consumer<Session> back = press.step().map(Undo.Step::back).orElse(null);
        return back == null
                ? CompletableFuture.completedFuture(on)
                : inBackground(on, () -> UserRequest.undo(() -> back.accept(on)));
    }

    private void confirm(Undo.Press press, Undo.Step step) {
        press.succeed();
        if (step.back() == null) {
            notifications.report(say("Your last action cannot be undone. %s", step.text()));
        } else {
            notifications.info(say("Undone: %s.", step.text()));
        }
    }

    /// Runs a query on the session in the background.
    ///
    /// @return completes on the JavaFX thread, with `otherwise` when there is no session
    public <T> CompletableFuture<T> ask(Function<Session, T> question, T otherwise) {
        Session now = session;
        return now == null
                ? CompletableFuture.completedFuture(otherwise)
                : commands.ask(() -> question.apply(now));
    }

    /// Passes the shown snapshot to the session, unless the past is shown.
    public void observe(Snapshot snapshot) {
        controls().ifPresent(now -> now.observe(snapshot));
    }

    /// As [RunData#received], for the shown moment.
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return travel.received(consumer, count, recordsMax);
    }

    public LogPort logs() {
        return new ShownLogs(travel::data, travel::shownLedger, commands::ask);
    }

    public LedgerPort ledger() {
        return new ShownLedger(travel, () -> command(Session::audit));
    }
}
