package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;

import java.util.List;

/// The colour, width and dash of a wire in the grid.
record WireLook(Paint paint, double width, Shape.Dash dash) {
    private static final double THIN = 1.25;
    private static final double THICK = 2;
    private static final double QUIET_SHARE = 0.6;
    private static final double SHARE = 0.9;
    private static final double HEAD_WIDTH = 1.75;

    /// The length of an arrowhead, and half its width.
    static final double HEAD = 4;

    /// The wire from a producer to the rows of its topic.
    static final WireLook BUS =
            new WireLook(
                    Paint.mix(Colour.FAINT, QUIET_SHARE, Colour.STAGE), THIN, Shape.Dash.SOLID);

    static final WireLook REFUSED = new WireLook(Paint.of(Colour.DANGER), THICK, Shape.Dash.SOLID);
    static final WireLook TO_DEAD_BROKER =
            new WireLook(Paint.of(Colour.DANGER), THICK, Shape.Dash.DASHED);
    static final WireLook STUCK = new WireLook(Paint.of(Colour.WARNING), THICK, Shape.Dash.SOLID);

    /// A wire has its partition's colour. At rest it is thin and pale.
    static WireLook quiet(int hue) {
        return new WireLook(
                Paint.mix(Colour.hue(hue), QUIET_SHARE, Colour.STAGE), THIN, Shape.Dash.SOLID);
    }

    static WireLook strong(int hue) {
        return new WireLook(
                Paint.mix(Colour.hue(hue), SHARE, Colour.STAGE), THICK, Shape.Dash.SOLID);
    }

    Shape path(List<Point> way) {
        return new Shape.Path(
                way.stream().map(Point::x).toList(),
                way.stream().map(Point::y).toList(),
                width,
                paint,
                dash);
    }

    Shape headDown(Point tip) {
        return head(
                new Point(tip.x() - HEAD, tip.y() - HEAD),
                tip,
                new Point(tip.x() + HEAD, tip.y() - HEAD));
    }

    Shape headRight(Point tip) {
        return head(
                new Point(tip.x() - HEAD, tip.y() - HEAD),
                tip,
                new Point(tip.x() - HEAD, tip.y() + HEAD));
    }

    private Shape head(Point... points) {
        return new WireLook(paint, Math.max(width, HEAD_WIDTH), Shape.Dash.SOLID)
                .path(List.of(points));
    }
}
