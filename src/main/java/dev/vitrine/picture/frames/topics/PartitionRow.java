package dev.vitrine.picture.frames.topics;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.DeletedPlaces;
import dev.vitrine.picture.logs.EmptyPlaces;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogElements;
import dev.vitrine.picture.logs.LogLabels;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.marks.LogMarks;
import dev.vitrine.picture.signs.rules.GroupRule;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.LongStream;

/// One partition on the card of its topic: the leader's log, and below it the committed offsets.
final class PartitionRow {
    /// The maximum number of named cells in a row.
    private static final int COLUMNS_MAX = 48;

    private static final int PAGES = 6;
    private static final double OFFSETS = 16;

    /// The height of the line for notes, plus space for a frame around the cells below that line.
    private static final double NOTE_LINE_HEIGHT = DrawingBuilder.PILL_HEIGHT + 3;

    private static final double GROUP_LINE = MarkNames.LINE;
    private static final double BELOW = 5;
    private static final double AFTER_END = 8;
    private static final double SQUARE_PITCH = 12;

    /// The width reserved before the cells for the number of older records.
    private static final double OLDER = 72;

    private static final double FRAME = 2.5;
    private static final double FRAME_RADIUS = 7;
    private static final int HUES_PER_TOPIC = 3;

    private final Sheet sheet;
    private final PartitionView partition;
    private final int hue;
    private final @Nullable ReplicaView log;
    private final List<TestOverlay.Mark> marks;
    private final List<GroupView> groups;

    /// @param topicOrdinal decides the colour, which matches the partition's colour on the brokers
    PartitionRow(Sheet sheet, PartitionView partition, int topicOrdinal) {
        this.sheet = sheet;
        this.partition = partition;
        hue = hue(topicOrdinal) + partition.id().partition();
        ReplicaView leader = partition.log(partition.leader());
        log =
                leader != null
                        ? leader
                        : partition.logs().stream()
                                .max(Comparator.comparingLong(ReplicaView::logEndOffset))
                                .orElse(null);
        marks = sheet.findings().at(partition.id());
        groups = sheet.scene().shownGroups().shown(partition.id());
    }

    /// The hue of a topic's first partition.
    static int hue(int topicOrdinal) {
        return topicOrdinal * HUES_PER_TOPIC;
    }

    double height(Density density) {
        return density.cellHeight()
                + (density.hasOffsets() ? OFFSETS : 2)
                + lines() * GROUP_LINE
                + marks.size() * MarkNames.LINE
                + wordsHeight(density)
                + BELOW;
    }

    /// The number of lines for groups' marks. In a lesson a group has its line before it starts.
    private int lines() {
        return showsPastCommit() ? 0 : sheet.scene().shownGroups().lines(id(), 1);
    }

    /// Whether the overlay marks an earlier committed offset. The groups' current marks would
    /// contradict that mark, so they are hidden.
    private boolean showsPastCommit() {
        return marks.stream().anyMatch(TestOverlay.Committed.class::isInstance);
    }

    /// The height of the line for notes above the cells; 0 if there is none.
    double wordsHeight(Density density) {
        return !sheet.scene().has(Feature.NOTES_AT_SMALL_CELLS) || !density.hasLineForWords()
                ? 0
                : NOTE_LINE_HEIGHT;
    }

    private Subject replica() {
        return new Subject.OfReplica(id().topic(), id().partition(), partition.leader());
    }

    /// How many cells the log needs.
    long count() {
        return log == null ? 0 : log.logEndOffset();
    }

    /// The records that may get a cell, as far as they are known.
    List<RecordRow> records() {
        ReplicaView shown = log;
        if (shown == null) {
            return List.of();
        }
        long from = Math.max(shown.logStartOffset(), first(COLUMNS_MAX));
        long to = Math.min(shown.logEndOffset(), from + COLUMNS_MAX);
        sheet.contents().request(partition, shown, isUp(shown), from, to);
        return LongStream.range(from, to)
                .mapToObj(offset -> sheet.contents().row(shown, offset))
                .filter(Objects::nonNull)
                .toList();
    }

    private boolean isUp(ReplicaView shown) {
        NodeView node = sheet.snapshot().node(shown.node());
        return node != null && node.isUp();
    }

    /// The offset of the first cell: the newest records are shown, or else the marked ones.
    private long first(int columns) {
        if (count() <= columns) {
            return 0;
        }
        // Scroll by several cells at once, so that a record keeps its position for a while.
        long page = Math.max(1, columns / PAGES);
        long newest = Math.ceilDiv(count() - columns, page) * page;
        return marks.stream()
                .flatMapToLong(PartitionRow::offsets)
                .map(offset -> Math.max(0, offset - columns / 4))
                .reduce(newest, Math::min);
    }

    /// @param room the bounds of the row, as high as [#height]
    /// @param deleted why records of this topic are deleted; empty if that is not known
    void draw(Box room, double namedPitch, Density density, String deleted) {
        ReplicaView shown = log;
        if (shown == null) {
            return;
        }
        boolean isReferenced = density != Density.SQUARES;
        double pitch = isReferenced ? namedPitch : SQUARE_PITCH;
        double before = isReferenced && count() * pitch > room.width() ? OLDER : 0;
        int columns = Math.max(1, (int) ((room.width() - before) / pitch));
        columns = isReferenced ? Math.min(columns, COLUMNS_MAX) : columns;
        OffsetWindow window = new OffsetWindow(room.x() + before, pitch, first(columns), columns);
        double above = wordsHeight(density);
        Box cells = new Box(room.x(), room.y() + above, room.width(), density.cellHeight());
        // Only a record says to which transaction it belongs.
        boolean needsRecords = isReferenced || !shown.transactions().isEmpty();
        LogRow row =
                new LogRow(
                        shown,
                        isUp(shown) ? ReplicaRole.LEADER : ReplicaRole.GONE,
                        shown.highWatermark(),
                        LogRow.NEVER,
                        hue,
                        List.of(),
                        List.of(),
                        needsRecords ? sheet.contents() : null);
        LogTrack track =
                new LogTrack(
                        sheet.drawing(),
                        sheet.input().palette(),
                        cells,
                        window,
                        Sheet.CARD,
                        new ReplicaWords());
        LogDrawing drawn = new LogDrawing(row, track);
        if (needsRecords) {
            sheet.contents().request(partition, shown, isUp(shown), window.from(), window.to());
        }
        drawn.draw(sheet.input().highlight());
        if (isReferenced) {
            new EmptyPlaces(row, track).draw(count() == 0 ? Math.min(window.to(), 3) : 0);
            new DeletedPlaces(row, track).draw(deleted, _ -> false);
            new LogElements(drawn).add(true);
        } else {
            new LogElements(drawn).addLinks();
        }
        if (density.hasOffsets()) {
            writeOffsets(row, track);
        }
        double top = cells.bottom() + (density.hasOffsets() ? OFFSETS : 2);
        if (!showsPastCommit()) {
            LogLines heights =
                    new LogLines(
                            above,
                            top - cells.bottom(),
                            0,
                            0,
                            GROUP_LINE,
                            lines(),
                            0,
                            1,
                            false,
                            false);
            var _ =
                    new LogMarks(sheet.scene(), sheet.contents(), sheet.placer(), Set.of())
                            .add(partition, drawn, List.of(), heights);
            lags(room, top + 2);
        }
        top += lines() * GROUP_LINE;
        if (sheet.scene().has(Feature.NOTES_AT_SMALL_CELLS)) {
            sheet.drawing()
                    .sign(
                            row.id("log"),
                            "",
                            room,
                            SignMeaning.ofThing(Colour.hueText(hue), List.of(subject())));
            if (density.hasOffsets() && count() > 0) {
                sheet.drawing()
                        .sign(
                                row.id("offsets"),
                                "",
                                new Box(room.x(), cells.bottom(), room.width(), OFFSETS),
                                SignMeaning.of(Sign.OFFSETS, Colour.ACCENT, replica()));
            }
        }
        Box lines = new Box(room.x(), top, room.width(), room.bottom() - BELOW - top);
        MarkNames names =
                new MarkNames(
                        sheet.drawing(), lines, Sheet.CARD, TextStyle.NAME, sheet.placer().taken());
        marks.forEach(mark -> draw(mark, track, names));
    }

    /// Adds each group's lag as a note at the right end of the group's line.
    private void lags(Box room, double top) {
        List<GroupView> inOrder =
                groups.stream().sorted(Comparator.comparing(GroupView::isShared)).toList();
        for (int i = 0; i < inOrder.size(); i++) {
            Place line =
                    Place.rightIn(
                            new Box(room.x(), top + i * GROUP_LINE, room.width(), GROUP_LINE),
                            Sheet.CARD);
            new GroupRule(sheet.scene(), inOrder.get(i))
                    .lagIn(partition).stream()
                            .filter(note ->
                                    note.isReferenced() || sheet.scene().has(Feature.ALL_LAGS))
                            .forEach(note -> sheet.placer().add(note, List.of(line)));
        }
    }

    private void writeOffsets(LogRow row, LogTrack track) {
        if (sheet.drawing().width(grouped(count()), TextStyle.MONO) < track.window().cellWidth()) {
            new LogLabels(row, track).offsets(track.box().bottom() + OFFSETS / 2 + 1);
        }
    }

    private void draw(TestOverlay.Mark mark, LogTrack track, MarkNames names) {
        String id = partition.id() + "-" + marks.indexOf(mark);
        if (mark instanceof TestOverlay.Committed(var _, long offset, String text)) {
            Words words = new Words("moment-" + id, text, Colour.ACCENT, null);
            write(words, MarkNames.COMMITTED, offset, track, names);
            return;
        }
        List<Long> offsets = offsets(mark).boxed().toList();
        if (mark instanceof TestOverlay.Alike alike) {
            offsets =
                    records().stream()
                            .filter(record -> alike.values().contains(RecordText.content(record)))
                            .map(RecordRow::offset)
                            .toList();
        }
        for (long offset : offsets) {
            if (track.window().shows(offset)) {
                // The inner frame separates the red frame from the colour of the cell.
                frame(track.cell(offset).inset(FRAME / 2), Sheet.CARD);
                frame(track.cell(offset).inset(-FRAME / 2), Paint.of(Colour.DANGER));
            }
        }
        Words words = new Words("wrong-" + id, mark.text(), Colour.DANGER_TEXT, null);
        write(words, MarkNames.HERE, offsets.isEmpty() ? -1 : offsets.getFirst(), track, names);
    }

    private void frame(Box box, Paint paint) {
        sheet.drawing()
                .add(new Shape.Plate(box, FRAME_RADIUS, null, paint, FRAME, Shape.Dash.SOLID));
    }

    /// The offsets that a mark names.
    private static LongStream offsets(TestOverlay.Mark mark) {
        return switch (mark) {
            case TestOverlay.Records records ->
                    records.offsets().stream().mapToLong(Long::longValue);
            case TestOverlay.Committed committed -> LongStream.of(committed.offset());
            case TestOverlay.Alike _ -> LongStream.empty();
        };
    }

    /// The label of a mark.
    ///
    /// @param subject the subject that a click selects
    private record Words(String id, String text, Colour colour, @Nullable Subject subject) {}

    /// Draws the label of a mark, with the symbol `sign` pointing at the offset's cell. An offset
    /// outside the window gets no symbol.
    ///
    /// @return the label's bounds; null if it was not drawn
    private @Nullable Box write(
            Words words, String sign, long offset, LogTrack track, MarkNames names) {
        OffsetWindow window = track.window();
        boolean hasPlace = !sign.isEmpty() && window.showsEdge(offset);
        double x = hasPlace ? markX(offset, track) : track.box().x();
        String text = sheet.drawing().fit(words.text, track.box().width(), TextStyle.NAME);
        Box box =
                hasPlace
                        ? names.write(x, sign, text, words.colour)
                        : names.write(text, words.colour);
        if (box != null) {
            DrawnElement.Role role = DrawnElement.Role.READING;
            sheet.drawing()
                    .add(
                            new DrawnElement(
                                    words.id,
                                    role,
                                    words.text,
                                    "",
                                    words.text,
                                    box,
                                    words.subject));
        }
        return box;
    }

    /// The x that a mark points at: the middle of the record's cell, or for the log end a point
    /// just after the last record.
    private double markX(long offset, LogTrack track) {
        Box cell = track.cell(offset);
        return offset < count() ? cell.centreX() : cell.x() + AFTER_END;
    }

    TopicPartition id() {
        return partition.id();
    }

    Subject subject() {
        return new Subject.OfPartition(id().topic(), id().partition());
    }

    /// Whether the subject is this partition or one of its replicas.
    boolean has(Subject subject) {
        return subject.equals(subject())
                || (subject instanceof Subject.OfReplica(String topic, int number, int _)
                        && id().equals(new TopicPartition(topic, number)));
    }
}
