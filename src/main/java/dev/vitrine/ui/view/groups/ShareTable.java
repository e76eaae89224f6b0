package dev.vitrine.ui.view.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/// Lists the delivered records of a share group, in place of the chart of owners. Records that are
/// not done come first, then the newest finished records.
record ShareTable(
        DrawingBuilder drawing,
        GroupView group,
        Box area,
        long nowMs,
        ToIntFunction<TopicPartition> hue) {
    static final int ROWS_MAX = 24;

    private static final double LINE = 20;
    private static final double GAP = 8;

    /// Where the columns begin and the last one ends, as shares of the width.
    private static final List<Double> EDGES = List.of(0.0, 0.17, 0.3, 0.44, 0.84, 1.0);

    private record Row(TopicPartition id, ShareSpan span) {}

    /// @return the height of the table
    double draw() {
        List<Row> rows = new ArrayList<>();
        for (SharedPartition partition : group.shares().partitions()) {
            partition.spans().stream()
                    .filter(ShareSpan::hasRecords)
                    .forEach(span -> rows.add(new Row(partition.id(), span)));
        }
        rows.sort(
                Comparator.comparing((Row row) -> row.span.state().isDone())
                        .thenComparingLong(row ->
                                row.span.state().isDone() ? -row.span.from() : row.span.from()));
        List<String> heads =
                List.of(
                        say("partition"),
                        say("offsets"),
                        say("deliveries"),
                        say("state"),
                        say("lock ends in"));
        for (int i = 0; i < heads.size(); i++) {
            write(0, i, heads.get(i), TextStyle.SMALL_STRONG, Colour.MUTED);
        }
        int shown = Math.min(ROWS_MAX, rows.size());
        for (int i = 0; i < shown; i++) {
            draw(i + 1, rows.get(i));
        }
        if (rows.isEmpty()) {
            write(1, 3, say("nothing delivered yet"), TextStyle.BODY, Colour.MUTED);
        } else if (shown < rows.size()) {
            write(
                    shown + 1,
                    0,
                    "+ " + say("%s more", rows.size() - shown),
                    TextStyle.BODY,
                    Colour.MUTED);
        }
        return (shown + 2) * LINE;
    }

    private void draw(int line, Row row) {
        ShareSpan span = row.span;
        Colour colour =
                switch (span.state()) {
                    case ACQUIRED -> Colour.TEXT;
                    case AVAILABLE -> Colour.WARNING_TEXT;
                    case ACKNOWLEDGED -> Colour.MUTED;
                    case ARCHIVED -> Colour.DANGER_TEXT;
                };
        write(
                line,
                0,
                drawing.fit(row.id, width(0), TextStyle.BODY),
                TextStyle.BODY,
                Colour.hueText(hue.applyAsInt(row.id)));
        write(line, 1, span.offsets(), TextStyle.BODY, colour);
        write(line, 2, Integer.toString(span.deliveries()), TextStyle.BODY, colour);
        write(
                line,
                3,
                say(span.message()),
                span.isLocked() ? TextStyle.STRONG : TextStyle.BODY,
                colour);
        if (span.isLocked()) {
            write(
                    line,
                    4,
                    NumberFormats.duration(Math.max(0, span.lockedUntilMs() - nowMs)),
                    TextStyle.BODY,
                    colour);
        }
        String text =
                say(
                        "%s-%s, offset %s: %s",
                        row.id.topic(), row.id.partition(), span.offsets(), say(span.message()));
        drawing.add(
                new DrawnElement(
                        "groups-records-" + row.id + "-" + span.from(),
                        DrawnElement.Role.NOTE,
                        text,
                        span.state().name(),
                        text + "\n" + say("delivery %s", span.deliveries()),
                        new Box(area.x(), area.y() + line * LINE, area.width(), LINE)));
    }

    private double width(int column) {
        return (EDGES.get(column + 1) - EDGES.get(column)) * area.width() - GAP;
    }

    private void write(int line, int column, String text, TextStyle style, Colour colour) {
        drawing.label(
                Math.rint(area.x() + EDGES.get(column) * area.width()),
                area.y() + (line + 0.5) * LINE,
                drawing.fit(text, width(column), style),
                style,
                colour,
                Paint.of(Colour.STAGE));
    }
}
