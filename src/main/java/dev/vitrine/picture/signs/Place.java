package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Paint;

/// A candidate position for a note: within a line, as near as possible to `x`.
///
/// @param align the share of the note's width that lies left of `x`
/// @param staysAtPoint whether the note must span `x`, because it would mislead further away
/// @param on the background
public record Place(Box line, double x, double align, boolean staysAtPoint, Paint on) {
    /// @param x the preferred left edge
    public Place(Box line, double x, Paint on) {
        this(line, x, 0, false, on);
    }

    public static Place leftIn(Box line, Paint on) {
        return new Place(line, line.x(), on);
    }

    public static Place rightIn(Box line, Paint on) {
        return new Place(line, line.right(), on);
    }

    public static Place around(double x, Box line, Paint on) {
        return new Place(line, x, 0.5, true, on);
    }
}
