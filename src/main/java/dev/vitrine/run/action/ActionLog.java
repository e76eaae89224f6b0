package dev.vitrine.run.action;

import dev.vitrine.lesson.Action;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// All actions on a cluster, by the steps of a lesson and by the user, with the cluster's time. A
/// run can be repeated from it up to any moment: a `SessionReplay` repeats free play, a
/// `ReplayAudience` repeats a lesson.
///
/// Any thread may call.
public final class ActionLog {
    /// The maximum number of entries. Later actions are not logged, and [#fullAtMs] is the time of
    /// the first of them.
    public static final int ENTRIES_MAX = 10_000;

    private static final int NEWEST_MAX = 200;

    public sealed interface Entry {
        long atMs();
    }

    /// An action.
    ///
    /// @param atMs when the action began
    /// @param scripted true for a step of the lesson, false for the user
    /// @param follows whether the action belongs to the same user request as the previous action
    /// @param number see [UserRequest#numbered]; 0 for none
    public record Done(long atMs, Action action, boolean scripted, boolean follows, long number)
            implements Entry {
        public Done(long atMs, Action action, boolean scripted, boolean follows) {
            this(atMs, action, scripted, follows, 0);
        }

        public Done(long atMs, Action action, boolean scripted) {
            this(atMs, action, scripted, false);
        }
    }

    /// The student answered a question; empty for no answer.
    public record Answer(long atMs, OptionalLong answer) implements Entry {}

    /// The student continued to the next step.
    public record Continued(long atMs) implements Entry {}

    /// The student has read a step and wants to see what happens, or has had his turn.
    public record Shown(long atMs) implements Entry {}

    /// The user has let the lesson restore what it needs.
    public record Repaired(long atMs) implements Entry {}

    private final List<Entry> entries = new ArrayList<>();
    private long fullAtMs = Long.MAX_VALUE;

    /// The number of actions that have begun and are not in the log yet.
    private int underWay;

    private volatile List<Done> newest = List.of();

    private Consumer<Done> listener = _ -> {};

    /// @param listener gets the logged actions and each later one, one at a time and also when the
    ///   log is full
    public synchronized void setListener(Consumer<Done> listener) {
        this.listener = listener;
        for (Entry each : entries) {
            if (each instanceof Done done) {
                listener.accept(done);
            }
        }
    }

    public synchronized void add(Entry entry) {
        if (entry instanceof Done done) {
            listener.accept(done);
            Stream<Done> kept = newest.stream().skip(newest.size() < NEWEST_MAX ? 0 : 1);
            newest = Stream.concat(kept, Stream.of(done)).toList();
        }
        if (entries.size() < ENTRIES_MAX) {
            entries.add(entry);
        } else {
            fullAtMs = Math.min(fullAtMs, entry.atMs());
        }
    }

    /// Runs work that begins an action and adds it to the log. No lock is held meanwhile, because a
    /// request can wait for the cluster until the user repairs it.
    <T> T whileUnderWay(Supplier<T> work) {
        countUnderWay(1);
        try {
            return work.get();
        } finally {
            countUnderWay(-1);
        }
    }

    private synchronized void countUnderWay(int change) {
        underWay += change;
        notifyAll();
    }

    /// Counts logged actions. It does not wait for an action that is running.
    public synchronized long count(Predicate<Done> isCounted) {
        return entries.stream()
                .filter(each -> each instanceof Done done && isCounted.test(done))
                .count();
    }

    /// The newest actions, at most [#NEWEST_MAX]. It does not wait for an action that is running.
    public List<Done> newest() {
        return newest;
    }

    /// The time of the first action that was not logged; [Long#MAX_VALUE] if all were.
    public synchronized long fullAtMs() {
        return fullAtMs;
    }

    /// The actions up to a time, in order. It waits as [#until] does.
    public List<Done> actionsUntil(long ms) {
        return until(ms).stream().filter(Done.class::isInstance).map(Done.class::cast).toList();
    }

    /// All entries up to a time, in order. It waits for the user's actions that are running, so it
    /// is not for the JavaFX thread. Otherwise a lesson could see an effect before the log has its
    /// action. It would take the effect for an accident, and offer to repair it.
    public synchronized List<Entry> until(long ms) {
        try {
            while (underWay > 0) {
                wait();
            }
        } catch (InterruptedException e) {
            // Keep the interrupt flag, so that the caller's next wait ends its thread.
            Thread.currentThread().interrupt();
        }
        return entries.stream()
                .filter(entry -> entry.atMs() <= ms)
                .sorted(Comparator.comparingLong(Entry::atMs))
                .toList();
    }
}
