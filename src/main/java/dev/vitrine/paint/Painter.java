package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import javafx.geometry.VPos;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.shape.StrokeLineCap;
import javafx.scene.text.TextAlignment;

/// Paints a drawing's shapes on a canvas.
public final class Painter {
    private final GraphicsContext g;
    private final Palette palette;
    private final FontMeasure measure;
    private final CellPainter cellPainter;
    private Box area = new Box(0, 0, 0, 0);

    public Painter(GraphicsContext g, Palette palette, FontMeasure measure) {
        this.g = g;
        this.palette = palette;
        this.measure = measure;
        this.cellPainter = new CellPainter(g, palette);
    }

    public void paint(Drawing drawing) {
        paint(drawing, new Box(0, 0, drawing.width(), drawing.height()));
    }

    /// Paints only the shapes that reach into an area.
    public void paint(Drawing drawing, Box area) {
        this.area = area;
        g.setTextAlign(TextAlignment.LEFT);
        g.setTextBaseline(VPos.BASELINE);
        for (Shape shape : drawing.shapes()) {
            if (shape.reaches(area)) {
                paint(shape);
            }
        }
    }

    private void paint(Shape shape) {
        switch (shape) {
            case Shape.Plate plate -> plate(plate);
            case Shape.Label label -> label(label);
            case Shape.Cells cells -> cellPainter.paint(cells, area);
            case Shape.Line line -> line(line);
            case Shape.Path path -> path(path);
            case Shape.Wire wire -> wire(wire);
            case Shape.Dot dot -> dot(dot);
            case Shape.Ring ring -> ring(ring);
            case Shape.Bars bars -> bars(bars);
            case Shape.Icon icon -> icon(icon);
            case Shape.Translucent translucent -> translucent(translucent);
        }
    }

    private void translucent(Shape.Translucent translucent) {
        double before = g.getGlobalAlpha();
        g.setGlobalAlpha(before * translucent.opacity());
        translucent.shapes().forEach(this::paint);
        g.setGlobalAlpha(before);
    }

    void focusRing(Box box, double width) {
        plate(
                new Shape.Plate(
                        box.inset(-width),
                        8,
                        null,
                        Paint.of(Colour.ACCENT),
                        width,
                        Shape.Dash.SOLID));
    }

    private void plate(Shape.Plate plate) {
        Box box = plate.box();
        double arc = plate.radius() * 2;
        Paint fill = plate.fill();
        Box inner = box.inset(plate.radius() + plate.edgeWidth());
        if (inner.contains(area)) {
            if (fill != null) {
                g.setFill(Theme.fx(palette.color(fill)));
                g.fillRect(area.x(), area.y(), area.width(), area.height());
            }
            return;
        }
        if (plate.dash() == Shape.Dash.SOLID
                && inner.y() <= area.y()
                && area.bottom() <= inner.bottom()) {
            betweenCorners(plate);
            return;
        }
        if (fill != null) {
            g.setFill(Theme.fx(palette.color(fill)));
            g.fillRoundRect(box.x(), box.y(), box.width(), box.height(), arc, arc);
        }
        Paint edge = plate.edge();
        if (edge != null) {
            pen(edge, plate.edgeWidth(), plate.dash());
            double half = plate.edgeWidth() / 2;
            g.strokeRoundRect(
                    box.x() + half,
                    box.y() + half,
                    box.width() - 2 * half,
                    box.height() - 2 * half,
                    arc - half,
                    arc - half);
        }
    }

    /// Paints a plate with plain rectangles, for an area that does not touch its corners. In the
    /// software renderer, these are much faster than rounded rectangles.
    private void betweenCorners(Shape.Plate plate) {
        Box box = plate.box();
        Paint fill = plate.fill();
        if (fill != null) {
            g.setFill(Theme.fx(palette.color(fill)));
            g.fillRect(box.x(), box.y(), box.width(), box.height());
        }
        Paint edge = plate.edge();
        if (edge != null) {
            double width = plate.edgeWidth();
            g.setFill(Theme.fx(palette.color(edge)));
            g.fillRect(box.x(), box.y(), width, box.height());
            g.fillRect(box.right() - width, box.y(), width, box.height());
        }
    }

    private void label(Shape.Label label) {
        TextStyle style = label.style();
        g.setFill(Theme.fx(palette.color(label.paint())));
        g.setFont(Typeface.of(style));
        double y = Math.round(label.box().centreY() + style.baselineBelowCentre());
        double x = Math.round(label.box().x());
        String text = label.text();
        if (style.isMono() && text.indexOf(NumberFormats.THIN_SPACE) >= 0) {
            for (String piece : text.split(String.valueOf(NumberFormats.THIN_SPACE), -1)) {
                g.fillText(piece, x, y);
                x += measure.width(piece, style) + measure.thinSpace(style);
            }
        } else {
            g.fillText(text, x, y);
        }
    }

    private void line(Shape.Line line) {
        pen(line.paint(), line.width(), Shape.Dash.SOLID);
        double shift = line.width() % 2 == 1 ? 0.5 : 0;
        g.strokeLine(line.x1() + shift, line.y1(), line.x2() + shift, line.y2());
    }

    private void path(Shape.Path path) {
        int points = path.xs().size();
        if (points < 2) {
            return;
        }
        pen(path.paint(), path.width(), path.dash());
        g.beginPath();
        g.moveTo(path.xs().getFirst(), path.ys().getFirst());
        for (int i = 1; i < points; i++) {
            g.lineTo(path.xs().get(i), path.ys().get(i));
        }
        g.stroke();
        g.setLineDashes();
    }

    private void wire(Shape.Wire wire) {
        pen(wire.paint(), wire.width(), wire.dash());
        g.beginPath();
        g.moveTo(wire.x1(), wire.y1());
        for (Shape.Curve each : wire.curves()) {
            g.bezierCurveTo(
                    each.controlX1(), each.y1(), each.controlX2(), each.y2(), each.x2(), each.y2());
        }
        g.stroke();
        g.setLineDashes();
    }

    private void dot(Shape.Dot dot) {
        circle(dot.x(), dot.y(), dot.haloRadius(), dot.halo());
        circle(dot.x(), dot.y(), dot.radius(), dot.paint());
    }

    private void circle(double x, double y, double radius, Paint paint) {
        g.setFill(Theme.fx(palette.color(paint)));
        g.fillOval(x - radius, y - radius, 2 * radius, 2 * radius);
    }

    private void ring(Shape.Ring ring) {
        circle(ring.x(), ring.y(), ring.radius(), ring.on());
        pen(ring.paint(), ring.width(), Shape.Dash.SOLID);
        double r = ring.radius();
        g.strokeOval(ring.x() - r, ring.y() - r, 2 * r, 2 * r);
    }

    private void bars(Shape.Bars bars) {
        g.setFill(Theme.fx(palette.color(bars.paint())));
        Box box = bars.box();
        double pitch = box.width() / bars.heights().size();
        double x = box.x();
        for (double share : bars.heights()) {
            if (share >= 0) {
                double height = Math.max(1, Math.round(share * box.height()));
                g.fillRect(x, box.bottom() - height, pitch - 1, height);
            }
            x += pitch;
        }
    }

    private void icon(Shape.Icon icon) {
        Icons.draw(g, icon, Theme.fx(palette.color(icon.paint())));
    }

    private void pen(Paint paint, double width, Shape.Dash dash) {
        g.setStroke(Theme.fx(palette.color(paint)));
        g.setLineWidth(width);
        switch (dash) {
            case SOLID -> {
                g.setLineCap(StrokeLineCap.BUTT);
                g.setLineDashes();
            }
            case DASHED -> {
                g.setLineCap(StrokeLineCap.BUTT);
                g.setLineDashes(4, 3.5);
            }
            case DOTTED -> {
                g.setLineCap(StrokeLineCap.ROUND);
                g.setLineDashes(0.5, 5);
            }
        }
    }
}
