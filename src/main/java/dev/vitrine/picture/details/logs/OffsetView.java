package dev.vitrine.picture.details.logs;

import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.DrawingSource.Gesture;
import dev.vitrine.picture.shapes.WheelSteps;

/// The scroll position and the zoom of the logs. The view follows the log end until the user
/// scrolls back, and again when the user scrolls to the end.
final class OffsetView {
    static final double PITCH_MIN = 3;
    static final double PITCH_MAX = 96;
    private static final double PITCH = 30;
    private static final double ZOOM_PER_NOTCH = 1.2;

    private double pitch = PITCH;

    /// The offset of the first column while the view does not follow the log end; fractional while
    /// the user drags.
    private double first;

    private boolean follows = true;

    /// The window of the last drawing, to interpret gestures.
    private OffsetWindow shown = new OffsetWindow(0, PITCH, 0, 1);

    private long start;
    private long end;

    /// Computes the window of offsets for the next drawing.
    ///
    /// @param end one past the last offset that has something to show
    OffsetWindow computeWindow(double x, double width, long start, long end) {
        this.start = start;
        this.end = end;
        int columns = Math.max(1, (int) (width / pitch));
        long from;
        if (follows) {
            from = firstOffsetMax(columns);
        } else {
            from = Math.clamp((long) Math.floor(first), start, firstOffsetMax(columns));
        }
        shown = new OffsetWindow(x, pitch, from, columns);
        return shown;
    }

    /// The highest offset that the first column can have. One column is left free for the next
    /// record.
    private long firstOffsetMax(int columns) {
        return Math.max(start, end + 1 - columns);
    }

    boolean follows() {
        return follows;
    }

    boolean moved(Gesture gesture) {
        switch (gesture.kind()) {
            case DRAG, SCROLL -> scrollBy(-gesture.dx() / pitch);
            case ZOOM ->
                    zoom(
                            Math.pow(ZOOM_PER_NOTCH, gesture.dy() / WheelSteps.NOTCH_PIXELS),
                            gesture.x());
            case HOME -> show(start);
            case END -> followEnd();
        }
        return true;
    }

    private void scrollBy(double columns) {
        double from = follows ? shown.from() : first;
        long last = firstOffsetMax(shown.columns());
        first = Math.clamp(from + columns, (double) start, (double) Math.max(start, last));
        follows = columns > 0 && first >= last;
    }

    /// Zooms around `x`.
    void zoom(double factor, double x) {
        double next = Math.clamp(pitch * factor, PITCH_MIN, PITCH_MAX);
        // Without the fraction, each of a trackpad's many events would shift the log.
        double from = (long) first == shown.from() ? first : (double) shown.from();
        double at = from + Math.max(0, x - shown.x()) / pitch;
        double width = shown.columns() * pitch;
        first = at - Math.max(0, x - shown.x()) / next;
        pitch = next;
        shown =
                new OffsetWindow(
                        shown.x(),
                        pitch,
                        Math.max(0, (long) first),
                        Math.max(1, (int) (width / next)));
        if (!follows) {
            first = Math.max((double) start, first);
        }
    }

    void followEnd() {
        follows = true;
    }

    /// Brings an offset to the left edge.
    void show(long offset) {
        follows = false;
        first = offset;
    }

    /// Scrolls to an offset if it is not visible.
    void reveal(long offset) {
        if (!shown.shows(offset)) {
            show(Math.max(start, offset - shown.columns() / 2));
        }
    }
}
