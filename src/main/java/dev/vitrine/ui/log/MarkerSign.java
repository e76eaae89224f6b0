package dev.vitrine.ui.log;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Draws the marker of a transaction in a log: a check for a committed one, a cross for an aborted
/// one.
final class MarkerSign {
    private static final double RADIUS = 4;
    private static final double SIGN = 12;

    private MarkerSign() {}

    /// @param cell of the record
    static void draw(DrawingBuilder drawing, Box cell, TransactionPart marker, Tint on) {
        boolean committed = marker == TransactionPart.COMMIT_MARKER;
        Ink ink = committed ? Ink.GOOD : Ink.DANGER;
        Tint fill = Tint.mix(ink, 0.15, on);
        drawing.add(new Shape.Plate(cell, RADIUS, fill, Tint.of(ink), 1, Shape.Dash.SOLID));
        double size = Math.min(SIGN, Math.min(cell.width(), cell.height()) - 4);
        if (size < 4) {
            return;
        }
        double x = cell.centreX();
        double y = cell.centreY();
        if (committed) {
            double half = size / 2;
            drawing.add(
                    new Shape.Path(
                            List.of(x - half, x - half / 4, x + half),
                            List.of(y, y + half * 0.7, y - half * 0.7),
                            2,
                            Tint.of(ink),
                            Shape.Dash.SOLID));
        } else {
            drawing.add(
                    new Shape.Icon(
                            Shape.Glyph.CROSS,
                            new Box(x - size / 2, y - size / 2, size, size),
                            Tint.of(ink)));
        }
    }
}
