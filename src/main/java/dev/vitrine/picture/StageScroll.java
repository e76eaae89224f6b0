package dev.vitrine.picture;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.frames.grid.GridButton;
import dev.vitrine.picture.frames.grid.GridFrame;
import dev.vitrine.picture.scene.ViewState;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.WheelSteps;

import java.util.LinkedHashMap;
import java.util.Map;

/// How far the user has scrolled the grid and each of its logs.
final class StageScroll {
    /// Pixels of the wheel per row of the grid.
    private static final double WHEEL_ROW = 14;

    private final WheelSteps logSteps = new WheelSteps(WHEEL_ROW);
    private final Map<TopicPartition, Long> logs = new LinkedHashMap<>();
    private final Runnable onChange;

    /// Fractional, because the mouse wheel scrolls by parts of a row.
    private double firstRow;

    /// @param onChange runs when the user has scrolled
    StageScroll(Runnable onChange) {
        this.onChange = onChange;
    }

    /// The first row of the grid that is in view.
    int firstRow() {
        return (int) firstRow;
    }

    /// See [ViewState#scrolled].
    Map<TopicPartition, Long> logs() {
        return new LinkedHashMap<>(logs);
    }

    /// Adopts the first row that the layout has chosen.
    void follow(GridFrame frame) {
        if (frame.first() != firstRow()) {
            firstRow = frame.first();
        }
    }

    void forgetDeletedLogs(Snapshot snapshot) {
        logs.keySet().removeIf(id -> snapshot.partition(id) == null);
    }

    void byRows(int rows) {
        toRow(firstRow + rows);
    }

    private void toRow(double row) {
        firstRow = Math.max(0, row);
        onChange.run();
    }

    void press(GridButton.ScrollLog arrow) {
        if (arrow.first() == GridButton.ScrollLog.NEWEST) {
            logs.remove(arrow.id());
        } else {
            logs.put(arrow.id(), arrow.first());
        }
        onChange.run();
    }

    /// Scrolls the grid's rows, or the log under the mouse.
    ///
    /// @param hasMoreRows whether the drawing is a grid with more rows than fit
    /// @return whether the gesture had something to scroll
    boolean move(Gesture gesture, Drawing drawn, boolean hasMoreRows) {
        boolean wasScrolled = !logs.isEmpty();
        if (gesture.kind() == Gesture.Kind.END) {
            logs.clear();
            onChange.run();
        }
        if (!hasMoreRows || Math.abs(gesture.dx()) > Math.abs(gesture.dy())) {
            return gesture.kind() == Gesture.Kind.SCROLL
                    ? scrollLog(drawn, gesture.y(), gesture.dx() + gesture.dy())
                    : wasScrolled;
        }
        toRow(
                switch (gesture.kind()) {
                    case HOME -> 0;
                    case END -> Integer.MAX_VALUE;
                    case SCROLL, DRAG, ZOOM -> firstRow - gesture.dy() / WHEEL_ROW;
                });
        return true;
    }

    /// Turns wheel movement into presses of a scroll arrow in the row under the mouse.
    private boolean scrollLog(Drawing drawn, double y, double pixels) {
        for (DrawnElement each : drawn.elements()) {
            if (each.value() instanceof GridButton.ScrollLog arrow
                    && arrow.isBack() == (pixels > 0)
                    && each.bounds().y() <= y
                    && y <= each.bounds().bottom()) {
                if (logSteps.add(pixels) != 0) {
                    press(arrow);
                }
                return true;
            }
        }
        return false;
    }
}
