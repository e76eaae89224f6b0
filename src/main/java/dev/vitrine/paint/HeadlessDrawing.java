package dev.vitrine.paint;

import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.support.failure.UserFacingException;

import javafx.application.Platform;

import java.io.PrintStream;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/// Runs JavaFX without a display, to draw pictures.
public final class HeadlessDrawing {
    /// How long a picture may take, including the start of JavaFX.
    private static final long PICTURE_MS_MAX = 60_000;

    private HeadlessDrawing() {}

    /// Starts JavaFX on its headless platform, unless it runs already.
    public static synchronized void start() {
        System.setProperty("glass.platform", "Headless");
        System.setProperty("prism.order", "sw");
        // With its cache, JavaFX draws the edges of a border differently the second time.
        System.setProperty("prism.disableRegionCaching", "true");
        PrintStream standardError = System.err;
        try {
            JavaFxErrors.installAndRun(() -> Platform.startup(() -> {}));
        } catch (IllegalStateException e) {
            // JavaFX runs already.
        } finally {
            System.setErr(standardError);
        }
        Platform.setImplicitExit(false);
    }

    /// Starts JavaFX and measures a text. Returns the reason if that fails.
    public static Optional<String> whyImpossible() {
        try {
            start();
            of(() -> new FontMeasure().width("Vitrine", TextStyle.BODY));
            return Optional.empty();
        } catch (UserFacingException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } catch (RuntimeException | LinkageError e) {
            Throwable cause = e;
            while (cause.getCause() != null) {
                cause = cause.getCause();
            }
            return Optional.of(cause.toString());
        }
    }

    /// Runs a task on the JavaFX thread, and waits until it is done.
    public static void run(Runnable task) {
        of(() -> {
            task.run();
            return true;
        });
    }

    /// Draws on the JavaFX thread, and waits for the result.
    public static <T> T of(Supplier<T> picture) {
        return of(picture, () -> {});
    }

    /// @param meanwhile runs on the caller's thread, while the JavaFX thread draws
    public static <T> T of(Supplier<T> picture, Runnable meanwhile) {
        CompletableFuture<T> drawn = CompletableFuture.supplyAsync(picture, Platform::runLater);
        meanwhile.run();
        try {
            return drawn.orTimeout(PICTURE_MS_MAX, TimeUnit.MILLISECONDS).join();
        } catch (CompletionException e) {
            throw new IllegalStateException("the picture cannot be drawn", e);
        }
    }
}
