package dev.vitrine.picture.shapes;

import java.util.List;

/// Translates a shape, or a whole drawing to its position in a larger drawing.
public record Shift(double dx, double dy) {
    /// @param prefix keeps the ids of the elements unique
    public void copy(Drawing from, String prefix, DrawingBuilder to) {
        for (int i = 0; i < from.shapes().size(); i++) {
            to.add(from.keys().get(i).prefixed(prefix), of(from.shapes().get(i)));
        }
        from.elements().forEach(each -> to.add(each.copy(prefix, of(each.bounds()))));
    }

    private Box of(Box box) {
        return new Box(box.x() + dx, box.y() + dy, box.width(), box.height());
    }

    public Shape of(Shape shape) {
        return switch (shape) {
            case Shape.Plate s ->
                    new Shape.Plate(
                            of(s.box()), s.radius(), s.fill(), s.edge(), s.edgeWidth(), s.dash());
            case Shape.Label s -> s.at(of(s.box()));
            case Shape.Cells s ->
                    new Shape.Cells(
                            of(s.first()), s.pitch(), s.count(), s.look(), s.paint(), s.on());
            case Shape.Line s ->
                    new Shape.Line(
                            s.x1() + dx,
                            s.y1() + dy,
                            s.x2() + dx,
                            s.y2() + dy,
                            s.width(),
                            s.paint());
            case Shape.Path s ->
                    new Shape.Path(
                            plus(s.xs(), dx), plus(s.ys(), dy), s.width(), s.paint(), s.dash());
            case Shape.Wire s -> wire(s);
            case Shape.Dot s ->
                    new Shape.Dot(
                            s.x() + dx,
                            s.y() + dy,
                            s.radius(),
                            s.paint(),
                            s.halo(),
                            s.haloRadius());
            case Shape.Ring s ->
                    new Shape.Ring(
                            s.x() + dx, s.y() + dy, s.radius(), s.width(), s.paint(), s.on());
            case Shape.Bars s -> new Shape.Bars(of(s.box()), s.heights(), s.paint());
            case Shape.Icon s -> new Shape.Icon(s.glyph(), of(s.box()), s.paint());
            case Shape.Translucent s ->
                    new Shape.Translucent(s.opacity(), s.shapes().stream().map(this::of).toList());
        };
    }

    private Shape wire(Shape.Wire s) {
        Shape.Wire moved =
                new Shape.Wire(
                        s.x1() + dx,
                        s.y1() + dy,
                        s.x2() + dx,
                        s.y2() + dy,
                        s.width(),
                        s.paint(),
                        s.dash());
        Shape.Wire.HorizontalRun run = s.horizontal();
        return run == null
                ? moved
                : moved.through(
                        new Shape.Wire.HorizontalRun(
                                run.fromX() + dx, run.toX() + dx, run.y() + dy));
    }

    private static List<Double> plus(List<Double> all, double more) {
        return all.stream().map(each -> each + more).toList();
    }
}
