package dev.vitrine.picture.shapes;

import java.util.ArrayList;
import java.util.List;

/// The path along which a record or a request travels.
///
/// @param legs each leg begins where the previous leg ends
public record Route(List<Shape.Wire> legs) {

    public record Point(double x, double y) {}

    public static Route of(Shape.Wire wire) {
        return new Route(List.of(wire));
    }

    /// Creates a route through the points. A leg that is neither horizontal nor vertical is a
    /// curve.
    public static Route through(List<Point> points) {
        List<Shape.Wire> legs = new ArrayList<>();
        for (int i = 1; i < points.size(); i++) {
            Point from = points.get(i - 1);
            Point to = points.get(i);
            legs.add(
                    new Shape.Wire(
                            from.x,
                            from.y,
                            to.x,
                            to.y,
                            0,
                            Paint.of(Colour.FAINT),
                            Shape.Dash.SOLID));
        }
        return new Route(legs);
    }

    /// @param share of the route's length, 0 to 1
    public Point at(double share) {
        double left = share * legs.stream().mapToDouble(Route::length).sum();
        for (Shape.Wire leg : legs) {
            if (left < length(leg)) {
                double t = legs.size() == 1 ? share : left / length(leg);
                return new Point(leg.xAt(t), leg.yAt(t));
            }
            left -= length(leg);
        }
        return new Point(legs.getLast().x2(), legs.getLast().y2());
    }

    private static double length(Shape.Wire leg) {
        return Math.hypot(leg.x2() - leg.x1(), leg.y2() - leg.y1());
    }
}
