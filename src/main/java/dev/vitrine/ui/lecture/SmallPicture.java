package dev.vitrine.ui.lecture;

import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.SnapshotParameters;
import javafx.scene.image.ImageView;
import javafx.scene.image.WritableImage;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.transform.Transform;

import org.jspecify.annotations.Nullable;

/// A thumbnail of a node in another window.
final class SmallPicture extends Region {
    private final Node source;
    private final ImageView view = new ImageView();
    private @Nullable WritableImage image;

    SmallPicture(Node source) {
        this.source = source;
        view.setPreserveRatio(true);
        view.setSmooth(true);
        getChildren().add(view);
        setMinSize(0, 0);
        setId("small-picture");
    }

    /// Takes a new picture.
    void update() {
        Bounds shown = source.getLayoutBounds();
        double scale = Math.min(getWidth() / shown.getWidth(), getHeight() / shown.getHeight());
        int width = (int) (shown.getWidth() * scale);
        int height = (int) (shown.getHeight() * scale);
        if (width < 1 || height < 1 || !Double.isFinite(scale)) {
            return;
        }
        if (image == null || image.getWidth() != width || image.getHeight() != height) {
            image = new WritableImage(width, height);
        }
        SnapshotParameters parameters = new SnapshotParameters();
        parameters.setFill(Color.TRANSPARENT);
        parameters.setTransform(Transform.scale(scale, scale));
        source.snapshot(parameters, image);
        view.setImage(image);
        view.relocate(0, 0);
    }
}
