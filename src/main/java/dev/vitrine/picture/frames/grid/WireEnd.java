package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.List;
import java.util.stream.Stream;

/// Routes a producer's wire from its lane down to the end of a log. The route passes between
/// labels. It never ends at an older record, because a producer only appends.
///
/// @param turn the point of the lane above the last record
/// @param cells the bounds of the log
record WireEnd(TakenPlaces taken, Point turn, Box cells) {
    private static final double STEP = 3;

    /// The route, which ends at the tip of the arrowhead. If labels cover the end of the log, it
    /// ends above them.
    List<Point> way() {
        for (double x = turn.x(); x <= cells.right() - WireLook.HEAD; x += STEP) {
            Box down =
                    new Box(
                            x - WireLook.HEAD,
                            turn.y() + STEP,
                            2 * WireLook.HEAD,
                            cells.y() - turn.y() - 2 * STEP);
            if (down.height() <= 0 || taken.hasOnlyLines(down)) {
                return Stream.of(turn, new Point(x, turn.y()), new Point(x, cells.y() - 1))
                        .distinct()
                        .toList();
            }
        }
        return List.of(turn, new Point(turn.x(), turn.y() + WireLook.HEAD + 1));
    }
}
