package dev.vitrine.picture.frames.geometry;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

/// The measures of a row on a broker's card, the same on all cards.
///
/// @param laneX where cells begin, from the card's left edge
/// @param numberWidth the width for the log end offset at the right; 0 for none
/// @param wordsWidth the width at the end of the lane that has no cells, for labels on replication
public record RowMeasures(
        double padding,
        TextStyle label,
        TextStyle number,
        double labelWidth,
        double chipX,
        double chipWidth,
        double laneX,
        double numberWidth,
        double wordsWidth,
        double cellPitch,
        double cellHeight) {
    private static final double PADDING = 15;
    private static final double PADDING_TIGHT = 11;
    private static final double NUMBER_GAP = 8;
    private static final double WORD_PADDING = 7;
    static final double ROOMY_PITCH = 22;
    private static final double LABEL_SHARE_MAX = 0.36;
    private static final double LABEL_WIDTH_MIN = 54;
    private static final long NUMBER_ROOM = 10_000;
    private static final long NUMBER_ROOM_TIGHT = 1_000;

    /// Narrower cards have no room for named cells beside the name and the role.
    private static final double NAMES_FROM_WIDTH = 400;

    private static final double NAMED_PITCH_MIN = 32;
    private static final double NAMED_PITCH_MAX = 56;
    private static final int NAMED_PLACES = 9;
    private static final double NAMED_HEIGHT_SHARE = 0.76;

    /// While the user explores, records get numbers of four digits.
    private static final double EXPLORED_PITCH_MIN = 36;

    private static final int EXPLORED_PLACES = 12;
    private static final double EXPLORED_HEIGHT_MIN = 15;
    private static final double WORDS_WIDTH = 124;

    /// Whether the cells at [ZoomLevel#LANES] have names. A step of a lesson needs them also where
    /// the stage is too low for [ZoomLevel#RECORDS]. They have no offsets then.
    public static boolean hasNames(StageScene scene, StageGeometry geometry) {
        if (scene.has(Feature.NAMED_SMALL_CELLS)) {
            return ExploredLevels.hasNames(scene, geometry);
        }
        return scene.needs() != null
                && geometry.level() == ZoomLevel.LANES
                && geometry.pitch() >= ROOMY_PITCH
                && geometry.cards().getFirst().width() >= NAMES_FROM_WIDTH;
    }

    public static RowMeasures of(TextMeasure measure, StageScene scene, StageGeometry geometry) {
        boolean roomy = geometry.pitch() >= ROOMY_PITCH;
        TextStyle style =
                geometry.pitch() >= RowCardLayout.PITCH_ROOMY && !hasNames(scene, geometry)
                        ? TextStyle.MONO_LARGE
                        : TextStyle.MONO;
        double cardWidth = geometry.cards().getFirst().width();
        double label = LABEL_WIDTH_MIN;
        long logEnd = roomy ? NUMBER_ROOM : NUMBER_ROOM_TIGHT;
        for (NodeView node : scene.brokers()) {
            for (PartitionView partition : scene.rowsOn(node.id())) {
                label = Math.max(label, measure.width(partition.id().toString(), style));
                for (var log : partition.logs()) {
                    logEnd = Math.max(logEnd, log.logEndOffset());
                }
            }
        }
        double labelWidth = Math.ceil(Math.min(label, cardWidth * LABEL_SHARE_MAX));
        double gap = roomy ? 12 : 8;
        double chipWidth = wordWidth(measure, scene);

        double padding = roomy ? PADDING : PADDING_TIGHT;
        double chipX = padding + labelWidth + gap;
        double number = Math.ceil(measure.width(NumberFormats.grouped(logEnd), style));
        double cellPitch =
                geometry.pitch() >= RowCardLayout.PITCH_ROOMY
                        ? 15
                        : geometry.pitch() >= 24 ? 13 : geometry.pitch() >= 19 ? 11 : 9;
        double cellHeight =
                Math.round(
                        geometry.pitch()
                                * (geometry.pitch() >= RowCardLayout.PITCH_ROOMY ? 0.46 : 0.54));
        double laneX = chipX + chipWidth + gap;
        double words = ExploredLevels.hasSigns(scene, geometry) ? WORDS_WIDTH : 0;
        if (hasNames(scene, geometry)) {
            double lane = cardWidth - laneX - padding - NUMBER_GAP - OffsetWindow.SPACING;
            number = 0;
            cellPitch =
                    StageGeometry.clamp(
                            Math.floor(lane / NAMED_PLACES), NAMED_PITCH_MIN, NAMED_PITCH_MAX);
            cellHeight = Math.round(Math.min(cellPitch, geometry.pitch() * NAMED_HEIGHT_SHARE));
            if (scene.has(Feature.NAMED_SMALL_CELLS)) {
                cellPitch =
                        StageGeometry.clamp(
                                Math.floor((lane - words) / EXPLORED_PLACES),
                                EXPLORED_PITCH_MIN,
                                NAMED_PITCH_MAX);
                cellHeight =
                        StageGeometry.clamp(
                                cellHeight, EXPLORED_HEIGHT_MIN, RecordMeasures.CELL_MAX);
            }
        }
        return new RowMeasures(
                padding,
                style,
                style,
                labelWidth,
                chipX,
                chipWidth,
                laneX,
                number,
                words,
                cellPitch,
                cellHeight);
    }

    /// The width of the role badge; 0 if the rows show no role.
    private static double wordWidth(TextMeasure measure, StageScene scene) {
        if (scene.isNamedInHeader()
                || (!scene.allows(Sign.LEADER) && !scene.allows(Sign.FOLLOWER))) {
            return 0;
        }
        double widest =
                Math.max(
                        measure.width(say("leader"), TextStyle.SMALL_STRONG),
                        measure.width(say("follower"), TextStyle.SMALL_STRONG));
        return Math.ceil(widest) + 2 * WORD_PADDING;
    }

    public double laneWidth(double cardWidth) {
        return Math.max(cellPitch, cardWidth - laneX - numberWidth - padding - NUMBER_GAP);
    }

    /// How many squares a row has.
    public int cells(double cardWidth) {
        return (int)
                Math.max(1, (laneWidth(cardWidth) - wordsWidth - OffsetWindow.SPACING) / cellPitch);
    }
}
