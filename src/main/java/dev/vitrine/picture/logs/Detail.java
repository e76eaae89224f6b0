package dev.vitrine.picture.logs;

/// The level of detail of a log's cells. It depends on the width available for each offset.
public enum Detail {
    /// Neighbours with the same state are one piece of a bar.
    BAR(0, 0),
    /// A small cell for each record.
    SQUARE(9, 2),
    /// A cell with the record's key or first word.
    NAMED(24, 3);

    private final double pitchMin;
    private final double gap;

    Detail(double pitchMin, double gap) {
        this.pitchMin = pitchMin;
        this.gap = gap;
    }

    /// @param pitch from one cell to the next
    public static Detail of(double pitch) {
        return pitch >= NAMED.pitchMin ? NAMED : pitch >= SQUARE.pitchMin ? SQUARE : BAR;
    }

    public double pitchMin() {
        return pitchMin;
    }

    /// The gap between two cells.
    public double gap() {
        return gap;
    }
}
