package dev.vitrine.picture.playback;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// Reads a recording only when the test says so.
final class HeldReader implements Source.Reader {
    private record Read<T>(Supplier<T> work, CompletableFuture<T> result) {
        void deliver() {
            result.complete(work.get());
        }
    }

    private final List<Read<?>> reads = new ArrayList<>();

    @Override
    public <T> CompletableFuture<T> ask(Supplier<T> work) {
        Read<T> read = new Read<>(work, new CompletableFuture<>());
        reads.add(read);
        return read.result;
    }

    int waiting() {
        return reads.size();
    }

    /// Completes the oldest read.
    void deliver() {
        reads.removeFirst().deliver();
    }

    /// Lets the oldest read fail.
    void fail() {
        reads.removeFirst().result.completeExceptionally(new IllegalStateException("unreadable"));
    }
}
