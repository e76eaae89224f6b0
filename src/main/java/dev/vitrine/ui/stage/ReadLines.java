package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.LogRow;
import dev.vitrine.ui.log.RecordState;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.stage.ReaderMarks.Reader;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.workload.RecordFate;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Underlines the records that groups have read: once for each group, and twice for a record that
/// came twice. A record that all groups passed without reading has a dashed line.
final class ReadLines {
    private static final double TOP = 1.5;
    private static final double HEIGHT = 2;
    private static final double PITCH = 3;
    private static final int LINES_MAX = 2;

    private final DrawingBuilder drawing;
    private final StageContent content;
    private final RecordContents contents;

    /// What the groups did with a record.
    enum Reading {
        READ,
        READ_TWICE,
        SKIPPED
    }

    ReadLines(DrawingBuilder drawing, StageContent content, RecordContents contents) {
        this.drawing = drawing;
        this.content = content;
        this.contents = contents;
    }

    void draw(LogDrawing log, List<Reader> readers) {
        if (!readers.isEmpty()) {
            log.eachCell((cell, box) -> draw(log.row(), cell, box, readers));
        }
    }

    private void draw(LogRow row, Cell cell, Box box, List<Reader> readers) {
        RecordRow record = cell.record();
        RecordFate fate = record == null || record.id() == null ? null : contents.fate(record.id());
        if (fate == null || cell.ghost() != null || cell.state() == RecordState.DELETED) {
            return;
        }
        long offset = cell.offset();
        int times = (int) Math.max(0, fate.consumed() - content.onTheWay(row.log().id(), offset));
        boolean isAborted = cell.part() == TransactionPart.ABORTED;
        List<Reader> able =
                readers.stream().filter(reader -> !isAborted || !reader.skipsAborted()).toList();
        draw(row, offset, box, able.isEmpty() ? readers : able, able.isEmpty() ? 0 : times);
    }

    /// @param times how often all groups together read the record. The ledger does not tell them
    ///   apart, so a record that one group skipped and another one read twice looks read by both.
    private void draw(LogRow row, long offset, Box cell, List<Reader> readers, int times) {
        List<Reader> past = readers.stream().filter(reader -> reader.hasPassed(offset)).toList();
        if (times == 0 && past.isEmpty()) {
            return;
        }
        Reading reading =
                times == 0
                        ? Reading.SKIPPED
                        : times > Math.max(1, past.size()) ? Reading.READ_TWICE : Reading.READ;
        List<Reader> whose = past.isEmpty() ? readers.subList(0, 1) : past;
        double y = cell.bottom() + TOP;
        int lines = reading == Reading.SKIPPED ? 1 : Math.min(times, LINES_MAX);
        for (int i = 0; i < lines; i++) {
            Ink ink = whose.get(Math.min(i, whose.size() - 1)).ink();
            line(cell, y + i * PITCH, reading == Reading.SKIPPED ? null : ink);
        }
        drawing.add(
                new DrawnElement(
                        row.id("read") + "-" + offset,
                        DrawnElement.Role.READING,
                        say(
                                switch (reading) {
                                    case READ -> "read";
                                    case READ_TWICE -> "read twice";
                                    case SKIPPED -> "skipped";
                                }),
                        reading.name(),
                        tip(reading, whose),
                        new Box(cell.x(), y, cell.width(), lines * PITCH),
                        new Subject.OfGroup(whose.getFirst().group().name())));
    }

    private void line(Box cell, double y, @Nullable Ink ink) {
        if (ink == null) {
            List<Double> xs = List.of(cell.x(), cell.right());
            List<Double> ys = List.of(y + 1, y + 1);
            drawing.add(new Shape.Path(xs, ys, HEIGHT, Tint.of(Ink.WARNING), Shape.Dash.DASHED));
        } else {
            Box box = new Box(cell.x(), y, cell.width(), HEIGHT);
            drawing.add(new Shape.Plate(box, 1, Tint.of(ink), null, 0, Shape.Dash.SOLID));
        }
    }

    private static String tip(Reading reading, List<Reader> whose) {
        String groups =
                String.join(", ", whose.stream().map(reader -> reader.group().name()).toList());
        return switch (reading) {
            case READ -> say("Read by %s", groups);
            case READ_TWICE -> say("Read more than once by %s", groups);
            case SKIPPED -> say("Skipped by %s: it was never read", groups);
        };
    }
}
