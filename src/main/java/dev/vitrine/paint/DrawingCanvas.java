package dev.vitrine.paint;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;

import javafx.scene.Group;
import javafx.scene.Node;
import javafx.scene.transform.Scale;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Keeps a canvas up to date with a drawing, and repaints only what changed.
///
/// After any change to a canvas, JavaFX paints the whole canvas into the window again, with all
/// that lies behind it. So a picture that moves consists of many [CanvasTile]s.
public final class DrawingCanvas {
    /// After this many partial repaints everything is painted: a canvas in a hidden window keeps
    /// all its paint commands until it is painted completely.
    private static final int PARTS_MAX = 4_000;

    /// In pixels of the canvas.
    private static final int TILE_WIDTH = 192;

    private static final int TILE_HEIGHT = 96;

    /// Tiles overlap. Otherwise a seam would show where an edge lies between pixels of the screen.
    private static final int OVERLAP = 4;

    private final Group canvas = new Group();
    private final List<CanvasTile> tiles = new ArrayList<>();
    private final Scale shrink = new Scale(1, 1);
    private final FontMeasure measure;
    private final Colour ground;
    private @Nullable Look painted;
    private int partsPainted;
    private boolean isSplit;
    private Box pixels = new Box(0, 0, 0, 0);

    /// The parameters that determine the pixels, in addition to the drawing.
    ///
    /// @param width of the view, in pixels at 100 %
    /// @param resolution canvas pixels per pixel of the drawing
    /// @param focus the bounds of the element with the keyboard focus
    public record Look(
            Theme theme,
            double width,
            double height,
            double resolution,
            double scrollY,
            double drawingHeight,
            @Nullable Box focus) {
        /// The whole pixels of the canvas that cover an area of the drawing.
        Box inPixels(Box area) {
            return Box.around(
                    Math.floor(area.x() * resolution),
                    Math.floor((area.y() - scrollY) * resolution),
                    Math.ceil(area.right() * resolution),
                    Math.ceil((area.bottom() - scrollY) * resolution),
                    0);
        }

        Box inDrawing(Box pixels) {
            return new Box(
                    pixels.x() / resolution,
                    pixels.y() / resolution + scrollY,
                    pixels.width() / resolution,
                    pixels.height() / resolution);
        }
    }

    /// @param ground the background
    public DrawingCanvas(FontMeasure measure, Colour ground) {
        this.measure = measure;
        this.ground = ground;
        canvas.setManaged(false);
        canvas.getTransforms().add(shrink);
    }

    public Node node() {
        return canvas;
    }

    public boolean isEmpty() {
        return pixels.width() <= 0;
    }

    /// @param width of the view, in pixels at 100 %
    /// @return whether the size changed, which clears the canvas
    public boolean resize(double width, double height, double resolution) {
        Box wanted = new Box(0, 0, Math.ceil(width * resolution), Math.ceil(height * resolution));
        shrink.setX(1 / resolution);
        shrink.setY(1 / resolution);
        if (wanted.equals(pixels)) {
            return false;
        }
        pixels = wanted;
        layOutTiles();
        painted = null;

        return true;
    }

    /// Uses small tiles from now on. A still picture has only one, which paints each shape once.
    ///
    /// @return whether the canvas must be painted again
    public boolean split() {
        if (isSplit) {
            return false;
        }
        isSplit = true;
        layOutTiles();
        forget();
        return true;
    }

    private void layOutTiles() {
        int width = isSplit ? TILE_WIDTH : (int) pixels.width();
        int height = isSplit ? TILE_HEIGHT : (int) pixels.height();
        int used = 0;
        for (int y = 0; y < pixels.height(); y += height) {
            for (int x = 0; x < pixels.width(); x += width) {
                if (used == tiles.size()) {
                    tiles.add(new CanvasTile(measure, ground));
                    canvas.getChildren().add(tiles.getLast().node());
                }
                Box place = new Box(x, y, width + OVERLAP, height + OVERLAP);
                tiles.get(used++).moveTo(place.intersection(pixels));
            }
        }
        canvas.getChildren().remove(used, tiles.size());
        tiles.subList(used, tiles.size()).clear();
    }

    /// Forces a complete repaint of the next drawing.
    public void forget() {
        painted = null;
    }

    /// Shows a drawing. Repaints what changed, or everything when the `look` changed.
    ///
    /// @param before the drawing that was shown last
    public void show(Drawing before, Drawing drawing, Look look) {
        List<Box> areas =
                look.equals(painted) && partsPainted < PARTS_MAX
                        ? Damage.between(before.shapes(), drawing.shapes())
                        : null;
        painted = look;
        if (areas == null) {
            partsPainted = 0;
            paint(drawing, look, pixels);
        } else {
            for (Box area : areas) {
                partsPainted++;
                paint(drawing, look, look.inPixels(area));
            }
        }
    }

    private void paint(Drawing drawing, Look look, Box area) {
        for (CanvasTile tile : tiles) {
            tile.paint(drawing, look, area);
        }
    }
}
