package dev.vitrine.ui.common;

import dev.vitrine.support.failure.Failures;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Runs the window's commands off the JavaFX thread, and reports each failure as a sentence for the
/// user.
public final class Commands implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Commands.class);

    private final ExecutorService background = Executors.newVirtualThreadPerTaskExecutor();
    private final Executor window;
    private final Consumer<String> failures;

    /// @param window runs tasks on the JavaFX thread
    /// @param failures receives a sentence for each failure, on the JavaFX thread
    public Commands(Executor window, Consumer<String> failures) {
        this.window = window;
        this.failures = failures;
    }

    /// Runs a command and reports a failure.
    public void run(Runnable action) {
        ask(
                () -> {
                    action.run();
                    return true;
                },
                done -> {});
    }

    /// Computes a value and reports a failure.
    ///
    /// @param then receives the value on the JavaFX thread
    public <T> void ask(Supplier<T> question, Consumer<T> then) {
        ask(question, then, failure -> failures.accept(String.valueOf(failure.getMessage())));
    }

    /// Computes a value.
    ///
    /// @return completes on the JavaFX thread; the message of a failure is a sentence
    public <T> CompletableFuture<T> ask(Supplier<T> question) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        ask(question, answer::complete, answer::completeExceptionally);
        return answer;
    }

    /// Computes a value.
    ///
    /// @param then receives the value on the JavaFX thread
    /// @param failed receives a failure on the JavaFX thread; its message is a sentence
    public <T> void ask(
            Supplier<T> question, Consumer<T> then, Consumer<CompletionException> failed) {
        try {
            background.execute(() -> {
                try {
                    T value = question.get();
                    window.execute(() -> then.accept(value));
                } catch (RuntimeException | Error e) {
                    // The caller waits for a result, so every failure must reach it.
                    Failures.reportIfBug(e);
                    window.execute(() -> failed.accept(describe(e)));
                }
            });
        } catch (RejectedExecutionException e) {
            LOG.debug("A command came after the window's end", e);
        }
    }

    private static CompletionException describe(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        String message = cause.getMessage();
        if (message == null || message.isBlank()) {
            message = cause.getClass().getSimpleName();
        }
        String text = Character.toUpperCase(message.charAt(0)) + message.substring(1);
        return new CompletionException(text.endsWith(".") ? text : text + ".", cause);
    }

    /// Accepts no further commands. Running commands finish.
    @Override
    public void close() {
        background.shutdown();
    }

    /// Work that waits for a cluster or a process.
    public interface Waiting<T> {
        T get() throws InterruptedException;
    }

    /// Adapts interruptible work for [#ask], whose threads are never interrupted.
    public static <T> Supplier<T> waiting(Waiting<T> work) {
        return () -> {
            try {
                return work.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            }
        };
    }
}
