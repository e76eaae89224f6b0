package dev.vitrine.picture.shapes;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// A shape to paint. A drawing is a list of shapes; later ones cover earlier ones.
public sealed interface Shape {
    /// How many pixels a label or an icon may extend beyond its box.
    double LABEL_SPACING = 4;

    double ICON_SPACING = 3;

    /// A box around all pixels that the shape touches.
    Box bounds();

    /// Smaller boxes that together cover all pixels, for shapes that touch few pixels of their
    /// bounds.
    default List<Box> areas() {
        return List.of(bounds());
    }

    /// Whether the shape may touch a pixel of the area.
    default boolean reaches(Box area) {
        return bounds().overlaps(area);
    }

    enum Dash {
        SOLID,
        DASHED,
        DOTTED
    }

    /// A rounded rectangle.
    record Plate(
            Box box,
            double radius,
            @Nullable Paint fill,
            @Nullable Paint edge,
            double edgeWidth,
            Dash dash)
            implements Shape {
        @Override
        public Box bounds() {
            return box.inset(-edgeWidth - 1);
        }

        /// The edge lies inside the box.
        @Override
        public List<Box> areas() {
            return List.of(box);
        }

        @Override
        public boolean reaches(Box area) {
            return box.overlaps(area);
        }
    }

    /// A line of text. The box surrounds its letters.
    ///
    /// @param on the background behind the text, for its contrast
    record Label(Box box, String text, TextStyle style, Paint paint, Paint on) implements Shape {
        /// A copy at the left edge of another box, centred vertically. The label keeps its size.
        public Label at(Box other) {
            double top = other.y() + (other.height() - box.height()) / 2;
            return new Label(
                    new Box(other.x(), top, box.width(), box.height()), text, style, paint, on);
        }

        @Override
        public Box bounds() {
            return box.inset(-LABEL_SPACING);
        }
    }

    /// Neighbouring cells that look the same.
    ///
    /// @param first the first cell's box
    /// @param pitch from one cell's left edge to the next one's
    record Cells(Box first, double pitch, int count, Look look, Paint paint, Paint on)
            implements Shape {
        /// A copy with only the first `fewer` cells.
        public Cells of(int fewer) {
            return new Cells(first, pitch, fewer, look, paint, on);
        }

        /// The cells from the n-th on.
        public Cells from(int n) {
            return new Cells(box(n), pitch, count - n, look, paint, on);
        }

        /// The bounds of the n-th cell, counted from 0.
        public Box box(int n) {
            return new Box(first.x() + n * pitch, first.y(), first.width(), first.height());
        }

        @Override
        public Box bounds() {
            return new Box(
                    first.x() - 1,
                    first.y() - 1,
                    (count - 1) * pitch + first.width() + 2,
                    first.height() + 2);
        }
    }

    enum Look {
        /// Committed, on a leader or an in-sync follower.
        SOLID,
        /// On a follower that is out of sync, or on a stopped node.
        HATCHED,
        /// Above the high watermark.
        OPEN,
        /// Owned, but reading is paused.
        BARRED,
        /// Cut off.
        GHOST,
        /// Truncated, and now in no log.
        CUT,
        /// Acknowledged and gone.
        LOST
    }

    record Line(double x1, double y1, double x2, double y2, double width, Paint paint)
            implements Shape {
        @Override
        public Box bounds() {
            return Box.around(x1, y1, x2, y2, width + 1);
        }
    }

    /// Straight lines from point to point.
    ///
    /// @param xs as many as `ys`
    record Path(List<Double> xs, List<Double> ys, double width, Paint paint, Dash dash)
            implements Shape {
        @Override
        public Box bounds() {
            if (xs.isEmpty()) {
                return new Box(0, 0, 0, 0);
            }
            double left = Collections.min(xs);
            double right = Collections.max(xs);
            double top = Collections.min(ys);
            double bottom = Collections.max(ys);
            return Box.around(left, top, right, bottom, width + 1);
        }

        /// Tests each segment, because most of the box around a path with corners is empty.
        @Override
        public boolean reaches(Box area) {
            for (int i = 1; i < xs.size(); i++) {
                if (Box.around(xs.get(i - 1), ys.get(i - 1), xs.get(i), ys.get(i), width + 1)
                        .overlaps(area)) {
                    return true;
                }
            }
            return false;
        }
    }

    /// A curve from left to right with horizontal ends.
    ///
    /// @param horizontal the segment that passes between two rows of cards; null for a direct curve
    record Wire(
            double x1,
            double y1,
            double x2,
            double y2,
            double width,
            Paint paint,
            Dash dash,
            @Nullable HorizontalRun horizontal)
            implements Shape {
        /// A horizontal part of the curve.
        public record HorizontalRun(double fromX, double toX, double y) {}

        public Wire(
                double x1, double y1, double x2, double y2, double width, Paint paint, Dash dash) {
            this(x1, y1, x2, y2, width, paint, dash, null);
        }

        /// A copy with another paint and width.
        public Wire in(Paint other, double wide) {
            return new Wire(x1, y1, x2, y2, wide, other, dash, horizontal);
        }

        /// A copy with the same end points that passes through the horizontal segment.
        public Wire through(HorizontalRun between) {
            return new Wire(x1, y1, x2, y2, width, paint, dash, between);
        }

        /// The parts of the curve, each starting where the one before ends.
        public List<Curve> curves() {
            return horizontal == null
                    ? List.of(new Curve(x1, y1, x2, y2))
                    : List.of(
                            new Curve(x1, y1, horizontal.fromX, horizontal.y),
                            new Curve(horizontal.fromX, horizontal.y, horizontal.toX, horizontal.y),
                            new Curve(horizontal.toX, horizontal.y, x2, y2));
        }

        @Override
        public Box bounds() {
            return horizontal == null
                    ? Box.around(x1, y1, x2, y2, width + 1)
                    : Box.around(
                            x1,
                            Math.min(horizontal.y, Math.min(y1, y2)),
                            x2,
                            Math.max(horizontal.y, Math.max(y1, y2)),
                            width + 1);
        }

        @Override
        public List<Box> areas() {
            return curves().stream().flatMap(curve -> curve.areas(width + 1).stream()).toList();
        }

        @Override
        public boolean reaches(Box area) {
            return bounds().overlaps(area) && areas().stream().anyMatch(area::overlaps);
        }

        /// The x coordinate at a share `t` of the wire, 0 to 1.
        public double xAt(double t) {
            Place place = place(t);
            return place.curve.xAt(place.t);
        }

        public double yAt(double t) {
            Place place = place(t);
            return place.curve.yAt(place.t);
        }

        private record Place(Curve curve, double t) {}

        private Place place(double t) {
            if (horizontal == null) {
                return new Place(new Curve(x1, y1, x2, y2), t);
            }
            List<Curve> curves = curves();
            double left = t * curves.stream().mapToDouble(Curve::reach).sum();
            for (Curve curve : curves) {
                if (left < curve.reach()) {
                    return new Place(curve, left / curve.reach());
                }
                left -= curve.reach();
            }
            return new Place(curves.getLast(), 1);
        }
    }

    /// A cubic Bézier curve with horizontal ends that never turns back.
    record Curve(double x1, double y1, double x2, double y2) {
        private static final double BEND = 0.55;
        private static final int PIECES = 12;

        public double controlX1() {
            return x1 + (x2 - x1) * BEND;
        }

        public double controlX2() {
            return x2 - (x2 - x1) * BEND;
        }

        private double reach() {
            return Math.hypot(x2 - x1, y2 - y1);
        }

        private double xAt(double t) {
            return cubic(x1, controlX1(), controlX2(), x2, t);
        }

        private double yAt(double t) {
            return cubic(y1, y1, y2, y2, t);
        }

        /// Covers the curve with small boxes. Between two of its points, the curve stays in the box
        /// around these points.
        private List<Box> areas(double spacing) {
            List<Box> areas = new ArrayList<>(PIECES);
            for (int i = 0; i < PIECES; i++) {
                double from = (double) i / PIECES;
                double to = (double) (i + 1) / PIECES;
                areas.add(Box.around(xAt(from), yAt(from), xAt(to), yAt(to), spacing));
            }
            return areas;
        }

        private static double cubic(double a, double b, double c, double d, double t) {
            double u = 1 - t;
            return u * u * u * a + 3 * u * u * t * b + 3 * u * t * t * c + t * t * t * d;
        }
    }

    /// A request in flight, or a status light.
    record Dot(double x, double y, double radius, Paint paint, Paint halo, double haloRadius)
            implements Shape {
        /// Interpolates the position between this dot (`share` 0) and the other dot (`share` 1).
        /// The result has the other dot's size and paints.
        public Dot towards(Dot other, double share) {
            return new Dot(
                    x + (other.x - x) * share,
                    y + (other.y - y) * share,
                    other.radius,
                    other.paint,
                    other.halo,
                    other.haloRadius);
        }

        @Override
        public Box bounds() {
            double reach = Math.max(radius, haloRadius) + 1;
            return Box.around(x, y, x, y, reach);
        }
    }

    /// A request that is waiting at its broker.
    record Ring(double x, double y, double radius, double width, Paint paint, Paint on)
            implements Shape {
        @Override
        public Box bounds() {
            return Box.around(x, y, x, y, radius + width + 1);
        }
    }

    /// @param heights 0 to 1, left to right; a value below 0 leaves a gap
    record Bars(Box box, List<Double> heights, Paint paint) implements Shape {
        @Override
        public Box bounds() {
            return box.inset(-1);
        }
    }

    record Icon(Glyph glyph, Box box, Paint paint) implements Shape {
        @Override
        public Box bounds() {
            return box.inset(-ICON_SPACING);
        }
    }

    /// Shapes that fade in or out.
    ///
    /// @param opacity 0 to 1
    record Translucent(double opacity, List<Shape> shapes) implements Shape {
        @Override
        public Box bounds() {
            return Box.union(shapes.stream().map(Shape::bounds).toList());
        }
    }

    /// Symbols that the fonts lack.
    enum Glyph {
        CROSS,
        SQUARE,
        RESTART,
        DASH,
        LOCK,
        /// A clock: lagging.
        LATE,
        /// Two bars: paused, or a button that pauses.
        BARS,
        /// Resume.
        TRIANGLE,
        /// An arrow to a bar: a producer.
        WRITES,
        /// An arrow from a bar: a consumer.
        READS,
        /// Three dots: more actions.
        DOTS,
        /// An exclamation mark: a problem.
        ALERT,
        /// A heartbeat.
        HEART
    }
}
