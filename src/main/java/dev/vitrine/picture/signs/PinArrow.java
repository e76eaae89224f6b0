package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Draws a dashed, labelled arrow between two targets on the stage. It searches for a short curve
/// that has space for the label and avoids wires, texts and cells. The arrow passes behind texts
/// and cells that it must cross.
public final class PinArrow {
    private static final double PEN = 2.5;
    private static final double HEAD = 9;

    /// The gap between a target and the arrow, in pixels.
    private static final double SPACING = 8;

    /// The distance between the sampled points of a curve, in pixels.
    private static final double STEP = 5;

    private static final double LENGTH_MIN = 40;

    /// The minimum distance of the label from each end of the arrow.
    private static final double END_FREE = 20;

    /// The distances of the control points from the ends of a curve.
    private static final List<Double> BULGES = List.of(20.0, 45.0, 80.0, 130.0);

    /// Where an arrow may touch a side of its target, as shares of the side's length.
    private static final List<Double> ALONG_SIDE = List.of(0.5, 0.15, 0.85);

    /// The candidate positions of the label, as shares of the curve, the preferred first.
    private static final List<Double> ALONG_CURVE = List.of(0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8);

    /// The penalty for a label on an unrelated card, in pixels of curve length.
    private static final double OTHER_CARD_COST = 250;

    /// The kind of obstacle at a point of a curve.
    private enum Ground {
        FREE(0),
        WIRE(30),
        TAKEN(150);

        /// The penalty for each such point, in pixels of curve length.
        private final double cost;

        Ground(double cost) {
            this.cost = cost;
        }
    }

    /// A point at which the arrow may begin or end.
    ///
    /// @param dx with `dy`, the direction away from the target
    private record Port(double x, double y, int dx, int dy) {}

    private record Curve(Port from, Port to, double bulge) {
        Point at(double t) {
            return new Point(
                    bezier(from.x, from.dx, to.x, to.dx, t),
                    bezier(from.y, from.dy, to.y, to.dy, t));
        }

        private double bezier(double start, int out, double end, int in, double t) {
            double u = 1 - t;
            return u * u * u * start
                    + 3 * u * u * t * (start + out * bulge)
                    + 3 * u * t * t * (end + in * bulge)
                    + t * t * t * end;
        }

        /// An upper bound: the length of the polyline through the control points.
        double length() {
            return 2 * bulge
                    + Math.hypot(
                            to.x + to.dx * bulge - from.x - from.dx * bulge,
                            to.y + to.dy * bulge - from.y - from.dy * bulge);
        }

        /// Whether the curve is long enough, and has no loop or sharp turn.
        boolean isSmooth() {
            double x = to.x - from.x;
            double y = to.y - from.y;
            double distance = Math.hypot(x, y);
            return distance >= LENGTH_MIN
                    && distance >= bulge
                    && bulge >= distance / 8
                    && from.dx * x + from.dy * y > -distance / 2
                    && to.dx * x + to.dy * y < distance / 2;
        }

        int steps() {
            return (int) Math.ceil(length() / STEP);
        }
    }

    private final DrawingBuilder drawing;
    private final TakenPlaces taken;
    private final Box area;
    private final Box from;
    private final Box to;
    private final List<Box> others;

    /// A cache, because many curves pass the same points.
    private final Map<Point, Ground> grounds = new HashMap<>();

    /// @param others the cards that the label should avoid, because it would seem to describe them
    public PinArrow(Callout callout, Box from, Box to, List<Box> others) {
        this.others = others;
        this.drawing = callout.drawing();
        this.taken = callout.taken();
        this.area = callout.area();
        this.from = from;
        this.to = to;
    }

    /// @return the bounds of the label; empty if no curve fits, and nothing is drawn
    public Optional<Box> draw(String text, Colour colour) {
        double least = Double.MAX_VALUE;
        Curve best = null;
        Box words = null;
        for (Curve curve : curves()) {
            if (curve.length() >= least) {
                break;
            }
            double cost = cost(curve, least);
            Box place = cost < least ? place(curve, drawing.pillWidth(text)) : null;
            if (place != null && isOnOther(place)) {
                cost += OTHER_CARD_COST;
            }
            if (place != null && cost < least) {
                least = cost;
                best = curve;
                words = place;
            }
        }
        if (best == null || words == null) {
            return Optional.empty();
        }
        paint(best, words, Paint.of(colour));
        return Optional.of(drawing.pill(words.centreX(), words.centreY(), text, colour, true));
    }

    /// All smooth candidate curves, the shortest first.
    private List<Curve> curves() {
        List<Curve> all = new ArrayList<>();
        // The head cannot pass behind a text.
        List<Port> ends =
                ports(to).stream()
                        .filter(end ->
                                ground(new Point(end.x + end.dx * STEP, end.y + end.dy * STEP))
                                        != Ground.TAKEN)
                        .toList();
        for (Port start : ports(from)) {
            for (Port end : ends) {
                BULGES.stream()
                        .map(bulge -> new Curve(start, end, bulge))
                        .filter(Curve::isSmooth)
                        .forEach(all::add);
            }
        }
        all.sort(Comparator.comparingDouble(Curve::length));
        return all;
    }

    private List<Port> ports(Box thing) {
        List<Port> all = new ArrayList<>();
        for (double share : ALONG_SIDE) {
            double x = thing.x() + share * thing.width();
            double y = thing.y() + share * thing.height();
            all.add(new Port(x, thing.y() - SPACING, 0, -1));
            all.add(new Port(x, thing.bottom() + SPACING, 0, 1));
            if (share == ALONG_SIDE.getFirst() || thing.height() > LENGTH_MIN) {
                all.add(new Port(thing.x() - SPACING, y, -1, 0));
                all.add(new Port(thing.right() + SPACING, y, 1, 0));
            }
        }

        return all;
    }

    /// The curve's length plus penalties for obstacles. Infinite if the curve leaves the stage or
    /// crosses one of the two targets, or if the cost reaches the limit.
    private double cost(Curve curve, double limit) {
        double cost = curve.length();
        int steps = curve.steps();
        for (int i = 0; i <= steps; i++) {
            Point at = curve.at((double) i / steps);
            cost += ground(at).cost;
            if (cost >= limit
                    || !area.contains(at.x(), at.y())
                    || from.contains(at.x(), at.y())
                    || to.contains(at.x(), at.y())) {
                return Double.POSITIVE_INFINITY;
            }
        }
        return cost;
    }

    private Ground ground(Point point) {
        return grounds.computeIfAbsent(
                new Point(Math.rint(point.x() / PEN), Math.rint(point.y() / PEN)),
                near -> {
                    Box dot = new Box(near.x() * PEN, near.y() * PEN, 0, 0).inset(-PEN);
                    return taken.isFree(dot)
                            ? Ground.FREE
                            : taken.hasOnlyLines(dot) ? Ground.WIRE : Ground.TAKEN;
                });
    }

    /// Free bounds for the label on the curve, or else beside it; null if there are none.
    private @Nullable Box place(Curve curve, double width) {
        double height = DrawingBuilder.PILL_HEIGHT;
        Box onOther = null;
        for (Point shift :
                List.of(
                        new Point(0, 0),
                        new Point(0, -height / 2),
                        new Point(0, height / 2),
                        new Point(width / 2, 0),
                        new Point(-width / 2, 0))) {
            for (double share : ALONG_CURVE) {
                Point at = curve.at(share);
                Box box =
                        new Box(
                                Math.rint(at.x() + shift.x() - width / 2),
                                Math.rint(at.y() + shift.y() - height / 2),
                                width,
                                height);
                Box wider = box.inset(-END_FREE);
                if (area.contains(box)
                        && !wider.contains(curve.from.x, curve.from.y)
                        && !wider.contains(curve.to.x, curve.to.y)
                        && !box.overlaps(from)
                        && !box.overlaps(to)
                        && taken.isFree(box.inset(-1))) {
                    if (!isOnOther(box)) {
                        return box;
                    }
                    onOther = onOther == null ? box : onOther;
                }
            }
        }
        return onOther;
    }

    private boolean isOnOther(Box words) {
        return others.stream().anyMatch(words::overlaps);
    }

    /// Paints the arrow, with gaps for its label and for the shapes that it passes behind.
    private void paint(Curve curve, Box words, Paint paint) {
        List<List<Point>> parts = new ArrayList<>(List.of(new ArrayList<>()));
        int steps = curve.steps();
        for (int i = 0; i <= steps; i++) {
            Point at = curve.at((double) i / steps);
            if (words.inset(1).contains(at.x(), at.y()) || ground(at) == Ground.TAKEN) {
                parts.add(new ArrayList<>());
            } else {
                parts.getLast().add(at);
            }
        }
        parts.forEach(part -> path(part, paint, Shape.Dash.DASHED));
        Point tip = curve.at(1);
        Point before = curve.at(1 - 2.0 / steps);
        double back = Math.atan2(before.y() - tip.y(), before.x() - tip.x());
        path(
                List.of(barb(tip, back - Math.PI / 6), tip, barb(tip, back + Math.PI / 6)),
                paint,
                Shape.Dash.SOLID);
    }

    private static Point barb(Point tip, double angle) {
        return new Point(tip.x() + HEAD * Math.cos(angle), tip.y() + HEAD * Math.sin(angle));
    }

    private void path(List<Point> points, Paint paint, Shape.Dash dash) {
        if (points.size() > 1) {
            drawing.add(
                    new Shape.Path(
                            points.stream().map(Point::x).toList(),
                            points.stream().map(Point::y).toList(),
                            PEN,
                            paint,
                            dash));
        }
    }
}
