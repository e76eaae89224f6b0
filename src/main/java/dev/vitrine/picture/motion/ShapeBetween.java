package dev.vitrine.picture.motion;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/// Interpolates between the old and the new form of a shape.
final class ShapeBetween {

    /// Colours change faster than positions, so that a new state is seen at once.
    private static final double COLOUR_MS = 150;

    private final double moved;
    private final double coloured;

    private ShapeBetween(double way, long lengthMs) {
        moved = StageMotion.eased(way);
        coloured = Math.min(1, way * lengthMs / COLOUR_MS);
    }

    /// @param way the elapsed share of the animation's time, 0 to 1
    static Shape of(Shape was, Shape is, double way, long lengthMs) {
        return new ShapeBetween(way, lengthMs).shape(was, is);
    }

    private Shape shape(Shape was, Shape is) {
        return switch (is) {
            case Shape.Plate to when was instanceof Shape.Plate from ->
                    new Shape.Plate(
                            box(from.box(), to.box()),
                            at(from.radius(), to.radius()),
                            paintIfAny(from.fill(), to.fill()),
                            paintIfAny(from.edge(), to.edge()),
                            to.edgeWidth(),
                            to.dash());
            case Shape.Label to when was instanceof Shape.Label from ->
                    new Shape.Label(
                            to.at(box(from.box(), to.box())).box(),
                            to.text(),
                            to.style(),
                            paint(from.paint(), to.paint()),
                            to.on());
            case Shape.Cells to when was instanceof Shape.Cells from ->
                    new Shape.Cells(
                            box(from.first(), to.first()),
                            at(from.pitch(), to.pitch()),
                            to.count(),
                            to.look(),
                            paint(from.paint(), to.paint()),
                            to.on());
            case Shape.Line to when was instanceof Shape.Line from ->
                    new Shape.Line(
                            at(from.x1(), to.x1()),
                            at(from.y1(), to.y1()),
                            at(from.x2(), to.x2()),
                            at(from.y2(), to.y2()),
                            to.width(),
                            paint(from.paint(), to.paint()));
            case Shape.Path to
                    when was instanceof Shape.Path from
                            && !from.xs().isEmpty()
                            && !to.xs().isEmpty() ->
                    new Shape.Path(
                            at(from.xs(), to.xs()),
                            at(from.ys(), to.ys()),
                            to.width(),
                            paint(from.paint(), to.paint()),
                            to.dash());
            case Shape.Wire to when was instanceof Shape.Wire from ->
                    new Shape.Wire(
                            at(from.x1(), to.x1()),
                            at(from.y1(), to.y1()),
                            at(from.x2(), to.x2()),
                            at(from.y2(), to.y2()),
                            to.width(),
                            paint(from.paint(), to.paint()),
                            to.dash(),
                            run(from.horizontal(), to.horizontal()));
            case Shape.Dot to when was instanceof Shape.Dot from -> from.towards(to, moved);
            case Shape.Ring to when was instanceof Shape.Ring from ->
                    new Shape.Ring(
                            at(from.x(), to.x()),
                            at(from.y(), to.y()),
                            to.radius(),
                            to.width(),
                            to.paint(),
                            to.on());
            case Shape.Bars to when was instanceof Shape.Bars from ->
                    new Shape.Bars(box(from.box(), to.box()), to.heights(), to.paint());
            case Shape.Icon to when was instanceof Shape.Icon from ->
                    new Shape.Icon(to.glyph(), box(from.box(), to.box()), to.paint());
            default -> is;
        };
    }

    private Shape.Wire.@Nullable HorizontalRun run(
            Shape.Wire.@Nullable HorizontalRun from, Shape.Wire.@Nullable HorizontalRun to) {
        return from == null || to == null
                ? to
                : new Shape.Wire.HorizontalRun(
                        at(from.fromX(), to.fromX()),
                        at(from.toX(), to.toX()),
                        at(from.y(), to.y()));
    }

    private Box box(Box from, Box to) {
        return from.towards(to, moved);
    }

    private Paint paint(Paint from, Paint to) {
        return from.towards(to, coloured);
    }

    private @Nullable Paint paintIfAny(@Nullable Paint from, @Nullable Paint to) {
        return from == null || to == null ? to : paint(from, to);
    }

    private double at(double from, double to) {
        return from + (to - from) * moved;
    }

    /// Interpolates the coordinates of two paths. The path with fewer points repeats its last
    /// point.
    private List<Double> at(List<Double> from, List<Double> to) {
        return IntStream.range(0, Math.max(from.size(), to.size()))
                .mapToObj(i ->
                        at(
                                from.get(Math.min(i, from.size() - 1)),
                                to.get(Math.min(i, to.size() - 1))))
                .toList();
    }
}
