package dev.vitrine.picture.frames.topics;

/// The heights in which a partition's log can be drawn, the largest first.
enum Density {
    LARGE(46, true, 20),
    /// The lowest cells that show a value below the key.
    ROOMY(36, true, 12),
    /// The cells still show values, and have no offsets below them.
    TIGHT(34, false, 8),
    LOW(22, false, 8),
    /// The cells of [#LOW], without the line for notes above them.
    LOWEST(22, false, 8),
    /// Small cells without names. Used when there are too many partitions to read the records of
    /// each.
    SQUARES(14, false, 8);

    private final double cellHeight;
    private final boolean hasOffsets;
    private final double gap;

    Density(double cellHeight, boolean hasOffsets, double gap) {
        this.cellHeight = cellHeight;
        this.hasOffsets = hasOffsets;
        this.gap = gap;
    }

    double cellHeight() {
        return cellHeight;
    }

    boolean hasOffsets() {
        return hasOffsets;
    }

    boolean hasLineForWords() {
        return this != LOWEST;
    }

    /// The vertical gap between the cards of two topics.
    double gap() {
        return gap;
    }
}
