package dev.vitrine.ui.still;

import dev.vitrine.live.ClusterException;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.Run;
import dev.vitrine.run.RunData;
import dev.vitrine.ui.run.ShownLogs;
import dev.vitrine.ui.stage.RecordContents;
import dev.vitrine.ui.view.logs.StageRecords;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/// Reads the logs of a run at once, for still pictures.
final class StillRecords {
    /// A drawing asks for records, and the next one shows them. It may then ask for more, for
    /// example when they need more room than expected.
    static final int DRAWINGS_MAX = 8;

    private StillRecords() {}

    /// The records for the stage. The clock of their cache jumps, so that no drawing waits for it.
    static RecordContents of(Run run) {
        Optional<RunData> data = Optional.of(run.latest());
        AtomicLong nanos = new AtomicLong();
        return new StageRecords(
                new ShownLogs(() -> data, StillRecords::readNow),
                () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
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
