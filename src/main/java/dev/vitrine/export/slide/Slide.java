package dev.vitrine.export.slide;

import static dev.vitrine.export.slide.StepPicture.HEIGHT;
import static dev.vitrine.export.slide.StepPicture.WIDTH;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.SvgPainter;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.support.failure.UserFacingException;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Exports the stage of one step as a picture, or some steps as an animation, in the light theme.
/// Not for the JavaFX thread.
///
/// @param lesson the whole lesson, of which the first steps were played
/// @param first the index of an animation's first step, from 0 through all chapters
/// @param index of the last step, which a picture shows
public record Slide(PlayedSteps played, Lesson lesson, int first, int index) {
    private static final double PNG_SCALE = 2;

    /// Plays a lesson up to a step, and writes the slide.
    ///
    /// @throws UserFacingException if the lesson fails before, or the file cannot be written
    public static void playAndWrite(
            Lesson lesson, int first, int index, SlideFormat format, Path to)
            throws InterruptedException {
        try (PlayedSteps played = new PlayedSteps(lesson.upTo(index + 1))) {
            LessonOutcome outcome = played.play(() -> {});
            if (!outcome.passed()) {
                throw new UserFacingException(
                        outcome.broken().isEmpty()
                                ? say(
                                        "This fact does not hold: %s",
                                        outcome.wrong().getFirst().fact().text())
                                : say("The run stopped early: %s.", outcome.broken()));
            }
            new Slide(played, lesson, first, index).write(format, to);
        }
    }

    /// @throws UserFacingException if the file cannot be written
    public void write(SlideFormat format, Path to) {
        Drawing result =
                HeadlessDrawing.of(() ->
                        picture()
                                .draw(
                                        new DrawingInput(
                                                Snapshot.EMPTY,
                                                0,
                                                WIDTH,
                                                HEIGHT,
                                                0,
                                                null,
                                                Theme.LIGHT.palette()),
                                        new FontMeasure()));
        try {
            Files.createDirectories(to.toAbsolutePath().resolveSibling(""));
            WholeFile.write(
                    to,
                    out -> {
                        switch (format) {
                            case SVG ->
                                    out.write(
                                            SvgPainter.of(
                                                            result,
                                                            Theme.LIGHT.palette(),
                                                            Colour.STAGE,
                                                            lesson.title())
                                                    .getBytes(StandardCharsets.UTF_8));
                            case PNG -> Picture.write(still(result.height(), PNG_SCALE), out);
                            case GIF ->
                                    new LessonGif(played, lesson, result.height())
                                            .write(first, index, out);
                        }
                    });
        } catch (IOException e) {
            throw new UserFacingException(
                    say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)), e);
        }
    }

    private StepPicture picture() {
        StepPicture picture = new StepPicture(played, index, true);
        picture.applyTexts(lesson, List.of());
        return picture;
    }

    private BufferedImage still(double height, double scale) {
        return HeadlessDrawing.of(() ->
                Picture.pixels(
                        Picture.of(
                                picture(),
                                Snapshot.EMPTY,
                                0,
                                null,
                                Theme.LIGHT,
                                WIDTH,
                                height,
                                scale)));
    }
}
