package dev.vitrine.ui.stage;

import java.util.Optional;

/// What the stage shows while the user explores: named records and the signs of the lessons where
/// they have room, and logs for a few partitions even where they have none.
final class ExploredLevels {
    /// The lowest rows and the narrowest cards with named cells.
    static final double NAMES_PITCH_MIN = 17;

    static final double NAMES_WIDTH_MIN = 360;

    /// The stage reads the records of each partition whose cells have names.
    private static final int NAMED_PARTITIONS_MAX = 24;

    private static final double SIGNS_PITCH_MIN = 30;
    private static final double SIGNS_WIDTH_MIN = 560;

    /// Up to this number of partitions the stage scrolls instead of showing the matrix.
    private static final int LOGS_MAX = 12;

    private static final double SCROLL_STEP = 20;
    private static final double SCROLL_MAX = 1_000;

    private ExploredLevels() {}

    /// Whether the cells at [ZoomLevel#LANES] have names.
    static boolean hasNames(StageContent content, StageGeometry geometry) {
        return content.isExplored()
                && geometry.level() == ZoomLevel.LANES
                && geometry.pitch() >= NAMES_PITCH_MIN
                && geometry.cards().getFirst().width() >= NAMES_WIDTH_MIN
                && content.partitions().size() <= NAMED_PARTITIONS_MAX;
    }

    /// Whether the rows have room for the signs of replication.
    static boolean hasSigns(StageContent content, StageGeometry geometry) {
        return content.isExplored()
                && geometry.pitch() >= SIGNS_PITCH_MIN
                && geometry.cards().getFirst().width() >= SIGNS_WIDTH_MIN
                && (geometry.level() == ZoomLevel.RECORDS || hasNames(content, geometry));
    }

    /// Whether the stage takes [ZoomLevel#RECORDS] by itself, if the rows fit.
    static boolean suitsRecords(StageContent content, StageGeometry records) {
        int partitions = content.partitions().size();
        return partitions > 0 && partitions <= LOGS_MAX && hasSigns(content, records);
    }

    /// A stage with all rows that is higher than the view; empty if the matrix is to be shown.
    static Optional<StageGeometry> scrolling(
            StageContent content, double width, double height, StageGeometry.Load load) {
        if (content.isExplored() && content.partitions().size() <= LOGS_MAX) {
            for (double more = 0; more <= SCROLL_MAX; more += SCROLL_STEP) {
                StageGeometry rows = StageGeometry.of(ZoomLevel.ROWS, width, height + more, load);
                if (rows.fitting() >= load.rows()) {
                    return Optional.of(rows);
                }
            }
        }
        return Optional.empty();
    }
}
