package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.List;
import java.util.stream.Stream;

/// Routes a producer's wire from its lane to the end of a log. The route passes between labels, or
/// else behind them. It never ends at an older record, because a producer only appends.
///
/// @param turn the point of the lane at the last record
/// @param goal the bounds of the last record, or the frame of an empty log
/// @param end the right edge of the log
record WireEnd(TakenPlaces taken, Point turn, Box goal, double end) {
    private static final double STEP = 3;

    /// The wire may end this far into the free place after a small record, to pass a badge.
    private static final double REACH = 56;

    /// Keeps the wire apart from a pole or a frame at the last record.
    private static final double SPACING = 6;

    /// The route as one polyline, or as two if it must pass behind a label. It ends at the tip of
    /// the arrowhead.
    List<List<Point>> parts() {
        for (double x = turn.x();
                x <= Math.min(end, Math.max(goal.right(), goal.x() + REACH)) - STEP;
                x += STEP) {
            if (isOpen(x)) {
                return List.of(
                        Stream.of(turn, new Point(x, turn.y()), new Point(x, goal.y()))
                                .distinct()
                                .toList());
            }
        }
        // A route around the label would look like a frame.
        return routeBehindLabels(turn.y(), goal.y());
    }

    /// Whether the labels above the cells leave a gap at `x`.
    private boolean isOpen(double x) {
        return goal.y() - turn.y() <= 2 * SPACING
                || taken.hasOnlyLines(Box.around(x, turn.y() + SPACING, x, goal.y() - SPACING, 1));
    }

    private List<List<Point>> routeBehindLabels(double top, double bottom) {
        List<Box> texts = taken.textsIn(Box.around(turn.x(), top + 1, turn.x(), bottom - 1, 1));
        Box words = Box.union(texts);
        return texts.isEmpty()
                ? List.of(down(top, bottom))
                : List.of(
                        down(top, Math.max(top, words.y())),
                        down(Math.min(bottom, words.bottom()), bottom));
    }

    private List<Point> down(double top, double bottom) {
        return List.of(new Point(turn.x(), top), new Point(turn.x(), bottom));
    }
}
