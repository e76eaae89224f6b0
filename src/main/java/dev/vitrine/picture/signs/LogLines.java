package dev.vitrine.picture.signs;

/// The heights of the lines that a layout reserves for the marks of a log, from top to bottom. An
/// absent line has the height 0.
///
/// @param above the line above the cells
/// @param offsets the first line below the cells
/// @param line the height of each of the `count` lines for groups
/// @param spare the line for marks that do not fit into the line of their group
/// @param ofShareGroup how many of the lines a share group gets
/// @param hangsFlags whether flags prefer the spare line to the line above the cells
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

    /// The distance from the cells to the centre of the offset labels. `OFFSETS` is the height of
    /// their line.
    public static final double TO_OFFSETS = 13;

    public static final double OFFSETS = 19;
    public static final double TIMES = 18;

    /// The distance from the cells to the first line for groups.
    public double toGroups() {
        return offsets + epochs + times;
    }

    public double below() {
        return toGroups() + count * line + spare;
    }
}
