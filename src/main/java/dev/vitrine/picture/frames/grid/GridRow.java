package dev.vitrine.picture.frames.grid;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// The vertical positions of the lines in one row. A row has a box in each broker's column, with
/// the producers' lane above it and the consumers' lane below it. A very thin row has only its log,
/// and one line through its middle.
///
/// @param partitions one, unless the row is folded
/// @param parts the heights of the row's parts; used only if the row is large
/// @param inset has one log of a row with small cells, at full size; null for none
public record GridRow(
        List<PartitionView> partitions,
        double top,
        double height,
        Kind kind,
        LargeRow parts,
        @Nullable GridRow inset) {
    enum Kind {
        THIN,
        SMALL_CELLS,
        NAMED_CELLS,
        INSET
    }

    /// The distance from a row's edge to its boxes.
    private static final double LANE_MIN = 3;

    private static final double LANE_GOOD = 5;

    private static final double LANE_MAX = 10;

    /// The least height of a thin row with lanes.
    private static final double LANES_FROM = 34;

    private static final double LINE = DrawingBuilder.PILL_HEIGHT;
    private static final double THIN_MAX = 22;

    public PartitionView partition() {
        return partitions.getFirst();
    }

    public boolean isFolded() {
        return partitions.size() > 1;
    }

    public double bottom() {
        return top + height;
    }

    public boolean isLarge() {
        return kind != Kind.THIN;
    }

    boolean hasLanes() {
        return isLarge() || (height >= LANES_FROM && !isFolded());
    }

    boolean hasSmallCells() {
        return kind == Kind.SMALL_CELLS;
    }

    boolean isInset() {
        return kind == Kind.INSET;
    }

    GridRow with(GridRow ownInset) {
        return new GridRow(partitions, top, height, kind, parts, ownInset);
    }

    /// The broker whose log the inset has: the leader, or else the one with the longest log.
    int insetBroker() {
        return partition().isOffline()
                ? partition().logs().stream()
                        .max(Comparator.comparingLong(ReplicaView::logEndOffset))
                        .map(ReplicaView::node)
                        .orElse(partition().preferredLeader())
                : partition().leader();
    }

    private double labelsTop() {
        return top + Math.floor((height - parts.height()) / 2) + LargeRow.ABOVE;
    }

    private double lane() {
        return isLarge()
                ? Math.min(LANE_MIN + Math.floor((height - parts.height()) / 3), LANE_MAX)
                : LANE_GOOD;
    }

    double laneIn() {
        double y = top + (hasLanes() ? Math.floor(lane() / 2) : height / 2);
        // A pin needs the whole line for labels, also in a tight row.
        return isLarge() ? Math.min(y, labelsTop() - LargeRow.ABOVE) : y;
    }

    double laneOut() {
        return hasLanes() ? bottom() - Math.max(2, Math.floor(lane() / 2)) : laneIn();
    }

    /// The part of a column that lies between the lanes.
    Box box(Box column) {
        return line(column, top + lane(), height - 2 * lane());
    }

    /// The line of the cells, as wide as a column.
    Box cells(Box column) {
        double thin =
                Math.min(
                        THIN_MAX,
                        height - (hasLanes() ? 2 * LANE_GOOD + 6 : height > LINE ? 4 : 2));
        return isLarge()
                ? line(column, labelsTop() + LargeRow.WORDS, parts.cell())
                : line(column, top + Math.floor((height - thin) / 2), thin);
    }

    /// The first line for labels.
    Box labelLine(Box column) {
        return isLarge() ? line(column, labelsTop(), LINE) : cells(column);
    }

    Box lastLine(Box column) {
        return isLarge() ? line(column, bottom() - LINE - 4, LINE) : cells(column);
    }

    private static Box line(Box column, double y, double height) {
        return new Box(column.x(), y, column.width(), height);
    }
}
