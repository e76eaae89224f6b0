package dev.vitrine.ui;

import javafx.animation.AnimationTimer;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/// Waits for what the window comes to show: looks once a frame, on the JavaFX thread.
public final class Await {
    private Await() {}

    /// @param what for the message when it does not come
    public static void until(String what, BooleanSupplier condition) {
        until(what, condition, Fx.PATIENCE_S);
    }

    static void until(String what, BooleanSupplier condition, long seconds) {
        CompletableFuture<Boolean> seen = new CompletableFuture<>();
        AnimationTimer looking =
                new AnimationTimer() {
                    @Override
                    public void handle(long now) {
                        try {
                            // A condition may act, so it must not run again once it has held.
                            if (!seen.isDone() && condition.getAsBoolean()) {
                                seen.complete(true);
                            }
                        } catch (RuntimeException | AssertionError e) {
                            seen.completeExceptionally(e);
                        }
                    }
                };
        Fx.on(() -> {
            looking.start();
            return true;
        });
        try {
            seen.get(seconds, TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new AssertionError(
                    "not seen within " + seconds + " s: " + what + "; " + Evidence.save(what), e);
        } catch (ExecutionException | InterruptedException e) {
            throw new AssertionError("while waiting for: " + what, e);
        } finally {
            Fx.on(() -> {
                looking.stop();
                return true;
            });
        }
    }
}
