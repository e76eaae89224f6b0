package dev.vitrine.picture.frames.grid;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;

import java.util.Comparator;
import java.util.List;

/// The vertical positions of the lines in one row. A thin row has only its log, and both lanes run
/// through its middle.
///
/// @param partitions one, unless the row is folded
/// @param parts the heights of the row's parts; used only if the row is large
public record GridRow(
        List<PartitionView> partitions,
        double top,
        double height,
        boolean isLarge,
        LargeRow parts) {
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

    /// Whether the leader's log lies across all columns.
    boolean isSpread() {
        return isLarge && parts.replicas() > 0;
    }

    /// The broker whose log lies across all columns: the leader, or else the one with the longest
    /// log.
    int spreadBroker() {
        return partition().isOffline()
                ? partition().logs().stream()
                        .max(Comparator.comparingLong(ReplicaView::logEndOffset))
                        .map(ReplicaView::node)
                        .orElse(partition().preferredLeader())
                : partition().leader();
    }

    private double start() {
        return top + Math.floor((height - parts.height()) / 2);
    }

    double laneIn() {
        return isLarge ? start() + parts.replicas() : top + height / 2;
    }

    double laneOut() {
        return isLarge ? start() + parts.height() - 2 : laneIn();
    }

    /// The line of the cells, as wide as a column.
    Box cells(Box column) {
        double thin = Math.min(THIN_MAX, height - (height > LINE ? 4 : 2));
        return isLarge
                ? line(column, laneIn() + 2 + LargeRow.WORDS, parts.cell())
                : line(column, top + Math.floor((height - thin) / 2), thin);
    }

    /// The first line for labels.
    Box labelLine(Box column) {
        return isLarge ? line(column, laneIn() + 2, LINE) : cells(column);
    }

    Box lastLine(Box column) {
        return isLarge ? line(column, bottom() - LINE - 4, LINE) : cells(column);
    }

    /// The bounds of a replica's small cells in a spread row. The next method gives the line for
    /// labels below them.
    Box band(Box column) {
        return line(column, start() + 2, LINE);
    }

    Box belowBand(Box column) {
        return line(column, band(column).bottom() + 2, LINE);
    }

    private static Box line(Box column, double y, double height) {
        return new Box(column.x(), y, column.width(), height);
    }
}
