package dev.vitrine.ui.course;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.recording.Recording;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.glossary.RecordedStages;
import dev.vitrine.ui.model.Futures;
import dev.vitrine.ui.stage.RecordContents;
import dev.vitrine.workload.GroupPosition;
import dev.vitrine.workload.LedgerPage;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The recordings for the pictures of the glossary, in the folder `pictures` beside the lessons.
/// Each is read once, when it is first needed. For the JavaFX thread.
public final class StageRecordings implements RecordedStages {
    static final String FOLDER = "pictures";

    /// Longer logs are not read to their end. The pictures have up to twenty records.
    private static final int RECORDS_MAX = 200;

    private final Path folder;
    private final Commands commands;
    private final Consumer<String> failures;
    private final Map<String, CompletableFuture<RecordedStage>> known = new HashMap<>();

    /// @param lessons the folder of the lessons
    /// @param failures receives a sentence if a file cannot be read
    public StageRecordings(Path lessons, Commands commands, Consumer<String> failures) {
        this.folder = lessons.resolve(FOLDER);
        this.commands = commands;
        this.failures = failures;
    }

    @Override
    public void read(String name, Consumer<RecordedStage> then) {
        Futures.onSuccess(known.computeIfAbsent(name, this::begin), then);
    }

    private CompletableFuture<RecordedStage> begin(String name) {
        Path file = folder.resolve(name + RecordingFile.SUFFIX);
        CompletableFuture<RecordedStage> stage = commands.ask(() -> read(file));
        Futures.whenDone(
                stage,
                (_, failure) -> {
                    if (failure != null) {
                        failures.accept(String.valueOf(failure.getMessage()));
                    }
                });
        return stage;
    }

    /// A recorded cluster at the end of a file.
    public static RecordedStage read(Path file) {
        try (Recording run = RecordingFile.open(file)) {
            RecordedMoment end = new RecordedRun(run).latest();
            return new RecordedStage(end.snapshot(), Contents.of(end));
        }
    }

    private record Replica(TopicPartition id, int node) {}

    /// The records that the logs had.
    private record Contents(Map<Replica, LogRange> logs, LedgerPage ledger)
            implements RecordContents.Fixed {
        static Contents of(RecordedMoment end) {
            Map<Replica, LogRange> logs = new HashMap<>();
            Snapshot snapshot = end.snapshot();
            for (PartitionView partition : snapshot.partitions()) {
                TopicPartition id = partition.id();
                for (ReplicaView log : partition.logs()) {
                    LogRange range = end.records(id, log.node(), log.logStartOffset(), RECORDS_MAX);
                    logs.put(new Replica(id, log.node()), range);
                }
            }
            return new Contents(logs, end.ledger());
        }

        private @Nullable LogRange range(ReplicaView log) {
            return logs.get(new Replica(log.id(), log.node()));
        }

        @Override
        public @Nullable RecordRow row(ReplicaView log, long offset) {
            LogRange range = range(log);
            return range == null
                    ? null
                    : range.rows().stream()
                            .filter(row -> row.offset() == offset)
                            .findFirst()
                            .orElse(null);
        }

        @Override
        public boolean isGap(ReplicaView log, long offset) {
            LogRange range = range(log);
            return range != null && range.from() <= offset && offset < range.to();
        }

        @Override
        public @Nullable RecordFate fate(RecordId id) {
            return ledger.fates().get(id);
        }

        @Override
        public @Nullable GroupPosition position(String group, TopicPartition partition) {
            return ledger.position(group, partition);
        }
    }
}
