package dev.vitrine.support.failure;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/// Runs the last callback of a future, and reports an exception that the callback throws.
/// [CompletableFuture#whenComplete] would keep it in another future, which nobody reads.
public final class Futures {
    private Futures() {}

    /// @param then receives the value or the failure; the other one is null
    public static <T> void whenDone(CompletableFuture<T> future, BiConsumer<T, Throwable> then) {
        future.handle(
                        (value, failure) -> {
                            then.accept(value, failure);
                            return true;
                        })
                .exceptionally(thrown -> {
                    Failures.report(thrown);
                    return false;
                });
    }

    /// For a future that cannot fail, or whose failure another callback reports.
    public static <T> void onSuccess(CompletableFuture<T> future, Consumer<T> then) {
        whenDone(
                future,
                (value, failure) -> {
                    if (failure == null) {
                        then.accept(value);
                    }
                });
    }
}
