package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.logs.ReplicaComparison.Row;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogLabels;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.logs.StoredBatch;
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

import java.util.List;

/// Draws the logs of a partition one below the other, with offsets above and the names of special
/// offsets below.
///
/// @param left the x coordinate of the broker names
/// @param cellHeight in pixels
/// @param chosen the offset whose column is highlighted
record LogsDrawing(
        DrawingBuilder drawing,
        DrawingInput input,
        ReplicaComparison comparison,
        OffsetWindow window,
        LogReadCache cache,
        RecordFateText fates,
        double left,
        double cellHeight,
        @Nullable Long chosen,
        Paint ground) {

    private static final double OFFSETS = 18;
    private static final double EPOCHS = 13;
    private static final double ROW_GAP = 8;

    /// The minimum column width, in pixels, at which each cell has its own drawn element.
    private static final double ELEMENT_PITCH = 10;

    /// The distance from the cells to the bracket of their batch.
    private static final double BRACKET = 5;

    private static final double BRACKET_INSET = 2;
    private static final double SIGN = 15;
    private static final int THOUSAND = 1_000;

    private double rowHeight(Row row) {
        return EPOCHS
                + cellHeight
                + ROW_GAP
                + (hasCovered(row, window) ? LogDrawing.ROOM_BELOW : 0);
    }

    /// Whether a row has visible truncated records whose offsets are in use again.
    private static boolean hasCovered(Row row, OffsetWindow window) {
        Range inUse = new Range(window.from(), Math.min(window.to(), row.end()));
        ReplicaView log = row.log();
        return log != null
                && log.ghosts().stream().anyMatch(ghost -> ghost.range().overlaps(inUse));
    }

    /// @return the y coordinate of the bottom edge
    double draw(double top) {
        double y = top + OFFSETS;
        double bottom =
                top + OFFSETS + comparison.rows().stream().mapToDouble(this::rowHeight).sum();
        chosenColumn(top, bottom);
        offsets(top);
        OffsetMarkers foot = new OffsetMarkers(drawing, comparison, window, ground);
        foot.lines(y - 2, bottom);
        for (Row row : comparison.rows()) {
            double cellsY = y + EPOCHS;
            name(row, y, cellsY);
            LogRow cells = comparison.logRow(row, cache);
            if (cells != null) {
                log(cells, cellsY);
            }
            y += rowHeight(row);
        }
        return bottom + foot.names(left, bottom);
    }

    private void chosenColumn(double top, double bottom) {
        if (chosen != null && window.shows(chosen)) {
            drawing.add(
                    new Shape.Plate(
                            new Box(
                                    window.edge(chosen),
                                    top,
                                    Math.max(4, window.pitch()),
                                    bottom - top),
                            4,
                            Paint.mix(Colour.ACCENT, 0.16, ground),
                            Paint.of(Colour.ACCENT),
                            1,
                            Shape.Dash.SOLID));
        }
    }

    /// Draws the offset labels, with a step at which they do not overlap.
    private void offsets(double top) {
        int step = step();
        Paint on = ground;
        for (long offset = Math.ceilDiv(window.from(), step) * step;
                offset < window.to();
                offset += step) {
            String digits = NumberFormats.grouped(offset);
            double width = drawing.width(digits, TextStyle.MONO);
            double x = window.x(offset) + window.cellWidth() / 2 - width / 2;
            if (x < left || x + width > input.width()) {
                continue;
            }
            boolean isChosen = chosen != null && chosen == offset;
            drawing.label(
                    x,
                    top + OFFSETS / 2,
                    digits,
                    TextStyle.MONO,
                    isChosen ? Colour.TEXT : Colour.MUTED,
                    isChosen ? Paint.mix(Colour.ACCENT, 0.16, ground) : on);
            drawing.add(
                    new DrawnElement(
                                    "offset-" + offset,
                                    DrawnElement.Role.RECORD,
                                    digits,
                                    isChosen ? "CHOSEN" : "PLAIN",
                                    say("Offset %s", NumberFormats.grouped(offset)),
                                    new Box(window.x(offset), top, window.cellWidth(), OFFSETS))
                            .with(new RecordOffset(offset)));
        }
    }

    private int step() {
        double widest =
                drawing.width(NumberFormats.grouped(Math.max(0, window.to() - 1)), TextStyle.MONO)
                        + 6;
        int[] steps = {1, 2, 5, 10, 20, 50, 100, 200, 500, THOUSAND};
        for (int step : steps) {
            if (step * window.pitch() >= widest) {
                return step;
            }
        }
        return THOUSAND;
    }

    private void name(Row row, double top, double cellsY) {
        Colour colour = row.up() ? Colour.TEXT : Colour.DEAD_TEXT;
        TopicPartition id = comparison.partition().id();
        Subject subject = new Subject.OfReplica(id.topic(), id.partition(), row.node());
        double height = cellsY + cellHeight - top;
        Box box = new Box(left, top, window.x() - left - 6, height);
        boolean selected = subject.equals(input.selection());
        if (selected) {
            drawing.add(
                    new Shape.Plate(
                            new Box(left - 6, top, box.width() + 6, height),
                            4,
                            null,
                            Paint.of(Colour.ACCENT),
                            1,
                            Shape.Dash.SOLID));
        }
        String sign = names(row, new Box(left, top, box.width(), height), colour);
        drawing.add(
                new DrawnElement(
                        "log-" + row.node(),
                        DrawnElement.Role.REPLICA,
                        say("broker %s %s", row.node(), sign).strip(),
                        row.role().name(),
                        tip(row),
                        box,
                        subject));
    }

    /// Draws the broker's name, its badge and its role.
    ///
    /// @return the text of the badge; empty for none
    private String names(Row row, Box box, Colour colour) {
        double centre = box.centreY() - 8;
        String name = say("broker %s", row.node());
        double end = drawing.label(left, centre, name, TextStyle.NAME, colour, ground);
        String sign = sign(row, end + 6, centre);
        String standing = row.standing(comparison.partition().leaderEpoch());
        double room = box.width();
        if (drawing.width(standing, TextStyle.SMALL) > room) {
            // Shorten the text. The badge already shows the leader, so the last part matters more.
            int comma = standing.lastIndexOf(',');
            standing =
                    row.up()
                            ? standing.substring(comma + 1).strip()
                            : standing.substring(0, Math.max(0, comma));
        }
        drawing.label(
                left,
                box.centreY() + 8,
                drawing.fit(standing, room, TextStyle.SMALL),
                TextStyle.SMALL,
                row.up() ? Colour.MUTED : Colour.DEAD_TEXT,
                ground);
        return sign;
    }

    /// Draws a filled badge for the leader, or a badge with a dashed frame for the preferred
    /// leader.
    ///
    /// @return the text of the badge; empty for none
    private String sign(Row row, double x, double centreY) {
        if (row.role() == ReplicaRole.LEADER) {
            Paint accent = Paint.of(Colour.ACCENT);
            return sign(
                    say("leader"), x, centreY, Colour.ON_ACCENT, accent, accent, Shape.Dash.SOLID);
        }
        if (row.preferred()) {
            Colour colour = row.up() ? Colour.MUTED : Colour.DEAD_TEXT;
            return sign(
                    say("preferred"),
                    x,
                    centreY,
                    colour,
                    ground,
                    Paint.of(Colour.FAINT),
                    Shape.Dash.DASHED);
        }
        return "";
    }

    private String sign(
            String word,
            double x,
            double centreY,
            Colour colour,
            Paint fill,
            Paint edge,
            Shape.Dash dash) {
        drawing.badge(x, centreY, SIGN, word, TextStyle.SMALL_STRONG, colour, fill, edge, dash);
        return word;
    }

    private String tip(Row row) {
        StringBuilder tip = new StringBuilder(say("Broker %d", row.node()));
        tip.append(": ").append(row.standing(comparison.partition().leaderEpoch()));
        tip.append(row.preferred() ? ", " + say("preferred leader") : "");
        ReplicaView log = row.log();
        if (log == null) {
            return say("%s\nno log yet", tip);
        }
        tip.append("\n" + say("log start %s", NumberFormats.grouped(log.logStartOffset())));
        tip.append(", " + say("high watermark %s", NumberFormats.grouped(log.highWatermark())));
        tip.append(", " + say("log end %s", NumberFormats.grouped(log.logEndOffset())));
        if (log.compactedTo() > 0) {
            tip.append(
                    "\n"
                            + say(
                                    "compacted up to offset %s",
                                    NumberFormats.grouped(log.compactedTo())));
        }
        return tip.toString();
    }

    /// Whether the cells are wide enough for the bracket of a batch with one record.
    static boolean showsBatches(OffsetWindow window) {
        return window.pitch() >= ELEMENT_PITCH;
    }

    /// Draws a bracket for each batch in the gap below the cells, unless truncated records are
    /// visible, which use that gap.
    private void batches(LogRow row, LogTrack track) {
        List<Cell> cells = row.cells(window);
        if (cells.stream().anyMatch(cell -> cell.ghost() != null)) {
            return;
        }
        double top = track.box().bottom();
        double y = top + Math.min(BRACKET, ROW_GAP - 1.5);
        for (StoredBatch batch : StoredBatch.of(cells)) {
            double from = track.cell(batch.from()).x() + BRACKET_INSET;
            double to = track.cell(batch.to() - 1).right() - BRACKET_INSET;
            drawing.add(StoredBatch.bracket(from, to, y, y - top - 1, Paint.of(Colour.TEXT)));
            drawing.add(
                    new DrawnElement(
                            row.id("batch") + "-" + batch.from(),
                            DrawnElement.Role.SIGN,
                            batch.tip(),
                            "",
                            batch.tip(),
                            new Box(from, top, to - from, ROW_GAP)));
        }
    }

    private void log(LogRow row, double top) {
        Box box = new Box(window.x(), top, window.right() - window.x(), cellHeight);
        LogTrack track =
                new LogTrack(drawing, input.palette(), box, window, ground, new ReplicaWords());
        LogDrawing drawn = new LogDrawing(row, track);
        drawn.draw(input.highlight());
        if (window.pitch() >= ELEMENT_PITCH) {
            drawn.eachCell(new CellElements(drawing, row, fates)::add);
        }
        if (showsBatches(window)) {
            batches(row, track);
        }
        LogLabels labels = new LogLabels(row, track);
        labels.epochNames(top - EPOCHS / 2);
        labels.dropped();
        long end = row.log().logEndOffset();
        String offset = NumberFormats.grouped(end);
        boolean fetches =
                row.role() == ReplicaRole.IN_SYNC || row.role() == ReplicaRole.OUT_OF_SYNC;
        if (end <= window.from() && end > row.log().logStartOffset()) {
            labels.note(say("← ends at %s", offset), TextStyle.SMALL, Colour.MUTED);
        } else if (fetches && !comparison.partition().isOffline()) {
            labels.note(say("next fetch %s", offset), TextStyle.SMALL, Colour.MUTED);
        }
    }
}
