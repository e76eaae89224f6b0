package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.RequestResponse;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RunData;
import dev.vitrine.run.action.UserRequest;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.view.ledger.LedgerPort;
import dev.vitrine.ui.view.logs.LogPort;

import javafx.beans.property.ReadOnlyObjectProperty;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;

/// The window's access to the current session. Slow work runs in the background. All methods are
/// for the JavaFX thread.
public final class CurrentSession {
    private final Commands commands;
    private final Notifications notifications;
    private final TimeTravel travel;
    private final Undo undo = new Undo();
    private @Nullable Session session;

    public CurrentSession(Commands commands, Notifications notifications, TimeTravel travel) {
        this.commands = commands;
        this.notifications = notifications;
        this.travel = travel;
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

    public void replace(@Nullable Session next) {
        session = next;
        undo.forget();
    }

    /// Runs a command, and shows why if that fails or is not possible now.
    public void command(Consumer<Session> action) {
        whenReady(now -> commands.run(() -> request(action, now)));
    }

    private static void request(Consumer<Session> command, Session on) {
        UserRequest.run(() -> command.accept(on));
    }

    /// Passes on the session at once if it accepts commands now. Otherwise shows the reason.
    public void whenReady(Consumer<Session> then) {
        ready().ifPresentOrElse(then, () -> notifications.error(rejection()));
    }

    private Optional<Session> ready() {
        return controls().filter(now -> !now.isReplaying());
    }

    /// Why [#ready] is empty, in a sentence.
    private String rejection() {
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
        Futures.whenDone(
                attempt(name, action, back),
                (on, failure) -> {
                    if (failure != null) {
                        notifications.error(String.valueOf(failure.getMessage()));
                    }
                });
    }

    /// Runs a command that can be undone.
    ///
    /// @return as [#attempt(Consumer)]
    public CompletableFuture<Session> attempt(
            String name, Consumer<Session> action, Undo.Step back) {
        CompletableFuture<Session> done = attempt(action);
        undo.push(name, done, back);
        return done;
    }

    /// Runs a command.
    ///
    /// @return completes on the JavaFX thread; the message of a failure is a sentence
    public CompletableFuture<Session> attempt(Consumer<Session> action) {
        Session now = ready().orElse(null);
        if (now == null) {
            return CompletableFuture.failedFuture(new CompletionException(rejection(), null));
        }
        return commands.ask(() -> {
            request(action, now);
            return now;
        });
    }

    public void showError(String sentence) {
        notifications.error(sentence);
    }

    /// The name of the action that [#undo] takes back; empty for none.
    public ReadOnlyObjectProperty<Undo.Newest> newestActionProperty() {
        return undo.newestProperty();
    }

    /// Undoes the last action.
    public void undo() {
        whenReady(_ -> {
            if (!undo.take(this::takeBack)) {
                notifications.info(say("There is nothing to undo."));
            }
        });
    }

    private void takeBack(Session on, Undo.Step step) {
        Consumer<Session> back = step.back();
        if (back == null) {
            notifications.report(say("Your last action cannot be undone. %s", step.text()));
        } else if (on == session) {
            commands.ask(
                    () -> {
                        UserRequest.undo(() -> back.accept(on));
                        return step.text();
                    },
                    text -> notifications.info(say("Undone: %s.", text)));
        }
    }

    /// Reads something from the session.
    ///
    /// @return completes on the JavaFX thread, with `otherwise` when there is no session
    public <T> CompletableFuture<T> ask(Function<Session, T> question, T otherwise) {
        Session now = session;
        return now == null
                ? CompletableFuture.completedFuture(otherwise)
                : commands.ask(() -> question.apply(now));
    }

    /// Passes on the snapshot that is shown now.
    public void observe(Snapshot snapshot) {
        controls().ifPresent(now -> now.observe(snapshot));
    }

    /// As [RunData#frames], for the shown moment.
    public RequestResponse bytes(int node, long connection, int correlationId) {
        return travel.data()
                .map(data -> data.frames(node, connection, correlationId))
                .orElse(RequestResponse.FORGOTTEN);
    }

    /// As [RunData#received], for the shown moment.
    public List<ReceivedRecord> received(String consumer, long count, int recordsMax) {
        return travel.received(consumer, count, recordsMax);
    }

    /// As [RunData#faults], for the shown moment.
    public List<Fault> faults() {
        return travel.faults();
    }

    public LogPort logs() {
        return new ShownLogs(travel::data, commands::ask);
    }

    public LedgerPort ledger() {
        return new ShownLedger(travel, () -> command(Session::audit));
    }
}
