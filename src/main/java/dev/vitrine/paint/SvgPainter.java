package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.function.Function;

/// Writes a drawing as SVG. Needs no window. Text uses the bundled fonts where they are installed,
/// else similar ones.
public final class SvgPainter {
    private static final double RESTART_SIZE = 15;

    private final Function<Paint, String> colors;
    private final StringBuilder svg = new StringBuilder();

    private SvgPainter(Function<Paint, String> colors) {
        this.colors = colors;
    }

    /// Returns the SVG elements of one shape.
    ///
    /// @param colors gives the CSS value of a colour
    public static String of(Shape shape, Function<Paint, String> colors) {
        SvgPainter painter = new SvgPainter(colors);
        painter.paint(shape);
        return painter.svg.toString();
    }

    /// Wraps SVG elements in a nested `svg`, which shows their area `from` at the bounds `to`.
    public static String moved(String elements, Box from, Box to) {
        return "<svg x='%s' y='%s' width='%s' height='%s' viewBox='%s %s %s %s'>%s</svg>"
                .formatted(
                        number(to.x()),
                        number(to.y()),
                        number(to.width()),
                        number(to.height()),
                        number(from.x()),
                        number(from.y()),
                        number(from.width()),
                        number(from.height()),
                        elements);
    }

    /// @param ground the background
    /// @param title the title of the document
    public static String of(Drawing drawing, Palette palette, Colour ground, String title) {
        SvgPainter painter = new SvgPainter(palette::hex);
        painter.svg
                .append("<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"")
                .append(number(drawing.width()))
                .append("\" height=\"")
                .append(number(drawing.height()))
                .append("\">\n<title>")
                .append(escaped(title))
                .append("</title>\n");
        painter.rect(new Box(0, 0, drawing.width(), drawing.height()), 0)
                .fill(Paint.of(ground))
                .end();
        drawing.shapes().forEach(painter::paint);
        return painter.svg.append("</svg>\n").toString();
    }

    private void paint(Shape shape) {
        switch (shape) {
            case Shape.Plate plate -> plate(plate);
            case Shape.Label label -> label(label);
            case Shape.Cells cells -> svg.append(new SvgCells(cells, colors).markup());
            case Shape.Line(
                            double x1,
                            double y1,
                            double x2,
                            double y2,
                            double width,
                            Paint paint) -> {
                double shift = width % 2 == 1 ? 0.5 : 0;
                line(x1 + shift, y1, x2 + shift, y2).stroke(paint, width, Shape.Dash.SOLID).end();
            }
            case Shape.Path path -> path(path);
            case Shape.Wire wire ->
                    open("path")
                            .attribute("d", "M " + pair(wire.x1(), wire.y1()) + curves(wire))
                            .stroke(wire.paint(), wire.width(), wire.dash())
                            .end();
            case Shape.Dot dot -> {
                circle(dot.x(), dot.y(), dot.haloRadius()).fill(dot.halo()).end();
                circle(dot.x(), dot.y(), dot.radius()).fill(dot.paint()).end();
            }
            case Shape.Ring ring ->
                    circle(ring.x(), ring.y(), ring.radius())
                            .fill(ring.on())
                            .edge(ring.paint(), ring.width(), Shape.Dash.SOLID)
                            .end();
            case Shape.Bars bars -> bars(bars);
            case Shape.Icon icon -> {
                svg.append("<g stroke-linecap=\"round\">");
                icon(icon);
                svg.append("</g>\n");
            }
            case Shape.Translucent translucent -> {
                svg.append("<g opacity=\"").append(number(translucent.opacity())).append("\">\n");
                translucent.shapes().forEach(this::paint);
                svg.append("</g>\n");
            }
        }
    }

    private void plate(Shape.Plate plate) {
        Paint fill = plate.fill();
        Paint edge = plate.edge();
        if (fill != null) {
            rect(plate.box(), plate.radius()).fill(fill).end();
        }
        if (edge != null) {
            rect(plate.box().inset(plate.edgeWidth() / 2), plate.radius())
                    .stroke(edge, plate.edgeWidth(), plate.dash())
                    .end();
        }
    }

    private static String curves(Shape.Wire wire) {
        StringBuilder curves = new StringBuilder();
        for (Shape.Curve each : wire.curves()) {
            curves.append(" C ")
                    .append(pair(each.controlX1(), each.y1()))
                    .append(' ')
                    .append(pair(each.controlX2(), each.y2()))
                    .append(' ')
                    .append(pair(each.x2(), each.y2()));
        }
        return curves.toString();
    }

    private static String pair(double x, double y) {
        return number(x) + " " + number(y);
    }

    private void path(Shape.Path path) {
        StringBuilder points = new StringBuilder();
        for (int i = 0; i < path.xs().size(); i++) {
            points.append(i == 0 ? "" : " ")
                    .append(number(path.xs().get(i)))
                    .append(',')
                    .append(number(path.ys().get(i)));
        }
        open("polyline")
                .attribute("points", points.toString())
                .stroke(path.paint(), path.width(), path.dash())
                .end();
    }

    private void label(Shape.Label label) {
        TextStyle style = label.style();
        String family = style.isMono() ? "JetBrains Mono, monospace" : "Inter, sans-serif";
        open("text")
                .attribute("x", Long.toString(Math.round(label.box().x())))
                .attribute(
                        "y",
                        Long.toString(
                                Math.round(label.box().centreY() + style.baselineBelowCentre())))
                .attribute("font-family", family)
                .attribute("font-size", number(style.size()))
                .attribute("font-weight", weight(style.face()))
                .attribute("textLength", number(label.box().width()))
                .fill(label.paint());
        svg.append('>').append(escaped(label.text())).append("</text>\n");
    }

    private static String weight(TextStyle.Face typeface) {
        return switch (typeface) {
            case SEMIBOLD -> "600";
            case MEDIUM -> "500";
            case REGULAR, MONO -> "400";
        };
    }

    private void bars(Shape.Bars bars) {
        Box box = bars.box();
        double pitch = box.width() / bars.heights().size();
        double x = box.x();
        for (double share : bars.heights()) {
            if (share >= 0) {
                double height = Math.max(1, share * box.height());
                rect(new Box(x, box.bottom() - height, Math.max(0.5, pitch - 1), height), 0)
                        .fill(bars.paint())
                        .end();
            }
            x += pitch;
        }
    }

    private void icon(Shape.Icon icon) {
        double x = icon.box().centreX();
        double y = icon.box().centreY();
        Paint paint = icon.paint();
        switch (icon.glyph()) {
            case CROSS -> {
                line(x - 3.5, y - 3.5, x + 3.5, y + 3.5).stroke(paint, 1.6, Shape.Dash.SOLID).end();
                line(x - 3.5, y + 3.5, x + 3.5, y - 3.5).stroke(paint, 1.6, Shape.Dash.SOLID).end();
            }
            case SQUARE -> rect(new Box(x - 3.5, y - 3.5, 7, 7), 1).fill(paint).end();
            case RESTART -> {
                open("text")
                        .attribute("x", number(x))
                        .attribute("y", number(y + 5))
                        .attribute("text-anchor", "middle")
                        .attribute("font-family", "Inter, sans-serif")
                        .attribute("font-weight", weight(TextStyle.Face.SEMIBOLD))
                        .attribute("font-size", number(RESTART_SIZE))
                        .fill(paint);
                svg.append(">↻</text>\n");
            }
            case DASH -> line(x - 2.5, y, x + 2.5, y).stroke(paint, 1.6, Shape.Dash.SOLID).end();
            case LOCK -> {
                rect(new Box(x - 4, y - 1, 8, 6), 1).fill(paint).end();
                open("path")
                        .attribute(
                                "d",
                                "M " + number(x - 2.5) + " " + number(y - 1) + " a 2.5 4 0 0 1 5 0")
                        .stroke(paint, 1.3, Shape.Dash.SOLID)
                        .end();
            }
            case LATE -> {
                circle(x, y, 5).stroke(paint, 1.6, Shape.Dash.SOLID).end();
                line(x, y - 2.5, x, y).stroke(paint, 1.3, Shape.Dash.SOLID).end();
                line(x, y, x + 2, y + 1.5).stroke(paint, 1.3, Shape.Dash.SOLID).end();
            }
            case BARS -> {
                rect(new Box(x - 4, y - 4, 3, 8), 0.5).fill(paint).end();
                rect(new Box(x + 1, y - 4, 3, 8), 0.5).fill(paint).end();
            }
            case TRIANGLE ->
                    open("path")
                            .attribute(
                                    "d",
                                    "M "
                                            + number(x - 3)
                                            + " "
                                            + number(y - 4.5)
                                            + " l 7 4.5 l -7 4.5 z")
                            .fill(paint)
                            .end();
            case WRITES, READS -> {
                boolean writes = icon.glyph() == Shape.Glyph.WRITES;
                double bar = writes ? x + 5 : x - 5;
                double tip = writes ? x + 2 : x + 5;
                line(bar, y - 4.5, bar, y + 4.5).stroke(paint, 1.6, Shape.Dash.SOLID).end();
                line(tip - 7, y, tip, y).stroke(paint, 1.6, Shape.Dash.SOLID).end();
                line(tip - 3, y - 3, tip, y).stroke(paint, 1.6, Shape.Dash.SOLID).end();
                line(tip - 3, y + 3, tip, y).stroke(paint, 1.6, Shape.Dash.SOLID).end();
            }
            case HEART -> {
                circle(x - 3, y - 2, 3.5).fill(paint).end();
                circle(x + 3, y - 2, 3.5).fill(paint).end();
                open("path")
                        .attribute(
                                "d",
                                "M "
                                        + number(x - 5.8)
                                        + " "
                                        + number(y + 0.2)
                                        + " l 5.8 -2.2 l 5.8 2.2 l -5.8 6.3 z")
                        .fill(paint)
                        .end();
            }
            case DOTS -> {
                for (int i = -1; i <= 1; i++) {
                    circle(x + i * 4.5, y, 1.2).fill(paint).end();
                }
            }
            case ALERT -> {
                line(x, y - 4.5, x, y + 1).stroke(paint, 2, Shape.Dash.SOLID).end();
                circle(x, y + 4.5, 1.3).fill(paint).end();
            }
        }
    }

    // ---- elements ------------------------------------------------------------------------------

    private SvgPainter open(String element) {
        svg.append('<').append(element);
        return this;
    }

    private SvgPainter attribute(String name, String value) {
        svg.append(' ').append(name).append("=\"").append(value).append('"');
        return this;
    }

    private SvgPainter rect(Box box, double radius) {
        open("rect")
                .attribute("x", number(box.x()))
                .attribute("y", number(box.y()))
                .attribute("width", number(Math.max(0, box.width())))
                .attribute("height", number(Math.max(0, box.height())));
        return radius > 0 ? attribute("rx", number(radius)) : this;
    }

    private SvgPainter circle(double x, double y, double radius) {
        return open("circle")
                .attribute("cx", number(x))
                .attribute("cy", number(y))
                .attribute("r", number(radius));
    }

    private SvgPainter line(double x1, double y1, double x2, double y2) {
        return open("line")
                .attribute("x1", number(x1))
                .attribute("y1", number(y1))
                .attribute("x2", number(x2))
                .attribute("y2", number(y2));
    }

    private SvgPainter fill(Paint paint) {
        return attribute("fill", colors.apply(paint));
    }

    private SvgPainter stroke(Paint paint, double width, Shape.Dash dash) {
        return attribute("fill", "none").edge(paint, width, dash);
    }

    private SvgPainter edge(Paint paint, double width, Shape.Dash dash) {
        attribute("stroke", colors.apply(paint)).attribute("stroke-width", number(width));
        return switch (dash) {
            case SOLID -> this;
            case DASHED -> attribute("stroke-dasharray", "4 3.5");
            case DOTTED ->
                    attribute("stroke-linecap", "round").attribute("stroke-dasharray", "0.5 5");
        };
    }

    private void end() {
        svg.append("/>\n");
    }

    static String number(double value) {
        long hundredths = Math.round(value * 100);
        return hundredths % 100 == 0
                ? Long.toString(hundredths / 100)
                : Double.toString(hundredths / 100.0);
    }

    /// Escapes text, and replaces characters that XML does not allow.
    private static String escaped(String text) {
        StringBuilder escaped = new StringBuilder();
        text.codePoints()
                .forEach(c -> {
                    switch (c) {
                        case '&' -> escaped.append("&amp;");
                        case '<' -> escaped.append("&lt;");
                        case '>' -> escaped.append("&gt;");
                        default -> {
                            boolean isAllowed =
                                    ((c >= ' ' && c < 0xd800) || c >= 0xe000)
                                            && c != 0xfffe
                                            && c != 0xffff;
                            escaped.appendCodePoint(isAllowed ? c : '\ufffd');
                        }
                    }
                });
        return escaped.toString();
    }
}
