package dev.vitrine.ui.compare;

import dev.vitrine.classroom.compare.Comparison;
import dev.vitrine.classroom.compare.ComparisonTable;
import dev.vitrine.support.failure.Failures;

import javafx.application.Platform;

import java.time.Duration;

/// Plays a comparison on a thread of its own. Its methods and its listener run on the JavaFX
/// thread.
final class BackgroundComparison {
    interface Listener {
        void onProgress(int done, int runs);

        void onResult(ComparisonTable table);

        void onFailure(String why);
    }

    private static final Duration END_TIMEOUT = Duration.ofSeconds(10);

    private final Thread thread;
    private boolean isCancelled;

    BackgroundComparison(Comparison comparison, Listener listener) {
        thread =
                Thread.ofPlatform()
                        .name("comparison")
                        .daemon()
                        .start(() -> play(comparison, listener));
    }

    private void play(Comparison comparison, Listener listener) {
        try {
            ComparisonTable table =
                    comparison.play(
                            1, done -> tell(() -> listener.onProgress(done, comparison.runs())));
            tell(() -> listener.onResult(table));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            Failures.reportIfBug(e);
            tell(() -> listener.onFailure(String.valueOf(e.getMessage())));
        }
    }

    private void tell(Runnable news) {
        Platform.runLater(() -> {
            if (!isCancelled) {
                news.run();
            }
        });
    }

    /// Stops the runs. The listener gets no further calls.
    void cancel() {
        isCancelled = true;
        thread.interrupt();
    }

    /// Waits until the last cluster has ended and deleted its files.
    void awaitEnd() {
        try {
            thread.join(END_TIMEOUT);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
