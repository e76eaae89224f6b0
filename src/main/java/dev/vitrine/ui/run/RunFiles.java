package dev.vitrine.ui.run;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;

import javafx.application.Platform;
import javafx.stage.FileChooser.ExtensionFilter;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/// Saves and opens runs, and exports their events as JSON lines. All methods are for the JavaFX
/// thread.
public final class RunFiles {
    private static final ExtensionFilter RUNS =
            new ExtensionFilter(english("Vitrine run"), "*" + RecordingFile.SUFFIX);
    private static final ExtensionFilter LINES =
            new ExtensionFilter(english("Events as JSON lines"), "*.jsonl");

    private final TimeTravel travel;
    private final FilePrompt files;
    private final Commands commands;
    private final Notifications notifications;
    private final Consumer<Recording> opened;

    /// @param opened receives a run that was opened
    public RunFiles(
            TimeTravel travel,
            FilePrompt files,
            Commands commands,
            Notifications notifications,
            Consumer<Recording> opened) {
        this.travel = travel;
        this.files = files;
        this.commands = commands;
        this.notifications = notifications;
        this.opened = opened;
    }

    public void save() {
        save(say("%s {event|events}", NumberFormats.grouped(travel.recording().size())));
    }

    /// @param title is shown when the file is opened
    public void save(String title) {
        Recording run = travel.recording();
        write(OutputKind.RECORDING, RUNS, to -> RecordingFile.save(run, title, to));
    }

    public void exportEvents() {
        Recording run = travel.recording();
        write(OutputKind.EVENTS, LINES, to -> RecordingFile.saveEvents(run, to));
    }

    private void write(OutputKind kind, ExtensionFilter filter, Consumer<Path> writing) {
        Path to =
                files.toWrite(kind, filter, "run" + filter.getExtensions().getFirst().substring(1));
        if (to != null) {
            notifications.progress(say("Saving %s …", to.getFileName()));
            commands.ask(
                    () -> {
                        writing.accept(to);
                        return to;
                    },
                    file -> {
                        notifications.progressEnded();
                        notifications.info(say("Saved: %s", file));
                    },
                    notifications::failed);
        }
    }

    /// @param otherwise runs when the file can't be opened; the error is shown
    public void open(Path from, Runnable otherwise) {
        String opening = say("Opening %s", from.getFileName());
        notifications.progress(opening + " …");
        CompletableFuture<Recording> read =
                commands.ask(() ->
                        RecordingFile.open(
                                from,
                                percent -> {
                                    String text = opening + ": " + percent + " %";
                                    Platform.runLater(() -> notifications.progress(text));
                                }));
        Futures.whenDone(
                read,
                (run, failure) -> {
                    notifications.progressEnded();
                    if (failure != null) {
                        notifications.error(String.valueOf(failure.getMessage()));
                        otherwise.run();
                    } else {
                        opened.accept(run);
                        if (run.remark().isEmpty()) {
                            notifications.info(say("Opened: %s", from));
                        } else {
                            notifications.report(run.remark());
                        }
                    }
                });
    }
}
