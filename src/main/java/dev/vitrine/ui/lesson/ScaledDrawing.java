package dev.vitrine.ui.lesson;

import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/// Scales a drawing up, so that it can be read from the back of a classroom.
final class ScaledDrawing extends Region {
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

    private double computeScale() {
        return StageRoom.of(getWidth(), height(), hasSides, scaleMin, room).scale();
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
