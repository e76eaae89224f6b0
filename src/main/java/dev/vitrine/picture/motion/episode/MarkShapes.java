package dev.vitrine.picture.motion.episode;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Draws the basic shapes for the marks of an episode: pills, lines, arrows and heartbeats.
record MarkShapes(DrawingBuilder drawing, Placer placer, Box stage) {

    private static final double PILL_HEIGHT = 22;
    private static final double PILL_PADDING = 10;
    private static final double LINE = 2;
    private static final double ARROW = 7;
    private static final double CROSS = 6;
    private static final double HEART = 9;
    private static final double RING = 11;
    private static final int RING_PIECES = 24;
    private static final Paint CARD = Paint.of(Colour.CARD);

    /// Reserves the free place for a pill that is nearest to a point.
    Box take(Point near, String text) {
        return placer.takeNear(pillAt(near, text), stage);
    }

    /// Draws a filled pill at a place from [#take]: the name of a role, or the state of a record.
    void pill(String id, Box box, String text, Colour colour) {
        pill(id, box, text, colour, true);
    }

    /// Draws the words of a message or a decision at the nearest free place.
    void label(String id, Point near, String text, Colour colour) {
        pill(id, take(near, text), text, colour, false);
    }

    private void pill(String id, Box box, String text, Colour colour, boolean isFilled) {
        Paint fill = Paint.of(isFilled ? colour : Colour.CARD);
        drawing.add(
                new Shape.Plate(
                        box,
                        isFilled ? PILL_HEIGHT / 2 : LINE * 2,
                        fill,
                        Paint.of(colour),
                        LINE,
                        Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.NAME,
                Paint.of(isFilled ? Colour.CARD : colour),
                fill);
        drawing.add(
                new DrawnElement("episode-" + id, DrawnElement.Role.SIGN, text, "", "", box)
                        .with(new MessageLabel()));
    }

    Box pillAt(Point at, String text) {

        double width = Math.ceil(drawing.width(text, TextStyle.NAME)) + 2 * PILL_PADDING;
        return new Box(
                Math.rint(Math.max(0, Math.min(at.x() - width / 2, stage.right() - width))),
                Math.rint(
                        Math.max(
                                0,
                                Math.min(at.y() - PILL_HEIGHT / 2, stage.bottom() - PILL_HEIGHT))),
                width,
                PILL_HEIGHT);
    }

    void element(String id, String text, Box box) {
        drawing.add(new DrawnElement("episode-" + id, DrawnElement.Role.SIGN, text, "", "", box));
    }

    /// Adds the element of a message, for tests and screen readers.
    void element(String id, String text, List<Point> way) {
        element(
                id,
                text,
                Box.union(
                        way.stream()
                                .map(at -> Box.around(at.x(), at.y(), at.x(), at.y(), 1))
                                .toList()));
    }

    /// The first part of a line.
    ///
    /// @param share of its length, 0 to 1
    static List<Point> beginningOf(List<Point> way, double share) {
        double left =
                share
                        * IntStream.range(1, way.size())
                                .mapToDouble(i -> distance(way.get(i - 1), way.get(i)))
                                .sum();
        List<Point> part = new ArrayList<>(List.of(way.getFirst()));
        for (Point next : way.subList(1, way.size())) {
            Point last = part.getLast();
            double length = distance(last, next);
            if (share < 1 && left < length) {
                part.add(
                        new Point(
                                last.x() + (next.x() - last.x()) * left / length,
                                last.y() + (next.y() - last.y()) * left / length));
                break;
            }
            part.add(next);
            left -= length;
        }
        return part;
    }

    private static double distance(Point one, Point other) {
        return Math.hypot(other.x() - one.x(), other.y() - one.y());
    }

    /// No label covers the arrowhead or the cross at the end of this line.
    void keepEndOf(List<Point> way) {
        Point end = way.getLast();
        placer.taken().reserve(Box.around(end.x(), end.y(), end.x(), end.y(), ARROW));
    }

    /// A line that ends with a cross.
    void failed(List<Point> way) {
        Point end = way.getLast();
        line(way, Colour.DANGER, Shape.Dash.SOLID);
        for (double side : List.of(-CROSS, CROSS)) {
            line(
                    List.of(
                            new Point(end.x() - CROSS, end.y() - side),
                            new Point(end.x() + CROSS, end.y() + side)),
                    Colour.DANGER,
                    Shape.Dash.SOLID);
        }
    }

    void line(List<Point> way, Colour colour, Shape.Dash dash) {
        path(way, LINE, colour, dash);
    }

    private void thick(List<Point> way, Colour colour, Shape.Dash dash) {
        path(way, LINE + 1, colour, dash);
    }

    private void path(List<Point> way, double width, Colour colour, Shape.Dash dash) {
        drawing.add(
                new Shape.Path(
                        way.stream().map(Point::x).toList(),
                        way.stream().map(Point::y).toList(),
                        width,
                        Paint.of(colour),
                        dash));
    }

    /// A line with an arrowhead at its end.
    void arrow(List<Point> way, Colour colour, Shape.Dash dash) {
        List<Point> points =
                IntStream.range(0, way.size())
                        .filter(i -> i == 0 || !way.get(i).equals(way.get(i - 1)))
                        .mapToObj(way::get)
                        .toList();
        if (points.size() < 2) {
            return;
        }
        thick(points, colour, dash);
        Point tip = points.getLast();
        Point before = points.get(points.size() - 2);
        double length = distance(before, tip);
        double dx = (tip.x() - before.x()) / length * ARROW;
        double dy = (tip.y() - before.y()) / length * ARROW;
        thick(
                List.of(
                        new Point(tip.x() - dx - dy, tip.y() - dy + dx),
                        tip,
                        new Point(tip.x() - dx + dy, tip.y() - dy - dx)),
                colour,
                Shape.Dash.SOLID);
    }

    void heartbeat(String id, Point at, Colour colour) {
        Box box = Box.around(at.x(), at.y(), at.x(), at.y(), HEART);
        drawing.add(new Shape.Icon(Shape.Glyph.HEART, box, Paint.of(colour)));
        element("heartbeat-" + id, say("heartbeat"), box);
    }

    /// Draws a ring around a missing heartbeat. The ring's arc shrinks with the remaining time.
    ///
    /// @param within the bounds that the ring and its label do not leave for a free place
    /// @param text the label at the left of the ring
    void missingHeartbeat(Point near, Box within, String text, Timeout timeout, long nowMs) {
        double withText = pillAt(near, text).width();
        // In a narrow column the label would stand at another broker.
        double width = withText + 2 * RING <= within.width() ? withText : 0;
        Box both =
                placer.takeNear(
                        new Box(
                                Math.clamp(
                                        near.x() - RING - width,
                                        within.x(),
                                        within.right() - width - 2 * RING),
                                near.y() - RING,
                                width + 2 * RING,
                                2 * RING),
                        within);
        Point at = new Point(both.right() - RING, both.centreY());
        if (width > 0) {
            caption(new Point(both.x() + width / 2, at.y()), text);
        }
        long leftMs = timeout.leftMs(nowMs);
        double left = (double) leftMs / Math.max(1, timeout.limitMs());
        drawing.add(
                new Shape.Ring(
                        at.x(),
                        at.y(),
                        RING,
                        LINE,
                        Paint.mix(Colour.DANGER, 0.2, Colour.STAGE),
                        Paint.of(Colour.CARD)));
        List<Double> angles =
                IntStream.rangeClosed(0, RING_PIECES)
                        .mapToObj(i -> -2 * Math.PI * left * i / RING_PIECES)
                        .toList();
        drawing.add(
                new Shape.Path(
                        angles.stream().map(angle -> at.x() + RING * Math.sin(angle)).toList(),
                        angles.stream().map(angle -> at.y() - RING * Math.cos(angle)).toList(),
                        LINE + 1,
                        Paint.of(Colour.DANGER),
                        Shape.Dash.SOLID));
        Box ring = Box.around(at.x(), at.y(), at.x(), at.y(), RING);
        drawing.add(
                new Shape.Icon(
                        Shape.Glyph.HEART, ring, Paint.mix(Colour.DANGER, 0.35, Colour.CARD)));
        element("ring", text, both);
    }

    private void caption(Point at, String text) {
        Box box = pillAt(at, text).inset(LINE + 1);
        drawing.add(new Shape.Plate(box, LINE * 2, CARD, null, 0, Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.STRONG,
                Paint.of(Colour.DANGER_TEXT),
                CARD);
    }

    /// Draws a frame around a client that acts in the phase, or around a record.
    void frame(Box card, Colour colour) {
        drawing.add(
                new Shape.Plate(
                        card.inset(-1),
                        RING - LINE,
                        null,
                        Paint.of(colour),
                        LINE + 1,
                        Shape.Dash.SOLID));
    }
}
