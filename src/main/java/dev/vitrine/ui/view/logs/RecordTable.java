package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.DistinctTexts;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordLink;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.ShortRecords;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.view.logs.LogReadCache.Reading;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;

/// Lists one replica's records, newest first: as many as fit, including the chosen one.
///
/// @param links null where records cannot be searched or sent
record RecordTable(
        DrawingBuilder drawing,
        ReplicaComparison comparison,
        OffsetWindow window,
        RecordFateText fates,
        @Nullable Long chosen,
        @Nullable TableLinks links,
        Paint ground) {
    private static final double LINE = 18;
    private static final double HEAD = 20;
    private static final double OFFSET = 62;
    private static final double EPOCH = 30;
    private static final double TIME = 94;
    private static final double GAP = 10;
    private static final double CELL_SPACING = 4;
    private static final int ROWS_MIN = 5;

    /// @return the y coordinate of the bottom edge
    double draw(Row row, Reading reading, Box box) {
        double y = box.y();
        String whose = say(row.up() ? "log of broker %s" : "log of broker %s (down)", row.node());
        Box heading = new Box(box.x(), y, box.width(), HEAD);
        double room = box.width() - (links == null ? 0 : links.draw(drawing, heading, ground));
        drawing.label(
                box.x(),
                y + HEAD / 2,
                drawing.fit(say("RECORDS · %s", whose), room, TextStyle.SMALL_STRONG),
                TextStyle.SMALL_STRONG,
                Colour.MUTED,
                ground);
        y += HEAD;
        double rest = box.width() - OFFSET - EPOCH - TIME - 2 * GAP;
        double key = Math.min(90, rest * 0.24);
        double fate = Math.min(190, rest * 0.36);
        Columns columns = new Columns(box.x(), key, rest - key - fate - 2 * GAP, fate, box.right());
        head(columns, y);
        y += HEAD;
        int fitting = Math.max(ROWS_MIN, (int) ((box.bottom() - y) / LINE));
        List<RecordRow> rows = shown(reading, fitting);
        ShortRecords texts =
                ShortRecords.of(rows, shortener(columns.key), shortener(columns.value));
        for (RecordRow record : rows) {
            line(row, record, texts, columns, y, box);
            y += LINE;
        }
        if (rows.isEmpty()) {
            drawing.label(
                    box.x(),
                    y + LINE / 2,
                    emptyMessage(row, reading),
                    TextStyle.BODY,
                    Colour.MUTED,
                    ground);
            y += LINE;
        }
        return y;
    }

    private DistinctTexts shortener(double width) {
        return new DistinctTexts(
                width - CELL_SPACING, letter -> drawing.width(letter, TextStyle.MONO));
    }

    /// The message that says why the table is empty.
    private String emptyMessage(Row row, Reading reading) {
        ReplicaView log = row.log();
        if (log == null || log.logStartOffset() == log.logEndOffset()) {
            return say(row.end() == 0 ? "There are no records yet." : "All records were deleted.");
        }
        if (reading.knows(log, window.from(), window.to())) {
            return say("There are no records at these offsets.");
        }
        if (!row.up()) {
            return say("This log was not read before the broker went down.");
        }
        return reading.answers() ? say("Reading …") : say("Broker %s does not answer.", row.node());
    }

    private record Columns(double x, double key, double value, double fate, double right) {
        double epochX() {
            return x + OFFSET;
        }

        double timeX() {
            return epochX() + EPOCH;
        }

        double keyX() {
            return timeX() + TIME;
        }

        double valueX() {
            return keyX() + key + GAP;
        }

        double fateX() {
            return valueX() + value + GAP;
        }
    }

    private void head(Columns columns, double y) {
        double centre = y + HEAD / 2 - 2;
        title(columns.x, centre, say("offset"));
        title(columns.epochX(), centre, say("ep"));
        title(columns.timeX(), centre, say("time"));
        title(columns.keyX(), centre, say("key"));
        title(columns.valueX(), centre, say("value"));
        title(columns.fateX(), centre, say("fate"));
        drawing.add(
                new Shape.Line(
                        columns.x,
                        y + HEAD - 2,
                        columns.right,
                        y + HEAD - 2,
                        1,
                        Paint.of(Colour.CARD_BORDER)));
    }

    private void title(double x, double y, String words) {
        drawing.label(x, y, words, TextStyle.SMALL, Colour.MUTED, ground);
    }

    private List<RecordRow> shown(Reading reading, int fitting) {
        NavigableMap<Long, RecordRow> rows =
                reading.rows().subMap(window.from(), true, window.to(), false);
        List<RecordRow> newest = new ArrayList<>(rows.descendingMap().values());
        int from = 0;
        if (chosen != null) {
            for (int i = 0; i < newest.size(); i++) {
                if (newest.get(i).offset() == chosen) {
                    from = Math.clamp(i - fitting / 2, 0, Math.max(0, newest.size() - fitting));
                }
            }
        }
        return newest.subList(from, Math.min(newest.size(), from + fitting));
    }

    private void line(
            Row row, RecordRow record, ShortRecords texts, Columns columns, double y, Box box) {
        double centre = y + LINE / 2;
        Box place = new Box(box.x(), y, box.width(), LINE);
        boolean isChosen = chosen != null && chosen == record.offset();
        Paint on = isChosen ? Paint.mix(Colour.ACCENT, 0.18, ground) : ground;
        if (isChosen) {
            drawing.add(
                    new Shape.Plate(place, 4, on, Paint.of(Colour.ACCENT), 1, Shape.Dash.SOLID));
        }
        LogRow cells = comparison.logRow(row, null);
        RecordState state = cells == null ? RecordState.DELETED : cells.state(record.offset());
        cell(
                columns.x + 3,
                centre,
                OFFSET,
                NumberFormats.grouped(record.offset()),
                Colour.TEXT,
                on);
        cell(
                columns.epochX(),
                centre,
                EPOCH,
                Integer.toString(record.leaderEpoch()),
                Colour.hueText(Colour.hueOfEpoch(record.leaderEpoch())),
                on);
        cell(columns.timeX(), centre, TIME, fates.time(record), Colour.MUTED, on);
        cell(columns.keyX(), centre, columns.key, texts.key(record), Colour.TEXT, on);
        String value = record.control() == null ? texts.value(record) : say("(control record)");
        cell(columns.valueX(), centre, columns.value, value, Colour.TEXT, on);
        String fate = fates.inLog(row.log(), state, record);
        cell(columns.fateX(), centre, columns.fate, fate, colour(state), on);
        TopicPartition id = comparison.partition().id();
        RecordPlace at = new RecordPlace(id, row.node(), record.offset(), record.leaderEpoch());
        drawing.add(
                new DrawnElement(
                                "record-" + record.offset(),
                                DrawnElement.Role.NOTE,
                                record.key() + " " + record.value(),
                                state.name(),
                                say(
                                        "Offset %s, %s\n%s",
                                        NumberFormats.grouped(record.offset()),
                                        fate,
                                        fates.text(record)),
                                place)
                        .with(new RecordLink(at)));
    }

    private void cell(double x, double y, double width, String text, Colour colour, Paint on) {
        String fitting = drawing.fit(text, width - CELL_SPACING, TextStyle.MONO);
        drawing.label(x, y, fitting, TextStyle.MONO, colour, on);
    }

    private static Colour colour(RecordState state) {
        return switch (state) {
            case COMMITTED, TRUNCATED, DELETED -> Colour.MUTED;
            case UNCOMMITTED -> Colour.TEXT;
            case DIVERGED, LOST -> Colour.DANGER_TEXT;
        };
    }
}
