package dev.vitrine.picture.frames;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Callout;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Placer;

/// The layers of the stage's static drawing, and the placer that avoids the shapes in all of them.
///
/// @param below the wires, which lie below the moving records
/// @param above the cards and their labels
/// @param top the signs on the lines; this layer is never dimmed
record Layers(DrawingBuilder below, DrawingBuilder above, DrawingBuilder top, Placer placer) {
    static Layers of(TextMeasure measure, StageScene scene) {
        DrawingBuilder below = new DrawingBuilder(measure);
        DrawingBuilder above = new DrawingBuilder(measure, scene.snapshot());
        DrawingBuilder top = new DrawingBuilder(measure);
        return new Layers(
                below,
                above,
                top,
                new Placer(
                        above, new TakenPlaces(below, above, top), note -> isShown(note, scene)));
    }

    /// A referenced note is always shown. Any other note is shown only if the terms of its sign are
    /// explained and the episode does not hide it.
    private static boolean isShown(Note note, StageScene scene) {
        Sign sign = note.meaning().sign();
        return note.isReferenced()
                || ((sign == null || scene.allows(sign)) && !scene.episode().hides(note.meaning()));
    }

    /// Places the notes, then the lesson's pins, and then the marks of its question.
    StageDrawing finish(
            Arrangement arrangement, double width, double height, RecordContents contents) {

        StageScene scene = arrangement.scene();
        Box area = new Box(0, 0, width, height);
        placer.draw(area);
        Drawing cards = above.drawing(width, height);
        Callout callout = new Callout(top, placer.taken(), area);
        Pins.draw(callout, cards, scene);
        AnswerMarks.draw(callout, below, cards, scene.answers());
        return new StageDrawing(
                below.drawing(width, height),
                cards,
                top.drawing(width, height),
                placer.taken(),
                arrangement,
                contents);
    }
}
