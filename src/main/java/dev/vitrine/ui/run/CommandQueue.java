package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.failure.Futures;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Queues the user's commands to one cluster. Each command begins when the previous one has ended.
/// All methods are for the JavaFX thread.
///
/// There is one exception. A command can wait for the cluster forever: a broker does not stop while
/// time is paused, and no topic is created without a controller. So a command that can end such a
/// wait may overtake a slow command.
final class CommandQueue {

    /// A command that takes longer counts as slow.
    static final long SLOW_MS = 1_000;

    /// The maximum number of waiting commands. A key that is held down reaches this after some
    /// seconds.
    static final int WAITING_MAX = 100;

    enum Order {
        STRICT,

        /// May overtake a slow command. For commands that control time, and for faults and repairs.
        PASSES_SLOW
    }

    private static final class Command<T> {
        final Order order;
        final Supplier<CompletableFuture<T>> begin;
        final CompletableFuture<T> result = new CompletableFuture<>();
        boolean isSlow;

        Command(Order order, Supplier<CompletableFuture<T>> begin) {
            this.order = order;
            this.begin = begin;
        }
    }

    private final Deque<Command<?>> waiting = new ArrayDeque<>();
    private final List<Command<?>> running = new ArrayList<>();
    private final Executor whenSlow;
    private final Runnable onHeldUp;

    /// @param whenSlow runs a task on the JavaFX thread after [#SLOW_MS]
    /// @param onHeldUp runs when a command has to wait for a slow one
    CommandQueue(Executor whenSlow, Runnable onHeldUp) {
        this.whenSlow = whenSlow;
        this.onHeldUp = onHeldUp;
    }

    /// @param begin starts the command. Its future completes on the JavaFX thread
    /// @return completes before the next command begins; the message of a failure is a sentence
    <T> CompletableFuture<T> add(Order order, Supplier<CompletableFuture<T>> begin) {
        if (waiting.size() >= WAITING_MAX) {
            return CompletableFuture.failedFuture(
                    new CompletionException(
                            say("The cluster is still busy with your earlier actions."), null));
        }
        Command<T> command = new Command<>(order, begin);
        waiting.add(command);
        beginNext();
        return command.result;
    }

    private void beginNext() {
        if (waiting.isEmpty() || !running.stream().allMatch(each -> each.isSlow)) {
            return;
        }
        waiting.stream()
                .filter(each -> running.isEmpty() || each.order == Order.PASSES_SLOW)
                .findFirst()
                .ifPresentOrElse(this::begin, onHeldUp);
    }

    private <T> void begin(Command<T> command) {
        waiting.remove(command);
        running.add(command);
        whenSlow.execute(() -> {
            if (running.contains(command)) {
                command.isSlow = true;
                beginNext();
            }
        });
        Futures.whenDone(
                command.begin.get(),
                (value, failure) -> {
                    if (failure == null) {
                        command.result.complete(value);
                    } else {
                        command.result.completeExceptionally(failure);
                    }
                    running.remove(command);
                    beginNext();
                });
    }

    /// Fails all commands with a [CancellationException], because the cluster ends. Waiting
    /// commands never begin.
    void cancel() {
        List<Command<?>> all = Stream.concat(running.stream(), waiting.stream()).toList();
        waiting.clear();
        running.clear();
        for (Command<?> each : all) {
            each.result.completeExceptionally(
                    new CancellationException(say("The cluster has ended before your action.")));
        }
    }
}
