package dev.vitrine.picture.frames.geometry;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.picture.logs.CellLabel;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.SegmentBoxes;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;

import java.util.List;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/// The measures of a row at [ZoomLevel#RECORDS], the same on all cards. From top to bottom a row
/// has a title, the cells, their offsets, in some lessons their epochs, and the marks of the
/// readers.
///
/// @param title height of the title; 0 when the header of the card has it
/// @param caption height of the segments' captions below the title; 0 when no segments are drawn
/// @param cells the number of cells
/// @param pitch from one cell to the next
public record RecordMeasures(
        double title, double caption, double cellHeight, int cells, double pitch) {
    public static final double PADDING = 15;

    /// The gap between two cells. The line of the high watermark fits into it.
    static final double GAP = Detail.NAMED.gap();

    /// Up to this number all records of a log are drawn.
    static final int RECORDS = 20;

    /// If fewer named cells fit into a row, the logs are drawn with narrow cells.
    static final int CELLS_MIN = 10;

    /// The distance from the cells to their offsets.
    public static final double READ = 7;

    public static final double OFFSETS = 12;

    private static final double TITLE = 18;
    private static final double FOOT = 4;
    static final double CELL_MIN = 17;

    static final double CELL_MAX = MarkRoom.CELL_MAX;

    /// The maximum cell height in lessons, where cells grow with the available space.
    static final double LARGE_MAX = 56;

    /// The extra height that a row may have beyond its largest cells: for a larger title, and free
    /// space below.
    static final double SPACING_MAX = 24;

    private static final double LARGE_PITCH_MAX = 80 + GAP;

    /// The maximum ratio of a cell's height to its pitch.
    private static final double HEIGHT_TO_PITCH_MAX = 1.1;

    private static final double LARGE_TITLE = 28;

    /// From this height for the cells on, the title takes some of it and becomes large.
    private static final double LARGE_TITLE_FROM = 48;

    /// The numbers of cell slots that a lesson's row can have. They are few, so that cells seldom
    /// change their width.
    private static final List<Integer> PLACES = List.of(8, 11, 13, 16, 19);

    /// The minimum pitch at which short names fit. Above it, cells may shrink a little to keep a
    /// slot free.
    private static final double NAMES_FIT = 30;

    /// The minimum pitch at which a share group's labels below a record fit, such as "given up".
    private static final double SHARE_WORDS_FIT = 54;

    /// The slots kept free after the last record, for labels about replicas.
    private static final int FREE_SLOTS_FOR_LABELS = 3;

    /// Up to this number of records the cells keep their width. Then they get narrower, record by
    /// record, so that most names still fit.
    private static final int FEW_RECORDS = 15;

    /// The number of slots in a log that a producer with a rate fills. Such a log scrolls, and its
    /// cells keep their size.
    private static final int ENDLESS_PLACES = 13;

    private static final double PITCH_MAX = 48;
    private static final double PITCH_MIN = Detail.NAMED.pitchMin();
    private static final double OFFSET_SPACING = 4;

    /// The height of a row without its cells.
    public static double around(StageScene scene, MarkRoom room) {
        LogLines lines = room.of(scene);
        return title(scene) + lines.above() + lines.below() + FOOT;
    }

    private static double title(StageScene scene) {
        return scene.isNamedInHeader() ? 0 : TITLE;
    }

    public static RecordMeasures of(TextMeasure measure, StageScene scene, StageGeometry geometry) {
        double room = Math.floor(geometry.pitch() - around(scene, geometry.room()));
        double caption = room - caption(scene) >= CELL_MAX ? caption(scene) : 0;
        room -= caption;
        double width = width(geometry) - (caption > 0 ? OffsetWindow.BREAKS_ROOM : 0);
        double pitch = narrowPitch(measure, scene, width);
        double title = title(scene);
        double highest = CELL_MAX;
        if (geometry.grows()) {
            double wide = widePitch(scene, width);
            boolean keepsFreePlace =
                    !hasCopies(scene)
                            && !scene.isNarrow()
                            && wide >= Math.max(NAMES_FIT, pitch - GAP);
            pitch = keepsFreePlace ? wide : Math.max(pitch, wide);
            // Long keys widen the cells at the cost of the free slots.
            pitch =
                    Math.max(
                            pitch,
                            Math.min(
                                    Math.min(LARGE_PITCH_MAX, keysWidth(measure, scene) + 3 * GAP),
                                    Math.floor(width / (columns(scene) + 1))));
            if (neverEnds(scene)) {
                pitch =
                        Math.max(
                                narrowPitch(measure, scene, width),
                                Math.min(LARGE_PITCH_MAX, Math.floor(width / ENDLESS_PLACES)));
            }
            highest =
                    StageGeometry.clamp(
                            Math.floor(pitch * HEIGHT_TO_PITCH_MAX), CELL_MAX, LARGE_MAX);
            if (title > 0 && room >= LARGE_TITLE_FROM) {
                room -= LARGE_TITLE - title;
                title = LARGE_TITLE;
            }
        }
        int cells = (int) Math.clamp(Math.floor(width / pitch), 1, RECORDS);
        return new RecordMeasures(
                title, caption, StageGeometry.clamp(room, CELL_MIN, highest), cells, pitch);
    }

    /// The height that a row needs for the captions of segments; 0 if the chapter shows no
    /// segments.
    public static double caption(StageScene scene) {
        boolean hasSegments =
                scene.partitions().stream()
                        .flatMap(partition -> partition.logs().stream())
                        .anyMatch(log -> !log.segments().isEmpty());
        return (hasSegments || scene.has(Feature.SEGMENT_BOXES)) && scene.willShow(Sign.SEGMENT)
                ? SegmentBoxes.CAPTION
                : 0;
    }

    /// Whether the cards are wide enough for [#CELLS_MIN] named cells.
    public static boolean hasRoom(TextMeasure measure, StageScene scene, StageGeometry geometry) {
        double width = width(geometry);
        return width / narrowPitch(measure, scene, width) >= CELLS_MIN;
    }

    /// Whether a row has a slot for each record of the chapter, or the maximum number of slots.
    public static boolean showsAll(TextMeasure measure, StageScene scene, StageGeometry geometry) {
        return of(measure, scene, geometry).cells >= Math.min(RECORDS, columns(scene));
    }

    private static double width(StageGeometry geometry) {
        return geometry.cards().getFirst().width() - 2 * PADDING + GAP;
    }

    /// The columns that the longest log takes, now or by the end of the chapter.
    private static long columns(StageScene scene) {
        return scene.partitions().stream()
                .mapToLong(each ->
                        Math.max(
                                scene.chapterNeeds()
                                        .logs()
                                        .records()
                                        .getOrDefault(each.id().topic(), 0L),
                                reach(scene, each) - first(each, RECORDS)))
                .max()
                .orElse(0);
    }

    /// The width of the chapter's widest key.
    public static double keysWidth(TextMeasure measure, StageScene scene) {
        return scene.chapterNeeds().producers().stream()
                .filter(plan -> scene.isShown(plan.topic()))
                .flatMap(plan -> plan.keys().stream())
                .mapToDouble(key -> Math.ceil(measure.width(key, TextStyle.SMALL_STRONG)))
                .max()
                .orElse(0);
    }

    private static boolean neverEnds(StageScene scene) {
        return scene.has(Feature.STEADY_CELLS)
                && (scene.left().stream().anyMatch(each -> each.settings().containsKey("rate"))
                        || scene.chapterNeeds().producers().stream()
                                .anyMatch(plan ->
                                        plan.recordsPerSecond() > 0
                                                && scene.isShown(plan.topic())));
    }

    private static boolean hasCopies(StageScene scene) {
        return scene.partitions().stream().anyMatch(each -> each.replicas().size() > 1);
    }

    /// One past the last offset that needs a column: for a record, or for an answer.
    private static long reach(StageScene scene, PartitionView partition) {
        long answers = scene.answers().end(partition.id());
        return Math.max(answers, Truncation.reach(partition, scene.nowMs(), true));
    }

    /// The pitch for a short log, with free slots after it; 0 for a long log.
    private static double widePitch(StageScene scene, double width) {
        long needed = columns(scene) + (hasCopies(scene) ? FREE_SLOTS_FOR_LABELS : 1);
        return PLACES.stream()
                .filter(places -> places >= needed)
                .findFirst()
                .map(places -> Math.min(LARGE_PITCH_MAX, Math.floor(width / places)))
                .orElse(0.0);
    }

    private static double narrowStagePitchMin(StageScene scene) {
        boolean isShared =
                scene.groups().stream().anyMatch(GroupView::isShared)
                        || scene.chapterNeeds().consumers().stream()
                                .anyMatch(ConsumerPlan::isShared);
        return isShared ? SHARE_WORDS_FIT : NAMES_FIT;
    }

    /// The pitch at which as many records as possible keep their names.
    private static double narrowPitch(TextMeasure measure, StageScene scene, double width) {
        long last = scene.partitions().stream().mapToLong(LogScroll::end).max().orElse(0);
        long most = Math.max(scene.isNarrow() ? PLACES.getFirst() : FEW_RECORDS, columns(scene));
        double offset = measure.width(NumberFormats.grouped(last), TextStyle.MONO) + OFFSET_SPACING;
        // On a narrow stage a long log scrolls, so that its records keep their names.
        double least =
                Math.max(
                        scene.isNarrow() ? narrowStagePitchMin(scene) + GAP : PITCH_MIN,
                        Math.ceil(offset));
        if (most > RECORDS) {
            // Older records are left out anyway, so the others get room for their texts.
            double widest = Math.min(PITCH_MAX, Math.floor(width / CELLS_MIN));
            least = Math.max(least, Math.min(Math.ceil(textWidth(measure, scene)) + GAP, widest));
        }
        double wanted = Math.floor(width / Math.min(most, RECORDS));
        return StageGeometry.clamp(wanted, least, Math.max(least, PITCH_MAX));
    }

    /// The width of the producers' widest key or record number. Unlike the visible records, these
    /// texts do not change from one moment to the next.
    private static double textWidth(TextMeasure measure, StageScene scene) {
        return scene.snapshot().clients().stream()
                .flatMapToDouble(client -> textWidths(measure, client))
                .max()
                .orElse(0);
    }

    private static DoubleStream textWidths(TextMeasure measure, ClientView client) {
        String keys = client.settings().get("keys");
        if (keys != null) {
            return Stream.of(keys.replaceFirst(" … .*", "").split(", "))
                    .mapToDouble(key -> measure.width(key, TextStyle.SMALL_STRONG));
        }
        Produced produced = client.produced();
        if (produced == null) {
            return DoubleStream.empty();
        }
        // No digit is wider than 4.
        String number = "#" + "4".repeat(Long.toString(produced.sent()).length());
        return DoubleStream.of(CellLabel.widthMin(number, measure));
    }

    /// The first offset to show. Deleted records keep their place as long as there is room.
    public static long first(PartitionView partition, int cells) {
        return LogScroll.end(partition) <= cells ? 0 : LogScroll.start(partition);
    }

    public boolean hasLargeTitle() {
        return title >= LARGE_TITLE;
    }

    public double cellWidth() {
        return pitch - GAP;
    }

    /// The middle of the cells, from the top of the row.
    public double centre() {
        return title + caption + cellHeight / 2;
    }
}
