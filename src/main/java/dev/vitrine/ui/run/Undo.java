package dev.vitrine.ui.run;

import dev.vitrine.ui.model.Futures;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The user's actions, newest first. An action leaves the list when it has been undone. Another
/// cluster starts with none. All methods are for the JavaFX thread.
public final class Undo {
    /// Steps that can be undone; the oldest are deleted.
    static final int STEPS_MAX = 50;

    /// After this many failures an action counts as one that stays. Otherwise it would keep the
    /// user from the earlier ones, for example after a program has deleted the topic that it added.
    static final int FAILURES_MAX = 3;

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

    private static final class Entry {
        final String name;
        Step back;
        int failures;

        /// The press of the button that will undo it; null for none.
        @Nullable Press press;

        Entry(String name, Step back) {
            this.name = name;
            this.back = back;
        }
    }

    /// One press of the button, from the press until its turn is over.
    final class Press {
        private final Entry entry;

        private Press(Entry entry) {
            this.entry = entry;
        }

        /// What to do now. Empty if the action has failed since the press, or an undo before this
        /// one has.
        Optional<Step> step() {
            return equals(entry.press) && entries.contains(entry)
                    ? Optional.of(entry.back)
                    : Optional.empty();
        }

        void succeed() {
            entries.remove(entry);
            changed();
        }

        /// The action stays, and so do the earlier ones.
        void refuse() {
            entries.forEach(each -> each.press = null);
        }

        /// As [#refuse], for a failure that may never end.
        ///
        /// @param why a sentence
        void fail(String why) {
            refuse();
            if (++entry.failures == FAILURES_MAX) {
                entry.back = Step.never(why);
                changed();
            }
        }
    }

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
    /// @param done completes when the action has taken effect
    void push(String name, CompletableFuture<?> done, Step back) {
        Entry entry = new Entry(name, back);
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

    /// Chooses the newest action that no earlier press is about to undo.
    ///
    /// @return empty when there is none
    Optional<Press> press() {
        for (Entry each : entries) {
            if (each.press == null) {
                each.press = new Press(each);
                return Optional.of(each.press);
            }
        }
        return Optional.empty();
    }

    void forget() {
        entries.clear();
        changed();
    }
}
