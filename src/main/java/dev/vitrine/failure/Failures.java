package dev.vitrine.failure;

import org.slf4j.LoggerFactory;

import java.io.UncheckedIOException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletionException;

/// Reports the bugs that code catches in order to go on. Those that nobody catches reach the
/// [FailureLog] by themselves.
public final class Failures {
    private Failures() {}

    /// Prints a bug to standard error, and adds it to the log file if this process has one.
    public static void report(Throwable bug) {
        Thread thread = Thread.currentThread();
        FailureLog.installed()
                .ifPresentOrElse(
                        log -> log.uncaughtException(thread, bug), () -> print(thread, bug));
    }

    /// For code that shows the message of every failure to the user.
    public static void reportIfBug(Throwable failure) {
        Throwable cause = failure;
        while (cause instanceof CompletionException && cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (!(cause instanceof UserFacingException
                || cause instanceof UncheckedIOException
                || cause instanceof CancellationException)) {
            report(cause);
        }
    }

    static void print(Thread thread, Throwable bug) {
        LoggerFactory.getLogger(Failures.class)
                .error("Unexpected error on the thread \"{}\"", thread.getName(), bug);
    }
}
