package dev.vitrine.picture.frames.cards;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.marks.EmptyDisk;
import dev.vitrine.picture.signs.marks.LogMarks;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Draws the rows of the cards at [ZoomLevel#RECORDS]: name and role, and below them the cells, the
/// offsets and the readers.
final class RecordRows {
    private static final double ROLE_GAP = 7;
    private static final double TITLE_LIFT = 2;
    private static final double SEGMENT_FOOT = 3;

    private final DrawingBuilder drawing;
    private final StageScene scene;
    private final RecordMeasures measures;
    private final StageLogs logs;
    private final LogMarks notes;
    private final LogLines lines;

    RecordRows(StageLogs logs, StageGeometry geometry, LogMarks notes) {
        this.drawing = logs.drawing();
        this.scene = logs.scene();
        this.measures = RecordMeasures.of(drawing::width, scene, geometry);
        this.logs = logs;
        this.notes = notes;
        this.lines = geometry.room().of(scene);
    }

    /// The middle of the cells, from the top of the row.
    double centre() {
        return measures.centre() + lines.above();
    }

    /// @param header the bounds of the line with the broker's name
    /// @return the bounds of the cells
    Box draw(
            NodeView node,
            PartitionView partition,
            ReplicaRole role,
            Box band,
            Box header,
            Paint on,
            ReplicaWords signs) {
        double x = band.x() + RecordMeasures.PADDING - CardRows.BAND_INSET;
        double width = band.width() - 2 * (RecordMeasures.PADDING - CardRows.BAND_INSET);
        RoleWord word = RoleWord.of(scene, node, partition, on);
        if (word.isShown()) {
            signs.add(word.text());
        }
        if (role == ReplicaRole.GONE) {
            signs.add(ReplicaWords.OFFLINE);
        } else if (role == ReplicaRole.OUT_OF_SYNC) {
            signs.add(ReplicaWords.OUT_OF_SYNC);
        }
        if (measures.title() > 0) {
            title(node, partition, x, band.y() + measures.title() / 2 - TITLE_LIFT, width, on);
        }
        double top = band.y() + centre() - measures.cellHeight() / 2;
        Box box = new Box(x, top, width, measures.cellHeight());
        ReplicaView log = partition.log(node.id());
        if (log == null) {
            if (node.faults().wiped()) {
                EmptyDisk.draw(drawing, new Replication(scene, partition), node.id(), box);
            }
            return new Box(x, box.y(), measures.cellWidth(), box.height());
        }
        StageLogs.Room room =
                new StageLogs.Room(
                        box, measures.pitch(), measures.cells(), on, segments(band, box));
        LogDrawing drawn = logs.draw(node, partition, log, room, signs);
        List<Box> names = new ArrayList<>();
        if (measures.title() > 0) {
            names.add(
                    new Box(
                            x,
                            band.y() + (measures.title() - header.height()) / 2 - TITLE_LIFT,
                            width,
                            header.height()));
        }
        if (scene.rowsOn(node.id()).size() == 1) {
            names.add(header);
        }
        notes.add(partition, drawn, names, lines);
        OffsetWindow window = drawn.track().window();
        long last = Math.clamp(log.logEndOffset() - 1, window.from(), window.to() - 1);
        double right = drawn.track().cell(last).right();
        return new Box(x, box.y(), right - x, box.height());
    }

    /// The area for the boxes of segments, from the title to below the offsets; null if no segments
    /// are shown.
    private @Nullable Box segments(Box band, Box cells) {
        double top = band.y() + measures.title();
        double bottom =
                cells.bottom() + RecordMeasures.READ + RecordMeasures.OFFSETS + SEGMENT_FOOT;
        return measures.caption() > 0 ? new Box(cells.x(), top, cells.width(), bottom - top) : null;
    }

    private void title(
            NodeView node, PartitionView partition, double x, double y, double width, Paint on) {
        TopicPartition id = partition.id();
        Colour colour = node.isUp() ? Colour.TEXT : Colour.DEAD_TEXT;
        boolean isLarge = measures.hasLargeTitle();
        TextStyle style = isLarge ? TextStyle.HEADING : TextStyle.STRONG;
        RoleWord role = RoleWord.of(scene, node, partition, on).sized(isLarge);
        double room = width - (role.isShown() ? ROLE_GAP + role.width(drawing) : 0);
        String name =
                scene.has(Feature.PARTITION_NAMES)
                        ? drawing.fit(id, room, style)
                        : drawing.fitName(id.topic(), room, style);
        double end = drawing.label(x, y, name, style, colour, on);
        if (scene.has(Feature.LINKS)) {
            Subject.OfReplica row = new Subject.OfReplica(id.topic(), id.partition(), node.id());
            TopicName.add(drawing, row, x, y, end, style);
        }
        // A broker that is down follows nobody, and it may have been the leader.
        boolean hasRole = node.isUp() || partition.leader() == node.id();
        if (hasRole && role.isShown()) {
            role.draw(drawing, end + ROLE_GAP, y, node, id);
        }
    }
}
