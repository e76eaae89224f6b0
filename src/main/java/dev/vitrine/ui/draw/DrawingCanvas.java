package dev.vitrine.ui.draw;

import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Theme;

import javafx.scene.canvas.Canvas;
import javafx.scene.canvas.GraphicsContext;
import javafx.scene.transform.Scale;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Keeps a canvas up to date with a drawing, and repaints only what changed.
final class DrawingCanvas {
    /// After this many partial repaints everything is painted: a canvas in a hidden window keeps
    /// all its paint commands until it is painted completely.
    private static final int PARTS_MAX = 4_000;

    private static final double FOCUS_RING = 2;
    private static final double SCROLL_BAR = 4;

    private final Canvas canvas = new Canvas();
    private final Scale shrink = new Scale(1, 1);
    private final FontMeasure measure;
    private final Ink ground;
    private @Nullable Look painted;
    private int partsPainted;

    /// What the pixels depend on, in addition to the drawing.
    ///
    /// @param width of the view, in pixels at 100 %
    /// @param resolution canvas pixels per pixel of the drawing
    /// @param focus the element with the keyboard focus
    record Look(
            Theme theme,
            double width,
            double height,
            double resolution,
            double scrollY,
            double drawingHeight,
            @Nullable Box focus) {}

    /// @param ground the background
    DrawingCanvas(FontMeasure measure, Ink ground) {
        this.measure = measure;
        this.ground = ground;
        canvas.setManaged(false);
        canvas.getTransforms().add(shrink);
    }

    Canvas node() {
        return canvas;
    }

    boolean isEmpty() {
        return canvas.getWidth() <= 0;
    }

    /// @param width of the view, in pixels at 100 %
    /// @return whether the size changed, which clears the canvas
    boolean resize(double width, double height, double resolution) {
        double pixelsWide = Math.ceil(width * resolution);
        double pixelsHigh = Math.ceil(height * resolution);
        if (canvas.getWidth() == pixelsWide && canvas.getHeight() == pixelsHigh) {
            return false;
        }
        canvas.setWidth(pixelsWide);
        canvas.setHeight(pixelsHigh);
        painted = null;
        shrink.setX(1 / resolution);
        shrink.setY(1 / resolution);
        return true;
    }

    /// The next drawing is painted completely.
    void forget() {
        painted = null;
    }

    /// Shows a drawing. Repaints what changed, or everything when the `look` changed.
    ///
    /// @param before the drawing that was shown last
    void show(Drawing before, Drawing drawing, Look look) {
        List<Box> areas =
                look.equals(painted) && partsPainted < PARTS_MAX
                        ? Damage.between(before.shapes(), drawing.shapes())
                        : null;
        painted = look;
        if (areas == null) {
            partsPainted = 0;
            paint(drawing, look, new Box(0, 0, look.width(), drawing.height()), false);
        } else {
            for (Box area : areas) {
                partsPainted++;
                paint(drawing, look, wholePixels(area, look), true);
            }
        }
    }

    /// @param partly whether `area` is only a part of the view
    private void paint(Drawing drawing, Look look, Box area, boolean partly) {
        Palette palette = look.theme().palette();
        GraphicsContext g = canvas.getGraphicsContext2D();
        g.save();
        if (partly) {
            clip(g, area, look);
        }
        g.scale(look.resolution(), look.resolution());
        g.translate(0, -look.scrollY());
        g.setFill(palette.color(ground));
        // The last pixels of the canvas may lie partly outside the view.
        g.fillRect(0, look.scrollY(), look.width() + 1, look.height() + 1);
        Painter painter = new Painter(g, palette, measure);
        painter.paint(drawing, area);
        if (look.focus() != null) {
            painter.focusRing(look.focus(), FOCUS_RING);
        }
        g.translate(0, look.scrollY());
        if (drawing.height() > look.height()) {
            double share = look.height() / drawing.height();
            g.setFill(palette.color(Ink.FAINT));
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

    /// JavaFX clips quickly only to a rectangle of exactly whole pixels. For any other shape it
    /// paints and blends a mask of the whole canvas.
    private static void clip(GraphicsContext g, Box area, Look look) {
        double resolution = look.resolution();
        g.beginPath();
        g.rect(
                Math.rint(area.x() * resolution),
                Math.rint((area.y() - look.scrollY()) * resolution),
                Math.rint(area.width() * resolution),
                Math.rint(area.height() * resolution));
        g.clip();
    }

    /// Rounds to whole pixels of the canvas.
    private static Box wholePixels(Box area, Look look) {
        double resolution = look.resolution();
        double scrollY = look.scrollY();
        double left = Math.floor(area.x() * resolution) / resolution;
        double right = Math.ceil(area.right() * resolution) / resolution;
        double top = Math.floor((area.y() - scrollY) * resolution) / resolution + scrollY;
        double bottom = Math.ceil((area.bottom() - scrollY) * resolution) / resolution + scrollY;
        return new Box(left, top, right - left, bottom - top);
    }
}
