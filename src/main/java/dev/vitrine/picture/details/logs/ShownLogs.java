package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.ReadRun;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.RunData;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/// Reads the logs of the shown moment for the views.
///
/// @param shown empty while there is nothing to read
/// @param ledger the same moment, or an earlier one while the picture is late
/// @param reader runs a read, which blocks
public record ShownLogs(
        Supplier<Optional<RunData>> shown,
        Supplier<Optional<RunData>> ledger,
        Function<Supplier<LogRange>, CompletableFuture<LogRange>> reader)
        implements LogPort {
    /// For a picture that is never late.
    public ShownLogs(
            Supplier<Optional<RunData>> shown,
            Function<Supplier<LogRange>, CompletableFuture<LogRange>> reader) {
        this(shown, shown, reader);
    }

    @Override
    public boolean isPast() {
        return shownRun() instanceof RecordedRun;
    }

    @Override
    public Object run() {
        Object run = shownRun();
        // Each moment has a RecordedRun of its own.
        return run instanceof RecordedRun past ? past.recording() : run;
    }

    private Object shownRun() {
        return shown.get().<Object>map(RunData::run).orElse(this);
    }

    @Override
    public CompletableFuture<LogRange> read(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        RunData data = shown.get().orElse(null);
        return data == null
                ? CompletableFuture.failedFuture(
                        new IllegalStateException(say("The cluster is still starting.")))
                : reader.apply(() -> data.records(id, node, fromOffset, recordsMax));
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return ledger.get().map(data -> data.fate(id)).orElse(null);
    }

    @Override
    public List<ReadRun> readsSince(String consumer, long count) {
        return ledger.get().map(data -> data.readsSince(consumer, count)).orElse(List.of());
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return ledger.get().map(data -> data.position(group, partition)).orElse(null);
    }
}
