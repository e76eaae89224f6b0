package dev.vitrine.picture.frames;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.frames.clients.ReplicaList;
import dev.vitrine.picture.frames.geometry.ExploredLevels;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.frames.geometry.RowMeasures;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.wires.ExchangeLanes;
import dev.vitrine.picture.frames.wires.RefusedLines;
import dev.vitrine.picture.frames.wires.RequestBarriers;
import dev.vitrine.picture.scene.BatchSigns;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.MarkRoom;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.TextMeasure;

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
        StageScene scene,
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

    /// Whether the grid is a suitable layout for this scene.
    boolean suitsGrid() {
        int partitions = scene.rowsOfChapter();
        if (scene.has(Feature.GRID_FIRST)) {
            // Only the grid has the menu of a topic, and the handles of the network.
            return scene.opened() == null
                    && (partitions != 1
                            || scene.snapshot().isWatched()
                            || scene.brokers().size() >= MANY_BROKERS);
        }
        ChapterNeeds chapterNeeds = scene.chapterNeeds();
        return chosen == null
                && (chapterNeeds.picture() == Lesson.Picture.GRID
                        || (chapterNeeds.picture() == Lesson.Picture.AUTO && partitions > 1));
    }

    /// Whether to use the grid even if cards fit. In a lesson, a single broker or one log per
    /// broker looks better on cards.
    private boolean prefersGrid() {
        return scene.has(Feature.GRID_FIRST)
                || scene.chapterNeeds().picture() == Lesson.Picture.GRID
                || (scene.brokers().size() > 1
                        && scene.brokers().stream().anyMatch(node -> rowsOn(node) > 1));
    }

    /// The geometry of the brokers' cards; null if the stage is a grid.
    public @Nullable StageGeometry cards() {
        boolean needsCells = scene.has(Feature.CELLS_BEFORE_ROWS);
        boolean suitsGrid = suitsGrid();
        if (isOfGridOnly(chosen) || (suitsGrid && prefersGrid())) {
            return null;
        }
        // A film never chooses the zoom level RECORDS automatically.
        boolean mayShowRecords =
                chosen == null
                        ? needsCells || scene.has(Feature.NAMED_SMALL_CELLS)
                        : chosen == ZoomLevel.RECORDS;
        StageGeometry records = withRoomForMarks();
        if (chosen != null) {
            return mayShowRecords ? records : at(chosen, MarkRoom.TIGHT);
        }
        if (mayShowRecords
                && (needsCells || ExploredLevels.hasSigns(scene, records))
                && hasRoomForRecords(records)) {
            return records;
        }
        if (needsCells && scene.isNarrow()) {
            // Let the stage scroll, because only named cells have all signs.
            return suitsGrid ? null : records;
        }
        StageGeometry lanes = at(ZoomLevel.LANES, MarkRoom.TIGHT);
        int cells = RowMeasures.of(measure, scene, lanes).cells(lanes.cards().getFirst().width());
        boolean fits = hasRoom(lanes) && (needsCells || cells >= CELLS_MIN);
        return scene.opened() != null || (fits && !suitsGrid) ? lanes : null;
    }

    private StageGeometry at(ZoomLevel level, MarkRoom room) {
        return StageGeometry.of(level, width, height, load(room));
    }

    /// Widens the gap at the left of the brokers for lanes, as far as the logs allow.
    public StageGeometry withRoomForLanes(StageGeometry usual) {
        for (double gap : laneGaps()) {
            StageGeometry wider =
                    StageGeometry.of(usual.level(), width, height, load(usual.room()), gap);
            if (usual.level() == ZoomLevel.RECORDS
                    ? hasRoomForRecords(wider)
                    : wider.fitting() >= usual.fitting() && wider.height() <= usual.height()) {
                return wider;
            }
        }
        return usual;
    }

    /// The gap widths to try, the best first. A lesson keeps one gap for a whole chapter, so that
    /// no card moves when a lane comes or goes.
    private List<Double> laneGaps() {
        List<Double> gaps = ExchangeLanes.gaps(width);
        StepNeeds needs = scene.needs();
        if (scene.isNarrow() || !scene.hasProducers()) {
            return List.of();
        } else if (needs == null) {
            return Exchange.of(scene).isEmpty() ? List.of() : gaps;
        } else if (!needs.hasLanes()) {
            return List.of(gaps.getLast());
        }
        double most = sides().hasRight() ? LANE_BETWEEN_COLUMNS : gaps.getFirst();
        return gaps.stream().map(gap -> Math.min(gap, most)).toList();
    }

    private StageGeometry.Load load(MarkRoom room) {
        StageGeometry.Sides sides =
                (grows ? sides() : StageGeometry.Sides.BOTH)
                        .withGaps(
                                RefusedLines.needsRoom(scene, true) ? RefusedLines.GAP : 0,
                                RefusedLines.needsRoom(scene, false)
                                                || RequestBarriers.needsRoom(scene)
                                        ? RefusedLines.GAP
                                        : 0);
        return new StageGeometry.Load(
                scene.brokers().stream().map(this::rowsOn).toList(),
                scene.hasInternal(),
                RecordMeasures.around(scene, room),
                RecordMeasures.caption(scene),
                scene.has(Feature.NAMED_SMALL_CELLS),
                bands == null ? sides : StageGeometry.Sides.narrow(bands),
                grows || scene.has(Feature.NAMED_SMALL_CELLS),
                scene.controllers().size(),
                room);
    }

    /// The rows that a card may have by the end of the chapter. New replicas spread evenly.
    private int rowsOn(NodeView node) {
        int rows = scene.rowsOn(node.id()).size();
        int ahead = scene.rowsAhead();
        if (ahead > 0) {
            IntSummaryStatistics replicas =
                    scene.partitions().stream()
                            .mapToInt(each -> each.replicas().size())
                            .summaryStatistics();
            int all = (int) replicas.getSum() + ahead * Math.max(1, replicas.getMax());
            rows = Math.max(rows, Math.ceilDiv(all, scene.brokers().size()));
        }
        return scene.chapterNeeds().movesReplicas() ? Math.max(1, rows) : rows;
    }

    /// The side columns that have content at some time in the chapter.
    private StageGeometry.Sides sides() {
        return new StageGeometry.Sides(
                scene.hasProducers(),
                scene.hasConsumers()
                        || scene.has(Feature.ROOM_FOR_REPLICA_LISTS)
                        || !ReplicaList.shown(scene).isEmpty(),
                new BatchSigns(scene).isLessonAboutBatches());
    }

    /// The geometry at the level RECORDS that gives the consumers' marks as much height as the
    /// cells can spare.
    private StageGeometry withRoomForMarks() {
        StageGeometry tight = at(ZoomLevel.RECORDS, MarkRoom.TIGHT);
        double cardWidth = tight.cards().getFirst().width();
        for (MarkRoom room : MarkRoom.values()) {
            StageGeometry geometry = at(ZoomLevel.RECORDS, room);
            // Segments matter more than a spare line.
            double caption = room == MarkRoom.ROOMY ? RecordMeasures.caption(scene) : 0;
            if (hasRoom(geometry)
                    && geometry.cards().getFirst().width() >= cardWidth
                    && geometry.pitch() - RecordMeasures.around(scene, room) - caption
                            >= room.cellMin()) {
                return geometry;
            }
        }
        return tight;
    }

    /// Ranks the detail of a card layout, from 0 upwards. It counts, in this order: names of
    /// referenced records, offsets, all records in view, and lines for the flags.
    public int detail(StageGeometry cards) {
        if (cards.level() != ZoomLevel.RECORDS) {
            return hasWantedNames(withRoomForLanes(cards)) ? 1 : 0;
        }
        return 2
                + (RecordMeasures.showsAll(measure, scene, withRoomForLanes(cards)) ? 1 : 0)
                + (cards.room() != MarkRoom.TIGHT || MarkRoom.FLAGS.above(scene) == 0 ? 1 : 0);
    }

    /// Whether the chapter refers to records, and the rows at the level LANES are high enough for
    /// record names.
    private boolean hasWantedNames(StageGeometry lanes) {
        return scene.has(Feature.NAMED_RECORDS) && RowMeasures.hasNames(scene, lanes);
    }

    private boolean hasRoomForRecords(StageGeometry records) {
        return hasRoom(records) && RecordMeasures.hasRoom(measure, scene, records);
    }

    private boolean hasRoom(StageGeometry geometry) {
        return geometry.fitting() >= load(geometry.room()).rows() && geometry.height() <= height;
    }
}
