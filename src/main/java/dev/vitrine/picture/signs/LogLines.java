package dev.vitrine.picture.signs;

/// The heights of the lines that a frame gives to the marks of a log, from top to bottom. A line
/// that is not there has the height 0.
///
/// @param above over the cells
/// @param offsets below the cells, like all that follow
/// @param line of each of the `count` lines for groups
/// @param spare for what does not fit into the line of its group
/// @param ofShareGroup how many of the lines a share group gets
/// @param hangsFlags whether flags prefer the spare line to the one above
/// @param hasBars whether each group has a bar that names its committed offset
public record LogLines(
        double above,
        double offsets,
        double epochs,
        double times,
        double line,
        int count,
        double spare,
        int ofShareGroup,
        boolean hangsFlags,
        boolean hasBars) {
    public static final LogLines NONE = new LogLines(0, 0, 0, 0, 0, 0, 0, 1, false, false);

    /// From the cells to the middle of the offsets, and the height of their line.
    public static final double TO_OFFSETS = 13;

    public static final double OFFSETS = 19;
    public static final double TIMES = 18;

    /// From the cells to the first line for groups.
    public double toGroups() {
        return offsets + epochs + times;
    }

    public double below() {
        return toGroups() + count * line + spare;
    }
}
