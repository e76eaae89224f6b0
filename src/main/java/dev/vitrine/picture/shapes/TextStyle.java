package dev.vitrine.picture.shapes;

/// The fonts and font sizes of the stage, in pixels at 100 %. No size is below 11.
public enum TextStyle {
    DISPLAY(Face.SEMIBOLD, 18),
    HEADING(Face.SEMIBOLD, 16),
    TITLE(Face.SEMIBOLD, 14),
    NAME(Face.SEMIBOLD, 13),
    BODY(Face.REGULAR, 12),
    SMALL(Face.REGULAR, 11),
    SMALL_STRONG(Face.SEMIBOLD, 11),
    STRONG(Face.SEMIBOLD, 12),
    CHIP(Face.MEDIUM, 11),
    /// A letter of JetBrains Mono is 0.6 times as wide as its size: here exactly eight pixels.
    MONO_LARGE(Face.MONO, 40.0 / 3),
    /// Each letter is seven pixels wide.
    MONO(Face.MONO, 35.0 / 3);

    private static final double CAP_HEIGHT = 0.727;

    private final Face face;
    private final double size;

    TextStyle(Face face, double size) {
        this.face = face;
        this.size = size;
    }

    public Face face() {
        return face;
    }

    public double size() {
        return size;
    }

    public boolean isMono() {
        return face == Face.MONO;
    }

    /// The distance from the vertical centre of the capitals down to the baseline.
    public double baselineBelowCentre() {
        return size * CAP_HEIGHT / 2;
    }

    /// The height that a line's letters take, ascenders and descenders included.
    public double height() {
        return Math.ceil(size * 1.15);
    }

    /// The fonts of a picture.
    public enum Face {
        REGULAR,
        MEDIUM,
        SEMIBOLD,
        MONO
    }
}
