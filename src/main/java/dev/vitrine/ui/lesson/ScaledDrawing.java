package dev.vitrine.ui.lesson;

import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.ScaledView;

/// The scaled drawing of a lesson. Its scale is that of its [StageRoom].
final class ScaledDrawing extends ScaledView {
    private LessonView.Room room = (width, height) -> 0;
    private double scaleMin = 1;
    private boolean hasSides;

    ScaledDrawing(DrawingView drawing) {
        super(drawing);
        update();
    }

    /// @param times the minimum scale; a smaller scale is used only if the drawing then shows more
    ///   detail
    void setScaleMin(double times) {
        scaleMin = times;
        update();
    }

    /// @param areTwo whether the drawing has two clusters, which need more room
    void setSides(boolean areTwo) {
        hasSides = areTwo;
        update();
    }

    /// Sets the function that rates how much of its present content the drawing shows at a size.
    void setRoom(LessonView.Room needed) {
        room = needed;
        update();
    }

    private void update() {
        setScale((width, height) -> StageRoom.of(width, height, hasSides, scaleMin, room).scale());
    }
}
