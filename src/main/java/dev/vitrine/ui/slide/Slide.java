package dev.vitrine.ui.slide;

import static dev.vitrine.support.text.Texts.say;
import static dev.vitrine.ui.slide.StepPicture.HEIGHT;
import static dev.vitrine.ui.slide.StepPicture.WIDTH;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.EpisodePaces;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.run.RunSpan;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.ui.draw.FontMeasure;
import dev.vitrine.ui.draw.HeadlessDrawing;
import dev.vitrine.ui.draw.OffscreenRenderer;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.draw.SvgPainter;
import dev.vitrine.ui.film.GifFilm;
import dev.vitrine.ui.theme.Theme;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;

/// Exports the stage of one step as a picture or an animation, in the light theme. Not for the
/// JavaFX thread.
///
/// @param lesson may have other texts than the lesson that was played
/// @param index of the step, from 0 through all chapters
public record Slide(PlayedSteps played, Lesson lesson, int index) {
    private static final double PNG_SCALE = 2;
    private static final int FRAME_MS = 50;

    /// A GIF shows the result for this number of frames before it begins again.
    private static final int RESULT_FRAMES = 50;

    /// Plays a lesson up to a step, and writes the slide of that step.
    ///
    /// @throws UserFacingException if the lesson fails before, or the file cannot be written
    public static void playAndWrite(Lesson lesson, int index, SlideFormat format, Path to)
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
            new Slide(played, lesson, index).write(format, to);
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
                            case GIF -> film(result.height(), out);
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

    private void film(double height, OutputStream out) throws IOException {
        PlayedSteps.Result step = played.results().get(index);
        RunSpan span = new RunSpan(step.before().mark(), step.after().mark());

        StepPicture picture = HeadlessDrawing.of(this::picture);
        OffscreenRenderer renderer =
                HeadlessDrawing.of(
                        () -> new OffscreenRenderer(picture, null, Theme.LIGHT, WIDTH, height, 1));
        Iterator<Frame> frames =
                played.clip(span)
                        .frames(Direction.ofStep(lesson, index), new EpisodePaces(), FRAME_MS)
                        .iterator();
        try (GifFilm film = new GifFilm(out, FRAME_MS)) {
            while (frames.hasNext()) {
                Frame frame = frames.next();
                film.add(
                        HeadlessDrawing.of(() -> {
                            picture.show(frame);
                            return Picture.pixels(renderer.frame(Snapshot.EMPTY, frame.frameMs()));
                        }));
            }
            BufferedImage result = still(height, 1);
            for (int i = 0; i < RESULT_FRAMES; i++) {
                film.add(result);
            }
        }
    }
}
