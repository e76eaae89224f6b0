package dev.vitrine.ui.log;

import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

/// Draws the places after the end of a log, where its next records go.
public record EmptyPlaces(LogRow row, LogTrack track) {
    private static final double STRENGTH = 0.7;

    /// @param to one past the last place
    public void draw(long to) {
        Tint edge = Tint.mix(Ink.FAINT, STRENGTH, track.on());
        for (long at = Math.max(track.window().from(), row.end()); at < to; at++) {
            track.drawing()
                    .add(
                            new Shape.Plate(
                                    track.cell(at),
                                    NamedCells.RADIUS,
                                    null,
                                    edge,
                                    1,
                                    Shape.Dash.DOTTED));
        }
    }
}
