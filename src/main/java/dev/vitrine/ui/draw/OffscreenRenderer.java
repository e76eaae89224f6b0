package dev.vitrine.ui.draw;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.ui.theme.Theme;

import javafx.scene.Scene;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.StackPane;
import javafx.scene.transform.Transform;

import org.jspecify.annotations.Nullable;

/// Renders snapshots to images without a window, one after the other. Use it only on the JavaFX
/// thread.
public final class OffscreenRenderer {
    private final DrawingView view;
    private final StackPane root;
    private final SnapshotParameters parameters = new SnapshotParameters();

    /// @param width of the drawing at 100 %
    /// @param scale image pixels per pixel of the drawing
    public OffscreenRenderer(
            DrawingSource source,
            @Nullable Subject selection,
            Theme theme,
            double width,
            double height,
            double scale) {
        view = new DrawingView(source);
        view.setTheme(theme);
        view.setResolution(scale);
        view.selectionProperty().set(selection);
        root = new StackPane(view);
        Scene scene = new Scene(root, width, height);
        scene.setFill(Theme.fx(theme.palette().color(Colour.STAGE)));
        view.resize(width, height);
        root.applyCss();
        root.layout();
        parameters.setFill(scene.getFill());
        parameters.setTransform(Transform.scale(scale, scale));
    }

    /// @param nowMs the engine's time
    public WritableImage picture(Snapshot snapshot, long nowMs) {
        view.show(snapshot, nowMs);
        return root.snapshot(parameters, null);
    }

    /// Renders the next frame of a film. It also advances the animations, so that records move.
    ///
    /// @param frameMs the time in the film
    public WritableImage frame(Snapshot snapshot, long nowMs, long frameMs) {
        view.frame(frameMs);
        return picture(snapshot, nowMs);
    }
}
