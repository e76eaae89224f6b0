package dev.vitrine.ui.glossary;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.glossary.RecordedStages.RecordedStage;
import dev.vitrine.ui.stage.StageLayout;
import dev.vitrine.ui.theme.Theme;

import javafx.geometry.Orientation;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;
import javafx.scene.transform.Scale;

import java.util.List;

/// Draws a part of the stage of a recorded cluster. If it is wider than the panel, it ends at the
/// right.
final class PictureView extends Region {
    /// The size of the whole stage.
    private static final double WIDTH = 1_080;

    private static final double HEIGHT = 420;
    private static final double MARGIN = 9;

    /// How much of the lines beside a small part is shown.
    private static final double LINES = 58;

    /// Texts stay readable.
    private static final double SCALE_MIN = 0.85;

    private final TermPicture picture;
    private final StageLayout layout = new StageLayout();
    private final DrawingView stage = new DrawingView(layout);
    private final Scale scale = new Scale(1, 1);
    private final double resolution;

    /// The part of the stage that is shown; empty until the recording is read.
    private Box part = new Box(0, 0, 0, 0);

    /// @param resolution window pixels per pixel of this node
    PictureView(TermPicture picture, RecordedStages stages, Theme theme, double resolution) {
        this.picture = picture;
        this.resolution = resolution;
        setId("picture");
        getStyleClass().add("v-stage");
        setMouseTransparent(true);
        layout.choose(picture.level());
        layout.keepCompact();
        layout.setOptions(picture.options());
        stage.setFocusTraversable(false);
        stage.setTravelMs(0);
        stage.setTheme(theme);
        stage.setResolution(resolution);
        stage.getTransforms().add(scale);
        getChildren().add(stage);
        stages.read(picture.run(), this::show);
    }

    private void show(RecordedStage recorded) {
        layout.setContents(recorded.contents());
        stage.resize(WIDTH, HEIGHT);
        stage.show(recorded.snapshot(), recorded.snapshot().atMs());
        stage.layout();
        part = Box.union(shown().stream().map(DrawnElement::bounds).toList()).inset(-MARGIN);
        requestLayout();
    }

    /// The elements that the picture consists of.
    List<DrawnElement> shown() {
        return stage.drawing().elements().stream()
                .filter(element -> picture.elements().contains(element.id()))
                .toList();
    }

    private double scaleAt(double width) {
        return part.width() <= 0 ? 1 : Math.clamp(width / part.width(), SCALE_MIN, 1);
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double width) {
        return Math.ceil(part.height() * scaleAt(width));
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
        double room = getWidth() / times;
        double beside = Math.clamp((room - part.width()) / 2, 0, LINES);
        double shown = Math.min(room, part.width() + 2 * beside);
        double left = part.x() - beside;
        stage.setClip(new Rectangle(left, part.y(), shown, part.height()));
        stage.relocate(
                (double) Math.round(((room - shown) / 2 - left) * times),
                (double) -Math.round(part.y() * times));
    }
}
