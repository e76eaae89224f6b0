package dev.vitrine.picture.logs;

/// How much a cell shows. It follows from the room that each offset has.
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

    /// Between two cells.
    public double gap() {
        return gap;
    }
}
