package dev.vitrine.ui.draw;

import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

import java.util.function.DoubleBinaryOperator;

/// Scales a drawing up, so that it can be read from the back of a classroom.
public class ScaledView extends Region {
    private final DrawingView drawing;
    private final Scale scale = new Scale(1, 1);
    private DoubleBinaryOperator scaleAt = (_, _) -> 1;
    private double resolution = 1;
    private double keptHeight;

    public ScaledView(DrawingView drawing) {
        this.drawing = drawing;
        drawing.getTransforms().add(scale);
        getChildren().add(drawing);
        setMinSize(0, 0);
    }

    /// @param scaleAt gives the scale for a width and a height of this node
    public final void setScale(DoubleBinaryOperator scaleAt) {
        this.scaleAt = scaleAt;
        if (computeScale() * shrinking() != scale.getX()) {
            requestLayout();
        }
    }

    /// Sets a minimum layout height. In a lower region, the drawing keeps its layout and is scaled
    /// down as a whole.
    ///
    /// @param height 0 to lay the drawing out for the available height
    public final void keepHeight(double height) {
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

    private double computeScale() {
        return scaleAt.applyAsDouble(getWidth(), height());
    }

    /// @param factor window pixels per pixel of this node
    public final void setResolution(double factor) {
        resolution = factor;
        drawing.setResolution(resolution * scale.getX());
    }

    @Override
    protected final void layoutChildren() {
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
