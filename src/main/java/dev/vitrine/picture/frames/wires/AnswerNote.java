package dev.vitrine.picture.frames.wires;

import dev.vitrine.picture.frames.parts.WrappedPill;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Note;

/// Draws a producer's `UsualAnswer` as a label beside its card, above or below its wire.
final class AnswerNote {
    private static final double SPACING = 2;

    /// The gap between the wire and the label.
    private static final double CLEAR = 6;

    private AnswerNote() {}

    static void draw(
            DrawingBuilder drawing, Note note, Shape.Wire wire, double gap, TakenPlaces taken) {
        for (String text : note.forms()) {
            WrappedPill pill = WrappedPill.of(drawing, text, gap - 2 * SPACING);
            int away = wire.y2() - wire.y1() > CLEAR ? -1 : 1;
            for (double distance = CLEAR; pill.isShown() && distance < gap / 2; distance += CLEAR) {
                for (int side : new int[] {away, -away}) {
                    Box box =
                            pill.at(
                                    wire.x1() + SPACING,
                                    wire.y1() + side * distance - (side < 0 ? pill.height() : 0));
                    if (box.y() >= 0 && taken.isFree(box)) {
                        try (var _ = drawing.as(ShapeKey.of(note.id()))) {
                            pill.draw(
                                    drawing,
                                    box,
                                    note.meaning().colour(),
                                    note.look() == Note.Look.FILLED_PILL);
                        }
                        drawing.add(note.element(note.forms().getFirst(), box));
                        return;
                    }
                }
            }
        }
    }
}
