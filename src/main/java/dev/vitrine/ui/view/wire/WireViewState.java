package dev.vitrine.ui.view.wire;

import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.WheelSteps;

import org.jspecify.annotations.Nullable;

/// The shown part, the scroll position and the marked bytes.
final class WireViewState {
    /// Pixels of the wheel per row.
    private static final double ROW_PIXELS = 13;

    /// The bytes from `from` (inclusive) to `to` (exclusive). The drawn elements of a field and of
    /// its bytes carry this value.
    record Range(int from, int to) implements DrawnElement.Value {
        boolean covers(int otherFrom, int otherTo) {
            return from <= otherFrom && otherTo <= to && otherFrom < otherTo;
        }
    }

    private final WheelSteps wheel = new WheelSteps(ROW_PIXELS);
    private WireSide side = WireSide.REQUEST;
    private @Nullable Range pointed;
    private @Nullable Range chosen;
    private int treeTop;
    private int hexTop;
    private double hexX;

    /// Whether the next drawing scrolls to the chosen bytes.
    private boolean reveals;

    WireSide side() {
        return side;
    }

    void show(WireSide other) {
        side = other;
        resetForNewFrame();
    }

    /// Resets the scroll position and the marks for another frame.
    void resetForNewFrame() {
        treeTop = 0;
        hexTop = 0;
        pointed = null;
        chosen = null;
    }

    /// The bytes to mark: the range under the mouse, else the chosen range; null for none.
    @Nullable Range marked() {
        return pointed == null ? chosen : pointed;
    }

    boolean point(@Nullable Range range) {
        Range before = pointed;
        pointed = range;
        return before == null ? pointed != null : !before.equals(pointed);
    }

    /// Chooses a range of bytes, or clears the choice if that range is chosen already.
    void choose(Range range) {
        chosen = range.equals(chosen) ? null : range;
        reveals = chosen != null;
    }

    boolean scroll(double x, double dy) {
        int rows = wheel.add(-dy);
        if (x < hexX || side == WireSide.DIFFERENCE) {
            treeTop = Math.max(0, treeTop + rows);
        } else {
            hexTop = Math.max(0, hexTop + rows);
        }
        return true;
    }

    boolean scrollTo(int row) {
        treeTop = row;
        hexTop = row;
        return true;
    }

    /// Sets the x coordinate at which the hex dump starts, so that the wheel scrolls the pane under
    /// the mouse.
    void hexFrom(double x) {
        hexX = x;
    }

    /// @param rows the number of rows
    /// @param room the number of rows that fit
    /// @param wanted the row of the chosen bytes, or -1
    /// @return the first row of the tree to show
    int treeTop(int rows, int room, int wanted) {
        treeTop = top(treeTop, rows, room, wanted);
        return treeTop;
    }

    int hexTop(int rows, int room, int wanted) {
        hexTop = top(hexTop, rows, room, wanted);
        return hexTop;
    }

    void revealed() {
        reveals = false;
    }

    private int top(int top, int rows, int room, int wanted) {
        int moved = top;
        if (reveals && wanted >= 0 && (wanted < top || wanted >= top + room)) {
            moved = wanted - room / 2;
        }
        return Math.clamp(moved, 0, Math.max(0, rows - room));
    }
}
