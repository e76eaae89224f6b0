package dev.vitrine.ui;

import dev.vitrine.paint.JavaFxErrors;

import javafx.application.Platform;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// The JavaFX thread, for tests.
public final class Fx {
    /// It only ends a test that hangs. A busy machine must not reach it. While you write a test,
    /// `-Dpatience=30` ends it sooner.
    static final long PATIENCE_S = Long.getLong("patience", 300);

    private static boolean started;

    private Fx() {}

    /// Runs something on the JavaFX thread and waits for it.
    public static synchronized <T> T on(Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Runnable run =
                () -> {
                    try {
                        result.complete(work.call());
                    } catch (Throwable e) {
                        result.completeExceptionally(e);
                    }
                };
        start();
        Platform.runLater(run);
        try {
            return result.get(PATIENCE_S, TimeUnit.SECONDS);
        } catch (Exception e) {
            throw new AssertionError("on the JavaFX thread", e);
        }
    }

    private static void start() {
        if (started) {
            return;
        }
        try {
            JavaFxErrors.installAndRun(() -> Platform.startup(() -> {}));
        } catch (IllegalStateException alreadyRunning) {
            // Another test class of this JVM was first.
        }
        Platform.setImplicitExit(false);
        started = true;
    }
}
