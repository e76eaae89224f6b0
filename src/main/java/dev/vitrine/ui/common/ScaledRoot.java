package dev.vitrine.ui.common;

import dev.vitrine.ui.lesson.LessonView;

import javafx.beans.property.ReadOnlyDoubleProperty;
import javafx.beans.property.ReadOnlyDoubleWrapper;
import javafx.scene.Group;
import javafx.scene.Scene;
import javafx.scene.layout.Region;
import javafx.scene.transform.Scale;

/// The window's root, which scales the whole content.
///
/// The scale is limited so that the content keeps at least [LessonView#WIDE_FROM] by [#HEIGHT_MIN]
/// of its own pixels. For a projector, the smallest letter is at least a fiftieth of the window's
/// height, as long as the content keeps [#WIDTH_MIN].
public final class ScaledRoot extends Region {
    /// Minimum size of the content, in its own pixels.
    public static final double WIDTH_MIN = 480;

    public static final double HEIGHT_MIN = 540;

    /// Height of the smallest letters at 100 %, in pixels.
    static final double SMALLEST_LETTER = 11;

    /// Height of the smallest letters on a projector, as a share of the window's height.
    static final double PROJECTOR_SHARE = 1.0 / 50;

    private final Region content;

    /// An empty node, of which [#settle] takes a snapshot.
    private final Group empty = new Group();

    private final Scale scale = new Scale(1, 1);
    private final ReadOnlyDoubleWrapper factor = new ReadOnlyDoubleWrapper(this, "factor", 1);
    private double wanted = 1;
    private double smallest;

    public ScaledRoot(Region content) {
        this.content = content;
        getChildren().addAll(content, empty);
        content.getTransforms().add(scale);
    }

    /// @param times 1 for 100 %
    /// @param smallestLetter the height at 100 % of the smallest letters, if they must be readable
    ///   from the last row whatever `times` is; otherwise 0
    void enlarge(double times, double smallestLetter) {
        wanted = times;
        smallest = smallestLetter;
        requestLayout();
        layoutChildren();
    }

    /// Applies CSS and layout to a scene with such a root now, as its next frame would.
    ///
    /// `applyCss` would style all nodes again. Before a snapshot, JavaFX styles only the changed
    /// nodes, and the snapshot of an empty node costs nothing.
    public static void settle(Scene scene) {
        ((ScaledRoot) scene.getRoot()).empty.snapshot(null, null);
    }

    /// The current scale.
    ReadOnlyDoubleProperty factorProperty() {
        return factor.getReadOnlyProperty();
    }

    public static double factor(double wanted, double smallest, double width, double height) {
        double most = Math.max(1, Math.min(width / LessonView.WIDE_FROM, height / HEIGHT_MIN));
        double needed = smallest > 0 ? height * PROJECTOR_SHARE / smallest : 1;
        return Math.max(Math.min(wanted, most), Math.min(needed, Math.max(1, width / WIDTH_MIN)));
    }

    @Override
    protected void layoutChildren() {
        if (getWidth() <= 0 || getHeight() <= 0) {
            return;
        }
        double now = factor(wanted, smallest, getWidth(), getHeight());
        scale.setX(now);
        scale.setY(now);
        factor.set(now);
        // The content has the window's size, even if one of its parts asks for more.
        content.resize(Math.ceil(getWidth() / now), Math.ceil(getHeight() / now));
    }
}
