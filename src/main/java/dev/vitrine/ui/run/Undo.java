package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.failure.Futures;

import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.ReadOnlyObjectWrapper;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The undo stack of the user's actions, newest first. An action leaves the stack when it has been
/// undone. Each cluster starts with an empty stack. All methods are for the JavaFX thread.
public final class Undo {
    /// The maximum number of actions on the stack; the oldest are deleted.
    static final int STEPS_MAX = 50;

    /// After this many failed attempts to undo it, an action counts as irreversible. Otherwise it
    /// would block the earlier actions, for example after a program has deleted the topic that the
    /// action added.
    static final int FAILURES_MAX = 3;

    /// @param text the state after undoing: `broker 2 runs again`; or why nothing undoes the action
    /// @param back undoes the action; null if nothing can
    public record Step(String text, @Nullable Consumer<Session> back) {
        /// The step for an irreversible action. Without such an entry, *Undo* would take back the
        /// action before it.
        ///
        /// @param why a sentence
        public static Step never(String why) {
            return new Step(why, null);
        }
    }

    /// The name of the newest action, and whether anything undoes it.
    public record Newest(String name, boolean canBeUndone) {
        public static final Newest NONE = new Newest("", false);

        /// The name of the command that undoes it.
        public String text() {
            return equals(NONE) ? say("Undo") : say(canBeUndone ? "Undo: %s" : "No undo: %s", name);
        }
    }

    private static final class Entry {
        final String name;
        Step back;
        int failures;

        /// The pending press of *Undo* that will undo this action; null for none.
        @Nullable Press press;

        Entry(String name, Step back) {
            this.name = name;
            this.back = back;
        }
    }

    /// One press of *Undo*, from the press until its command has ended.
    final class Press {
        private final Entry entry;

        private Press(Entry entry) {
            this.entry = entry;
        }

        /// The step to run. Empty if the action has failed since the press, or an earlier undo has
        /// failed.
        Optional<Step> step() {
            return equals(entry.press) && entries.contains(entry)
                    ? Optional.of(entry.back)
                    : Optional.empty();
        }

        void succeed() {
            entries.remove(entry);
            changed();
        }

        /// Cancels all pending presses, so this action and the earlier ones stay on the stack.
        void refuse() {
            entries.forEach(each -> each.press = null);
        }

        /// Cancels as [#refuse] does, and counts a failure that may be permanent. After
        /// `FAILURES_MAX` failures the action is irreversible.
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
