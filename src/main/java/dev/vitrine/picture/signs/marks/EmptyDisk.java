package dev.vitrine.picture.signs.marks;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

/// Draws a labelled, empty box instead of a log whose disk was wiped.
public final class EmptyDisk {
    private static final double RADIUS = 7;
    private static final double EDGE = 1.5;
    private static final double PADDING = 12;

    private EmptyDisk() {}

    /// @param row where the cells would be
    public static void draw(DrawingBuilder drawing, Replication replication, int node, Box row) {
        String whole = say("empty disk: its records are gone");
        double room = row.width() - 2 * PADDING;
        TextStyle style = TextStyle.TITLE;
        String text =
                drawing.width(whole, style) <= room
                        ? whole
                        : drawing.fit(say("empty disk"), room, style);
        Paint fill = Paint.of(Colour.CARD);
        drawing.add(
                new Shape.Plate(
                        row, RADIUS, fill, Paint.of(Colour.DANGER), EDGE, Shape.Dash.DOTTED));
        drawing.label(row.x() + PADDING, row.centreY(), text, style, Colour.DANGER_TEXT, fill);
        drawing.sign(
                "empty-disk-" + replication.partition().id() + "@" + node,
                text,
                row,
                SignMeaning.of(Sign.EMPTY_DISK, Colour.DANGER_TEXT, replication.replica(node)));
    }
}
