package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.Event.EpochStart;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.stage.LogStripDrawing.ReplicaRole;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

/// Draws the log of one replica at [ZoomLevel#RECORDS]: a wide cell for each record, with its key
/// or its first word, and the offset below.
final class RecordCells {
    private static final double RADIUS = 5;
    private static final double EDGE = 1.5;
    static final double WATERMARK_REACH = 4;
    private static final double WATERMARK_WIDTH = 2;

    /// How far truncated records lie below the row.
    private static final double DROP = 5;

    private static final double OFFLINE_SHARE = 0.3;

    /// How much of a leader's cell has the hue for text. White letters are readable on it.
    private static final double DEEP = 0.65;

    private final DrawingBuilder drawing;
    private final Palette palette;
    private final StageContent content;
    private final RecordContents contents;
    private final RecordHighlight wanted;
    private final TransactionCells transactions;

    /// The state of a cell.
    enum State {
        COMMITTED,
        /// Above the high watermark.
        UNCOMMITTED,
        TOMBSTONE,
        /// On a replica that is not in sync.
        OUT_OF_SYNC,
        /// On a node that is down.
        OFFLINE,
        /// Acknowledged, and gone from the partition.
        LOST,
        /// Cut off this log.
        TRUNCATED,
        /// Deleted by compaction or retention.
        DELETED
    }

    RecordCells(
            DrawingBuilder drawing,
            Palette palette,
            StageContent content,
            RecordContents contents,
            RecordHighlight wanted) {
        this.drawing = drawing;
        this.palette = palette;
        this.content = content;
        this.contents = contents;
        this.wanted = wanted;
        this.transactions = new TransactionCells(drawing);
    }

    void draw(RecordLane lane) {
        ReplicaView log = lane.log();
        contents.want(lane.partition(), log, lane.node().isUp(), lane.first(), lane.to());
        long end = Math.min(lane.to(), log.logEndOffset());
        for (long offset = lane.first(); offset < end; offset++) {
            RecordRow row = contents.row(log, offset);
            cell(lane, offset, row, state(lane, offset, row));
        }
        DeletedRecords deleted = DeletedRecords.of(lane.partition(), log, content.nowMs());
        if (deleted != null) {
            truncated(lane, deleted);
        }
        if (content.options().coloursEpochs()) {
            epochs(lane);
        }
        older(lane);
        if (deleted == null) {
            behind(lane, end);
        }
        watermark(lane);
        transactions.lastStableOffset(lane);
    }

    private State state(RecordLane lane, long offset, @Nullable RecordRow row) {
        ReplicaView log = lane.log();
        if (offset < log.logStartOffset() || (row == null && contents.isGap(log, offset))) {
            return State.DELETED;
        }
        if (log.lost().stream().anyMatch(lost -> lost.contains(offset))) {
            return State.LOST;
        }
        if (lane.role() == ReplicaRole.GONE) {
            return State.OFFLINE;
        }
        if (offset >= log.highWatermark() && content.options().explains(Term.REPLICA)) {
            return State.UNCOMMITTED;
        }
        if (lane.role() == ReplicaRole.OUT_OF_SYNC) {
            return State.OUT_OF_SYNC;
        }
        return row != null && RecordText.isTombstone(row) ? State.TOMBSTONE : State.COMMITTED;
    }

    private void cell(RecordLane lane, long offset, @Nullable RecordRow row, State state) {
        Box box = lane.cell(offset);
        Tint hue = hue(lane, offset);
        boolean stone = row != null && RecordText.isTombstone(row);
        TransactionPart part = TransactionPart.of(lane.log(), row);
        // The text of an aborted record is written over its stripes.
        RecordRow plain = part == TransactionPart.ABORTED ? null : row;
        switch (state) {
            case COMMITTED, OUT_OF_SYNC, OFFLINE, TOMBSTONE -> {
                Tint fill = stone ? stone(lane) : hue;
                plate(box, fill, null, stone);
                text(stone ? narrow(box) : box, plain, Tint.of(palette.letterOn(fill)), fill);
            }
            case UNCOMMITTED -> {
                Tint edge = Tint.mix(Ink.hue(hueOf(lane, offset)), 1, lane.on());
                plate(box, null, edge, stone);
                Ink ink = Ink.hueText(hueOf(lane, offset));
                text(box, plain, Tint.of(ink), lane.on());
            }
            case LOST, TRUNCATED -> struckOut(lane, box, row, state);
            case DELETED ->
                    drawing.add(
                            new Shape.Icon(
                                    Shape.Glyph.DASH,
                                    new Box(box.x(), box.y(), box.width(), box.height()),
                                    Tint.of(Ink.FAINT)));
        }
        if (state == State.UNCOMMITTED) {
            lane.signs().addRecords(Shape.Look.OPEN);
        }
        if (state != State.DELETED && state != State.LOST) {
            transactions.draw(lane, box, part);
            if (part == TransactionPart.ABORTED) {
                text(box, row, Tint.of(Ink.MUTED), lane.on());
            }
        }
        highlight(lane, offset, box, state);
        offset(lane, offset);
        element(lane, "cell", offset, row, state, box);
    }

    /// A tombstone has a round top and stands on the ground.
    private void plate(Box box, @Nullable Tint fill, @Nullable Tint edge, boolean stone) {
        Shape.Dash dash = edge == null ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        double width = edge == null ? 0 : EDGE;
        if (!stone) {
            drawing.add(new Shape.Plate(box, RADIUS, fill, edge, width, dash));
            return;
        }
        Box narrow = narrow(box);
        double radius = Math.min(narrow.width(), narrow.height()) / 2;
        drawing.add(new Shape.Plate(narrow, radius, fill, edge, width, dash));
        if (fill != null) {
            double half = Math.floor(box.height() / 2);
            Box lower = new Box(narrow.x(), box.bottom() - half, narrow.width(), half);
            drawing.add(new Shape.Plate(lower, 0, fill, null, 0, Shape.Dash.SOLID));
        }
        double ground = box.bottom() - 1;
        drawing.add(new Shape.Line(box.x(), ground, box.right(), ground, 2, Tint.of(Ink.MUTED)));
    }

    private static Box narrow(Box box) {
        return new Box(box.x() + 1, box.y(), box.width() - 2, box.height());
    }

    private Tint stone(RecordLane lane) {
        return lane.leads() ? Tint.of(Ink.MUTED) : Tint.mix(Ink.MUTED, 0.5, lane.on());
    }

    private int hueOf(RecordLane lane, long offset) {
        return content.options().coloursEpochs()
                ? Ink.hueOfEpoch(lane.log().epochAt(offset))
                : content.hue(lane.partition().id());
    }

    private Tint hue(RecordLane lane, long offset) {
        int hue = hueOf(lane, offset);
        return switch (lane.role()) {
            case LEADER -> Tint.mix(Ink.hueText(hue), DEEP, Ink.hue(hue));
            case IN_SYNC, OUT_OF_SYNC -> Tint.mix(Ink.hue(hue), palette.paleShare(), lane.on());
            case GONE -> Tint.mix(Ink.hue(hue), OFFLINE_SHARE, lane.on());
        };
    }

    private void text(Box box, @Nullable RecordRow row, Tint ink, Tint on) {
        String whole = row == null ? "" : RecordText.onCell(row);
        CellLabel label = CellLabel.of(whole, box.width(), drawing::width);
        if (!label.text().isEmpty()) {
            drawing.labelCentred(
                    box.centreX(), box.centreY(), label.text(), label.style(), ink, on);
        }
    }

    /// The text of the record with a line through it; a cross if the text is not known.
    private void struckOut(RecordLane lane, Box box, @Nullable RecordRow row, State state) {
        boolean lost = state == State.LOST;
        Tint edge = Tint.of(lost ? Ink.DANGER : Ink.MUTED);
        Tint fill = lost ? Tint.mix(Ink.DANGER, 0.12, lane.on()) : lane.on();
        Shape.Dash dash = lost ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(new Shape.Plate(box, RADIUS, fill, edge, EDGE, dash));
        Tint ink = Tint.of(lost ? Ink.DANGER_TEXT : Ink.MUTED);
        if (row == null || RecordText.onCell(row).isEmpty()) {
            drawing.add(new Shape.Icon(Shape.Glyph.CROSS, box, ink));
        } else {
            text(box, row, ink, fill);
            double y = box.centreY();
            drawing.add(new Shape.Line(box.x() + EDGE, y, box.right() - EDGE, y, 1, ink));
        }
        lane.signs().addRecords(lost ? Shape.Look.LOST : Shape.Look.GHOST);
    }

    /// Names each epoch below its first record.
    private void epochs(RecordLane lane) {
        for (EpochStart epoch : lane.log().epochs()) {
            long offset = Math.max(epoch.startOffset(), lane.first());
            if (lane.shows(offset) && lane.log().epochAt(offset) == epoch.leaderEpoch()) {
                Box cell = lane.cell(offset);
                drawing.label(
                        cell.x(),
                        cell.bottom()
                                + RecordMeasures.READ
                                + RecordMeasures.OFFSETS
                                + RecordMeasures.MARK / 2,
                        say("epoch %s", epoch.leaderEpoch()),
                        TextStyle.SMALL_STRONG,
                        lane.role() == ReplicaRole.GONE
                                ? Ink.DEAD_TEXT
                                : Ink.hueText(Ink.hueOfEpoch(epoch.leaderEpoch())),
                        lane.on());
            }
        }
    }

    private void highlight(RecordLane lane, long offset, Box box, State state) {
        boolean lost = state == State.LOST || state == State.TRUNCATED;
        for (Range range : wanted.of(lane.partition().id())) {
            if (range.contains(offset) && wanted.lost() == lost) {
                Tint tint = Tint.of(Ink.ACCENT);
                drawing.add(
                        new Shape.Plate(
                                box.inset(-1.5), RADIUS + 1, null, tint, 1.5, Shape.Dash.SOLID));
            }
        }
    }

    private void offset(RecordLane lane, long offset) {
        if (!content.options().explains(Term.OFFSET)) {
            return;
        }
        Box cell = lane.cell(offset);
        double y = cell.bottom() + RecordMeasures.READ + RecordMeasures.OFFSETS / 2;
        Ink ink = lane.role() == ReplicaRole.GONE ? Ink.DEAD_TEXT : Ink.MUTED;
        drawing.labelCentred(
                cell.centreX(),
                y,
                NumberFormats.grouped(offset),
                TextStyle.MONO,
                Tint.of(ink),
                lane.on());
    }

    private void element(
            RecordLane lane,
            String what,
            long offset,
            @Nullable RecordRow row,
            State state,
            Box box) {
        String meaning =
                switch (state) {
                    case COMMITTED, TOMBSTONE -> "";
                    case UNCOMMITTED -> say("not on all in-sync replicas yet");
                    case OUT_OF_SYNC -> say("on a replica that is not in sync");
                    case OFFLINE -> say("on a broker that is down");
                    case LOST -> say("acknowledged, and lost");
                    case TRUNCATED -> say("truncated from this log");
                    case DELETED -> say("deleted; its offset is not used again");
                };
        String tip = say("%s, offset %s", lane.partition().id(), NumberFormats.grouped(offset));
        tip += row == null ? "" : "\n" + RecordText.inTip(row);
        tip += meaning.isEmpty() ? "" : "\n" + meaning;
        String transaction = TransactionPart.of(lane.log(), row).text();
        tip += transaction.isEmpty() ? "" : "\n" + transaction;
        String text = row == null ? "" : RecordText.onCell(row);
        drawing.add(
                new DrawnElement(
                        lane.id(what, offset),
                        DrawnElement.Role.RECORD,
                        text,
                        state.name(),
                        tip,
                        box,
                        subject(lane)));
    }

    private static Subject subject(RecordLane lane) {
        return new Subject.OfReplica(
                lane.partition().id().topic(), lane.partition().id().partition(), lane.node().id());
    }

    /// Truncated records lie beside the row, with their number in place of offsets.
    private void truncated(RecordLane lane, DeletedRecords deleted) {
        long first = Math.max(deleted.place(), lane.first());
        long end = Math.min(deleted.end(), lane.to());
        for (long column = first; column < end; column++) {
            long offset = deleted.offsetAt(column);
            State state = deleted.isLost(offset) ? State.LOST : State.TRUNCATED;
            RecordRow row = contents.truncatedRow(lane.log(), deleted.ghost(), offset);
            Box cell = lane.cell(column);
            Box box = new Box(cell.x() + EDGE, cell.y() + DROP, cell.width(), cell.height());
            struckOut(lane, box, row, state);
            highlight(lane, offset, box, state);
            element(lane, "cut", offset, row, state, box);
        }
        if (first < end) {
            countTruncated(lane, deleted, lane.x(first) + EDGE);
        }
    }

    private void countTruncated(RecordLane lane, DeletedRecords deleted, double x) {
        long lost = deleted.lostCount();
        String text =
                lost > 0
                        ? say("%s lost", NumberFormats.grouped(lost))
                        : say("%s deleted", NumberFormats.grouped(deleted.count()));
        double top = lane.box().bottom() + RecordMeasures.READ;
        Ink ink = lost > 0 ? Ink.DANGER_TEXT : Ink.MUTED;
        double y = top + RecordMeasures.OFFSETS / 2 + EDGE;
        double end = drawing.label(x, y, text, TextStyle.SMALL_STRONG, ink, lane.on());
        Box box = new Box(x, top, end - x, RecordMeasures.OFFSETS);
        String tip = say("truncated from this log");
        drawing.add(
                new DrawnElement(
                        lane.id("deleted"), DrawnElement.Role.READING, text, "", tip, box));
    }

    /// How many older records have no cell.
    private void older(RecordLane lane) {
        long older = lane.first() - lane.log().logStartOffset();
        if (older <= 0) {
            return;
        }
        // A compacted log has fewer records than offsets.
        boolean isCounted = lane.log().compactedTo() <= lane.log().logStartOffset();
        String brief = say("%s older", "").strip();
        String whole = isCounted ? say("%s older", NumberFormats.grouped(older)) : brief;
        double width = lane.x(lane.first()) - lane.box().x() - RecordMeasures.GAP;
        String text = drawing.width(whole, TextStyle.SMALL) <= width ? whole : brief;
        note(lane, "older", text, say("%s records are not drawn", whole), lane.box().x());
    }

    private void behind(RecordLane lane, long end) {
        long behind = RecordMeasures.end(lane.partition()) - lane.log().logEndOffset();
        boolean isElsewhere = lane.first() + lane.cells() < RecordMeasures.end(lane.partition());
        if (behind > 0 && isElsewhere) {
            String text = say("%s behind", NumberFormats.grouped(behind));
            double x = lane.x(end) + RecordMeasures.GAP;
            if (x + drawing.width(text, TextStyle.SMALL) <= lane.box().right()) {
                note(lane, "behind", text, say("%s the longest replica", text), x);
                lane.signs().add(text);
            }
        }
    }

    private void note(RecordLane lane, String what, String text, String tip, double x) {
        Ink ink = lane.role() == ReplicaRole.GONE ? Ink.DEAD_TEXT : Ink.MUTED;
        double y = lane.box().centreY();
        double end = drawing.label(x, y, text, TextStyle.SMALL, ink, lane.on());
        Box box = new Box(x, lane.box().y(), end - x, lane.box().height());
        drawing.add(new DrawnElement(lane.id(what), DrawnElement.Role.READING, text, "", tip, box));
    }

    private void watermark(RecordLane lane) {
        long high = lane.log().highWatermark();
        if (!content.options().explains(Term.HIGH_WATERMARK)
                || lane.role() == ReplicaRole.GONE
                || high <= lane.first()
                || high > lane.to()) {
            return;
        }
        double x = lane.x(high) - WATERMARK_WIDTH;
        double top = lane.box().y() - WATERMARK_REACH;
        double bottom = lane.box().bottom() + WATERMARK_REACH;
        drawing.add(new Shape.Line(x, top, x, bottom, WATERMARK_WIDTH, Tint.of(Ink.WATERMARK)));
        String text = say("high watermark %s", NumberFormats.grouped(high));
        drawing.add(
                new DrawnElement(
                        lane.id("high-watermark"),
                        DrawnElement.Role.READING,
                        text,
                        "",
                        say("%s: every in-sync replica has the records before it", text),
                        new Box(x - 2, top, 4, bottom - top)));
    }
}
