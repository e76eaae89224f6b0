package dev.vitrine.picture.frames;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.clients.ReplicaList;
import dev.vitrine.picture.frames.geometry.ExploredLevels;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.frames.geometry.RowMeasures;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.wires.ExchangeLanes;
import dev.vitrine.picture.frames.wires.RefusedLines;
import dev.vitrine.picture.frames.wires.RequestBarriers;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Outlook;
import dev.vitrine.picture.scene.ReaderRoom;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;

import org.jspecify.annotations.Nullable;

import java.util.IntSummaryStatistics;
import java.util.List;

/// Decides whether the stage has the brokers' cards or the grid, and finds the closest [ZoomLevel]
/// at which the cards fit.
///
/// @param chosen the user's level; null for none
/// @param grows whether cells get larger where there is room
/// @param bands null unless the stage is narrow
public record CardFit(
        StageContent content,
        double width,
        double height,
        @Nullable ZoomLevel chosen,
        boolean grows,
        StageGeometry.@Nullable Bands bands,
        TextMeasure measure) {
    /// With fewer cells in a log, free play has the grid in place of the cards.
    private static final int CELLS_MIN = 4;

    /// With clients on both sides, a wider gap for lanes would make the cells too narrow.
    private static final double LANE_BETWEEN_COLUMNS = 150;

    /// From this number of brokers on, free play has the grid also for one partition.
    private static final int MANY_BROKERS = 7;

    public static boolean isOfGridOnly(@Nullable ZoomLevel level) {
        return level == ZoomLevel.ROWS || level == ZoomLevel.MATRIX;
    }

    /// Whether the grid can show all that is wanted.
    boolean suitsGrid() {
        int partitions = content.rowsOfChapter();
        if (!content.options().isLesson()) {
            return content.opened() == null
                    && (partitions != 1 || content.brokers().size() >= MANY_BROKERS);
        }
        Outlook outlook = content.outlook();
        return chosen == null
                && (outlook.picture() == Lesson.Picture.GRID
                        || (outlook.picture() == Lesson.Picture.AUTO
                                && partitions > 1
                                && content.references().allMatch(GridStage::shows)));
    }

    /// One log on each broker, or only one broker, looks better on cards.
    private boolean prefersGrid() {
        return !content.options().isLesson()
                || content.outlook().picture() == Lesson.Picture.GRID
                || (content.brokers().size() > 1
                        && content.brokers().stream().anyMatch(node -> rowsOn(node) > 1));
    }

    /// The places of the brokers' cards; null if the stage is a grid.
    public @Nullable StageGeometry cards() {
        boolean isLesson = content.options().isLesson();
        boolean suitsGrid = suitsGrid();
        if (isOfGridOnly(chosen) || (suitsGrid && prefersGrid())) {
            return null;
        }
        // A film never takes the level of records by itself.
        boolean mayShowRecords =
                chosen == null ? isLesson || content.isExplored() : chosen == ZoomLevel.RECORDS;
        if (mayShowRecords) {
            makeRoomForReaders();
        }
        if (chosen != null) {
            return at(chosen);
        }
        StageGeometry records = at(ZoomLevel.RECORDS);
        if (mayShowRecords
                && (isLesson || ExploredLevels.hasSigns(content, records))
                && hasRoomForRecords(records)) {
            return records;
        }
        if (isLesson
                && content.isNarrow()) { // The stage scrolls, because only the records have all
            // signs.
            return suitsGrid ? null : records;
        }
        StageGeometry lanes = at(ZoomLevel.LANES);
        int cells = RowMeasures.of(measure, content, lanes).cells(lanes.cards().getFirst().width());
        boolean fits = hasRoom(lanes) && (isLesson || cells >= CELLS_MIN);
        return content.opened() != null || (fits && !suitsGrid) ? lanes : null;
    }

    private StageGeometry at(ZoomLevel level) {
        return StageGeometry.of(level, width, height, load());
    }

    /// Widens the gap at the left of the brokers for lanes, as far as the logs allow.
    public StageGeometry withRoomForLanes(StageGeometry usual) {
        for (double gap : laneGaps()) {
            StageGeometry wider = StageGeometry.of(usual.level(), width, height, load(), gap);
            if (usual.level() == ZoomLevel.RECORDS
                    ? hasRoomForRecords(wider)
                    : wider.fitting() >= usual.fitting() && wider.height() <= usual.height()) {
                return wider;
            }
        }
        return usual;
    }

    /// The best first. A lesson keeps one gap for a whole chapter, so that no card moves when a
    /// lane comes or goes.
    private List<Double> laneGaps() {
        List<Double> gaps = ExchangeLanes.gaps(width);
        StepNeeds needs = content.needs();
        if (!content.hasLanes() || !content.hasProducers()) {
            return List.of();
        } else if (needs == null) {
            return Exchange.of(content).isEmpty() ? List.of() : gaps;
        } else if (!needs.hasLanes()) {
            return List.of(gaps.getLast());
        }
        double most = sides().hasRight() ? LANE_BETWEEN_COLUMNS : gaps.getFirst();
        return gaps.stream().map(gap -> Math.min(gap, most)).toList();
    }

    private StageGeometry.Load load() {
        StageGeometry.Sides sides =
                (grows ? sides() : StageGeometry.Sides.BOTH)
                        .withGaps(
                                RefusedLines.needsRoom(content, true) ? RefusedLines.GAP : 0,
                                RefusedLines.needsRoom(content, false)
                                                || RequestBarriers.needsRoom(content)
                                        ? RefusedLines.GAP
                                        : 0);
        return new StageGeometry.Load(
                content.brokers().stream().map(this::rowsOn).toList(),
                content.hasInternal(),
                RecordMeasures.around(content),
                RecordMeasures.caption(content),
                content.isExplored(),
                bands == null ? sides : StageGeometry.Sides.narrow(bands),
                grows || content.isExplored(),
                content.controllers().size());
    }

    /// The rows that a card may have by the end of the chapter. New replicas spread evenly.
    private int rowsOn(NodeView node) {
        int rows = content.rowsOn(node.id()).size();
        int ahead = content.rowsAhead();
        if (ahead > 0) {
            IntSummaryStatistics replicas =
                    content.partitions().stream()
                            .mapToInt(each -> each.replicas().size())
                            .summaryStatistics();
            int all = (int) replicas.getSum() + ahead * Math.max(1, replicas.getMax());
            rows = Math.max(rows, Math.ceilDiv(all, content.brokers().size()));
        }
        return content.outlook().movesReplicas() ? Math.max(1, rows) : rows;
    }

    /// The columns that have something at some time of the chapter.
    private StageGeometry.Sides sides() {
        return new StageGeometry.Sides(
                content.hasProducers(),
                content.hasConsumers()
                        || content.chapterNames(Sign.REPLICA_LIST)
                        || !ReplicaList.shown(content).isEmpty(),
                new BatchSigns(content).areTheSubject());
    }

    /// Gives the signs of the readers as much height as the cells can spare.
    private void makeRoomForReaders() {
        double cardWidth = at(ZoomLevel.RECORDS).cards().getFirst().width();
        for (ReaderRoom room : ReaderRoom.values()) {
            content.setReaderRoom(room);
            StageGeometry geometry = at(ZoomLevel.RECORDS);
            // Segments matter more than a spare line.
            double caption = room == ReaderRoom.ROOMY ? RecordMeasures.caption(content) : 0;
            if (hasRoom(geometry)
                    && geometry.cards().getFirst().width() >= cardWidth
                    && geometry.pitch() - RecordMeasures.around(content) - caption
                            >= room.cellMin()) {
                return;
            }
        }
    }

    /// How much cards show, from 0 on: the records that texts refer to, their offsets, all of them,
    /// and lines for the flags.
    public int detail(StageGeometry cards) {
        if (cards.level() != ZoomLevel.RECORDS) {
            return hasWantedNames(withRoomForLanes(cards)) ? 1 : 0;
        }
        return 2
                + (RecordMeasures.showsAll(measure, content, withRoomForLanes(cards)) ? 1 : 0)
                + (content.readerRoom() != ReaderRoom.TIGHT || ReaderRoom.FLAGS.above(content) == 0
                        ? 1
                        : 0);
    }

    /// Whether the chapter refers to records, and these low rows still name them.
    private boolean hasWantedNames(StageGeometry lanes) {
        return content.references().anyMatch(GridStage::needsCells)
                && RowMeasures.hasNames(content, lanes);
    }

    private boolean hasRoomForRecords(StageGeometry records) {
        return hasRoom(records) && RecordMeasures.hasRoom(measure, content, records);
    }

    private boolean hasRoom(StageGeometry geometry) {
        return geometry.fitting() >= load().rows() && geometry.height() <= height;
    }
}
