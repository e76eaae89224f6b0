package dev.vitrine.picture.details.ledger;

import static dev.vitrine.picture.details.ledger.LedgerPicture.GROUND;
import static dev.vitrine.picture.details.ledger.LedgerPicture.MARGIN;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.Ledger.Consumed;
import dev.vitrine.cluster.workload.ledger.Ledger.ConsumerReport;
import dev.vitrine.cluster.workload.ledger.Ledger.Produced;
import dev.vitrine.cluster.workload.ledger.Ledger.ProducerReport;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordStatus;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// Draws the totals of producers and consumers, a bar with the states of their records, and its
/// legend.
final class LedgerDrawing {
    private static final double LINE = 20;
    private static final double BAR = 14;
    private static final double SEGMENT_MIN = 4;
    private static final double CHIP_CELL = 11;
    private static final double CHIP_GAP = 18;
    private static final double CELL_PITCH = 12;
    private static final double CELL_WIDTH = 10;
    private static final double CELL_HEIGHT = 13;

    /// The maximum number of cells for the newest records.
    private static final int CELLS_MAX = 160;

    private final DrawingBuilder drawing;
    private final DrawingInput input;
    private final @Nullable CountedRecords marked;

    /// @param marked the records that are highlighted; null for none
    LedgerDrawing(DrawingBuilder drawing, DrawingInput input, @Nullable CountedRecords marked) {
        this.drawing = drawing;
        this.input = input;
        this.marked = marked;
    }

    static String equation(ProducerReport report) {
        Produced totals = report.totals();
        return say("sent %s", NumberFormats.grouped(totals.sent()))
                + " = "
                + say(
                        "acknowledged %s",
                        NumberFormats.grouped(totals.acknowledged() - report.unconfirmed()))
                + (report.unconfirmed() == 0
                        ? ""
                        : " + "
                                + say(
                                        "unconfirmed %s",
                                        NumberFormats.grouped(report.unconfirmed())))
                + " + "
                + say("failed %s", NumberFormats.grouped(totals.failed()))
                + " + "
                + say("pending %s", NumberFormats.grouped(totals.pending()));
    }

    /// Draws the totals, the bar and the newest records of a producer.
    ///
    /// @return the y coordinate of the bottom edge
    double producer(ProducerReport report, double top) {
        double right = input.width() - MARGIN;
        double y = top;
        y = totals(report.producer(), equation(report), y);
        bar(segments(report), new Box(MARGIN, y, right - MARGIN, BAR));
        y += BAR + 5;
        y = fates(report, y, right);
        return cells(report, y, right);
    }

    /// Draws a client's name, and its totals below it.
    ///
    /// @return the y coordinate of the bottom edge
    private double totals(String name, String words, double top) {
        client(name, top + LINE / 2);
        Box box = new Box(MARGIN, top + LINE, input.width() - 2 * MARGIN, LINE);
        String fitting = drawing.fit(words, box.width(), TextStyle.BODY);
        drawing.label(MARGIN, box.centreY(), fitting, TextStyle.BODY, Colour.TEXT, GROUND);
        drawing.add(
                new DrawnElement(
                        "totals-" + name,
                        DrawnElement.Role.NOTE,
                        words,
                        "TOTALS",
                        name + ": " + words,
                        box));
        return box.bottom();
    }

    /// Draws the client's name, which selects the client, and its `acks` setting.
    private void client(String name, double centreY) {
        ClientView client = input.snapshot().client(name);
        boolean selected = new Subject.OfClient(name).equals(input.selection());
        double half = (input.width() - 2 * MARGIN) / 2;
        String text = drawing.fit(name, half, TextStyle.NAME);
        double x = drawing.label(MARGIN, centreY, text, TextStyle.NAME, Colour.TEXT, GROUND);
        if (selected) {
            drawing.add(
                    new Shape.Line(
                            MARGIN, centreY + 9, x, centreY + 9, 2, Paint.of(Colour.ACCENT)));
        }
        drawing.add(
                new DrawnElement(
                        "ledger-" + name,
                        DrawnElement.Role.CLIENT,
                        name,
                        client == null || !client.isHere() ? "GONE" : "HERE",
                        name,
                        new Box(MARGIN, centreY - LINE / 2, x - MARGIN, LINE),
                        new Subject.OfClient(name)));
        String acks = client == null ? "" : client.settings().getOrDefault("acks", "");
        if (!acks.isEmpty()) {
            drawing.label(x + 10, centreY, "acks=" + acks, TextStyle.SMALL, Colour.MUTED, GROUND);
        }
    }

    /// A part of a bar.
    private record Segment(RecordFateStyle look, long count) {}

    private static List<Segment> segments(ProducerReport report) {
        List<Segment> segments = new ArrayList<>();
        report.standings()
                .forEach((status, count) ->
                        segments.add(new Segment(RecordFateStyle.of(status, GROUND), count)));
        return segments;
    }

    /// Draws each segment as wide as its share. Small segments get a minimum width, so that they
    /// stay visible.
    private void bar(List<Segment> segments, Box box) {
        long total = segments.stream().mapToLong(Segment::count).sum();
        if (total == 0) {
            return;
        }
        double spread = box.width() - segments.size() * SEGMENT_MIN;
        double x = box.x();
        for (Segment each : segments) {
            double width = SEGMENT_MIN + spread * each.count / total;
            drawing.add(
                    new Shape.Cells(
                            new Box(x, box.y(), Math.max(2, width - 1), box.height()),
                            width,
                            1,
                            each.look.look(),
                            each.look.paint(),
                            GROUND));
            x += width;
        }
    }

    private double fates(ProducerReport report, double top, double right) {
        Flow flow = new Flow(top, right);
        report.standings()
                .forEach((status, count) -> {
                    RecordFateStyle look = RecordFateStyle.of(status, GROUND);
                    String words = NumberFormats.grouped(count) + " " + look.text();
                    String tip = words + ": " + look.meaning() + errors(status, report);
                    CountedRecords records =
                            new CountedRecords.WithStatus(report.producer(), status);
                    boolean lost = records.areLost();
                    button(flow, new Chip(look, words, status.name(), tip, lost, lost), records);
                });
        if (report.totals().duplicates() > 0) {
            String words =
                    say("%s duplicates ×2", NumberFormats.grouped(report.totals().duplicates()));
            Chip chip =
                    new Chip(
                            new RecordFateStyle(Shape.Look.HATCHED, Paint.of(Colour.HUE_5), "", ""),
                            words,
                            "TWICE",
                            say("%s: extra copies of the same record in the log", words),
                            true,
                            false);
            button(flow, chip, new CountedRecords.Duplicated(report.producer()));
        }
        if (report.forgotten() > 0) {
            String words =
                    say(
                            "%s older records are no longer listed, only counted",
                            NumberFormats.grouped(report.forgotten()));
            double x = flow.place(drawing.width(words, TextStyle.BODY));
            drawing.label(
                    x,
                    flow.y + LINE / 2,
                    drawing.fit(words, right - x, TextStyle.BODY),
                    TextStyle.BODY,
                    Colour.MUTED,
                    GROUND);
        }
        return flow.y + LINE;
    }

    /// Places chips side by side, and breaks lines.
    private static final class Flow {
        private final double right;
        private double x = MARGIN;
        private double y;

        Flow(double top, double right) {
            this.y = top;
            this.right = right;
        }

        /// Reserves space for a chip, on a new line if necessary.
        ///
        /// @return the x coordinate of the chip, on the line at [#y]
        double place(double width) {
            if (x > MARGIN && x + width > right) {
                x = MARGIN;
                y += LINE;
            }
            double at = x;
            x += width + CHIP_GAP;
            return at;
        }
    }

    private static String errors(RecordStatus status, ProducerReport report) {
        if (status != RecordStatus.FAILED && status != RecordStatus.FAILED_YET_STORED) {
            return "";
        }
        return report.errors().entrySet().stream()
                .map(each ->
                        "\n" + say(InjectedErrors.stored(each.getKey())) + " ×" + each.getValue())
                .collect(Collectors.joining());
    }

    private record Chip(
            RecordFateStyle look,
            String text,
            String state,
            String tip,
            boolean strong,
            boolean lost) {}

    /// Draws a chip that highlights its records when it is clicked.
    private void button(Flow flow, Chip chip, CountedRecords records) {
        boolean isMarked = records.equals(marked);
        Box box = chip(flow, chip, isMarked);
        String tip =
                say(
                        isMarked
                                ? "%s\nHighlighted. Click again to remove the highlight."
                                : "%s\nClick to list these records.",
                        chip.tip);
        String id = "fate/" + records.producer() + "/" + chip.state;
        String state = isMarked ? "MARKED" : chip.state;
        drawing.add(
                new DrawnElement(id, DrawnElement.Role.BUTTON, chip.text, state, tip, box)
                        .with(records));
    }

    private Box chip(Flow flow, Chip chip, boolean isMarked) {
        TextStyle style = chip.strong ? TextStyle.STRONG : TextStyle.BODY;
        double wanted = CHIP_CELL + 6 + drawing.width(chip.text, style);
        double x = flow.place(wanted);
        double width = Math.min(wanted, flow.right - x);
        Box box = new Box(x - 4, flow.y + 1, width + 8, LINE - 2);
        if (isMarked) {
            drawing.add(
                    new Shape.Plate(box, 4, null, Paint.of(Colour.ACCENT), 1.5, Shape.Dash.SOLID));
        }
        Box cell = new Box(x, flow.y + (LINE - CHIP_CELL) / 2, CHIP_CELL, CHIP_CELL);
        drawing.add(
                new Shape.Cells(cell, CHIP_CELL, 1, chip.look.look(), chip.look.paint(), GROUND));
        drawing.label(
                cell.right() + 6,
                flow.y + LINE / 2,
                drawing.fit(chip.text, width - CHIP_CELL - 6 + 1, style),
                style,
                chip.lost ? Colour.DANGER_TEXT : Colour.TEXT,
                GROUND);
        return box;
    }

    /// Draws a cell for each of the newest records.
    private double cells(ProducerReport report, double top, double right) {
        if (report.newest().isEmpty()) {
            return top;
        }
        String caption = say("newest");
        double x =
                drawing.label(
                                MARGIN,
                                top + LINE / 2,
                                caption,
                                TextStyle.SMALL,
                                Colour.MUTED,
                                GROUND)
                        + 8;
        int fitting = Math.min(CELLS_MAX, Math.max(0, (int) ((right - x) / CELL_PITCH)));
        List<RecordFate> newest = report.newest();
        for (RecordFate fate :
                newest.subList(Math.max(0, newest.size() - fitting), newest.size())) {
            RecordFateStyle look = RecordFateStyle.of(fate.standing(), GROUND);
            Box cell = new Box(x, top + (LINE - CELL_HEIGHT) / 2, CELL_WIDTH, CELL_HEIGHT);
            drawing.add(new Shape.Cells(cell, CELL_PITCH, 1, look.look(), look.paint(), GROUND));
            drawing.add(
                    new DrawnElement(
                            "fate-of-" + fate.id(),
                            DrawnElement.Role.RECORD,
                            fate.id().toString(),
                            fate.standing().name(),
                            text(fate),
                            cell));
            x += CELL_PITCH;
        }
        return top + LINE;
    }

    private static String text(RecordFate fate) {
        String where =
                fate.partition() < 0
                        ? ""
                        : "\n"
                                + fate.topic()
                                + "-"
                                + fate.partition()
                                + (fate.offset() < 0
                                        ? ", " + say("offset unknown: acks=0")
                                        : ", "
                                                + say(
                                                        "offset %s",
                                                        NumberFormats.grouped(fate.offset())));
        return fate.id() + ": " + RecordFateText.inShort(fate) + where;
    }

    /// Draws the totals and the bar of a consumer.
    ///
    /// @return the y coordinate of the bottom edge
    double consumer(ConsumerReport report, double top) {
        double right = input.width() - MARGIN;
        Consumed totals = report.totals();
        long first = totals.records() - totals.duplicates() - totals.foreign();
        String words =
                say(
                        "consumed %s = new %s + repeated %s + from others %s",
                        NumberFormats.grouped(totals.records()),
                        NumberFormats.grouped(first),
                        NumberFormats.grouped(totals.duplicates()),
                        NumberFormats.grouped(totals.foreign()));
        List<Read> reads =
                List.of(
                        new Read(
                                "ONCE",
                                new RecordFateStyle(
                                        Shape.Look.SOLID,
                                        Paint.of(Colour.HUE_2),
                                        say("new"),
                                        say(
                                                "sent by Vitrine's own producers, read for the"
                                                        + " first time by this consumer")),
                                first),
                        new Read(
                                "AGAIN",
                                new RecordFateStyle(
                                        Shape.Look.HATCHED,
                                        Paint.of(Colour.HUE_5),
                                        say("repeated"),
                                        say("this consumer had read them before")),
                                totals.duplicates()),
                        new Read(
                                "OF_OTHERS",
                                new RecordFateStyle(
                                        Shape.Look.BARRED,
                                        Paint.of(Colour.MUTED),
                                        say("from others"),
                                        say(
                                                "not sent by Vitrine's own producers, or too old to"
                                                        + " be known")),
                                totals.foreign()),
                        new Read(
                                "PASSED_OVER",
                                new RecordFateStyle(
                                        Shape.Look.OPEN,
                                        Paint.of(Colour.WARNING),
                                        say("skipped"),
                                        say(
                                                "offsets that its group never read: lost, removed"
                                                        + " by compaction, or skipped")),
                                totals.passedOver()));
        List<Read> there = reads.stream().filter(read -> read.count > 0).toList();
        double y = totals(report.consumer(), words, top);
        bar(
                there.stream().map(read -> new Segment(read.look, read.count)).toList(),
                new Box(MARGIN, y, right - MARGIN, BAR));
        Flow flow = new Flow(y + BAR + 5, right);
        there.forEach(read -> read(flow, report.consumer(), read));
        if (totals.late() > 0) {
            outOfOrder(totals).forEach(read -> read(flow, report.consumer(), read));
        }
        return flow.y + LINE;
    }

    /// The counts of records that the consumer read after a record that was sent later.
    private static List<Read> outOfOrder(Consumed totals) {
        return List.of(
                new Read(
                        "LATE",
                        new RecordFateStyle(
                                Shape.Look.OPEN,
                                Paint.of(Colour.HUE_2),
                                say("out of order (allowed)"),
                                say(
                                        "read after a record with another key that was sent later:"
                                                + " Kafka keeps no order between partitions")),
                        totals.late() - totals.lateOfKey()),
                new Read(
                        "LATE_OF_KEY",
                        new RecordFateStyle(
                                Shape.Look.BARRED,
                                Paint.of(Colour.WARNING),
                                say("out of order within a key"),
                                say("read after a record with the same key that was sent later")),
                        totals.lateOfKey()));
    }

    /// A kind of record that a consumer read or skipped.
    private record Read(String state, RecordFateStyle look, long count) {}

    private void read(Flow flow, String consumer, Read read) {
        String words = NumberFormats.grouped(read.count) + " " + read.look.text();
        String tip = words + ": " + read.look.meaning();
        Chip chip = new Chip(read.look, words, read.state, tip, false, false);
        Box box = chip(flow, chip, false);
        drawing.add(
                new DrawnElement(
                        "reads-" + consumer + "-" + read.state,
                        DrawnElement.Role.NOTE,
                        words,
                        read.state,
                        tip,
                        box));
    }
}
