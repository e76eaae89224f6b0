package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Finds the place for a label that has a point and no lines to stand in. The label covers no text,
/// no sign and no reserved area there. Lines and wires may pass below it.
record NearestPlace(TakenPlaces taken) {
    /// The distance between two places that are tried, in pixels.
    private static final double STEP = 8;

    /// A label moves at most this many steps. Farther away, it seems to name another line.
    private static final int STEPS_MAX = 20;

    /// A covered text or reserved area is this much worse than a covered shape of the same size.
    private static final double TEXT_WEIGHT = 100;

    /// All moves, the shortest first.
    private static final List<Point> MOVES =
            IntStream.rangeClosed(-STEPS_MAX, STEPS_MAX)
                    .boxed()
                    .flatMap(y ->
                            IntStream.rangeClosed(-STEPS_MAX, STEPS_MAX)
                                    .mapToObj(x -> new Point(x * STEP, y * STEP)))
                    .sorted(Comparator.comparingDouble(move -> Math.hypot(move.x(), move.y())))
                    .toList();

    /// The nearest free place. If none is free, the one that covers least.
    ///
    /// @param within the label does not move out of these bounds
    Box of(Box wanted, Box within) {
        Box reach = wanted.inset(-STEP * STEPS_MAX);
        List<Box> shapes = taken.signsIn(reach);
        List<Box> texts = new ArrayList<>(taken.textsIn(reach));
        texts.addAll(taken.reservedIn(reach));
        Box best = wanted;
        double least = covered(wanted, shapes, texts, Double.MAX_VALUE);
        for (Point move : MOVES) {
            if (least == 0) {
                break;
            }
            Box box =
                    new Box(
                            wanted.x() + move.x(),
                            wanted.y() + move.y(),
                            wanted.width(),
                            wanted.height());
            double area = within.contains(box) ? covered(box, shapes, texts, least) : least;
            if (area < least) {
                best = box;
                least = area;
            }
        }
        return best;
    }

    /// @param limit the sum may stop here, because a better place is known
    private static double covered(Box box, List<Box> shapes, List<Box> texts, double limit) {
        double ofTexts =
                TEXT_WEIGHT * covered(box.inset(-TakenPlaces.APART), texts, limit / TEXT_WEIGHT);
        return ofTexts > limit ? ofTexts : ofTexts + covered(box, shapes, limit - ofTexts);
    }

    private static double covered(Box box, List<Box> obstacles, double limit) {
        double area = 0;
        for (int i = 0; i < obstacles.size() && area <= limit; i++) {
            Box each = obstacles.get(i);
            if (box.overlaps(each)) {
                area += each.intersection(box).area();
            }
        }
        return area;
    }
}
