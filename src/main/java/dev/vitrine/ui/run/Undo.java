package dev.vitrine.ui.run;

import dev.vitrine.ui.model.Futures;

import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;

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

    private record Entry(String name, Step back, CompletableFuture<Session> done) {}

    private final Deque<Entry> entries = new ArrayDeque<>();
    private final ReadOnlyStringWrapper newestName = new ReadOnlyStringWrapper("");

    /// The name of the newest action; empty if there is none.
    ReadOnlyStringProperty nameProperty() {
        return newestName.getReadOnlyProperty();
    }

    private void changed() {
        newestName.set(entries.isEmpty() ? "" : entries.getFirst().name);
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
        Entry newest = entries.poll();
        changed();
        if (newest == null) {
            return false;
        }
        Futures.onSuccess(newest.done, on -> then.accept(on, newest.back));
        return true;
    }

    void forget() {
        entries.clear();
        changed();
    }
}
