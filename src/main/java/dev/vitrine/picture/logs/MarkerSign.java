package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.TransactionPart;

/// Draws the marker of a transaction in a log: "commit" or "abort". A narrow cell gets a disc or a
/// slashed ring. It gets no tick, because a tick means that a group has read the record.
final class MarkerSign {
    private static final double RADIUS = 4;
    private static final double SIGN = 12;

    private MarkerSign() {}

    /// @param cell the bounds of the marker's cell
    static void draw(DrawingBuilder drawing, Box cell, TransactionPart marker, Paint on) {
        boolean committed = marker == TransactionPart.COMMIT_MARKER;
        Colour colour = committed ? Colour.GOOD : Colour.MUTED;
        Paint fill = Paint.mix(colour, 0.15, on);
        drawing.add(new Shape.Plate(cell, RADIUS, fill, Paint.of(colour), 1, Shape.Dash.SOLID));
        String commit = say("commit");
        String abort = say("abort");
        boolean isWide = drawing.width(commit, TextStyle.STRONG) + 2 <= cell.width();
        TextStyle style = isWide ? TextStyle.STRONG : TextStyle.SMALL_STRONG;
        double widest = Math.max(drawing.width(commit, style), drawing.width(abort, style));
        if (widest + 2 <= cell.width() && style.height() <= cell.height()) {
            Paint letters = Paint.of(Colour.TEXT);
            String word = committed ? commit : abort;
            drawing.labelCentred(cell.centreX(), cell.centreY(), word, style, letters, fill);
            return;
        }
        double size = Math.min(SIGN, Math.min(cell.width(), cell.height()) - 4);
        if (size < 4) {
            return;
        }
        double x = cell.centreX();
        double y = cell.centreY();
        double half = size / 2;
        Paint paint = Paint.of(colour);
        Box ring = new Box(x - half, y - half, size, size);
        drawing.add(
                new Shape.Plate(
                        ring, half, committed ? paint : null, paint, 1.5, Shape.Dash.SOLID));
        if (!committed) {
            double slash = half * Math.sqrt(0.5);
            drawing.add(new Shape.Line(x - slash, y + slash, x + slash, y - slash, 1.5, paint));
        }
    }
}
