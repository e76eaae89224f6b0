package dev.vitrine.ui.stage;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds places for pills on top of a finished drawing: at the top or the bottom of a box, where
/// they hide the least, or in a free corner.
final class PillPlaces {
    private static final double HEIGHT = DrawingBuilder.PILL_HEIGHT;

    /// How far a pill may be from its box.
    private static final double REACH = 72;

    private static final double STEP = 3;

    /// A higher or wider plate is a background: a card, a row or a frame.
    private static final double PLATE_MAX = 64;

    private static final double PLATE_WIDTH_MAX = 260;

    /// From this width of a box on, the pill may lie in it.
    private static final double INSIDE_FROM = 130;

    /// How many hidden square pixels are as bad as one pixel of distance.
    private static final double DISTANCE_COST = 1.5;

    private static final double EDGE = 6;

    /// From this distance on, a pill does not seem to belong to a box.
    private static final double APART = 30;

    private final Box area;
    private final List<Box> taken = new ArrayList<>();

    PillPlaces(Drawing stage) {
        area = new Box(0, 0, stage.width(), stage.height());
        stage.shapes().forEach(this::take);
    }

    private void take(Shape shape) {
        switch (shape) {
            case Shape.Translucent group -> group.shapes().forEach(this::take);
            case Shape.Label label -> taken.add(label.box().inset(-1));
            case Shape.Icon icon -> taken.add(icon.bounds());
            case Shape.Plate plate
                    when plate.box().height() <= PLATE_MAX
                            && plate.box().width() <= PLATE_WIDTH_MAX ->
                    taken.add(plate.box());
            default -> {}
        }
    }

    /// The best place. Later pills avoid it.
    ///
    /// @param isRow whether the box has cells, so that the pill must stay outside
    Box beside(Box box, double width, boolean isRow) {
        Box around =
                new Box(
                        box.x() - width,
                        box.y() - REACH - HEIGHT,
                        box.width() + 2 * width,
                        box.height() + 2 * (REACH + HEIGHT));
        List<Box> near = taken.stream().filter(around::overlaps).toList();
        double shift = Math.max(0, Math.abs(width - box.width()) / 2 - EDGE);
        boolean isCard = box.width() >= INSIDE_FROM && !isRow;
        double first = isCard ? -HEIGHT - 2 * EDGE : STEP;
        Box best = new Box(box.centreX() - width / 2, box.y() - HEIGHT / 2, width, HEIGHT);
        double least = Double.MAX_VALUE;
        for (double gap = first; gap <= REACH; gap += STEP) {
            for (double y : new double[] {box.y() - gap - HEIGHT, box.bottom() + gap}) {
                for (double dx : new double[] {0, -shift, shift}) {
                    Box place = new Box(box.centreX() + dx - width / 2, y, width, HEIGHT);
                    double cost =
                            hidden(place, near) + DISTANCE_COST * (gap + (dx == 0 ? 0 : EDGE));
                    if (area.contains(place) && cost < least) {
                        best = place;
                        least = cost;
                    }
                }
            }
        }
        taken.add(best.inset(-STEP));
        return best;
    }

    /// A corner of the drawing that hides nothing and is near none of the boxes; empty if there is
    /// no such corner.
    Optional<Box> awayFrom(List<Box> boxes, double width) {
        for (double y : new double[] {EDGE, area.bottom() - EDGE - HEIGHT}) {
            for (double x : new double[] {EDGE, area.right() - EDGE - width}) {
                Box place = new Box(x, y, width, HEIGHT);
                if (taken.stream().noneMatch(place::overlaps)
                        && boxes.stream().noneMatch(place.inset(-APART)::overlaps)) {
                    return Optional.of(place);
                }
            }
        }
        return Optional.empty();
    }

    private static double hidden(Box place, List<Box> others) {
        double sum = 0;
        for (Box other : others) {
            if (other.overlaps(place)) {
                sum +=
                        (Math.min(place.right(), other.right()) - Math.max(place.x(), other.x()))
                                * (Math.min(place.bottom(), other.bottom())
                                        - Math.max(place.y(), other.y()));
            }
        }
        return sum;
    }
}
