package dev.vitrine.picture.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws the labels around the cells of a log. A view calls the methods for the labels that it has
/// space for.
public final class LogLabels {
    /// The minimum height of small cells that have a line of text below them.
    private static final double ROOMY_HEIGHT = 22;

    /// From the end of a mark's line to the middle of that line of text.
    private static final double BELOW = 6;

    private static final double HALO = 3;
    private static final double NOTE_GAP = 8;

    private final LogRow row;
    private final ReplicaView log;
    private final LogTrack track;
    private final OffsetWindow window;
    private final DrawingBuilder drawing;

    /// The x at which the next note after the cells starts.
    private double nextNoteX;

    public LogLabels(LogRow row, LogTrack track) {
        this.row = row;
        this.log = row.log();
        this.track = track;
        this.window = track.window();
        this.drawing = track.drawing();
        this.nextNoteX = window.x(Math.max(window.from(), row.end())) + NOTE_GAP;
    }

    /// The colour of a label that has no colour of its own.
    public Colour quiet() {
        return row.role() == ReplicaRole.GONE ? Colour.DEAD_TEXT : Colour.MUTED;
    }

    /// Writes the offset of each cell on a line.
    public void offsets(double centreY) {
        long end = Math.min(window.to(), log.logEndOffset());
        // Wide numbers label only every second or third cell, and not the ends of the row.
        long step =
                (long)
                        Math.ceil(
                                (drawing.width(NumberFormats.grouped(end), TextStyle.MONO) + HALO)
                                        / window.pitch());
        for (long offset = window.from() + step / 2;
                offset < Math.min(end, window.to() - step / 2);
                offset += step) {
            centred(track.cell(offset).centreX(), centreY, NumberFormats.grouped(offset), quiet());
        }
    }

    /// Labels each leader epoch at its first visible record. If the label does not fit, draws only
    /// the number.
    public void epochNames(double centreY) {
        List<EpochStart> epochs = log.epochs();
        long first = Math.max(window.from(), log.logStartOffset());
        long end = Math.min(window.to(), log.logEndOffset());
        for (int i = 0; i < epochs.size(); i++) {
            int epoch = epochs.get(i).leaderEpoch();
            long from = Math.max(first, epochs.get(i).startOffset());
            long next = i + 1 < epochs.size() ? epochs.get(i + 1).startOffset() : end;
            double room = (next < end ? window.x(next) : track.box().right()) - window.x(from);
            String name = say("epoch %s", epoch);
            String text = fits(name, room) ? name : Integer.toString(epoch);
            if (from < Math.min(next, end) && fits(text, room)) {
                Colour colour =
                        row.role() == ReplicaRole.GONE
                                ? Colour.DEAD_TEXT
                                : Colour.hueText(Colour.hueOfEpoch(epoch));
                drawing.label(
                        window.x(from), centreY, text, TextStyle.SMALL_STRONG, colour, track.on());
            }
        }
    }

    private boolean fits(String text, double room) {
        return drawing.width(text, TextStyle.SMALL_STRONG) + HALO <= room;
    }

    /// Draws a leader epoch's number on the square where the epoch starts, or else a line before
    /// that square.
    public void epochStarts() {
        if (window.detail() != Detail.SQUARE || row.role() == ReplicaRole.GONE) {
            return;
        }
        for (EpochStart start : log.epochs()) {
            long offset = start.startOffset();
            if (offset > Math.max(window.from(), log.logStartOffset())
                    && offset < Math.min(window.to(), log.logEndOffset())) {
                epochStart(row.cell(offset), Integer.toString(start.leaderEpoch()));
            }
        }
    }

    private void epochStart(Cell cell, String digits) {
        SmallCells small = new SmallCells(track, row.role());
        Shape.Look look = small.look(cell);
        Box box = track.cell(cell.column());
        boolean isSolid = look == Shape.Look.SOLID;
        if ((isSolid || look == Shape.Look.OPEN)
                && !cell.part().isMarker()
                && box.height() >= TextStyle.MONO.height()
                && drawing.width(digits, TextStyle.MONO) <= box.width()) {
            Paint fill = isSolid ? small.paint(cell) : track.on();
            Paint colour = Paint.of(isSolid ? track.palette().letterOn(fill) : Colour.TEXT);
            drawing.labelCentred(
                    box.centreX(), box.centreY(), digits, TextStyle.MONO, colour, fill);
        } else {
            double x = box.x() - 1;
            drawing.add(
                    new Shape.Line(x, box.y() - 2, x, box.bottom() + 2, 1, Paint.of(Colour.FAINT)));
        }
    }

    /// Labels the high watermark below its line, if the cells are high enough.
    public void highWatermark() {
        Box line = new LogDrawing(row, track).line(LogMark.HIGH_WATERMARK);
        Box box = track.box();
        if (line != null && box.height() >= ROOMY_HEIGHT) {
            String name = say("HW %s", NumberFormats.grouped(log.highWatermark()));
            double half = drawing.width(name, TextStyle.MONO) / 2;
            double centre = Math.max(box.x() + half, Math.min(line.centreX(), box.right() - half));
            centred(centre, line.bottom() + BELOW, name, Colour.MUTED);
        }
    }

    /// Draws LOST or "cut off" at the last cell, if its record was lost or truncated.
    public void dropped() {
        if (row.truncations().isEmpty() && log.lost().isEmpty()) {
            return;
        }
        List<Cell> cells = row.cells(window);
        if (cells.isEmpty() || !cells.getLast().state().isDropped()) {
            return;
        }
        Cell cell = cells.getLast();
        Box last = new LogDrawing(row, track).box(cell, cell.column());
        boolean lost = cell.state() == RecordState.LOST;
        String word = say(lost ? ReplicaWords.LOST : ReplicaWords.CUT_OFF);
        Colour colour = lost ? Colour.DANGER_TEXT : Colour.MUTED;
        double width = drawing.width(word, TextStyle.SMALL_STRONG);
        double x = window.x(cell.column() + 1) + HALO;
        Box box = track.box();
        boolean isBelow = last.y() >= box.bottom();
        if (cell.column() + 1 == (isBelow ? endBelow() : row.end()) && x + width <= box.right()) {
            write(x, last.centreY(), word, TextStyle.SMALL_STRONG, colour);
            nextNoteX = isBelow ? nextNoteX : x + width + NOTE_GAP;
        } else if (isFreeBelow(last.right() - width)
                && window.detail() != Detail.NAMED
                && box.height() >= ROOMY_HEIGHT) {

            double y = box.bottom() + track.reach() + BELOW;
            drawing.labelRight(last.right(), y, word, TextStyle.SMALL_STRONG, colour, track.on());
        }
    }

    /// Whether the label of the high watermark ends before `x`. A stopped replica has no such
    /// label.
    private boolean isFreeBelow(double x) {
        Box line = new LogDrawing(row, track).line(LogMark.HIGH_WATERMARK);
        String name = say("HW %s", NumberFormats.grouped(log.highWatermark()));
        return row.role() == ReplicaRole.GONE
                || (line != null
                        && line.centreX() + drawing.width(name, TextStyle.MONO) / 2 + NOTE_GAP
                                <= x);
    }

    /// One past the last column that has a truncated record below the row.
    private long endBelow() {
        return row.truncations().stream().mapToLong(Truncation::end).max().orElse(0);
    }

    /// Writes a note after the cells and the notes before it.
    ///
    /// @return its box; null if it does not fit
    public @Nullable Box note(String text, TextStyle style, Colour colour) {
        Box box =
                new Box(
                        nextNoteX,
                        track.box().y(),
                        drawing.width(text, style),
                        track.box().height());
        if (box.right() > track.box().right()) {
            return null;
        }
        write(nextNoteX, box.centreY(), text, style, colour);
        nextNoteX = box.right() + NOTE_GAP;
        return box;
    }

    /// Draws a label on a background, because the line of a mark may cross the label.
    private void write(double x, double centreY, String text, TextStyle style, Colour colour) {
        Box halo = new Box(x - HALO, centreY - 7, drawing.width(text, style) + 2 * HALO, 14);
        drawing.add(new Shape.Plate(halo, 2, track.on(), null, 0, Shape.Dash.SOLID));
        drawing.label(x, centreY, text, style, colour, track.on());
    }

    private void centred(double centreX, double centreY, String text, Colour colour) {
        drawing.labelCentred(centreX, centreY, text, TextStyle.MONO, Paint.of(colour), track.on());
    }
}
