package dev.vitrine.ui.stage.row;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.stage.content.Replication;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

/// Draws an empty box with words in place of a log whose disk was wiped.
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
        Tint fill = Tint.of(Ink.CARD);
        drawing.add(
                new Shape.Plate(row, RADIUS, fill, Tint.of(Ink.DANGER), EDGE, Shape.Dash.DOTTED));
        drawing.label(row.x() + PADDING, row.centreY(), text, style, Ink.DANGER_TEXT, fill);
        drawing.sign(
                "empty-disk-" + replication.partition().id() + "@" + node,
                text,
                row,
                SignMeaning.of(Sign.EMPTY_DISK, Ink.DANGER_TEXT, replication.replica(node)));
    }
}
