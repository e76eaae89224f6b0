package dev.vitrine.ui.export;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.export.film.DatedStage;
import dev.vitrine.export.film.FilmKind;
import dev.vitrine.export.film.FilmPlan;
import dev.vitrine.export.film.Filming;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.export.web.PageFile;
import dev.vitrine.export.web.RunPage;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.support.failure.Futures;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.FilmBar;
import dev.vitrine.ui.panel.TimeBar;
import dev.vitrine.ui.run.TimeTravel;

import javafx.application.Platform;
import javafx.stage.FileChooser.ExtensionFilter;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.IntPredicate;

/// Exports a span of the run as pictures with the stage's current look, or as a web page. One
/// export runs at a time. All methods are for the JavaFX thread.
public final class Films {
    private final FilmBar bar;
    private final TimeTravel travel;
    private final FilePrompt files;
    private final Commands commands;
    private final Notifications notifications;
    private final WindowModel model;
    private final StageLayout stage;
    private Theme theme = Theme.DARK;
    private @Nullable Filming filming;

    /// Whether the export of a web page should continue. False cancels it.
    private volatile boolean isSharing;

    /// @param model has the selection
    /// @param stage has the zoom level
    public Films(
            TimeBar time,
            TimeTravel travel,
            FilePrompt files,
            Commands commands,
            Notifications notifications,
            WindowModel model,
            StageLayout stage) {
        this.travel = travel;
        this.files = files;
        this.commands = commands;
        this.notifications = notifications;
        this.model = model;
        this.stage = stage;
        bar = new FilmBar(time, this::film, this::share, this::stop);
    }

    public FilmBar bar() {
        return bar;
    }

    public void setTheme(Theme theme) {
        this.theme = theme;
    }

    private void film(FilmPlan plan) {
        if (plan.rejection().isPresent()) {
            notifications.error(plan.rejection().get());
            return;
        }
        FilmKind kind = plan.kind();
        Path to =
                files.toWrite(
                        kind.output(),
                        new ExtensionFilter(kind.text(), "*" + kind.ending()),
                        "run" + kind.ending());
        if (to == null) {
            return;
        }
        Recording run = travel.recording();
        DatedStage dated = new DatedStage(run.firstMs(), stage.chosen()).withRecords();
        Filming next =
                new Filming(
                        run,
                        plan,
                        dated.painter(plan, model.selectionProperty().get(), theme),
                        Platform::runLater,
                        bar::show);
        filming = next;
        bar.show(0, plan.pictures());
        Futures.whenDone(
                commands.ask(() -> make(next, to)),
                (made, failure) -> {
                    filming = null;
                    bar.showForm();
                    if (failure != null) {
                        notifications.error(String.valueOf(failure.getMessage()));
                    } else {
                        notifications.info(saved(made, next.pictures(), to));
                    }
                });
    }

    private void share(RunPart part) {
        if (part.isTooLong()) {
            notifications.error(RunPart.tooLongMessage());
            return;
        }
        Path to =
                files.toWrite(
                        OutputKind.PAGE,
                        new ExtensionFilter(english("Web page"), "*.html"),
                        "run.html");
        if (to == null) {
            return;
        }
        Recording run = travel.recording();
        isSharing = true;
        bar.show(0, part.frames());
        Futures.whenDone(
                commands.ask(() -> writePage(run, part, to)),
                (result, failure) -> {
                    bar.showForm();
                    if (failure != null) {
                        notifications.error(String.valueOf(failure.getMessage()));
                    } else {
                        notifications.report(String.valueOf(result));
                    }
                });
    }

    /// Builds and writes the web page. Do not call it on the JavaFX thread.
    ///
    /// @return the message for the user
    private String writePage(Recording run, RunPart part, Path to) {
        IntPredicate goesOn =
                made -> {
                    Platform.runLater(() -> {
                        bar.show(made, part.frames());
                        if (travel.recording() != run) {
                            // The window has left the run, and may close its recording.
                            stop();
                        }
                    });
                    return isSharing;
                };
        Optional<String> page =
                RunPage.of(run, PageFile.titleOf(to), part, ZoneId.systemDefault(), goesOn);
        if (page.isEmpty()) {
            return say("Stopped. No page was saved.");
        }
        try {
            PageFile.write(page.get(), to);
            return say("Saved: %s", to);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)), e);
        }
    }

    private static String saved(int made, long planned, Path to) {
        return made == planned
                ? say("Saved: %s", to)
                : say("Stopped. Pictures saved: %s of %s.", made, planned);
    }

    private static int make(Filming filming, Path to) {
        try {
            return filming.writeTo(to);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write the pictures to " + to + ": " + reason(e), e);
        }
    }

    private static String reason(IOException failure) {
        return failure instanceof FileAlreadyExistsException e
                ? say("%s already exists", e.getFile())
                : FileErrors.whyNotWritten(failure);
    }

    /// Call it when the window closes. Stops the export, and waits until the finished pictures are
    /// written.
    public void close() {
        isSharing = false;
        if (filming != null) {
            filming.close();
        }
    }

    /// Stops the export. The pictures made so far are kept.
    void stop() {
        isSharing = false;
        if (filming != null) {
            filming.stop();
        }
    }
}
