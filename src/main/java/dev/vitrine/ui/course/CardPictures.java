package dev.vitrine.ui.course;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.picture.CardPicture;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.glossary.RecordedStages.RecordedStage;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Provides the pictures for the lesson cards of the course. Vitrine's lessons come with a
/// recording. Other lessons are played in the background, one at a time, when their card first
/// becomes visible. Use it only on the JavaFX thread.
public final class CardPictures implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(CardPictures.class);

    /// How long a closing window waits for the cluster to end and to delete its files.
    private static final Duration END_TIMEOUT = Duration.ofSeconds(5);

    /// @param text the serialised lesson. It is the cache key, because it changes with each edit
    private record Read(Lesson lesson, String text) {}

    private record Request(Read read, BooleanSupplier isWanted, Consumer<CardPicture> then) {}

    private final LessonList lessons;
    private final StageRecordings stored;
    private final Commands commands;
    private final Queue<Request> waiting = new ArrayDeque<>();

    /// The cache of recorded stages, by [Read#text]; empty for a lesson that could not be played.
    private final Map<String, Optional<RecordedStage>> played = new HashMap<>();

    /// Null while no lesson is played.
    private @Nullable Thread player;

    private boolean isClosed;

    public CardPictures(LessonList lessons, StageRecordings stored, Commands commands) {
        this.lessons = lessons;
        this.stored = stored;
        this.commands = commands;
    }

    /// Whether the lesson has a stored recording, so that it need not be played for its picture.
    public boolean isStored(Path file) {
        return stored.hasRunOf(file);
    }

    /// Loads the picture of a lesson asynchronously.
    ///
    /// @param isWanted whether the picture is still needed; checked before the lesson is played
    /// @param then receives the picture, if the lesson has one
    public void read(Path file, BooleanSupplier isWanted, Consumer<CardPicture> then) {
        LessonLibrary library = lessons.library();
        Futures.onSuccess(
                commands.ask(() -> read(library, file)),
                read -> {
                    if (isStored(file)) {
                        stored.read(
                                StageRecordings.runOf(file),
                                stage -> then.accept(of(read.lesson, stage)));
                    } else {
                        waiting.add(new Request(read, isWanted, then));
                        next();
                    }
                });
    }

    private static Read read(LessonLibrary library, Path file) {
        Lesson lesson = library.read(file);
        return new Read(lesson, LessonWriter.write(lesson));
    }

    /// @param stage the state that [CardRecorder] has recorded for the lesson
    public static CardPicture of(Lesson lesson, RecordedStage stage) {
        Lesson shown = CardRecorder.played(lesson);
        StepNeeds needs =
                StepNeeds.of(
                        shown,
                        shown.chapters().size() - 1,
                        shown.chapters().getLast().steps().size() - 1);
        return new CardPicture(
                stage.snapshot(), stage.contents(), needs, lesson.wording().card().words());
    }

    private void next() {
        while (player == null && !isClosed && !waiting.isEmpty()) {
            Request request = waiting.remove();
            if (played.containsKey(request.read.text)) {
                played.get(request.read.text)
                        .ifPresent(stage -> request.then.accept(of(request.read.lesson, stage)));
            } else if (request.isWanted.getAsBoolean()) {
                player =
                        Thread.ofPlatform()
                                .name("card-picture")
                                .daemon()
                                .start(() -> play(request));
            }
        }
    }

    private void play(Request request) {
        Optional<RecordedStage> stage = record(request.read.lesson);
        Platform.runLater(() -> {
            played.put(request.read.text, stage);
            player = null;
            waiting.add(request);
            next();
        });
    }

    private static Optional<RecordedStage> record(Lesson lesson) {
        try (Recording run = CardRecorder.record(lesson).orElse(null)) {
            return Optional.ofNullable(run).map(StageRecordings::endOf);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // The student sees the reason when the lesson starts.
            LOG.debug("The card of {} gets no picture", lesson.id(), e);
        }
        return Optional.empty();
    }

    /// Interrupts the lesson that is being played, and waits a limited time for its thread to end.
    @Override
    public void close() {
        isClosed = true;
        if (player != null) {
            player.interrupt();
            try {
                player.join(END_TIMEOUT);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
