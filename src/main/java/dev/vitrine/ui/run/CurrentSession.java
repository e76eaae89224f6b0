package dev.vitrine.ui.run;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.text.Texts.sentence;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.fault.Fault;
import dev.vitrine.live.RequestResponse;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordedLogs;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.view.ledger.LedgerPort;
import dev.vitrine.ui.view.logs.LogPort;
import dev.vitrine.workload.GroupPosition;
import dev.vitrine.workload.Ledger;
import dev.vitrine.workload.ReceivedRecord;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// The window's access to the current session. Slow work runs in the background. All methods are
/// for the JavaFX thread.
public final class CurrentSession {
    /// How long a copy of the ledger's totals is reused.
    private static final long BOOK_NANOS = 100_000_000;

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

    /// Null while a cluster starts, and for a run from a file.
    public @Nullable Session session() {
        return session;
    }

    public void replace(@Nullable Session next) {
        session = next;
        undo.forget();
    }

    /// Runs a command, and shows why if that fails or is not possible now.
    public void command(Consumer<Session> action) {
        Session now = ready();
        if (now != null) {
            commands.run(() -> action.accept(now));
        }
    }

    /// The session if it accepts commands now. Otherwise shows the reason and returns null.
    public @Nullable Session ready() {
        String refusal = rejection();
        if (refusal.isEmpty()) {
            return session;
        }
        notifications.error(refusal);
        return null;
    }

    /// Why the session accepts no commands now, in a sentence; empty if it does.
    private String rejection() {
        if (travel.isOver()) {
            return say("This is a recorded run and can't be changed.");
        }
        if (session == null) {
            return say("The cluster is still starting.");
        }
        if (travel.isPast()) {
            return say(
                    "This is the past and can't be changed. Go back to live, or fork the run"
                            + " here.");
        }
        return session.isReplaying() ? say("Still replaying your actions up to that moment.") : "";
    }

    /// Runs a command that can be undone, and shows a failure.
    public void command(Consumer<Session> action, Undo.Step back) {
        Futures.whenDone(
                attempt(action, back),
                (on, failure) -> {
                    if (failure != null) {
                        notifications.error(String.valueOf(failure.getMessage()));
                    }
                });
    }

    /// Runs a command that can be undone.
    ///
    /// @return as [#attempt(Consumer)]
    public CompletableFuture<Session> attempt(Consumer<Session> action, Undo.Step back) {
        CompletableFuture<Session> done = attempt(action);
        undo.does(done, back);
        return done;
    }

    /// Runs a command.
    ///
    /// @return completes on the JavaFX thread; the message of a failure is a sentence
    public CompletableFuture<Session> attempt(Consumer<Session> action) {
        Session now = session;
        String refusal = rejection();
        if (now == null || !refusal.isEmpty()) {
            return CompletableFuture.failedFuture(new CompletionException(refusal, null));
        }
        return commands.ask(() -> {
            action.accept(now);
            return now;
        });
    }

    public void showError(String sentence) {
        notifications.error(sentence);
    }

    /// Undoes the last action.
    public void undo() {
        if (ready() != null && !undo.take(this::takeBack)) {
            notifications.info(say("There is nothing to undo."));
        }
    }

    private void takeBack(Session on, Undo.Step step) {
        if (on == session) {
            commands.ask(
                    () -> {
                        step.back().accept(on);
                        return step.text();
                    },
                    text -> notifications.info(say("Undone: %s.", sentence(text))));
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
        Session now = session;
        if (now != null && !travel.isPast()) {
            now.observe(snapshot);
        }
    }

    /// The bytes of a request and its response, as far as they are stored.
    public RequestResponse bytes(int node, long connection, int correlationId) {
        RecordedMoment then = travel.shown();
        if (then != null) {
            return then.run().exchange(node, connection, correlationId, then.ms());
        }
        Session now = session;
        return now == null
                ? RequestResponse.FORGOTTEN
                : now.cluster().frames(node, connection, correlationId);
    }

    /// The newest of the first `received` records of a consumer; none while the past is shown.
    public List<ReceivedRecord> received(String consumer, long received, int recordsMax) {
        Session now = session;
        return now == null || travel.isPast()
                ? List.of()
                : now.history().newest(consumer, received, recordsMax);
    }

    /// The lasting faults that are active; none while the past is shown.
    public List<Fault> faults() {
        Session now = session;
        return now == null || travel.isPast() ? List.of() : now.cluster().faults();
    }

    /// Reads logs for the views, now or at the shown moment of the past.
    public final class LogAccess implements LogPort {
        @Override
        public boolean isPast() {
            return travel.shown() != null;
        }

        @Override
        public Object run() {
            RecordedMoment then = travel.shown();
            Session now = session;
            return then != null ? then.run() : now != null ? now : this;
        }

        @Override
        public CompletableFuture<LogRange> read(
                TopicPartition id, int node, long fromOffset, int recordsMax) {
            RecordedMoment then = travel.shown();
            if (then != null) {
                RecordedLogs logs = new RecordedLogs(then);
                return commands.ask(() -> logs.read(id, node, fromOffset, recordsMax));
            }
            Session now = session;
            return now == null
                    ? CompletableFuture.failedFuture(
                            new IllegalStateException("The cluster is still starting."))
                    : commands.ask(() -> now.records(id, node, fromOffset, recordsMax));
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            RecordedMoment then = travel.shown();
            if (then != null) {
                return then.ledger().fates().get(id);
            }
            Session now = session;
            return now == null ? null : now.ledger().fate(id);
        }

        @Override
        public @Nullable GroupPosition position(String group, TopicPartition partition) {
            RecordedMoment then = travel.shown();
            if (then != null) {
                return then.ledger().position(group, partition);
            }
            Session now = session;
            return now == null ? null : now.ledger().position(group, partition);
        }
    }

    /// Reads the ledger for the views. The totals are cached, because they are read in each frame.
    public final class LedgerAccess implements LedgerPort {
        private Ledger.Book book = Ledger.Book.EMPTY;
        private long askedAtNanos = System.nanoTime() - BOOK_NANOS;

        @Override
        public Ledger.Book book() {
            RecordedMoment then = travel.shown();
            if (then != null) {
                return then.ledger().book();
            }
            Session now = session;
            if (now == null) {
                book = Ledger.Book.EMPTY;
            } else if (System.nanoTime() - askedAtNanos >= BOOK_NANOS) {
                askedAtNanos = System.nanoTime();
                Ledger.Book next = now.ledger().book();
                book = next.equals(book) ? book : next;
            }
            return book;
        }

        @Override
        public List<RecordFate> fates(Predicate<RecordFate> condition) {
            RecordedMoment then = travel.shown();
            if (then != null) {
                return then.ledger().fates().values().stream().filter(condition).toList();
            }
            Session now = session;
            return now == null ? List.of() : now.ledger().fates(condition);
        }

        @Override
        public void audit() {
            command(Session::audit);
        }
    }
}
