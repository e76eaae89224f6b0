package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.frames.parts.NamedSigns;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.logs.CellOptions;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.scene.ExpectedLogs;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Anchor;
import dev.vitrine.picture.signs.Note;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses the offsets that a large row shows: the newest ones, or those that a text refers to. All
/// replicas that are not far behind show the same offsets. A long log scrolls, and its cells keep
/// their size.
public final class RowWindows {
    /// Short names fit into a cell of this pitch.
    private static final double NAMED_PITCH = 44;

    private static final double WIDE_PITCH = 88;

    /// The widest pitch for values in the brokers' shared column. It applies only if all records
    /// still fit.
    private static final double VALUE_PITCH_MAX = 150;

    private static final double DIGIT = 7;
    private static final double KEY_SPACING = 12;

    private static final int NAMED_MIN = 3;
    private static final double SQUARE_PITCH = 16;

    /// Once this many cells fit, showing whole keys matters more than adding cells.
    private static final int PLACES_BEFORE_KEYS = 8;

    /// The number of cells to aim at for a long log in the brokers' shared column. Such a log
    /// scrolls anyway, so its cells stay wide enough for values.
    private static final int SCROLLING_PLACES = 6;

    /// Extra cells for duplicates and markers, which the lesson file does not count.
    private static final int SPARE_PLACES = 2;

    /// The assumed length of a log that a producer with a rate fills. It decides how many digits
    /// are reserved for offsets.
    private static final long ASSUMED_RATE_LOG_LENGTH = 99;

    /// The minimum width of a log whose cells show their offsets at their left.
    private static final double TABS_FROM = 260;

    private final StageScene scene;
    private final StageLogs logs;
    private final GridModel model;

    private final Map<TopicPartition, Optional<Range>> named = new HashMap<>();

    /// The width of the chapter's longest key on a cell. The next fields are the width of its
    /// longest value, and the number of records that the fullest partition will have. Each is 0 if
    /// unknown.
    private final double keyWidth;

    private final double valueWidth;
    private final long expected;

    RowWindows(GridModel model, StageLogs logs) {
        this.model = model;
        this.logs = logs;
        this.scene = model.scene();
        ExpectedLogs coming = scene.chapterNeeds().logs();
        keyWidth = RecordMeasures.keysWidth(logs.drawing()::width, scene);
        valueWidth =
                coming.values().entrySet().stream()
                        .filter(each -> scene.isShown(each.getKey()))
                        .flatMap(each -> each.getValue().stream())
                        .mapToDouble(value -> logs.drawing().width(value, TextStyle.BODY))
                        .max()
                        .orElse(0);
        expected =
                scene.topics().stream()
                        .mapToLong(topic -> coming.records().getOrDefault(topic.name(), 0L))
                        .max()
                        .orElse(0);
    }

    /// The window of offsets that the replicas of a row share.
    ///
    /// @param cells the bounds of one replica's log
    OffsetWindow of(GridRow row, Box cells) {
        PartitionView partition = row.partition();
        Range meant =
                named.computeIfAbsent(partition.id(), _ -> namedOffsets(partition)).orElse(null);
        boolean isSmall = row.hasSmallCells();
        boolean hasBreaks = hasSegments() && !isSmall;
        double width =
                cells.width() + Detail.NAMED.gap() - (hasBreaks ? OffsetWindow.BREAKS_ROOM : 0);
        double square = isSmall && scene.isNarrow() ? Detail.SQUARE.pitchMin() + 1 : SQUARE_PITCH;
        int most = Math.max(1, (int) (width / square));
        int columns = isSmall ? most : namedColumns(width, offsetTabWidth(row, cells));
        if (meant != null && meant.size() > columns) {
            columns = (int) Math.min(meant.size(), most);
        }
        long from =
                Math.max(
                        start(partition),
                        Math.min(
                                scene.scrolledTo(partition.id()),
                                reach(partition, columns / 2) - columns));
        return new OffsetWindow(
                cells.x(),
                isSmall ? square : Math.floor(width / columns),
                meant == null ? from : Math.min(from, meant.from()),
                columns);
    }

    /// The window of offsets for one replica. A log that falls behind stops scrolling when it fills
    /// half of the columns, so it still shows its last records.
    OffsetWindow of(GridRow row, Box cells, int node) {
        OffsetWindow common = of(row, cells);
        ReplicaView log = row.partition().log(node);
        if (log == null
                || log.logEndOffset() == log.logStartOffset()
                || named.getOrDefault(log.id(), Optional.empty())
                        .filter(meant ->
                                meant.from() < log.logEndOffset()
                                        || (node == row.partition().leader()
                                                && common.from() < log.logEndOffset()))
                        .isPresent()) {
            return common;
        }
        long from = Math.max(log.logStartOffset(), log.logEndOffset() - (common.columns() + 1) / 2);
        // A follower that is in sync lacks records only for a moment.
        boolean catchesUp =
                row.partition().isr().contains(node)
                        && new Replication(scene, row.partition()).followers().contains(node)
                        && log.logEndOffset() > common.from();
        return from >= common.from() || catchesUp
                ? common
                : new OffsetWindow(cells.x(), common.pitch(), from, common.columns());
    }

    boolean hasSegments() {
        return scene.has(Feature.SEGMENT_BOXES);
    }

    /// The number of columns for named cells. Long keys and values widen the cells as far as the
    /// expected records still fit.
    private int namedColumns(double width, double tab) {
        long places = Math.max(NAMED_MIN, expected);
        boolean isShared = model.joinsBrokers() && !scene.isNarrow();
        double most =
                Math.min(
                        WIDE_PITCH + tab,
                        width
                                / (places > PLACES_BEFORE_KEYS && isShared
                                        ? SCROLLING_PLACES
                                        : Math.min(places, PLACES_BEFORE_KEYS)));
        double forValues = valueWidth + KEY_SPACING + tab;
        boolean valuesFit =
                forValues
                        <= (isShared
                                ? Math.max(most, Math.min(VALUE_PITCH_MAX, width / places))
                                : Math.min(most, width / (places + SPARE_PLACES)));
        double wanted =
                Math.max(Math.min(keyWidth + KEY_SPACING + tab, most), valuesFit ? forValues : 0);
        return Math.max(NAMED_MIN, (int) (width / Math.max(NAMED_PITCH + tab, wanted)));
    }

    /// The width that the offset takes of each cell in a row without a line for offsets.
    private double offsetTabWidth(GridRow row, Box cells) {
        long last =
                Math.max(
                                scene.chapterNeeds().producers().stream()
                                                .anyMatch(plan -> plan.recordsPerSecond() > 0)
                                        ? ASSUMED_RATE_LOG_LENGTH
                                        : expected,
                                row.partition().logEnd())
                        - 1;
        return row.parts().lines().offsets() == 0
                        && cells.width() >= TABS_FROM
                        && scene.shows(Sign.OFFSETS)
                        && scene.has(Feature.OFFSETS_IN_CELLS)
                ? DIGIT * (Long.toString(Math.max(0, last)).length() + 1)
                : 0;
    }

    CellOptions options(GridRow row, Box cells, OffsetWindow window, int node) {
        CellOptions.Content content = content(row.partition(), node);
        double tab = content == CellOptions.Content.NONE ? 0 : offsetTabWidth(row, cells);
        return new CellOptions(
                valueWidth,
                List.copyOf(
                        scene.chapterNeeds()
                                .logs()
                                .keys()
                                .getOrDefault(row.partition().id().topic(), Set.of())),
                Detail.of(window.pitch() - tab) == Detail.NAMED ? tab : 0,
                content);
    }

    private CellOptions.Content content(PartitionView partition, int node) {
        boolean leads =
                node == partition.leader()
                        || partition.isOffline()
                        || new Replication(scene, partition).thinksItLeads(node);
        if (!leads && !scene.details().ofFollowers(partition.id())) {
            return CellOptions.Content.NONE;
        }
        return scene.details().ofLeader(partition.id())
                ? CellOptions.Content.KEYS_AND_VALUES
                : CellOptions.Content.KEYS;
    }

    /// The first offset that has a cell. Deleted records keep their cells in a chapter that refers
    /// to them.
    private long start(PartitionView partition) {
        return scene.has(Feature.DELETED_CELLS) ? 0 : LogScroll.start(partition);
    }

    /// One past the last column that the logs need.
    private long reach(PartitionView partition, int truncatedMax) {
        long reach =
                Math.max(
                        LogScroll.end(partition) + (hasSegments() ? 1 : 0),
                        scene.answers().end(partition.id()));
        for (ReplicaView log : partition.logs()) {
            Truncation cut = Truncation.newest(partition, log, scene.nowMs());
            reach =
                    cut == null
                            ? reach
                            : Math.max(
                                    reach,
                                    cut.place()
                                            + Math.min(truncatedMax, cut.ghost().range().size()));
        }
        return reach;
    }

    private Optional<Range> namedOffsets(PartitionView partition) {
        return new ReferencedRows(scene)
                .offsetsIn(partition.id())
                .or(() -> newestSign(partition))
                .or(() -> lost(partition));
    }

    /// The highest offset at which a range of lost records begins, so that the log stays scrolled
    /// there. Empty unless the sentence counts lost records in this partition.
    private Optional<Range> lost(PartitionView partition) {
        return !scene.troubles().countsLossIn(partition.id())
                ? Optional.empty()
                : partition.logs().stream()
                        .flatMap(each ->
                                Stream.concat(
                                        each.lost().stream(),
                                        each.ghosts().stream()
                                                .flatMap(ghost -> ghost.lost().stream())))
                        .max(Comparator.comparingLong(Range::from))
                        .map(range -> new Range(range.from(), range.from() + 1));
    }

    /// The offset of the newest record with a sign that a text refers to, or else of the oldest
    /// such mark of a group.
    private Optional<Range> newestSign(PartitionView partition) {
        List<Anchor> all = namedSigns(partition).stream().map(Note::at).toList();
        return all.stream()
                .flatMap(at ->
                        at instanceof Anchor.Cells cells
                                ? Stream.of(cells.offsets().to() - 1)
                                : Stream.empty())
                .max(Long::compare)
                .or(() ->
                        all.stream()
                                .flatMap(at ->
                                        at instanceof Anchor.Gap(long offset)
                                                ? Stream.of(offset)
                                                : Stream.empty())
                                .min(Long::compare))
                .map(offset -> Math.max(start(partition), offset))
                .map(offset -> new Range(offset, offset + 1));
    }

    List<Note> namedSigns(PartitionView partition) {
        return new NamedSigns(logs).in(partition, start(partition));
    }
}
