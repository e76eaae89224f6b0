package dev.vitrine.ui.still;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.ui.course.CardPictures;
import dev.vitrine.ui.course.StageRecordings;

import java.nio.file.Path;
import java.util.Optional;

/// Draws the pictures of the course's cards for a web page.
public final class CardDrawings {
    /// The size of a picture. The page enlarges it by at least 12/11.
    private static final double WIDTH = 230;

    private static final double HEIGHT = 104;

    private CardDrawings() {}

    /// Draws the picture of a lesson's card. Vitrine's own lessons have a stored recording; any
    /// other lesson is played. Not for the JavaFX thread.
    ///
    /// @param shipped the folder of Vitrine's lessons
    /// @return empty if the lesson stops before its picture
    public static Optional<Drawing> of(Path file, Lesson lesson, Path shipped)
            throws InterruptedException {
        return StageRecordings.ofCard(file, lesson, shipped)
                .map(stage ->
                        HeadlessDrawing.of(() ->
                                CardPictures.of(lesson, stage)
                                        .draw(
                                                new DrawingInput(
                                                        stage.snapshot(),
                                                        stage.snapshot().atMs(),
                                                        WIDTH,
                                                        HEIGHT,
                                                        0,
                                                        null,
                                                        Theme.LIGHT.palette()),
                                                new FontMeasure())));
    }
}
