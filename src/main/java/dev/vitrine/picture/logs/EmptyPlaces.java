package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.Tint;

/// Draws the places after the end of a log, where its next records go.
public record EmptyPlaces(LogRow row, LogTrack track) {
    private static final double EDGE = 1.5;

    /// @param to one past the last place
    public void draw(long to) {
        Tint edge = Tint.of(Ink.FAINT);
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
