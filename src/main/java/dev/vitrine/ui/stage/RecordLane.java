package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.stage.LogStripDrawing.ReplicaRole;
import dev.vitrine.ui.theme.Tint;

/// The cells of one replica at [ZoomLevel#RECORDS]. The same offset is at the same place on all
/// replicas, except on one whose log ends before the first offset of the others.
///
/// @param box of all cells
/// @param first the first offset that has a cell
/// @param cells the number of cells
/// @param shift how many cells are left free for the number of older records
/// @param on the background
/// @param signs what is drawn in it, in words
record RecordLane(
        NodeView node,
        PartitionView partition,
        ReplicaView log,
        ReplicaRole role,
        Box box,
        double pitch,
        long first,
        int cells,
        int shift,
        Tint on,
        Signs signs) {
    private static final int NOTE_CELLS = 2;

    static RecordLane of(
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            ReplicaRole role,
            Box box,
            RecordMeasures measures,
            long nowMs,
            Tint on,
            Signs signs) {
        long first = RecordMeasures.first(partition, measures.cells());
        int cells = measures.cells();
        int shift = 0;
        long reach = DeletedRecords.reach(partition, nowMs);
        if (reach - first > cells) {
            shift = Math.min(NOTE_CELLS, cells - 1);
            cells -= shift;
            LogStripWindow window = LogStripWindow.upTo(reach, partition, cells);
            first = log.logEndOffset() <= window.from() ? window.of(log).from() : window.from();
        }
        return new RecordLane(
                node, partition, log, role, box, measures.pitch(), first, cells, shift, on, signs);
    }

    long to() {
        return first + cells;
    }

    boolean leads() {
        return partition.leader() == node.id();
    }

    boolean shows(long offset) {
        return first <= offset && offset < to();
    }

    /// The left edge of an offset's cell.
    double x(long offset) {
        return box.x() + (offset - first + shift) * pitch;
    }

    Box cell(long offset) {
        return new Box(x(offset), box.y(), pitch - RecordMeasures.GAP, box.height());
    }

    /// The id of an element about one offset: `cell-orders-0@2-14`.
    String id(String what, long offset) {
        return id(what) + "-" + offset;
    }

    String id(String what) {
        return what + "-" + partition.id() + "@" + node.id();
    }
}
