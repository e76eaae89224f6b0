package dev.vitrine.picture.frames.cards;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.ExploredLevels;
import dev.vitrine.picture.frames.geometry.RowCardLayout;
import dev.vitrine.picture.frames.geometry.RowMeasures;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.PartitionHealth;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.picture.signs.marks.LogMarks;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Draws the rows of the brokers' cards: partition, role, log, log end offset. The log has squares
/// at [ZoomLevel#LANES]. [RecordRows] draws the rows at [ZoomLevel#RECORDS].
///
/// Rows keep their order as long as all fit. Otherwise the unhealthy ones come first.
public final class CardRows {
    /// How far the cells of a tall row move up, to leave space for the high watermark's label below
    /// them.
    private static final double ROOM_FOR_NAME = 5;

    /// From the edge of a card to the edge of a row.
    static final double BAND_INSET = 6;

    private final DrawingBuilder drawing;
    private final Palette palette;
    private final StageScene scene;
    private final StageGeometry geometry;
    private final Highlight highlight;
    private final List<ReplicaShape> replicaShapes;
    private final RowMeasures measures;
    private final StageLogs logs;
    private final RecordRows records;
    private final LogMarks notes;
    private final Map<Integer, List<PartitionView>> orderedOn = new LinkedHashMap<>();
    private final Map<Subject, Double> rowY = new LinkedHashMap<>();

    CardRows(
            DrawingBuilder drawing,
            Palette palette,
            StageScene scene,
            StageGeometry geometry,
            Highlight highlight,
            List<ReplicaShape> replicaShapes,
            RecordHighlight wanted,
            RecordContents contents,
            Placer placer) {
        this.drawing = drawing;
        this.palette = palette;
        this.scene = scene;
        this.geometry = geometry;
        this.highlight = highlight;
        this.replicaShapes = replicaShapes;
        this.measures = RowMeasures.of(drawing::width, scene, geometry);
        this.logs = new StageLogs(drawing, palette, scene, contents, wanted);
        Set<Sign> drawnHere = EnumSet.of(Sign.SENT_AGAIN);
        if (CopyLines.areDrawn(scene, geometry)) {
            drawnHere.addAll(List.of(Sign.BARRIER, Sign.COPY_LINE));
        }
        this.notes = new LogMarks(scene, contents, placer, drawnHere);
        this.records = new RecordRows(logs, geometry, notes);
    }

    double padding() {
        return measures.padding();
    }

    /// Computes the order and the positions of a card's rows.
    void place(NodeView node, Box card) {
        List<PartitionView> rows = scene.rowsOn(node.id());
        int shown = geometry.shown(rows.size());
        List<PartitionView> ordered =
                shown < rows.size() ? PartitionHealth.unhealthyFirst(scene, node) : rows;
        orderedOn.put(node.id(), ordered);
        for (int row = 0; row < shown; row++) {
            TopicPartition id = ordered.get(row).id();
            rowY.put(
                    new Subject.OfReplica(id.topic(), id.partition(), node.id()),
                    rowCentre(card, row));
        }
    }

    /// @return null when the replica's row is not shown
    @Nullable Double wireY(int node, TopicPartition id) {
        return rowY.get(new Subject.OfReplica(id.topic(), id.partition(), node));
    }

    double rowCentre(Box card, int row) {
        double top = card.y() + geometry.header().height() + row * geometry.pitch();
        return top + toCentre();
    }

    /// From the top of a row to the middle of its cells, where the wires end.
    private double toCentre() {
        return isOfRecords() ? records.centre() : geometry.pitch() / 2 - bandShift();
    }

    private boolean isOfRecords() {
        return geometry.level() == ZoomLevel.RECORDS;
    }

    private double bandShift() {
        return geometry.pitch() >= RowCardLayout.PITCH_ROOMY ? ROOM_FOR_NAME : 0;
    }

    /// The partitions without a row.
    List<PartitionView> hidden(NodeView node) {
        List<PartitionView> all = orderedOn.getOrDefault(node.id(), List.of());
        return all.subList(geometry.shown(all.size()), all.size());
    }

    /// Draws the rows that fit, and returns their number.
    int draw(NodeView node, Box card, Colour ground) {
        List<PartitionView> all = orderedOn.getOrDefault(node.id(), List.of());
        int shown = geometry.shown(all.size());
        for (int row = 0; row < shown; row++) {
            try (var _ = drawing.as(ShapeKey.ofReplica(all.get(row).id(), node.id()))) {
                row(node, all.get(row), card, rowCentre(card, row), ground);
            }
        }
        return shown;
    }

    private void row(NodeView node, PartitionView partition, Box card, double y, Colour ground) {
        TopicPartition id = partition.id();
        Subject.OfReplica subject = new Subject.OfReplica(id.topic(), id.partition(), node.id());
        ReplicaRole role = ReplicaRole.of(node, partition);
        Paint on = Paint.of(ground);
        Box band = band(card, y);
        Replication replication = new Replication(scene, partition);
        if (ExploredLevels.showsSigns(scene, geometry)
                && InSyncFrame.isAroundRow(replication, node.id())) {
            on =
                    InSyncFrame.aroundRow(
                            drawing, replication, node.id(), band, ground, isOfRecords());
        }
        if (highlight.hasPart(subject)) {
            Paint wash = Paint.mix(Colour.ACCENT, 0.14, ground);
            drawing.add(
                    new Shape.Plate(
                            band.inset(1),
                            6,
                            wash,
                            Paint.mix(Colour.ACCENT, 0.7, ground),
                            1,
                            Shape.Dash.SOLID));
            on = wash;
        }
        ReplicaWords signs = new ReplicaWords();
        // The cells of records have elements of their own, which lie on top of the row's.
        int below = drawing.elementCount();
        if (isOfRecords()) {
            Box extent =
                    records.draw(node, partition, role, band, geometry.nameLine(card), on, signs);
            Colour hue = Colour.hue(scene.hue(id));
            replicaShapes.add(ReplicaShape.of(scene, palette, node, partition, extent, hue, on));
        } else {
            double end = label(card, y, partition, role, on);
            if (scene.has(Feature.LINKS)) {
                TopicName.add(drawing, subject, card.x() + padding(), y, end, measures.label());
            }
            role(card, y, node, partition, role, on, signs);
            ReplicaView log = partition.log(node.id());
            if (log != null) {
                log(node, partition, log, card, y, on, signs);
            }
        }
        drawing.add(below, element(node, partition, signs, band));
    }

    public static DrawnElement element(
            NodeView node, PartitionView partition, ReplicaWords signs, Box box) {
        TopicPartition id = partition.id();
        ReplicaRole role = ReplicaRole.of(node, partition);
        return new DrawnElement(
                ReplicaShape.elementId(node, partition),
                DrawnElement.Role.REPLICA,
                id + " " + signs,
                role.name(),
                Tooltips.of(node, partition, role, signs),
                box,
                new Subject.OfReplica(id.topic(), id.partition(), node.id()));
    }

    /// The box of the row whose cells have their middle at `y`.
    private Box band(Box card, double y) {
        return new Box(
                card.x() + BAND_INSET,
                y - toCentre(),
                card.width() - 2 * BAND_INSET,
                geometry.pitch());
    }

    /// Adds the replica's role to `signs`, and draws its badge unless the role is hidden or shown
    /// in the card's header.
    private void role(
            Box card,
            double y,
            NodeView node,
            PartitionView partition,
            ReplicaRole role,
            Paint on,
            ReplicaWords signs) {
        if (!scene.has(Feature.NOTES_AT_SMALL_CELLS)) {
            signs.add(
                    switch (role) {
                        case LEADER -> ReplicaWords.LEADS;
                        case IN_SYNC -> ReplicaWords.FOLLOWS;
                        case OUT_OF_SYNC -> ReplicaWords.OUT_OF_SYNC;
                        case GONE -> ReplicaWords.OFFLINE;
                    });
        }
        RoleWord word = RoleWord.of(scene, node, partition, on);
        if (word.isShown() && !scene.isNamedInHeader()) {
            word.draw(drawing, card.x() + measures.chipX(), y, node, partition.id());
        }
    }

    private void log(
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            Box card,
            double y,
            Paint on,
            ReplicaWords signs) {
        ReplicaRole role = ReplicaRole.of(node, partition);
        if (measures.numberWidth() > 0) {
            drawing.labelRight(
                    card.right() - measures.padding(),
                    y,
                    NumberFormats.grouped(log.logEndOffset()),
                    measures.number(),
                    role == ReplicaRole.GONE ? Colour.DEAD_TEXT : Colour.MUTED,
                    on);
        }
        Box box =
                new Box(
                        card.x() + measures.laneX(),
                        Math.round(y - measures.cellHeight() / 2),
                        measures.laneWidth(card.width()),
                        measures.cellHeight());

        double pitch = measures.cellPitch();
        int columns = measures.cells(card.width());
        StageLogs.Room room = new StageLogs.Room(box, pitch, columns, on);
        LogDrawing drawn = logs.draw(node, partition, log, room, signs);
        // The squares of free play have no space for notes.
        if (scene.has(Feature.NOTES_AT_SMALL_CELLS)
                || drawn.track().window().detail() == Detail.NAMED) {
            notes.add(
                    partition,
                    drawn,
                    scene.rowsOn(node.id()).size() == 1
                            ? List.of(geometry.nameLine(card))
                            : List.of(),
                    LogLines.NONE);
        }
        OffsetWindow window = drawn.track().window();
        double end = window.x(Math.clamp(log.logEndOffset(), window.from(), window.to()));
        Colour hue = Colour.hue(scene.hue(partition.id()));
        Box extent =
                new Box(
                        box.x(),
                        box.y(),
                        StageGeometry.clamp(end - box.x(), measures.cellPitch(), box.width()),
                        box.height());
        replicaShapes.add(ReplicaShape.of(scene, palette, node, partition, extent, hue, on));
    }

    /// Draws the partition's name, and returns the x of its right end.
    private double label(Box card, double y, PartitionView partition, ReplicaRole role, Paint on) {
        TopicPartition id = partition.id();
        Colour colour =
                switch (role) {
                    case LEADER -> Colour.hueText(scene.hue(id));
                    case IN_SYNC, OUT_OF_SYNC -> Colour.MUTED;
                    case GONE -> Colour.DEAD_TEXT;
                };
        String text =
                scene.has(Feature.PARTITION_NAMES)
                        ? drawing.fit(id, measures.labelWidth(), measures.label())
                        : drawing.fitName(id.topic(), measures.labelWidth(), measures.label());
        return drawing.label(card.x() + measures.padding(), y, text, measures.label(), colour, on);
    }
}
