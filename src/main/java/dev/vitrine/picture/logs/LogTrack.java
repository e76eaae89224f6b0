package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;

/// The area of a drawing in which one log is drawn.
///
/// @param box the bounds of the cells and of the labels before and after them
/// @param on the background
/// @param signs collects a description of the drawn cells and marks, for the tooltip
public record LogTrack(
        DrawingBuilder drawing,
        Palette palette,
        Box box,
        OffsetWindow window,
        Paint on,
        ReplicaWords signs) {
    /// Cells up to this height have labels directly above them.
    private static final double CLOSE_WORDS_HEIGHT = 40;

    /// The box of a column's cell.
    public Box cell(long column) {
        return new Box(window.x(column), box.y(), window.cellWidth(), box.height());
    }

    /// How far the line of a mark extends above and below the cells.
    double reach() {
        return window.detail() == Detail.NAMED && box.height() > CLOSE_WORDS_HEIGHT ? 4 : 1.5;
    }
}
