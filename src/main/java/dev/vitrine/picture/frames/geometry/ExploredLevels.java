package dev.vitrine.picture.frames.geometry;

import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;

/// Decides whether the picture of one partition has enough space, while the user explores, for
/// named records and for the signs of the lessons.
public final class ExploredLevels {
    /// The minimum row height and card width for named cells.
    static final double NAMES_PITCH_MIN = 17;

    static final double NAMES_WIDTH_MIN = 360;

    private static final double SIGNS_PITCH_MIN = 30;
    private static final double SIGNS_WIDTH_MIN = 560;

    private ExploredLevels() {}

    /// Whether the cells at [ZoomLevel#LANES] have names.
    static boolean hasNames(StageScene scene, StageGeometry geometry) {
        return scene.has(Feature.NAMED_SMALL_CELLS)
                && geometry.level() == ZoomLevel.LANES
                && geometry.pitch() >= NAMES_PITCH_MIN
                && geometry.cards().getFirst().width() >= NAMES_WIDTH_MIN;
    }

    /// Whether the rows have room for the signs of replication.
    public static boolean hasSigns(StageScene scene, StageGeometry geometry) {
        return scene.has(Feature.NAMED_SMALL_CELLS)
                && geometry.pitch() >= SIGNS_PITCH_MIN
                && geometry.cards().getFirst().width() >= SIGNS_WIDTH_MIN
                && (geometry.level() == ZoomLevel.RECORDS || hasNames(scene, geometry));
    }

    /// Whether the signs of replication are drawn: in lessons, and otherwise where they have room.
    public static boolean showsSigns(StageScene scene, StageGeometry geometry) {
        return scene.has(Feature.NOTES_AT_SMALL_CELLS) || hasSigns(scene, geometry);
    }
}
