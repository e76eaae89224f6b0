package dev.vitrine.picture.frames.grid;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.signs.LogLines;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The heights of the parts of a large row. From top to bottom it has the lane of the producers, a
/// line for labels, the cells, the lines for marks, and the lane of the consumers.
record LargeRow(double cell, LogLines lines) {
    static final double WORDS = 21;

    /// The least height above the labels and below the marks: a lane, and the padding of the box.
    static final double ABOVE = 2;

    private static final double BELOW = 5;

    /// With this much more height, both lanes keep a good distance from the boxes.
    static final double FOR_LANES = 6;

    private static final double LINE = 18;
    private static final double CELL_MIN = 20;
    private static final double CELL_GOOD = 24;
    private static final double CELL_WITH_VALUE = 31;
    private static final double CELL_MAX = 40;

    /// A row whose replicas have only a label and small cells.
    static final LargeRow SMALL = new LargeRow(CELL_MIN, LogLines.NONE);

    /// The parts that a row gains as its height grows, in that order.
    private enum Part {
        FIRST_LINE,
        GOOD_CELL,
        OFFSETS,
        SECOND_LINE,
        THIRD_LINE,
        VALUES,
        SPARE,
        OTHER_LINES,
        EPOCHS,
        TIMES,
        SHARE_LINES,
        TALL_CELL
    }

    /// The order of the parts for wide cells. They have space for their values and offsets, which
    /// saves a line.
    private static final List<Part> OF_WIDE_CELLS =
            List.of(
                    Part.GOOD_CELL,
                    Part.FIRST_LINE,
                    Part.VALUES,
                    Part.SECOND_LINE,
                    Part.THIRD_LINE,
                    Part.OFFSETS,
                    Part.SPARE,
                    Part.OTHER_LINES,
                    Part.EPOCHS,
                    Part.TIMES,
                    Part.SHARE_LINES,
                    Part.TALL_CELL);

    /// All heights that a row can have, the lowest first.
    static List<LargeRow> sizes(StageScene scene, boolean hasWideCells) {
        LogLines most = MarkRoom.ROOMY.of(scene);
        // In free play a log has the marks of one group, so another group changes no height.
        boolean hasOneGroup =
                scene.has(Feature.MARKS_OF_ONE_GROUP)
                        && scene.groups().stream().noneMatch(Snapshot.GroupView::isShared);
        int count =
                hasOneGroup ? (MarkRoom.hasAclLine(scene) ? 2 : 1) : MarkRoom.FLAGS.lines(scene);
        boolean hasBars = scene.has(Feature.ALL_BARS) && !scene.isNarrow();
        Set<Part> has = EnumSet.noneOf(Part.class);
        List<LargeRow> sizes = new ArrayList<>(List.of(with(has, most, count, hasBars)));
        for (Part part : hasWideCells ? OF_WIDE_CELLS : List.of(Part.values())) {
            if ((part != Part.EPOCHS || scene.has(Feature.EPOCH_COLOURS))
                    && (part != Part.SHARE_LINES || !hasOneGroup)) {
                has.add(part);
            }
            sizes.add(with(has, most, count, hasBars));
        }
        return sizes;
    }

    private static LargeRow with(Set<Part> has, LogLines most, int count, boolean hasBars) {
        double cell = has.contains(Part.GOOD_CELL) ? CELL_GOOD : CELL_MIN;
        cell = has.contains(Part.VALUES) ? CELL_WITH_VALUE : cell;
        int lines =
                (int)
                        Stream.of(Part.FIRST_LINE, Part.SECOND_LINE, Part.THIRD_LINE)
                                .filter(has::contains)
                                .limit(count)
                                .count();
        lines = has.contains(Part.OTHER_LINES) ? count : lines;
        boolean hasShares = has.contains(Part.SHARE_LINES);
        return new LargeRow(
                has.contains(Part.TALL_CELL) ? CELL_MAX : cell,
                new LogLines(
                        WORDS,
                        has.contains(Part.OFFSETS) ? most.offsets() : 0,
                        has.contains(Part.EPOCHS) ? most.epochs() : 0,
                        has.contains(Part.TIMES) ? most.times() : 0,
                        LINE,
                        hasShares ? most.count() : lines,
                        has.contains(Part.SPARE) ? LINE : 0,
                        hasShares ? most.ofShareGroup() : 1,
                        true,
                        hasBars));
    }

    /// The height from which a row has its offsets and the lines of two groups.
    static double good(List<LargeRow> sizes) {
        return sizes.get(OF_WIDE_CELLS.indexOf(Part.SECOND_LINE) + 1).height();
    }

    /// The height from which a row has the line of one group.
    static double withMarks(List<LargeRow> sizes) {
        return sizes.get(OF_WIDE_CELLS.indexOf(Part.FIRST_LINE) + 1).height();
    }

    static double withSpare(List<LargeRow> sizes) {
        return sizes.get(OF_WIDE_CELLS.indexOf(Part.SPARE) + 1).height();
    }

    double height() {
        return ABOVE + WORDS + cell + lines.below() + BELOW;
    }
}
