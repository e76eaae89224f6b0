package dev.vitrine.ui.run;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.live.ClusterException;
import dev.vitrine.player.Player;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.LogReadText;
import dev.vitrine.ui.stage.RecordContents;
import dev.vitrine.ui.view.logs.LogPort;
import dev.vitrine.ui.view.logs.StageRecords;
import dev.vitrine.workload.GroupPosition;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;
import dev.vitrine.workload.Workload;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicLong;

/// Reads the logs of a lesson's cluster at once, for still pictures.
public record PlayedLogs(Player player) implements LogPort {
    /// A drawing asks for records, and the next one shows them. It may then ask for more, for
    /// example when they need more room than expected.
    public static final int DRAWINGS_MAX = 8;

    /// The records for the stage. The clock of their cache jumps, so that no drawing waits for it.
    public static RecordContents contents(Player player) {
        AtomicLong nanos = new AtomicLong();
        return new StageRecords(
                new PlayedLogs(player), () -> nanos.addAndGet(Duration.ofMinutes(1).toNanos()));
    }

    private Workload workload() {
        return player.run().workload();
    }

    @Override
    public boolean isPast() {
        return false;
    }

    @Override
    public CompletableFuture<LogRange> read(
            TopicPartition id, int node, long fromOffset, int recordsMax) {
        try {
            return CompletableFuture.completedFuture(
                    LogReadText.of(
                            player.run()
                                    .cluster()
                                    .records(
                                            node,
                                            id.topic(),
                                            id.partition(),
                                            fromOffset,
                                            recordsMax)
                                    .join(),
                            workload()::idOf));
        } catch (ClusterException | CompletionException e) {
            // The broker has died since.
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public @Nullable RecordFate fate(RecordId id) {
        return workload().ledger().fate(id);
    }

    @Override
    public @Nullable GroupPosition position(String group, TopicPartition partition) {
        return workload().ledger().position(group, partition);
    }
}
