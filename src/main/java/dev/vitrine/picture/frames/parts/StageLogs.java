package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.logs.CellOptions;
import dev.vitrine.picture.logs.DeletedPlaces;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.EmptyPlaces;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogElements;
import dev.vitrine.picture.logs.LogLabels;
import dev.vitrine.picture.logs.LogMark;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.OutOfDateWords;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.logs.SegmentBoxes;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Puts a replica's log on the stage, at any zoom level. Chooses the visible offsets, and the marks
/// and labels that the lesson has explained. [LogDrawing] draws the cells.
///
/// @param wanted records that the user asked to see
public record StageLogs(
        DrawingBuilder drawing,
        Palette palette,
        StageScene scene,
        RecordContents contents,
        RecordHighlight wanted) {
    /// The columns that stay free before named cells, for the number of older records.
    private static final int NOTE_COLUMNS = 2;

    /// The area of a row in which its log is drawn.
    ///
    /// @param pitch the distance from one cell to the next
    /// @param on the background
    /// @param segments the top and the bottom of the segments' boxes; null for none
    /// @param hasLinesBelow whether offsets and epochs fit below named cells
    public record Room(
            Box box,
            double pitch,
            int columns,
            Paint on,
            @Nullable Box segments,
            boolean hasLinesBelow) {
        public Room(Box box, double pitch, int columns, Paint on, @Nullable Box segments) {
            this(box, pitch, columns, on, segments, true);
        }

        /// For a row of one line.
        public Room(Box box, double pitch, int columns, Paint on) {
            this(box, pitch, columns, on, null, false);
        }
    }

    public LogDrawing draw(
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            Room room,
            ReplicaWords signs) {
        View view = view(node, partition, log, room);
        Box boxes = log.segments().isEmpty() ? null : room.segments;
        OffsetWindow window = boxes == null ? view.window : view.window.brokenAt(log.segments());
        LogRow row = row(node, partition, log, window, room.hasLinesBelow);
        LogTrack track = new LogTrack(drawing, palette, room.box, window, room.on, signs);
        LogDrawing drawn = new LogDrawing(row, track);
        LogLabels labels = new LogLabels(row, track);
        if (window.detail() == Detail.NAMED) {
            belowNamedCells(partition, drawn, boxes);
            drawn.draw(wanted);
            aroundNamedCells(partition, drawn, labels, room);
        } else {
            drawn.draw(wanted);
            aroundSmallCells(drawn, labels);
        }
        if (view.isLeftBehind) {
            drawLagLabel(labels, drawn, partition);
        }
        boolean lacksLeader =
                window.detail() == Detail.SQUARE
                        && partition.isOffline()
                        && node.isUp()
                        && log.lost().isEmpty();
        if (lacksLeader
                && labels.note(
                                say(ReplicaWords.NO_LEADER),
                                TextStyle.SMALL_STRONG,
                                Colour.DANGER_TEXT)
                        != null) {
            signs.add(ReplicaWords.NO_LEADER);
        }
        return drawn;
    }

    /// @param isLeftBehind whether the log ends before the offsets that the other replicas show
    private record View(OffsetWindow window, boolean isLeftBehind) {}

    /// Chooses the visible offsets of a log.
    private View view(NodeView node, PartitionView partition, ReplicaView log, Room room) {
        boolean hasTexts = Detail.of(room.pitch) == Detail.NAMED;
        long first = RecordMeasures.first(partition, room.columns);
        boolean showsAll =
                hasTexts
                        && Truncation.reach(partition, scene.nowMs(), room.hasLinesBelow) - first
                                <= room.columns;
        int free = hasTexts && !showsAll ? Math.min(NOTE_COLUMNS, room.columns - 1) : 0;
        LogScroll scroll = new LogScroll(partition, room.columns - free);
        first =
                showsAll
                        ? first
                        : new NamedSigns(this)
                                .firstColumn(
                                        partition, scroll.first(scene.nowMs()), scroll.columns());
        long faded = hasTexts ? 0 : OffsetWindow.FADED_COLUMNS;
        boolean isLeftBehind =
                LogScroll.end(partition) > log.logEndOffset()
                        && log.logStartOffset() < first
                        && log.logEndOffset() <= first + faded;
        first = isLeftBehind ? scroll.lastPage(log) : first;
        long high = log.highWatermark();
        long gap = !hasTexts && showsHighWatermark(node) && high > first ? high : LogRow.NEVER;
        return new View(
                new OffsetWindow(
                        room.box.x() + free * room.pitch, room.pitch, first, scroll.columns(), gap),
                isLeftBehind);
    }

    private void deleted(PartitionView partition, LogRow row, LogTrack track) {
        List<GroupView> groups =
                row.log().node() == partition.leader()
                        ? scene.shownGroups().shown(partition.id())
                        : List.of();
        ProgressFinder progress = new ProgressFinder(scene, contents);
        new DeletedPlaces(row, track)
                .draw(
                        reasonForDeletion(partition),
                        offset ->
                                groups.stream()
                                        .anyMatch(each ->
                                                progress.isShownAsMissed(
                                                        each, partition.id(), offset)));
    }

    private void aroundNamedCells(
            PartitionView partition, LogDrawing drawn, LogLabels labels, Room room) {
        deleted(partition, drawn.row(), drawn.track());
        new OutOfDateWords(drawn.row(), drawn.track()).draw();
        if (!scene.has(Feature.EMPTY_PLACES)
                && LogScroll.end(partition) == 0
                && drawn.row().truncations().isEmpty()) {
            var _ = labels.note(say("no records"), TextStyle.BODY, Colour.MUTED);
        }
        if (room.hasLinesBelow) {
            labelNamedCells(labels, room.box);
            offsetsSign(drawn, LogLines.TO_OFFSETS);
        }
        new LogElements(drawn).add(scene.has(Feature.LINKS));
    }

    private void aroundSmallCells(LogDrawing drawn, LogLabels labels) {
        labelSmallCells(labels);
        if (scene.has(Feature.LINKS) && drawn.track().window().detail() == Detail.SQUARE) {
            new LogElements(drawn).addLinks();
        }
    }

    /// Draws a log in a window that the caller has chosen. Only the leader has the lines of its
    /// marks, and its offsets.
    ///
    /// @param segments the top and the bottom of the segments' boxes; null for none
    public LogDrawing drawBriefly(
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            LogTrack track,
            LogLines lines,
            @Nullable Box segments,
            CellOptions options) {
        LogRow row = briefRow(node, partition, log, track.window());
        LogDrawing drawn = new LogDrawing(row, track);
        if (segments != null) {
            segments(partition, drawn, segments).draw();
        }
        drawn.draw(wanted, options);
        if (track.window().detail() == Detail.NAMED) {
            if (options.tab() == 0) {
                deleted(partition, row, track);
            }
            new OutOfDateWords(row, track).draw();
        }
        if (partition.leader() == node.id()) {
            if (lines.offsets() > 0) {
                labelNamedCells(new LogLabels(row, track), track.box());
            }
            offsetsSign(
                    drawn, lines.offsets() > 0 ? LogLines.TO_OFFSETS : -track.box().height() / 2);
        }
        if (track.window().cellWidth() >= ReferencedElements.SIDE_MIN) {
            new LogElements(drawn).addCells(scene.has(Feature.LINKS));
        }
        return drawn;
    }

    /// The row for `drawBriefly`, in which only the leader has marks. An in-sync follower uses the
    /// partition's high watermark: its own lags by a moment, which would only distract beside other
    /// partitions.
    public LogRow briefRow(
            NodeView node, PartitionView partition, ReplicaView log, OffsetWindow window) {
        LogRow row = row(node, partition, log, window, false);
        List<LogMark> marks =
                row.marks().stream()
                        .filter(mark ->
                                row.role() == ReplicaRole.LEADER
                                        && (mark != LogMark.HIGH_WATERMARK
                                                || scene.details().ofHighWatermark(log.id())))
                        .toList();
        boolean follows = row.role() == ReplicaRole.IN_SYNC && scene.has(Feature.UNCOPIED_RECORDS);
        return new LogRow(
                log,
                new Replication(scene, partition).thinksItLeads(node.id())
                        ? ReplicaRole.LEADER
                        : row.role(),
                follows ? partition.highWatermark() : row.committedTo(),
                LogRow.NEVER,
                scene.has(Feature.EPOCH_COLOURS) ? row.hue() : scene.hue(log.id()),
                row.truncations(),
                marks,
                row.records(),
                row.isCompacted());
    }

    private SegmentBoxes segments(PartitionView partition, LogDrawing drawn, Box boxes) {
        boolean isCompacted = isCompacted(scene, partition) && scene.has(Feature.COMPACTION_WORDS);
        return new SegmentBoxes(drawn.row(), drawn.track(), boxes.y(), boxes.bottom(), isCompacted);
    }

    /// Draws the segments, and the empty cells after the last record unless a label follows there.
    private void belowNamedCells(PartitionView partition, LogDrawing drawn, @Nullable Box boxes) {
        long to = drawn.track().window().to();
        if (boxes != null) {
            SegmentBoxes segments = segments(partition, drawn, boxes);
            segments.draw();
            to = segments.end();
        }
        boolean isAlone = partition.logs().size() == 1 && drawn.row().marks().isEmpty();
        // In free play, the legend gives a dotted cell another meaning.
        if (scene.has(Feature.EMPTY_PLACES)
                && drawn.row().truncations().isEmpty()
                && (isAlone || LogScroll.end(partition) == 0)) {
            new EmptyPlaces(drawn.row(), drawn.track()).draw(to);
        }
    }

    /// Why a lesson's log has deleted records; empty if that is not explained, or not certain.
    private String reasonForDeletion(PartitionView partition) {
        TopicView topic = scene.snapshot().topic(partition.id().topic());
        if (topic == null || !scene.has(Feature.REASONS_FOR_DELETION)) {
            return "";
        }
        return switch (topic.configs().getOrDefault("cleanup.policy", "delete")) {
            case "compact" -> scene.has(Feature.COMPACTION_WORDS) ? say("by compaction") : "";
            case "delete" -> scene.has(Feature.RETENTION_WORDS) ? byRetention(partition) : "";
            default -> "";
        };
    }

    private String byRetention(PartitionView partition) {
        ReplicaView log = partition.log(partition.leader());
        boolean isEmpty = log != null && log.logStartOffset() == log.logEndOffset();
        return isEmpty && scene.has(Feature.SEGMENT_WORDS)
                ? say("every segment, even the active one")
                : say("the oldest, by retention");
    }

    public static boolean isCompacted(StageScene scene, PartitionView partition) {
        return scene.topics().stream()
                .filter(topic -> topic.name().equals(partition.id().topic()))
                .anyMatch(topic ->
                        topic.configs().getOrDefault("cleanup.policy", "").contains("compact"));
    }

    private LogRow row(
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            OffsetWindow window,
            boolean hasLinesBelow) {
        // Only a record says to which transaction it belongs.
        boolean needsRecords =
                window.detail() == Detail.NAMED
                        || (window.detail() == Detail.SQUARE
                                && (scene.has(Feature.NOTES_AT_SMALL_CELLS)
                                        || !log.transactions().isEmpty()));
        if (needsRecords) {
            contents.request(partition, log, node.isUp(), window.from(), window.to());
        }
        List<LogMark> marks = new ArrayList<>();
        if (showsHighWatermark(node)) {
            marks.add(LogMark.HIGH_WATERMARK);
        }
        if (node.isUp() && needsRecords && GroupProgress.isHeldBack(log)) {
            marks.add(LogMark.LAST_STABLE_OFFSET);
        }
        boolean byEpoch =
                window.detail() == Detail.NAMED
                        && scene.coloursEpochs()
                        && partition.replicas().size() > 1;
        return new LogRow(
                log,
                ReplicaRole.of(node, partition),
                committedTo(scene, node, partition, log, window),
                LogRow.NEVER,
                byEpoch ? LogRow.BY_EPOCH : scene.hue(partition.id()),
                truncation(partition, log, window, hasLinesBelow),
                marks,
                needsRecords ? contents : null,
                isCompacted(scene, partition));
    }

    /// The offset below which records are drawn as committed, or `LogRow.NEVER`. The high watermark
    /// of a stopped broker is out of date, so there the leader's log decides.
    public static long committedTo(
            StageScene scene,
            NodeView node,
            PartitionView partition,
            ReplicaView log,
            OffsetWindow window) {
        if (!scene.has(Feature.UNCOPIED_RECORDS)) {
            return LogRow.NEVER;
        }
        if (node.isUp()) {
            return log.highWatermark();
        }
        return window.detail() == Detail.NAMED
                ? new Replication(scene, partition).notCopiedFrom(log)
                : LogRow.NEVER;
    }

    private boolean showsHighWatermark(NodeView node) {
        return node.isUp() && scene.allows(Sign.HIGH_WATERMARK);
    }

    /// The truncation to draw, at most one per row: the one with the lost records that the user
    /// asked to see, or else the newest.
    private List<Truncation> truncation(
            PartitionView partition, ReplicaView log, OffsetWindow window, boolean hasLinesBelow) {
        List<Range> asked = wanted.lost() ? wanted.of(log.id()) : List.of();
        for (Ghost ghost : log.ghosts().reversed()) {
            if (ghost.lost().stream().anyMatch(lost -> asked.stream().anyMatch(lost::overlaps))) {
                return List.of(Truncation.afterTheEnd(ghost, log));
            }
        }
        Truncation newest = Truncation.newest(partition, log, scene.nowMs());
        if (newest == null) {
            return List.of();
        }
        // A follower has no marks of consumers, so the line below its offsets is free.
        boolean fitsBelow =
                hasLinesBelow
                        && window.detail() == Detail.NAMED
                        && partition.leader() != log.node();
        Ghost ghost = newest.ghost();
        boolean isReplaced = ghost.range().from() < log.logEndOffset();
        if (fitsBelow && isReplaced) {
            return List.of(Truncation.belowItsOffsets(ghost));
        }
        // After the end of a log that has grown further, the records would stand far from their
        // offsets.
        return List.of(
                log.logEndOffset() > ghost.range().to() + ghost.range().size()
                        ? Truncation.atItsOffsets(ghost)
                        : newest);
    }

    private void labelNamedCells(LogLabels labels, Box cells) {

        if (scene.shows(Sign.OFFSETS)) {
            labels.offsets(cells.bottom() + LogLines.TO_OFFSETS);
        }
    }

    /// Adds an element for the offsets below the cells, only while a text refers to them.
    ///
    /// @param below the distance from the lower edge of the cells to the middle of the numbers
    private void offsetsSign(LogDrawing drawn, double below) {
        ReplicaView log = drawn.row().log();
        Subject replica = new Subject.OfReplica(log.id().topic(), log.id().partition(), log.node());
        SignMeaning meaning = SignMeaning.of(Sign.OFFSETS, Colour.ACCENT, replica);
        OffsetWindow window = drawn.track().window();
        long end = Math.min(window.to(), log.logEndOffset());
        if (end > window.from() && scene.shows(meaning) && scene.details().ofSign(meaning)) {
            Box cells = drawn.track().cell(window.from()).union(drawn.track().cell(end - 1));
            double centreY = cells.bottom() + below;
            double side = ReferencedElements.SIDE_MIN;
            Box box = new Box(cells.x(), centreY - side / 2, cells.width(), side);
            drawing.sign(drawn.row().id("offsets"), "", box, meaning);
        }
    }

    private void labelSmallCells(LogLabels labels) {
        if (scene.shows(Sign.EPOCH_RECORDS)) {
            labels.epochStarts();
        }
        if (!scene.has(Feature.NOTES_AT_SMALL_CELLS)) {
            labels.highWatermark();
        }
        labels.dropped();
    }

    private void drawLagLabel(LogLabels labels, LogDrawing drawn, PartitionView partition) {
        ReplicaView log = drawn.row().log();
        // Compare with the partition's log end, not with the longest log. That may belong to a
        // replaced leader, and no replica has to catch up with it.
        long records = partition.logEnd() - log.logEndOffset();
        boolean mayHaveNote =
                scene.has(Feature.NOTES_AT_SMALL_CELLS)
                        || drawn.track().window().detail() == Detail.NAMED;
        if (records <= 0
                || (mayHaveNote && new Replication(scene, partition).missing(log).size() > 0)) {
            return;
        }
        String text = say("%s behind", NumberFormats.grouped(records));
        Box box = labels.note(text, TextStyle.SMALL, labels.quiet());
        if (box != null) {
            drawn.track().signs().add(text);
            if (drawn.track().window().detail() == Detail.NAMED) {
                new LogElements(drawn)
                        .add("behind", text, say("%s the longest replica", text), box);
            }
        }
    }
}
