package dev.vitrine.ui.glossary;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Scale;

import java.util.function.Consumer;

/// Draws a part of a recorded cluster's stage, with a ring around the element that illustrates a
/// term. If the part is wider than the panel, it is cropped beside the ring.
final class PictureView extends Region {
    /// The smallest scale at which labels stay readable.
    private static final double SCALE_MIN = 0.85;

    /// The smallest scale for a picture whose subject would otherwise be cropped.
    private static final double SCALE_MIN_FOR_SUBJECT = 0.7;

    private final StageLayout layout = new StageLayout();
    private final DrawingView stage = new DrawingView(layout);
    private final Scale scale = new Scale(1, 1);
    private final double resolution;

    /// Empty until the recording is read, and the size is found.
    private PictureFrame frame;

    /// @param resolution window pixels per pixel of this node
    /// @param onColour gets the colour of the ring, when the recording is read
    PictureView(
            TermPicture picture,
            RecordedStages stages,
            Theme theme,
            double resolution,
            Consumer<Colour> onColour) {
        this.frame = new PictureFrame(picture, 0, 0, Drawing.EMPTY);
        this.resolution = resolution;
        setId("picture");
        getStyleClass().add("v-stage");
        setMouseTransparent(true);
        if (!picture.isLarge()) {
            layout.keepCompact();
        }
        layout.setOptions(picture.options());
        stage.setFocusTraversable(false);
        stage.setManaged(false);
        stage.setTravelMs(0);
        stage.setTheme(theme);
        stage.setResolution(resolution);
        stage.getTransforms().add(scale);
        getChildren().add(stage);
        stages.read(
                picture.run(),
                recorded -> {
                    layout.setContents(recorded.contents());
                    Snapshot end = recorded.snapshot();
                    search(new PictureSearch(picture, layout, end), stages, end, onColour);
                });
    }

    private void search(
            PictureSearch sizes, RecordedStages stages, Snapshot end, Consumer<Colour> onColour) {
        stages.goOn(() -> {
            if (sizes.step()) {
                search(sizes, stages, end, onColour);
            } else {
                show(sizes.best(), end);
                onColour.accept(frame.named(frame.picture().references().getFirst()).colour());
            }
        });
    }

    private void show(PictureFrame found, Snapshot end) {
        frame = found;
        stage.resize(frame.width(), frame.height());
        stage.show(end, end.atMs());
        stage.layout();
        requestLayout();
    }

    PictureFrame frame() {
        return frame;
    }

    double scaleAt(double width) {
        double needed = frame.part().width();
        if (needed <= 0 || width <= 0) {
            return 1;
        }
        double least =
                Math.clamp(width / frame.subject().width(), SCALE_MIN_FOR_SUBJECT, SCALE_MIN);
        return Math.clamp(width / needed, least, 1);
    }

    /// The part of the stage that is visible at a width.
    Box visibleAt(double width) {
        Box part = frame.part();
        double shown = Math.min(width / scaleAt(width), part.width());
        double left = Math.max(part.x(), frame.subject().right() - shown);
        return new Box(left, part.y(), shown, part.height());
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        return Math.ceil(frame.part().height() * scaleAt(width));
    }

    @Override
    protected double computeMinHeight(double width) {
        return computePrefHeight(width);
    }

    @Override
    protected void layoutChildren() {
        double times = scaleAt(getWidth());
        if (times != scale.getX()) {
            scale.setX(times);
            scale.setY(times);
            stage.setResolution(resolution * times);
        }
        Box shown = visibleAt(getWidth());
        stage.setClip(new Rectangle(shown.x(), shown.y(), shown.width(), shown.height()));
        stage.relocate(
                (double) Math.round((getWidth() - shown.width() * times) / 2 - shown.x() * times),
                (double) -Math.round(shown.y() * times));
    }
}
