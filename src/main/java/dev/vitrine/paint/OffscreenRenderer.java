package dev.vitrine.paint;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.RecordHighlight;

import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Pane;
import javafx.scene.transform.Transform;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Renders snapshots to images without a window, one after the other. Use it only on the JavaFX
/// thread.
public final class OffscreenRenderer {
    private final FontMeasure measure = new FontMeasure();
    private final DrawingCanvas canvas = new DrawingCanvas(measure, Colour.STAGE);
    private final SnapshotParameters parameters = new SnapshotParameters();
    private final Pane root = new Pane(canvas.node());
    private final DrawingSource source;
    private final @Nullable Subject selection;
    private final Theme theme;
    private final double width;
    private final double height;
    private final double scale;
    private Drawing drawing = Drawing.EMPTY;

    /// @param width of the drawing at 100 %
    /// @param scale image pixels per pixel of the drawing
    public OffscreenRenderer(
            DrawingSource source,
            @Nullable Subject selection,
            Theme theme,
            double width,
            double height,
            double scale) {
        this.source = source;
        this.selection = selection;
        this.theme = theme;
        this.width = width;
        this.height = height;
        this.scale = scale;
        canvas.resize(width, height, Math.max(1, scale));
        Scene scene = new Scene(root, width, height);
        scene.setFill(Theme.fx(theme.palette().color(Colour.STAGE)));
        parameters.setFill(scene.getFill());
        parameters.setTransform(Transform.scale(scale, scale));
    }

    /// @param nowMs the engine's time
    public WritableImage picture(Snapshot snapshot, long nowMs) {
        return frame(snapshot, nowMs, DrawingInput.NO_PULSE);
    }

    /// Renders the next frame of a film. It also advances the animations, so that records move.
    ///
    /// @param frameMs the time in the film
    public WritableImage frame(Snapshot snapshot, long nowMs, long frameMs) {
        if (frameMs != DrawingInput.NO_PULSE) {
            canvas.split();
        }
        Drawing before = drawing;
        drawing =
                source.draw(
                        new DrawingInput(
                                snapshot,
                                Math.max(nowMs, snapshot.atMs()),
                                width,
                                height,
                                DrawingInput.TRAVEL_MS,
                                selection,
                                RecordHighlight.NONE,
                                List.of(),
                                theme.palette(),
                                frameMs),
                        measure);
        canvas.show(
                before,
                drawing,
                new DrawingCanvas.Look(
                        theme, width, height, Math.max(1, scale), 0, drawing.height(), null));
        return root.snapshot(parameters, null);
    }
}
