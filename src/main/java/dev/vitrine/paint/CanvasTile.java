package dev.vitrine.paint;

import dev.vitrine.paint.DrawingCanvas.Look;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.Palette;

import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;

/// One rectangle of a [DrawingCanvas].
final class CanvasTile {
    private static final double FOCUS_RING = 2;
    private static final double SCROLL_BAR = 4;

    private final Canvas canvas = new Canvas();
    private final FontMeasure measure;
    private final Colour ground;

    /// The tile's bounds in the whole canvas, in whole pixels.
    private Box place = new Box(0, 0, 0, 0);

    /// @param ground the background
    CanvasTile(FontMeasure measure, Colour ground) {
        this.measure = measure;
        this.ground = ground;
    }

    Canvas node() {
        return canvas;
    }

    void moveTo(Box pixels) {
        place = pixels;
        canvas.setLayoutX(pixels.x());
        canvas.setLayoutY(pixels.y());
        canvas.setWidth(pixels.width());
        canvas.setHeight(pixels.height());
    }

    /// Paints the part of an area that overlaps this tile, if any.
    ///
    /// @param pixels the area, in whole pixels of the whole canvas
    void paint(Drawing drawing, Look look, Box pixels) {
        if (!place.overlaps(pixels)) {
            return;
        }
        Box part = place.intersection(pixels);
        Palette palette = look.theme().palette();
        GraphicsContext g = canvas.getGraphicsContext2D();
        g.save();
        g.translate(-place.x(), -place.y());
        if (!pixels.contains(place)) {
            // JavaFX clips quickly only to a rectangle of exactly whole pixels. For any other shape
            // it paints and blends a mask.
            g.beginPath();
            g.rect(part.x(), part.y(), part.width(), part.height());
            g.clip();
        }
        g.setFill(Theme.fx(palette.color(ground)));
        g.fillRect(part.x(), part.y(), part.width(), part.height());
        g.scale(look.resolution(), look.resolution());
        g.translate(0, -look.scrollY());
        Painter painter = new Painter(g, palette, measure);
        painter.paint(drawing, look.inDrawing(part));
        if (look.focus() != null) {
            painter.focusRing(look.focus(), FOCUS_RING);
        }
        g.translate(0, look.scrollY());
        if (drawing.height() > look.height()) {
            double share = look.height() / drawing.height();
            g.setFill(Theme.fx(palette.color(Colour.FAINT)));
            g.fillRoundRect(
                    look.width() - SCROLL_BAR - 2,
                    look.scrollY() * share,
                    SCROLL_BAR,
                    look.height() * share,
                    SCROLL_BAR,
                    SCROLL_BAR);
        }
        g.restore();
    }
}
