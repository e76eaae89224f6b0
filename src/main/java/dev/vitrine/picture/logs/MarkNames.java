package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

/// Draws the labels of special offsets below a log, each with a symbol that points at its offset. A
/// label that would touch an earlier one moves down a line.
public final class MarkNames {
    public static final double LINE = 15;

    /// The symbol for a mark, or for the offset that a group reads next.
    public static final String HERE = "▲";

    /// The symbol for a committed offset.
    public static final String COMMITTED = "△";

    private static final double SIGN_GAP = 3;
    private static final double APART = 10;

    private final DrawingBuilder drawing;
    private final Box room;
    private final Paint on;
    private final TextStyle style;
    private final TakenPlaces taken;
    private double bottom;

    /// @param room the area for all labels; its height is a multiple of [#LINE]
    /// @param on the background
    /// @param style no higher than [#LINE]
    public MarkNames(
            DrawingBuilder drawing, Box room, Paint on, TextStyle style, TakenPlaces taken) {
        this.taken = taken;
        this.style = style;
        this.drawing = drawing;
        this.room = room;
        this.on = on;
        this.bottom = room.y();
    }

    /// Draws a label after the symbol `sign`, or before it if the label does not fit on the right.
    /// A label that fits on neither side gets no symbol.
    ///
    /// @param x where the symbol points
    /// @param text empty for a symbol alone
    /// @return the label's bounds; null if no line has space for it
    public @Nullable Box write(double x, String sign, String text, Colour colour) {
        double signWidth = drawing.width(HERE, TextStyle.MONO);
        double textWidth = drawing.width(text, style);
        double width = text.isEmpty() ? signWidth : signWidth + SIGN_GAP + textWidth;
        double signX = Math.max(room.x(), Math.min(x - signWidth / 2, room.right() - signWidth));
        boolean isTextFirst = signX + width > room.right();
        double left = isTextFirst ? signX + signWidth - width : signX;
        boolean hasSign = left >= room.x();
        Box box = hasSign ? place(left, width) : place(room.x(), textWidth);
        if (box == null && !isTextFirst && signX + signWidth - width >= room.x()) {
            isTextFirst = true;
            box = place(signX + signWidth - width, width);
        }
        if (box == null) {
            return null;
        }
        double y = box.centreY() + 1;
        if (hasSign) {
            drawing.label(signX, y, sign, TextStyle.MONO, colour, on);
        }
        if (!text.isEmpty()) {
            double textX = isTextFirst ? box.x() : signX + signWidth + SIGN_GAP;
            drawing.label(textX, y, text, style, colour, on);
        }
        return box;
    }

    /// Draws a label without a symbol, at the left.
    ///
    /// @return the label's bounds; null if no line has space for it
    public @Nullable Box write(String text, Colour colour) {
        Box box = place(room.x(), drawing.width(text, style));
        if (box != null) {
            drawing.label(box.x(), box.centreY() + 1, text, style, colour, on);
        }
        return box;
    }

    /// Reserves the width at `x` on the first line where it is free. Null if there is no such line.
    private @Nullable Box place(double x, double width) {
        for (int line = 0; line * LINE < room.height() && width <= room.width(); line++) {
            Box box = new Box(x, room.y() + line * LINE, width, LINE);
            if (taken.isFree(box)) {
                double spacing = APART - TakenPlaces.APART;
                taken.reserve(new Box(x - spacing, box.y(), width + 2 * spacing, LINE));
                bottom = Math.max(bottom, box.bottom());
                return box;
            }
        }
        return null;
    }

    /// The lower edge of the labels drawn so far.
    public double bottom() {
        return bottom;
    }
}
