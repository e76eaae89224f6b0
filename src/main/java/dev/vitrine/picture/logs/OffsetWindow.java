package dev.vitrine.picture.logs;

import java.util.List;

/// The visible offsets of a log, and the x of each offset's column.
///
/// @param x the left edge of the first column
/// @param pitch the distance from one column to the next
/// @param from the offset of the first column
/// @param airAt the offset that has an extra gap before it for a mark's line, or [LogRow#NEVER]
/// @param breaks the offsets in the window at which another segment's box begins
public record OffsetWindow(
        double x, double pitch, long from, int columns, long airAt, List<Long> breaks) {
    /// The extra gap for a mark's line between small cells.
    public static final double SPACING = 4;

    /// The number of columns at the left whose squares fade if the log has older records.
    public static final int FADED_COLUMNS = 2;

    /// The extra width for all breaks together.
    public static final double BREAKS_ROOM = 48;

    private static final double BREAK_MAX = 16;

    /// A window without breaks.
    public OffsetWindow(double x, double pitch, long from, int columns, long airAt) {
        this(x, pitch, from, columns, airAt, List.of());
    }

    /// A copy with a gap before each segment that begins at one of these offsets.
    public OffsetWindow brokenAt(List<Long> baseOffsets) {
        List<Long> within = baseOffsets.stream().filter(at -> at > from && at < to()).toList();
        return new OffsetWindow(x, pitch, from, columns, airAt, within);
    }

    /// The extra width of each break.
    public double breakWidth() {
        return Math.min(BREAK_MAX, Math.floor(BREAKS_ROOM / Math.max(1, breaks.size())));
    }

    /// A window whose columns are evenly spaced.
    public OffsetWindow(double x, double pitch, long from, int columns) {
        this(x, pitch, from, columns, LogRow.NEVER);
    }

    public Detail detail() {
        return Detail.of(pitch);
    }

    public long to() {
        return from + columns;
    }

    public double right() {
        return x(to());
    }

    /// The left edge of an offset's cell.
    public double x(long offset) {
        double even = x + (offset - from) * pitch + (offset >= airAt ? SPACING : 0);
        return breaks.isEmpty()
                ? even
                : even + breakWidth() * breaks.stream().filter(at -> at <= offset).count();
    }

    public double cellWidth() {
        return pitch - detail().gap();
    }

    /// The x of the line before an offset, between two cells.
    public double edge(long offset) {
        double room = detail().gap() + (offset == airAt ? SPACING : 0);
        return Math.round(x(offset) - Math.ceil(room / 2));
    }

    public boolean shows(long offset) {
        return from <= offset && offset < to();
    }

    /// Whether the line before an offset lies within the window.
    public boolean showsEdge(long offset) {
        return from <= offset && offset <= to();
    }
}
