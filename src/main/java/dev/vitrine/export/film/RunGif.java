package dev.vitrine.export.film;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingWithoutContents;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.support.failure.UserFacingException;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;

/// Writes a part of a recorded run as a GIF in the light theme, without a window.
public final class RunGif {
    private static final int PICTURES_PER_SECOND = 10;
    private static final int WIDTH = 1_280;
    private static final int HEIGHT = 720;

    private RunGif() {}

    /// Not for the JavaFX thread.
    ///
    /// @throws UserFacingException if the file cannot be written
    public static void write(Recording recording, RunPart part, Path to) {
        FilmPlan plan =
                new FilmPlan(
                        part.fromMs(),
                        part.toMs(),
                        PICTURES_PER_SECOND,
                        FilmKind.GIF,
                        WIDTH,
                        HEIGHT);
        Function<Frame, BufferedImage> painter =
                HeadlessDrawing.of(() -> {
                    DatedStage stage = new DatedStage(recording.firstMs(), null);
                    return (part.hasContents() ? stage.withRecords() : stage)
                            .painter(plan, null, Theme.LIGHT);
                });
        try (Recording bare =
                part.hasContents() ? null : RecordingWithoutContents.of(recording, part.toMs())) {
            Filming filming =
                    new Filming(
                            bare == null ? recording : bare,
                            plan,
                            painter,
                            HeadlessDrawing::run,
                            (_, _) -> {});
            Files.createDirectories(to.toAbsolutePath().resolveSibling(""));
            WholeFile.write(
                    to,
                    out -> {
                        try (GifFilm film = new GifFilm(out)) {
                            var _ = filming.write(film);
                        }
                    });
        } catch (IOException e) {
            throw new UserFacingException(
                    say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)), e);
        }
    }
}
