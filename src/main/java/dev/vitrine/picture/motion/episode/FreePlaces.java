package dev.vitrine.picture.motion.episode;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/// Finds the place for a label of a phase: near the place that it asks for, where it covers no
/// text, no sign, no button and no earlier label. Lines and wires may pass below a label.
final class FreePlaces {
    /// The distance between two places that are tried, in pixels.
    private static final double STEP = 8;

    /// A label moves at most this many steps. Farther away, it seems to name another line.
    private static final int STEPS_MAX = 12;

    /// A higher sign is a frame or a line, which a label may cross.
    private static final double SIGN_HEIGHT_MAX = 32;

    /// All moves, the shortest first.
    private static final List<Point> MOVES =
            IntStream.rangeClosed(-STEPS_MAX, STEPS_MAX)
                    .boxed()
                    .flatMap(y ->
                            IntStream.rangeClosed(-STEPS_MAX, STEPS_MAX)
                                    .mapToObj(x -> new Point(x * STEP, y * STEP)))
                    .sorted(Comparator.comparingDouble(move -> Math.hypot(move.x(), move.y())))
                    .toList();

    private final Box stage;
    private final TakenPlaces taken;
    private final List<Box> kept = new ArrayList<>();

    /// @param taken what the stage shows without the phase
    FreePlaces(Box stage, TakenPlaces taken, List<DrawnElement> elements) {
        this.stage = stage;
        this.taken = taken;
        elements.stream()
                .filter(each ->
                        each.role() == DrawnElement.Role.BUTTON
                                || (each.role() == DrawnElement.Role.READING
                                        && each.bounds().height() <= SIGN_HEIGHT_MAX))
                .forEach(each -> keep(each.bounds()));
    }

    Box stage() {
        return stage;
    }

    /// No later label covers this box.
    void keep(Box box) {
        kept.add(box);
    }

    /// Takes the nearest free place. If none is free, takes the one that covers least.
    Box near(Box wanted) {
        return near(wanted, stage);
    }

    /// @param within the label does not move out of these bounds
    Box near(Box wanted, Box within) {
        Box reach = wanted.inset(-STEP * STEPS_MAX);
        List<Box> obstacles = new ArrayList<>(taken.signsIn(reach));
        kept.stream().filter(reach::overlaps).forEach(obstacles::add);
        Box best = wanted;
        double least = covered(wanted, obstacles);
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
            if (within.contains(box) && covered(box, obstacles) < least) {
                best = box;
                least = covered(box, obstacles);
            }
        }
        keep(best);
        return best;
    }

    private static double covered(Box box, List<Box> obstacles) {
        return obstacles.stream()
                .filter(box::overlaps)
                .mapToDouble(each -> each.intersection(box).area())
                .sum();
    }
}
