package dev.vitrine.export.slide;

import dev.vitrine.export.film.Caption;
import dev.vitrine.export.film.CaptionedStage;
import dev.vitrine.export.film.GifFilm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.OffscreenRenderer;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.EpisodePaces;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.run.RunSpan;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;

/// Films steps of a lesson. Each has the picture before it with the author's text, its movement
/// with the sentences of the phases, and its result with the explanation. Not for the JavaFX
/// thread.
final class LessonGif {
    private static final int FRAME_MS = 80;

    /// The time in which a text is read: a fixed part, and a part for each letter.
    private static final int READ_MS = 1_200;

    private static final int LETTER_MS = 40;
    private static final int READ_MS_MAX = 12_000;

    /// The least time for which a step rests on its result.
    private static final int RESULT_MS_MIN = 2_500;

    /// Takes the pictures of a film in their order.
    interface Output {
        void add(BufferedImage picture, Caption caption, int stayMs) throws IOException;
    }

    private final PlayedSteps played;
    private final Lesson lesson;
    private final double stageHeight;
    private final EpisodePaces paces = new EpisodePaces();

    LessonGif(PlayedSteps played, Lesson lesson, double stageHeight) {
        this.played = played;
        this.lesson = lesson;
        this.stageHeight = stageHeight;
    }

    /// @param first the index of the first step, from 0 through all chapters, like `last`
    void write(int first, int last, OutputStream out) throws IOException {
        try (GifFilm film = new GifFilm(out)) {
            film(first, last, (picture, _, stayMs) -> film.add(picture, stayMs));
        }
    }

    void film(int first, int last, Output output) throws IOException {
        for (int index = 0; index < first; index++) {
            // The episodes of the earlier steps decide which later ones are slow.
            frames(index).forEachRemaining(_ -> {});
        }
        for (int index = first; index <= last; index++) {
            film(index, output);
        }
    }

    /// No frames for a step that neither acts nor waits.
    private Iterator<Frame> frames(int index) {
        Step step = lesson.allSteps().get(index);
        if (step.actions().isEmpty() && step.waits().isEmpty()) {
            return Collections.emptyIterator();
        }
        PlayedSteps.Result result = played.results().get(index);
        return played.clip(new RunSpan(result.before().mark(), result.after().mark()))
                .frames(Direction.ofStep(lesson, index), paces, FRAME_MS)
                .iterator();
    }

    private void film(int index, Output output) throws IOException {
        Step step = lesson.allSteps().get(index);
        PlayedSteps.Result result = played.results().get(index);
        Question question = step.question();
        Caption before =
                Caption.of(
                        result.before().filled(step.narration()),
                        question == null ? "" : result.before().filled(question.text()));
        Caption after =
                step.explanation().isEmpty()
                        ? Caption.of(before.text(), "")
                        : Caption.of(result.after().filled(step.explanation()), "");
        Iterator<Frame> frames = frames(index);
        if (frames.hasNext() || !before.equals(after)) {
            Painter painter = HeadlessDrawing.of(() -> new Painter(index, false));
            output.add(HeadlessDrawing.of(() -> painter.paint(before, 0)), before, readMs(before));
            Caption said = before;
            while (frames.hasNext()) {
                Frame frame = frames.next();
                Caption caption = said.then(frame);
                said = caption;
                output.add(
                        HeadlessDrawing.of(() -> painter.paint(frame, caption)), caption, FRAME_MS);
            }
        }
        output.add(
                HeadlessDrawing.of(() -> new Painter(index, true).paint(after, 0)),
                after,
                Math.max(RESULT_MS_MIN, readMs(after)));
    }

    private static int readMs(Caption caption) {
        int letters = caption.text().length() + caption.more().length();
        return Math.min(READ_MS_MAX, READ_MS + letters * LETTER_MS);
    }

    /// Paints a step before it acts and while it acts, or its result. On the JavaFX thread.
    private final class Painter {
        private final StepPicture picture;
        private final CaptionedStage stage;
        private final OffscreenRenderer renderer;

        Painter(int index, boolean isResult) {
            picture = new StepPicture(played, index, isResult);
            picture.applyTexts(lesson, List.of());
            stage = new CaptionedStage(picture);
            double height = stageHeight + CaptionedStage.CAPTION_HEIGHT;
            renderer =
                    new OffscreenRenderer(stage, null, Theme.LIGHT, StepPicture.WIDTH, height, 1);
        }

        BufferedImage paint(Frame frame, Caption caption) {
            picture.show(frame);
            return paint(caption, frame.frameMs());
        }

        BufferedImage paint(Caption caption, long frameMs) {
            stage.say(caption, "");
            return Picture.pixels(renderer.frame(Snapshot.EMPTY, 0, frameMs));
        }
    }
}
