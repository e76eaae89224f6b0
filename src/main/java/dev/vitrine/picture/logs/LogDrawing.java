package dev.vitrine.picture.logs;

import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.logs.LogRow.Run;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.TransactionPart;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/// Draws one replica's log: its records, its truncated records, the frames around highlighted
/// records, and the lines of its marks.
public record LogDrawing(LogRow row, LogTrack track) {
    /// The height below a row for truncated records whose columns have other records.
    public static final double ROOM_BELOW = 14;

    private static final double HEIGHT_BELOW = 10;

    /// From a row to the truncated records below its offsets, and their height.
    private static final double PAST_OFFSETS = 22;

    private static final double HEIGHT_PAST_OFFSETS = 18;

    /// How far a truncated record with a name lies to the right of its column, and below the row.
    private static final double SHIFT = 1.5;

    private static final double DROP = 5;
    private static final double FRAME = 1.5;
    private static final double TAB_SHARE = 0.2;

    private static final double PLAIN_HEIGHT = 20;
    private static final double PLAIN_SHARE = 0.36;

    /// @param wanted records that the user asked to see
    public void draw(RecordHighlight wanted) {
        draw(wanted, CellOptions.ALONE);
    }

    public void draw(RecordHighlight wanted, CellOptions options) {
        boolean isNamed = track.window().detail() == Detail.NAMED;
        if (isNamed && options.content() == CellOptions.Content.NONE) {
            drawPlain(options);
        } else if (isNamed) {
            NamedCells cells = NamedCells.of(row, track, options);
            double tab = options.tab();
            drawEachCell((cell, box) ->
                    cells.draw(cell, tab == 0 || cell.ghost() != null ? box : tab(cell, box, tab)));
        } else {
            row.runs(track.window()).forEach(this::draw);
        }
        List<Range> ranges = wanted.of(row.log().id());
        if (!ranges.isEmpty()) {
            eachCell((cell, box) -> {
                if (cell.state().isDropped() == wanted.lost()
                        && Range.contains(ranges, cell.offset())) {
                    frame(box, isNamed ? NamedCells.RADIUS + 1 : 3);
                }
            });
        }
        row.marks().forEach(this::mark);
    }

    /// The low block that stands for a cell without text.
    public static Box plain(Box cell) {
        double height = Math.min(PLAIN_HEIGHT, cell.height());
        return new Box(cell.x(), Math.round(cell.centreY() - height / 2), cell.width(), height);
    }

    /// Draws a follower's cells as plain blocks, because they only repeat the leader's. A record
    /// keeps its text if it is lost, diverged, truncated or deleted.
    private void drawPlain(CellOptions options) {
        drawEachCell((cell, box) -> {
            boolean isKept =
                    cell.state() == RecordState.COMMITTED
                            || cell.state() == RecordState.UNCOMMITTED;
            if (isKept) {

                Paint fill =
                        row.role() == ReplicaRole.IN_SYNC
                                ? Paint.mix(Colour.hue(cell.hue()), PLAIN_SHARE, track.on())
                                : Paint.mix(Colour.FAINT, PLAIN_SHARE, track.on());
                track.signs().add(cell);
                track.drawing()
                        .add(
                                new Shape.Plate(
                                        plain(box),
                                        NamedCells.RADIUS,
                                        fill,
                                        null,
                                        0,
                                        Shape.Dash.SOLID));
            } else {
                NamedCells.of(row, track, options).draw(cell, box);
            }
        });
    }

    /// Draws the offset at the left of a cell.
    ///
    /// @return the rest of the cell
    private Box tab(Cell cell, Box box, double width) {
        boolean isGone = cell.state() == RecordState.DELETED;
        Paint fill = isGone ? track.on() : Paint.mix(Colour.hue(cell.hue()), TAB_SHARE, track.on());
        boolean isFilled =
                cell.state() == RecordState.COMMITTED && cell.part() == TransactionPart.NONE;
        Box plate =
                new Box(
                        box.x(),
                        box.y(),
                        width + (isFilled ? 2 * NamedCells.RADIUS : 0),
                        box.height());
        track.drawing()
                .add(
                        isGone
                                ? new Shape.Plate(
                                        box,
                                        NamedCells.RADIUS,
                                        null,
                                        Paint.of(Colour.FAINT),
                                        1,
                                        Shape.Dash.DASHED)
                                : new Shape.Plate(
                                        plate, NamedCells.RADIUS, fill, null, 0, Shape.Dash.SOLID));
        track.drawing()
                .labelCentred(
                        box.x() + width / 2 + 1,
                        box.centreY(),
                        Long.toString(cell.offset()),
                        TextStyle.MONO,
                        Paint.of(isGone ? Colour.MUTED : Colour.TEXT),
                        fill);
        return new Box(box.x() + width, box.y(), box.width() - width, box.height());
    }

    /// Draws one sample cell for a legend, at the detail of the track's window.
    public static void sample(LogTrack track, Cell cell) {
        if (track.window().detail() == Detail.NAMED) {
            new NamedCells(track, ReplicaRole.LEADER, Map.of(), CellNames.NONE, false, false, "")
                    .draw(cell, track.box());
        } else {
            new SmallCells(track, ReplicaRole.LEADER).draw(cell, track.box(), 1, 1);
        }
    }

    /// Passes each visible cell with its box, so that a view can add an element for it.
    public void eachCell(BiConsumer<Cell, Box> action) {
        row.cells(track.window()).forEach(cell -> action.accept(cell, box(cell, cell.column())));
    }

    /// Draws each cell under the shape key of its offset, so that a plain block and a cell with
    /// text count as the same shape.
    private void drawEachCell(BiConsumer<Cell, Box> draw) {
        eachCell((cell, box) -> {
            ShapeKey key = ShapeKey.ofCell(row.log().id(), row.log().node(), cell.offset());
            try (var _ = track.drawing().as(cell.ghost() == null ? key : key.part("truncated"))) {
                draw.accept(cell, box);
            }
        });
    }

    /// The bounds that a cell like `like` has in the given column. Truncated records lie lower than
    /// the log.
    Box box(Cell like, long column) {
        Box cell = track.cell(column);
        if (like.ghost() == null) {
            return cell;
        }
        if (row.truncations().stream().anyMatch(Truncation::isBelowOffsets)) {
            // The bands of the leader epochs lie between the offsets and the truncated records.
            double top =
                    cell.bottom()
                            + PAST_OFFSETS
                            + (row.hue() == LogRow.BY_EPOCH ? MarkNames.LINE : 0);
            return new Box(cell.x(), top, cell.width(), HEIGHT_PAST_OFFSETS);
        }
        if (column < row.log().logEndOffset()) {
            double top = cell.bottom() + (ROOM_BELOW - HEIGHT_BELOW) / 2;
            return new Box(cell.x(), top, cell.width(), HEIGHT_BELOW);
        }
        return track.window().detail() == Detail.NAMED
                ? new Box(cell.x() + SHIFT, cell.y() + DROP, cell.width(), cell.height())
                : cell;
    }

    private void draw(Run run) {
        OffsetWindow window = track.window();
        SmallCells small = new SmallCells(track, row.role());
        for (long from = run.first().column(); from < run.to(); ) {
            double strength = strength(from);
            long evenTo = from < window.airAt() ? Math.min(run.to(), window.airAt()) : run.to();
            long to = strength < 1 ? from + 1 : evenTo;
            small.draw(run.first(), box(run.first(), from), (int) (to - from), strength);
            from = to;
        }
    }

    /// The colour strength of a column, from 0 to 1. Squares fade towards the left edge if the log
    /// has older records.
    private double strength(long column) {
        OffsetWindow window = track.window();
        long fromLeft = column - window.from();
        boolean fades =
                window.detail() == Detail.SQUARE
                        && fromLeft < OffsetWindow.FADED_COLUMNS
                        && row.log().logStartOffset() < window.from();
        return fades ? SmallCells.FADE * (fromLeft + 1) : 1;
    }

    private void frame(Box cell, double radius) {
        Box box = cell.inset(-FRAME);
        Paint edge = Paint.of(Colour.ACCENT);
        track.drawing().add(new Shape.Plate(box, radius, null, edge, FRAME, Shape.Dash.SOLID));
    }

    private void mark(LogMark mark) {
        Box line = line(mark);
        if (line != null) {
            track.drawing().add(mark.line(line.centreX(), line.y(), line.bottom()));
        }
    }

    /// The box around the line of a mark; null if the row does not show it.
    public @Nullable Box line(LogMark mark) {
        OffsetWindow window = track.window();
        long offset = mark.offsetIn(row.log());
        // The high watermark's line follows the last record before it, so that record must be
        // visible.
        boolean isShown = window.shows(mark == LogMark.HIGH_WATERMARK ? offset - 1 : offset);
        if (!isShown || !row.marks().contains(mark)) {
            return null;
        }
        double reach = track.reach();
        Box box = track.box();
        return new Box(window.edge(offset) - 2, box.y() - reach, 4, box.height() + 2 * reach);
    }
}
