package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.Event.EpochStart;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;

import java.util.Optional;

/// Draws one replica's log: a cell for each record of the window.
///
/// Committed records are solid, those above the high watermark open. Cells of out-of-sync and
/// stopped replicas are hatched. Truncated records are ghosts after its end, and acknowledged
/// records that are lost say LOST. The first cell of a leader epoch has its number.
final class LogStripDrawing {
    private static final int FADED_CELLS = 2;
    private static final double[] FADE = {0.3, 0.6};
    private static final double CELL_GAP = 2;

    /// Extra room between two cells for the line of the high watermark.
    static final double WATERMARK_AIR = 4;

    private static final double WATERMARK_WIDTH = 2;

    /// From this height on the name of the high watermark fits below the cells.
    private static final double NAMED_HEIGHT = 22;

    /// From the end of the high watermark's line to the middle of its name.
    private static final double NAME_BELOW = 6;

    private static final double HATCH_SHARE = 0.85;
    private static final double BEHIND_GAP = 8;

    private final DrawingBuilder drawing;
    private final Palette palette;
    private final StageOptions options;
    private final long nowMs;
    private final RecordContents contents;
    private final RecordHighlight wanted;

    /// @param wanted records that the user asked to see
    LogStripDrawing(
            DrawingBuilder drawing,
            Palette palette,
            StageContent content,
            RecordContents contents,
            RecordHighlight wanted) {
        this.contents = contents;
        this.drawing = drawing;
        this.palette = palette;
        this.options = content.options();
        this.nowMs = content.nowMs();
        this.wanted = wanted;
    }

    /// The state of a replica, for the look of its log.
    enum ReplicaRole {
        LEADER,
        IN_SYNC,
        OUT_OF_SYNC,
        GONE
    }

    /// @param box of the cells
    /// @param longest the highest log end offset of the partition's replicas
    /// @param hue the partition's
    /// @param on the background
    /// @param signs what is drawn in it, in words
    record Lane(
            Box box,
            double cellPitch,
            ReplicaView log,
            long longest,
            LogStripWindow window,
            ReplicaRole role,
            Ink hue,
            Tint on,
            Signs signs) {
        double cellWidth() {
            return cellPitch - CELL_GAP;
        }

        double x(long offset) {
            double air = offset >= log.highWatermark() && showsWatermark() ? WATERMARK_AIR : 0;
            return box.x() + (offset - window.from()) * cellPitch + air;
        }

        Box cell(long offset) {
            return new Box(x(offset), box.y(), cellWidth(), box.height());
        }

        /// Whether this log ends before the offsets that the window shows.
        boolean isLeftBehind() {
            return window.hidesOlder(log) && log.logEndOffset() <= window.from() + FADED_CELLS;
        }

        /// The same lane with a window at its own log end.
        Lane atItsEnd() {
            return new Lane(box, cellPitch, log, longest, window.of(log), role, hue, on, signs);
        }

        /// Whether the high watermark is a line in this lane.
        boolean showsWatermark() {
            long high = log.highWatermark();
            return role != ReplicaRole.GONE
                    && high >= window.from()
                    && high <= window.to()
                    && high > log.logStartOffset();
        }
    }

    void draw(Lane lane) {
        if (lane.isLeftBehind()) {
            Lane end = lane.atItsEnd();
            drawCells(end);
            behind(drawing, lane, end.x(lane.log().logEndOffset()) + BEHIND_GAP);
        } else {
            drawCells(lane);
        }
    }

    /// Writes how many records the log is behind the longest one, if that fits.
    static void behind(DrawingBuilder drawing, Lane lane, double x) {
        String words =
                say("%s behind", NumberFormats.grouped(lane.longest() - lane.log().logEndOffset()));
        if (x + drawing.width(words, TextStyle.SMALL) <= lane.box().right()) {
            Ink ink = lane.role() == ReplicaRole.GONE ? Ink.DEAD_TEXT : Ink.MUTED;
            drawing.label(x, lane.box().centreY(), words, TextStyle.SMALL, ink, lane.on());
            lane.signs().add(words);
        }
    }

    private void drawCells(Lane lane) {
        ReplicaView log = lane.log();
        LogStripWindow window = lane.window();
        long shownEnd = Math.min(window.to(), log.logEndOffset());
        for (long from = Math.max(window.from(), log.logStartOffset()); from < shownEnd; ) {
            Shape.Look look = look(lane, from);
            long to = from + 1;
            boolean faded = isFaded(lane, from);
            while (!faded && to < shownEnd && look(lane, to) == look) {
                to++;
            }
            cells(lane, from, to, look);
            from = to;
        }
        transactions(lane, shownEnd);
        ghosts(lane);
        if (lane.role() != ReplicaRole.GONE) {
            if (options.explains(Term.LEADER_EPOCH)) {
                epochs(lane, shownEnd);
            }
            if (options.explains(Term.HIGH_WATERMARK)) {
                watermark(lane);
            }
        }
        for (Range range : wanted.of(log.id())) {
            long to = Math.min(range.to(), window.to());
            for (long offset = Math.max(range.from(), window.from()); offset < to; offset++) {
                wanted(lane, offset);
            }
        }
    }

    private void transactions(Lane lane, long shownEnd) {
        ReplicaView log = lane.log();
        if (log.transactions().isEmpty()) {
            return;
        }
        TransactionCells cells = new TransactionCells(drawing);
        long first = Math.max(lane.window().from(), log.logStartOffset());
        for (long offset = first; offset < shownEnd; offset++) {
            if (look(lane, offset) == Shape.Look.SOLID && !isFaded(lane, offset)) {
                TransactionPart part = TransactionPart.of(log, contents.row(log, offset));
                cells.drawSmall(lane, offset, part, tint(lane, Shape.Look.SOLID));
            }
        }
    }

    /// Frames a record that the user asked to see. A lost record is drawn again for it, at the end
    /// of the log that has truncated it.
    private void wanted(Lane lane, long offset) {
        ReplicaView log = lane.log();
        boolean there = offset >= log.logStartOffset() && offset < log.logEndOffset();
        long column = offset;
        if (wanted.lost() && !(there && look(lane, offset) == Shape.Look.LOST)) {
            Optional<DeletedRecords> cut =
                    log.ghosts().stream()
                            .map(ghost -> DeletedRecords.of(ghost, log))
                            .filter(deleted -> deleted.isLost(offset))
                            .findFirst();
            if (cut.isEmpty() || cut.get().columnOf(offset) >= lane.window().to()) {
                return;
            }
            column = cut.get().columnOf(offset);
            drawing.add(
                    new Shape.Cells(
                            lane.cell(column),
                            lane.cellPitch(),
                            1,
                            Shape.Look.LOST,
                            Tint.of(Ink.DANGER),
                            lane.on()));
            lane.signs().addRecords(Shape.Look.LOST);
        } else if (!there) {
            return;
        }
        drawing.add(
                new Shape.Plate(
                        lane.cell(column).inset(-1.5),
                        3,
                        null,
                        Tint.of(Ink.ACCENT),
                        1.5,
                        Shape.Dash.SOLID));
    }

    private Shape.Look look(Lane lane, long offset) {
        for (Range lost : lane.log().lost()) {
            if (lost.contains(offset)) {
                return Shape.Look.LOST;
            }
        }
        if (lane.role() == ReplicaRole.GONE) {
            return Shape.Look.HATCHED;
        }
        if (offset >= lane.log().highWatermark() && options.explains(Term.REPLICA)) {
            return Shape.Look.OPEN;
        }
        return lane.role() == ReplicaRole.OUT_OF_SYNC ? Shape.Look.HATCHED : Shape.Look.SOLID;
    }

    private boolean isFaded(Lane lane, long offset) {
        return lane.window().hidesOlder(lane.log()) && offset - lane.window().from() < FADED_CELLS;
    }

    private void cells(Lane lane, long from, long to, Shape.Look look) {
        Tint tint = tint(lane, look);
        if (isFaded(lane, from)) {
            double fade = FADE[(int) (from - lane.window().from())];
            tint = Tint.mix(tint.ink(), tint.share() * fade, lane.on());
        }
        Box first = lane.cell(from);
        drawing.add(
                new Shape.Cells(first, lane.cellPitch(), (int) (to - from), look, tint, lane.on()));
        lane.signs().addRecords(look);
    }

    private Tint tint(Lane lane, Shape.Look look) {
        if (look == Shape.Look.LOST || look == Shape.Look.GHOST) {
            return Tint.of(Ink.DANGER);
        }
        return switch (lane.role()) {
            case LEADER -> Tint.of(lane.hue());
            case IN_SYNC -> Tint.mix(lane.hue(), pale(look), lane.on());
            case OUT_OF_SYNC -> Tint.mix(lane.hue(), HATCH_SHARE, lane.on());
            case GONE -> Tint.of(Ink.DEAD_CELL);
        };
    }

    /// An outline needs a stronger colour than a fill.
    private double pale(Shape.Look look) {
        return look == Shape.Look.OPEN ? 0.5 + palette.paleShare() / 2 : palette.paleShare();
    }

    /// Draws the newest truncation that is still shown, or else names lost records at the log's
    /// end.
    private void ghosts(Lane lane) {
        for (Ghost ghost : lane.log().ghosts().reversed()) {
            if (LogStripWindow.isShown(ghost, lane.log(), nowMs)) {
                ghosts(lane, DeletedRecords.of(ghost, lane.log()));
                return;
            }
        }
        long end = lane.log().logEndOffset();
        if (end <= lane.window().to() && look(lane, end - 1) == Shape.Look.LOST) {
            word(lane, end);
        }
    }

    private void ghosts(Lane lane, DeletedRecords deleted) {
        long first = Math.max(deleted.place(), lane.window().from());
        long end = Math.min(deleted.end(), lane.window().to());
        for (long from = first; from < end; ) {
            boolean lost = deleted.isLost(deleted.offsetAt(from));
            long to = from + 1;
            while (to < end && deleted.isLost(deleted.offsetAt(to)) == lost) {
                to++;
            }
            cells(lane, from, to, lost ? Shape.Look.LOST : Shape.Look.GHOST);
            if (lost && to == end) {
                word(lane, end);
            }
            from = to;
        }
    }

    /// Writes LOST beside the cells, or below them when there is no room.
    private void word(Lane lane, long after) {
        double width = drawing.width(say(Signs.LOST), TextStyle.SMALL_STRONG);
        double x = lane.x(after) + 3;
        double y = lane.box().centreY();
        if (x + width > lane.box().right()) {
            if (!isNamed(lane) || lane.role() != ReplicaRole.GONE) {
                return;
            }
            x = lane.x(after) - CELL_GAP - width;
            y = nameY(lane);
        }
        drawing.label(x, y, say(Signs.LOST), TextStyle.SMALL_STRONG, Ink.DANGER_TEXT, lane.on());
    }

    private static boolean isNamed(Lane lane) {
        return lane.box().height() >= NAMED_HEIGHT;
    }

    /// How far the line of the high watermark extends beyond the cells.
    private static double reach(Lane lane) {
        return Math.max(2, Math.round(lane.box().height() * 0.17));
    }

    private static double nameY(Lane lane) {
        return lane.box().bottom() + reach(lane) + NAME_BELOW;
    }

    private void epochs(Lane lane, long shownEnd) {
        for (EpochStart start : lane.log().epochs()) {
            long offset = start.startOffset();
            if (offset <= lane.window().from()
                    || offset >= shownEnd
                    || offset <= lane.log().logStartOffset()) {
                continue;
            }
            Shape.Look look = look(lane, offset);
            Tint fill = look == Shape.Look.SOLID ? tint(lane, look) : lane.on();
            String digits = Integer.toString(start.leaderEpoch());
            boolean readable = look == Shape.Look.SOLID || look == Shape.Look.OPEN;
            if (readable
                    && lane.box().height() >= TextStyle.MONO.height()
                    && drawing.width(digits, TextStyle.MONO) <= lane.cellWidth()) {
                Ink ink = look == Shape.Look.SOLID ? palette.letterOn(fill) : Ink.TEXT;
                drawing.labelCentred(
                        lane.x(offset) + lane.cellWidth() / 2,
                        lane.box().centreY(),
                        digits,
                        TextStyle.MONO,
                        Tint.of(ink),
                        fill);
            } else {
                double x = lane.x(offset) - CELL_GAP / 2;
                double y = lane.box().y() - 2;
                drawing.add(
                        new Shape.Line(x, y, x, lane.box().bottom() + 2, 1, Tint.of(Ink.FAINT)));
            }
        }
    }

    private void watermark(Lane lane) {
        if (!lane.showsWatermark()) {
            return;
        }
        long high = lane.log().highWatermark();
        double x =
                Math.round(lane.x(high) - (CELL_GAP + WATERMARK_AIR) / 2 - WATERMARK_WIDTH / 2 + 1);
        double reach = reach(lane);
        drawing.add(
                new Shape.Line(
                        x,
                        lane.box().y() - reach,
                        x,
                        lane.box().bottom() + reach,
                        WATERMARK_WIDTH,
                        Tint.of(Ink.WATERMARK)));
        if (isNamed(lane)) {
            String name = say("HW %s", NumberFormats.grouped(high));
            double half = drawing.width(name, TextStyle.MONO) / 2;
            double centre =
                    StageGeometry.clamp(x, lane.box().x() + half, lane.box().right() - half);
            drawing.labelCentred(
                    centre, nameY(lane), name, TextStyle.MONO, Tint.of(Ink.MUTED), lane.on());
        }
    }
}
