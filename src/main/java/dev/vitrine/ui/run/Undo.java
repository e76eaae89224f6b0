package dev.vitrine.ui.run;

import dev.vitrine.ui.model.Futures;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// The user's actions, newest first. Another cluster starts with none. All methods are for the
/// JavaFX thread.
public final class Undo {
    /// Steps that can be undone; the oldest are deleted.
    static final int STEPS_MAX = 50;

    /// @param text the state after undoing: `broker 2 runs again`; or why nothing undoes the action
    /// @param back undoes the action; null if nothing can
    public record Step(String text, @Nullable Consumer<Session> back) {
        /// For an action that stays. Otherwise the one before it would be undone.
        ///
        /// @param why a sentence
        public static Step never(String why) {
            return new Step(why, null);
        }
    }

    /// The name of the newest action, and whether anything undoes it.
    public record Newest(String name, boolean canBeUndone) {
        public static final Newest NONE = new Newest("", false);
    }

    private record Entry(String name, Step back, CompletableFuture<Session> done) {}

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final ReadOnlyObjectWrapper<Newest> newest = new ReadOnlyObjectWrapper<>(Newest.NONE);

    ReadOnlyObjectProperty<Newest> newestProperty() {
        return newest.getReadOnlyProperty();
    }

    private void changed() {
        Entry first = entries.peek();
        newest.set(first == null ? Newest.NONE : new Newest(first.name, first.back.back() != null));
    }

    /// Adds an action that can be undone. A failed one is removed.
    ///
    /// @param done completes with the session when the action has taken effect
    void push(String name, CompletableFuture<Session> done, Step back) {
        Entry entry = new Entry(name, back, done);
        entries.push(entry);
        changed();
        if (entries.size() > STEPS_MAX) {
            entries.removeLast();
        }
        Futures.whenDone(
                done,
                (_, failure) -> {
                    if (failure != null) {
                        entries.remove(entry);
                        changed();
                    }
                });
    }

    /// Removes the newest step and passes it on as soon as its action is complete. The user may see
    /// an effect earlier.
    ///
    /// @return false when there is none
    boolean take(BiConsumer<Session, Step> then) {
        Entry taken = entries.poll();
        changed();
        if (taken == null) {
            return false;
        }
        Futures.onSuccess(taken.done, on -> then.accept(on, taken.back));
        return true;
    }

    void forget() {
        entries.clear();
        changed();
    }
}
