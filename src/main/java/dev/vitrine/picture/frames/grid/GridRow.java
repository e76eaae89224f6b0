package dev.vitrine.picture.frames.grid;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The lines of one row. A tall row has, from top to bottom: the lane of the producers, words, the
/// cells, a second line of words if there is room, and the lane of the readers. A low row has only
/// its cells, and both lanes run through their middle.
///
/// @param partitions one, unless the row is folded
/// @param hasReaderMarks whether a line for the marks of readers is worth lower cells
public record GridRow(
        List<PartitionView> partitions,
        double top,
        double height,
        boolean isTall,
        boolean hasReaderMarks) {

    static final double TALL_MIN = 48;

    private static final double SECOND_LINE_FROM = 70;
    private static final double THIRD_LINE_FROM = 112;

    /// Cells with a key and a value come before a line for the readers.
    private static final double READERS_LINE_FROM = 82;

    private static final double LINE = DrawingBuilder.PILL_HEIGHT;
    private static final double AIR = 3;
    private static final double CELL_MAX = 40;
    private static final double LOW_CELL_MAX = 26;

    public PartitionView partition() {
        return partitions.getFirst();
    }

    public boolean isFolded() {
        return partitions.size() > 1;
    }

    public double bottom() {
        return top + height;
    }

    boolean hasSecondLine() {
        return isTall && height >= (hasReaderMarks ? READERS_LINE_FROM : SECOND_LINE_FROM);
    }

    boolean hasThirdLine() {
        return isTall && height >= (hasReaderMarks ? READERS_LINE_FROM + LINE : THIRD_LINE_FROM);
    }

    /// Whether each cell has its offset, so that the lines are free for the readers.
    boolean hasOffsetsAtCells() {
        return isTall && hasReaderMarks;
    }

    /// The height of a tall row without its cells.
    private double around() {
        return LINE + 2 * AIR + (hasSecondLine() ? LINE + AIR : 0) + (hasThirdLine() ? LINE : 0);
    }

    private double cellHeight() {
        return isTall
                ? Math.min(
                        CELL_MAX,
                        height
                                - around()
                                - (hasSecondLine() ? 2 * AIR : hasReaderMarks ? 1 : AIR + 1))
                : Math.min(
                        height > TALL_MIN ? CELL_MAX : LOW_CELL_MAX,
                        Math.max(height - AIR - 1, TextStyle.STRONG.height()));
    }

    private double cellTop() {
        return isTall
                ? laneIn() + LINE + 2 * AIR - 1
                : top + Math.floor((height - cellHeight()) / 2);
    }

    double laneIn() {
        return isTall
                ? top + Math.floor((height - around() - cellHeight()) / 2)
                : cellTop() + cellHeight() / 2;
    }

    double laneOut() {
        return isTall ? laneIn() + around() + cellHeight() : laneIn();
    }

    /// The line of the cells, as wide as a column.
    Box cells(Box column) {
        return new Box(column.x(), cellTop(), column.width(), cellHeight());
    }

    /// The line above the cells of a tall row.
    Box words(Box column) {
        return new Box(column.x(), laneIn() + AIR, column.width(), LINE);
    }

    /// The line below the cells, if the row has one.
    Box secondLine(Box column) {
        return new Box(column.x(), cellTop() + cellHeight() + 1, column.width(), LINE);
    }

    /// The line below the cells of a low row. Only a phone's rows have one.
    Stream<Box> lineBelow(Box column) {
        return Stream.of(secondLine(column)).filter(line -> !isTall && line.bottom() <= bottom());
    }

    /// The lines for words at records, the best first.
    List<Box> lines(Box column) {
        List<Box> lines = new ArrayList<>(linesBelow(column));
        lines.addFirst(words(column));
        if (hasThirdLine() && !hasOffsetsAtCells()) {
            lines.addFirst(lines.removeLast());
        }
        return lines;
    }

    /// Those below the cells of a tall row, from top to bottom.
    List<Box> linesBelow(Box column) {
        Box second = secondLine(column);
        Box third = new Box(second.x(), second.bottom(), second.width(), LINE);
        return hasThirdLine()
                ? List.of(second, third)
                : hasSecondLine() ? List.of(second) : List.of();
    }
}
