package dev.vitrine.ui.lesson;

import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/// Scales a drawing up, so that it can be read from the back of a classroom.
final class ScaledDrawing extends Region {
    /// The size of a drawing at 100 %.
    private static final double WIDTH = 1_000;

    private static final double HEIGHT = 440;
    private static final double SCALE_MAX = 2;

    /// The decrement of the scale in the search for a scale that shows all details.
    private static final double SCALE_STEP = 0.02;

    private final DrawingView drawing;
    private LessonView.Room room = (width, height) -> 0;
    private final Scale scale = new Scale(1, 1);
    private double resolution = 1;
    private double scaleMin = 1;
    private boolean hasSides;
    private double keptHeight;

    ScaledDrawing(DrawingView drawing) {
        this.drawing = drawing;
        drawing.getTransforms().add(scale);
        getChildren().add(drawing);
        setMinSize(0, 0);
    }

    /// @param times the minimum scale; a smaller scale is used only if the drawing then shows more
    ///   detail
    void setScaleMin(double times) {
        scaleMin = times;
        requestLayout();
    }

    /// @param areTwo whether the drawing has two clusters, which need more room
    void setSides(boolean areTwo) {
        hasSides = areTwo;
        requestLayout();
    }

    /// Sets a minimum layout height. In a lower region, the drawing keeps its layout and is scaled
    /// down as a whole.
    ///
    /// @param height 0 to lay the drawing out for the available height
    void keepHeight(double height) {
        if (height != keptHeight) {
            keptHeight = height;
            requestLayout();
        }
    }

    private double height() {
        return Math.max(getHeight(), keptHeight);
    }

    private double shrinking() {
        return getHeight() > 0 ? getHeight() / height() : 1;
    }

    /// Sets the function that rates how much of its present content the drawing shows at a size.
    void setRoom(LessonView.Room needed) {
        room = needed;
        if (computeScale() * shrinking() != scale.getX()) {
            requestLayout();
        }
    }

    /// Computes the largest scale that fits. If [#scaleMin] is larger, the scale grows towards it
    /// as far as the drawing loses no detail.
    private double computeScale() {
        double width = hasSides ? SidesLayout.WIDTH : WIDTH;
        double height = hasSides ? SidesLayout.HEIGHT : HEIGHT;
        double fitting = Math.clamp(Math.min(getWidth() / width, height() / height), 1, SCALE_MAX);
        if (fitting >= scaleMin) {
            return fitting;
        }
        int most = detail(fitting);
        double times = scaleMin;
        while (times > fitting && detail(times) < most) {
            times -= SCALE_STEP;
        }
        return Math.max(times, fitting);
    }

    private int detail(double times) {
        return room.detail(Math.floor(getWidth() / times), Math.floor(height() / times));
    }

    /// @param factor window pixels per pixel of this node
    void setResolution(double factor) {
        resolution = factor;
        drawing.setResolution(resolution * scale.getX());
    }

    @Override
    protected void layoutChildren() {
        double times = computeScale();
        double shown = times * shrinking();
        if (shown != scale.getX()) {
            scale.setX(shown);
            scale.setY(shown);
            drawing.setResolution(resolution * shown);
        }
        drawing.resizeRelocate(
                Math.rint(getWidth() * (1 - shrinking()) / 2),
                0,
                Math.floor(getWidth() / times),
                Math.floor(height() / times));
    }
}
