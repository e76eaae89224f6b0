package dev.vitrine.picture.frames.grid;

import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;

/// Chooses the offsets that a tall row shows: the newest ones, or those that a text refers to. They
/// are the same on every broker. A long log scrolls, and its cells keep their size.
record RowWindows(GridScene scene, ZoomLevel level) {

    /// Short names fit into a cell of this pitch.
    private static final double NAMED_PITCH = 44;

    private static final double WIDE_PITCH = 88;

    /// In the brokers' shared column, if all records still have a place.
    private static final double VALUE_PITCH_MAX = 150;

    private static final double DIGIT = 7;
    private static final double KEY_AIR = 12;

    private static final int NAMED_MIN = 3;
    private static final double SQUARE_PITCH = 16;

    /// With so many places, whole keys matter more than further places.
    private static final int PLACES_BEFORE_KEYS = 8;

    /// A longer log in the brokers' shared column scrolls anyway, so it keeps its values.
    private static final int SCROLLING_PLACES = 6;

    /// For duplicates and markers, which the lesson file does not count.
    private static final int SPARE_PLACES = 2;

    /// @param cells the place of a replica
    OffsetWindow of(GridRow row, Box cells) {
        PartitionView partition = row.partition();
        double tab = tab(row);
        Range named = scene.namedOffsets(partition.id());
        double width = cells.width() + Detail.NAMED.gap();
        // Long keys and values take the places that no record will need.
        long places = Math.max(NAMED_MIN, scene.expectedRecords());
        double most =
                Math.min(
                        WIDE_PITCH + tab,
                        width
                                / (places > PLACES_BEFORE_KEYS && scene.joinsBrokers()
                                        ? SCROLLING_PLACES
                                        : Math.min(places, PLACES_BEFORE_KEYS)));
        double forValues = scene.valueWidth() + KEY_AIR + tab;
        boolean valuesFit =
                scene.joinsBrokers()
                        ? forValues <= Math.max(most, Math.min(VALUE_PITCH_MAX, width / places))
                        : forValues <= Math.min(most, width / (places + SPARE_PLACES));
        double wanted =
                Math.max(
                        Math.min(scene.keyWidth() + KEY_AIR + tab, most),
                        valuesFit ? forValues : 0);
        int columns = Math.max(NAMED_MIN, (int) (width / Math.max(NAMED_PITCH + tab, wanted)));
        if (named != null && named.size() > columns) {
            columns = (int) Math.min(named.size(), (long) (width / SQUARE_PITCH));
        }
        double pitch = Math.floor(width / columns);
        if (level == ZoomLevel.LANES) {
            pitch = SQUARE_PITCH;
            columns = (int) (width / pitch);
        }
        long start =
                scene.showsDeleted()
                        ? 0
                        : partition.logs().stream()
                                .mapToLong(ReplicaView::logStartOffset)
                                .min()
                                .orElse(0);
        long from = Math.max(start, scene.reach(partition, columns / 2) - columns);
        return new OffsetWindow(
                cells.x(), pitch, named == null ? from : Math.min(from, named.from()), columns);
    }

    /// The width that the offset takes of each cell; 0 for none.
    double tab(GridRow row) {
        long last = Math.max(scene.expectedRecords(), row.partition().logEnd()) - 1;
        return row.hasOffsetsAtCells() && level == ZoomLevel.RECORDS && scene.explains(Term.OFFSET)
                ? DIGIT * (Long.toString(Math.max(0, last)).length() + 1)
                : 0;
    }
}
