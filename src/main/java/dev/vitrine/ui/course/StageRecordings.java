package dev.vitrine.ui.course;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.cluster.workload.ledger.LedgerPage;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.presenter.Catalogue;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.glossary.RecordedStages;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// The recordings for the pictures of the glossary and of the course, in the folder `pictures`
/// beside the lessons. Each is read once, when it is first needed. For the JavaFX thread.
public final class StageRecordings implements RecordedStages {
    static final String FOLDER = "pictures";

    /// The most records that are read from the end of a log.
    private static final int RECORDS_MAX = 200;

    private final Path lessons;
    private final Commands commands;
    private final Consumer<String> failures;
    private final Map<String, CompletableFuture<RecordedStage>> known = new HashMap<>();

    /// @param lessons the folder of the lessons
    /// @param failures receives a sentence if a file cannot be read
    public StageRecordings(Path lessons, Commands commands, Consumer<String> failures) {
        this.lessons = lessons;
        this.commands = commands;
        this.failures = failures;
    }

    /// The name of the recording for a lesson's card.
    public static String runOf(Path lesson) {
        return "course/" + Catalogue.idOf(lesson);
    }

    /// Whether a recording exists for the lesson's card. A lesson outside the lessons folder has
    /// none, whatever its name.
    public boolean hasRunOf(Path lesson) {
        return hasRunOf(lesson, lessons);
    }

    private static boolean hasRunOf(Path lesson, Path lessons) {
        return lesson.startsWith(lessons) && Files.isRegularFile(file(runOf(lesson), lessons));
    }

    /// Returns the cluster for a lesson's card. Plays the lesson if it has no recording. Any thread
    /// may call.
    ///
    /// @return empty if the lesson stops too early
    public static Optional<RecordedStage> ofCard(Path file, Lesson lesson, Path lessons)
            throws InterruptedException {
        if (hasRunOf(file, lessons)) {
            return Optional.of(read(file(runOf(file), lessons)));
        }
        try (Recording run = CardRecorder.record(lesson).orElse(null)) {
            return Optional.ofNullable(run).map(StageRecordings::endOf);
        }
    }

    private static Path file(String name, Path lessons) {
        return lessons.resolve(FOLDER).resolve(name + RecordingFile.SUFFIX);
    }

    @Override
    public void read(String name, Consumer<RecordedStage> then) {
        Futures.onSuccess(known.computeIfAbsent(name, this::begin), then);
    }

    @Override
    public void goOn(Runnable step) {
        Platform.runLater(step);
    }

    private CompletableFuture<RecordedStage> begin(String name) {
        Path file = file(name, lessons);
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

    /// Reads the cluster's state at the end of a recording file.
    public static RecordedStage read(Path file) {
        try (Recording run = RecordingFile.open(file)) {
            return endOf(run);
        }
    }

    static RecordedStage endOf(Recording run) {
        RecordedMoment end = new RecordedRun(run).latest();
        return new RecordedStage(end.snapshot(), Contents.of(end));
    }

    private record Replica(TopicPartition id, int node) {}

    /// The newest records of each log, copied from the end of a recording.
    private record Contents(Map<Replica, LogRange> logs, LedgerPage ledger)
            implements RecordContents.Fixed {
        static Contents of(RecordedMoment end) {
            Map<Replica, LogRange> logs = new HashMap<>();
            Snapshot snapshot = end.snapshot();
            for (PartitionView partition : snapshot.partitions()) {
                TopicPartition id = partition.id();
                for (ReplicaView log : partition.logs()) {
                    long from = Math.max(log.logStartOffset(), log.logEndOffset() - RECORDS_MAX);
                    LogRange range = end.records(id, log.node(), from, RECORDS_MAX);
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
