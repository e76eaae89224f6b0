package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

/// Draws dotted, empty cells after the end of a log, where its next records go.
public record EmptyPlaces(LogRow row, LogTrack track) {
    private static final double EDGE = 1.5;

    /// @param to one past the offset of the last empty cell
    public void draw(long to) {
        Paint edge = Paint.of(Colour.FAINT);
        for (long at = Math.max(track.window().from(), row.end()); at < to; at++) {
            track.drawing()
                    .add(
                            new Shape.Plate(
                                    track.cell(at),
                                    NamedCells.RADIUS,
                                    null,
                                    edge,
                                    EDGE,
                                    Shape.Dash.DOTTED));
        }
    }
}
