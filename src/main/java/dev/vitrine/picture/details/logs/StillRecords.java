package dev.vitrine.picture.details.logs;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RunData;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Reads the logs of a run synchronously, for still pictures.
public final class StillRecords {
    /// The maximum number of drawing passes. One pass requests records, and the next pass shows
    /// them. That pass may request more, for example when the records need more space than
    /// expected.
    public static final int DRAWINGS_MAX = 8;

    private StillRecords() {}

    /// The records for the stage. Their cache gets a clock that jumps ahead at each call, so that
    /// no drawing waits for the cache to refresh.
    public static RecordContents of(Supplier<RunData> shown) {
        AtomicLong nanos = new AtomicLong();
        return new StageRecords(
                new ShownLogs(() -> Optional.of(shown.get()), StillRecords::readNow),
                () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
    }

    /// Draws until the drawing has all the records that it asks for.
    public static Drawing settled(Supplier<Drawing> draw) {
        Drawing drawn = draw.get();
        for (int again = 1; again < DRAWINGS_MAX; again++) {
            Drawing next = draw.get();
            if (next.equals(drawn)) {
                break;
            }
            drawn = next;
        }
        return drawn;
    }

    private static CompletableFuture<LogRange> readNow(Supplier<LogRange> read) {
        try {
            return CompletableFuture.completedFuture(read.get());
        } catch (ClusterException | CompletionException e) {
            // The broker has died since.
            return CompletableFuture.failedFuture(e);
        }
    }
}
