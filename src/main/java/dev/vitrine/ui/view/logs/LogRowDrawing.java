package dev.vitrine.ui.view.logs;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.Event.EpochStart;
import dev.vitrine.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.MarkerSign;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.Shape.Look;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;
import dev.vitrine.ui.view.logs.LogReadCache.Reading;
import dev.vitrine.ui.view.logs.ReplicaComparison.Row;
import dev.vitrine.ui.view.logs.ReplicaComparison.State;

import org.jspecify.annotations.Nullable;

/// Draws one replica's log: a cell for each record, in its leader epoch's hue.
///
/// Committed records are solid, others dashed. Records that the leader does not have are dashed in
/// red; if they were acknowledged, they are crossed and say LOST. Truncated records are ghosts, at
/// their place or, when their offsets are in use again, below it. The log of a node that is down is
/// dim. Offsets that compaction removed have no cell.
final class LogRowDrawing {
    private static final String LOST = "LOST";
    private static final String CUT_OFF = english("cut off");
    private static final double DIM = 0.4;
    private static final double BEHIND = 0.62;

    /// From this pitch on each cell has its own element.
    private static final double ELEMENT_PITCH = 10;

    /// Room below a row for truncated records whose offsets are in use again.
    static final double GHOST_ROOM = 14;

    private static final double GHOST_HEIGHT = 10;
    private static final int KEY_MARGIN = 4;

    private final DrawingBuilder drawing;
    private final Palette palette;
    private final ReplicaComparison comparison;
    private final OffsetWindow window;
    private final LogReadCache cache;
    private final RecordFateText fates;
    private final RecordHighlight highlight;
    private final boolean withElements;
    private final Tint ground;

    LogRowDrawing(
            DrawingBuilder drawing,
            Palette palette,
            ReplicaComparison comparison,
            OffsetWindow window,
            LogReadCache cache,
            RecordFateText fates,
            RecordHighlight highlight,
            boolean withElements,
            Tint ground) {
        this.drawing = drawing;
        this.palette = palette;
        this.comparison = comparison;
        this.window = window;
        this.cache = cache;
        this.fates = fates;
        this.highlight = highlight;
        this.withElements = withElements;
        this.ground = ground;
    }

    /// Whether a row has visible truncated records whose offsets are in use again.
    static boolean hasCovered(Row row, OffsetWindow window) {
        ReplicaView log = row.log();
        if (log == null) {
            return false;
        }
        for (Ghost ghost : log.ghosts()) {
            long end = Math.min(ghost.range().to(), log.logEndOffset());
            if (Math.max(ghost.range().from(), window.from()) < Math.min(end, window.to())) {
                return true;
            }
        }
        return false;
    }

    /// @param y the cells' upper edge
    void draw(Row row, double y, double height) {
        ReplicaView log = row.log();
        if (log == null) {
            return;
        }
        long first = Math.max(window.from(), log.logStartOffset());
        long end = Math.min(window.to(), log.logEndOffset());
        Reading reading = cache.of(row.node());
        for (long from = first; from < end; ) {
            if (reading.isGap(from)) {
                gap(from, y + height / 2);
                from++;
                continue;
            }
            Cell cell = cell(row, from);
            long to = from + 1;
            while (to < end && !reading.isGap(to) && cell(row, to).equals(cell)) {
                to++;
            }
            run(cell, from, to, y, height);
            if (cell.look == Look.LOST && (to >= end || state(row, to) != State.LOST)) {
                word(to, y + height / 2, LOST, Ink.DANGER_TEXT, to >= row.shownEnd());
            }
            from = to;
        }
        for (long offset = first; offset < end; offset++) {
            if (!reading.isGap(offset)) {
                inside(row, log, reading, offset, y, height);
            }
        }
        if (log.logEndOffset() <= window.from() && log.logEndOffset() > log.logStartOffset()) {
            String ends = say("← ends at %s", NumberFormats.grouped(log.logEndOffset()));
            drawing.label(window.x(), y + height / 2, ends, TextStyle.SMALL, Ink.MUTED, ground);
        }
        for (Ghost ghost : log.ghosts()) {
            ghost(row, log, ghost, y, height);
        }
        marked(row, y, height);
    }

    private record Cell(Look look, Tint tint) {}

    private State state(Row row, long offset) {
        return comparison.state(row, offset);
    }

    private Cell cell(Row row, long offset) {
        ReplicaView log = row.log();
        Ink hue = Ink.hue(Ink.hueOfEpoch(log == null ? 0 : log.epochAt(offset)));
        double share = !row.up() ? DIM : row.leads() || row.inSync() ? 1 : BEHIND;
        Tint tint = share == 1 ? Tint.of(hue) : Tint.mix(hue, share, ground);
        return switch (state(row, offset)) {
            case COMMITTED ->
                    switch (part(row, offset)) {
                        case OPEN -> new Cell(Look.BARRED, tint);
                        case ABORTED -> new Cell(Look.HATCHED, Tint.of(Ink.DANGER));
                        case NONE, COMMITTED, COMMIT_MARKER, ABORT_MARKER -> {
                            boolean isBehind = share == BEHIND && !hasKeys();
                            yield new Cell(isBehind ? Look.HATCHED : Look.SOLID, tint);
                        }
                    };
            case UNCOMMITTED -> new Cell(Look.OPEN, tint);
            case DIVERGED -> new Cell(Look.OPEN, Tint.of(Ink.DANGER));
            case LOST -> new Cell(Look.LOST, Tint.of(Ink.DANGER));
        };
    }

    private TransactionPart part(Row row, long offset) {
        ReplicaView log = row.log();
        return log == null
                ? TransactionPart.NONE
                : TransactionPart.of(log, cache.of(row.node()).row(offset));
    }

    private void run(Cell cell, long from, long to, double y, double height) {
        drawing.add(
                new Shape.Cells(
                        window.cell(from, y, height),
                        window.pitch(),
                        (int) (to - from),
                        cell.look,
                        cell.tint,
                        ground));
    }

    /// A thin line for an offset that compaction removed.
    private void gap(long offset, double centreY) {
        double x = window.x(offset);
        drawing.add(
                new Shape.Line(x, centreY, x + window.cellWidth(), centreY, 1, Tint.of(Ink.FAINT)));
    }

    private boolean hasKeys() {
        return window.cellWidth() >= 2 * TextStyle.MONO.size();
    }

    /// Writes the key, or the number of a starting epoch, and adds the element.
    private void inside(
            Row row, ReplicaView log, Reading reading, long offset, double y, double height) {
        Cell cell = cell(row, offset);
        RecordRow record = reading.row(offset);
        TransactionPart part = TransactionPart.of(log, record);
        if (part.isMarker() && cell.look != Look.LOST) {
            MarkerSign.draw(
                    drawing,
                    window.cell(offset, y, height),
                    part == TransactionPart.COMMIT_MARKER,
                    ground);
        }
        boolean twice = cell.look != Look.LOST && record != null && fates.isTwice(record);
        if (cell.look != Look.LOST && height >= TextStyle.MONO.height()) {
            String text = record == null || !hasKeys() ? "" : twice ? "×2" : keyOf(record);
            if (text.isEmpty() && !hasKeys() && (offset == window.from() || starts(log, offset))) {
                text = Integer.toString(log.epochAt(offset));
            }
            String fitting = drawing.fit(text, window.cellWidth() - KEY_MARGIN, TextStyle.MONO);
            if (!fitting.isEmpty()) {
                boolean filled = cell.look == Look.SOLID;
                Tint on = filled ? cell.tint : ground;
                Ink ink = filled ? palette.letterOn(on) : Ink.TEXT;
                drawing.labelCentred(
                        window.x(offset) + window.cellWidth() / 2,
                        y + height / 2,
                        fitting,
                        TextStyle.MONO,
                        Tint.of(ink),
                        on);
            }
        }
        if (withElements && window.pitch() >= ELEMENT_PITCH) {
            String text = record == null ? "" : record.key();
            element(
                    "cell-" + row.node() + "-" + offset,
                    offset,
                    text,
                    twice ? "DUPLICATE" : state(row, offset).name(),
                    tip(row, log, offset, record),
                    window.cell(offset, y, height));
        }
    }

    private static boolean starts(ReplicaView log, long offset) {
        for (EpochStart start : log.epochs()) {
            if (start.startOffset() == offset) {
                return true;
            }
        }
        return false;
    }

    private static String keyOf(RecordRow record) {
        return record.control() == null ? record.key() : "";
    }

    private String tip(Row row, ReplicaView log, long offset, @Nullable RecordRow record) {
        String what =
                switch (state(row, offset)) {
                    // In a log with transactions the word would say how one has ended.
                    case COMMITTED ->
                            say(
                                    log.transactions().isEmpty()
                                            ? "committed: on all in-sync replicas"
                                            : "on all in-sync replicas");
                    case UNCOMMITTED -> say("not committed yet: not on all in-sync replicas");
                    case DIVERGED -> say("not in the leader's log, will be cut off");
                    case LOST -> say("acknowledged, LOST: not in the leader's log");
                };
        StringBuilder tip = new StringBuilder(say("Offset ")).append(NumberFormats.grouped(offset));
        tip.append(say(" on broker ")).append(row.node());
        tip.append(say("\nleader epoch ")).append(log.epochAt(offset)).append(", ").append(what);
        if (record != null) {
            tip.append('\n').append(fates.text(record));
            String transaction = TransactionPart.of(log, record).text();
            tip.append(transaction.isEmpty() ? "" : "\n" + transaction);
            if (!row.up()) {
                tip.append(say("\nread before the broker went down"));
            }
        } else if (!row.up()) {
            tip.append(say("\nunknown record: it was not read before the broker went down"));
        }
        return tip.toString();
    }

    private void ghost(Row row, ReplicaView log, Ghost ghost, double y, double height) {
        long from = Math.max(ghost.range().from(), window.from());
        long end = Math.min(ghost.range().to(), window.to());
        while (from < end) {
            boolean lost = ReplicaComparison.contains(ghost.lost(), from);
            boolean covered = from < log.logEndOffset();
            long to = from + 1;
            while (to < end
                    && ReplicaComparison.contains(ghost.lost(), to) == lost
                    && (to < log.logEndOffset()) == covered) {
                to++;
            }
            double top = covered ? y + height + (GHOST_ROOM - GHOST_HEIGHT) / 2 : y;
            double high = covered ? GHOST_HEIGHT : height;
            run(new Cell(lost ? Look.LOST : Look.GHOST, Tint.of(Ink.DANGER)), from, to, top, high);
            if (to == end || ReplicaComparison.contains(ghost.lost(), to) != lost) {
                word(
                        to,
                        top + high / 2,
                        say(lost ? LOST : CUT_OFF),
                        lost ? Ink.DANGER_TEXT : Ink.MUTED,
                        to == end);
            }
            ghostElements(row, ghost, from, to, lost, top, high);
            from = to;
        }
    }

    private void ghostElements(
            Row row, Ghost ghost, long from, long to, boolean lost, double y, double height) {
        if (!withElements || window.pitch() < ELEMENT_PITCH) {
            return;
        }
        for (long offset = from; offset < to; offset++) {
            RecordRow record = cache.of(row.node()).cutOff(offset);
            StringBuilder tip =
                    new StringBuilder(say("Offset ")).append(NumberFormats.grouped(offset));
            tip.append(say(" on broker ")).append(row.node());
            tip.append(say(", leader epoch ")).append(ghost.epochAt(offset));
            tip.append(say(lost ? "\nacknowledged, then cut off: LOST" : "\ncut off"));
            if (record != null) {
                tip.append('\n').append(fates.text(record));
            }
            element(
                    "ghost-" + row.node() + "-" + ghost.atMs() + "-" + offset,
                    offset,
                    record == null ? "" : record.key(),
                    lost ? "LOST" : "GHOST",
                    tip.toString(),
                    window.cell(offset, y, height));
        }
    }

    private void element(
            String id, long offset, String text, String state, String tip, Box bounds) {
        drawing.add(
                new DrawnElement(id, DrawnElement.Role.RECORD, text, state, tip, bounds)
                        .with(new RecordOffset(offset)));
    }

    /// Writes a word at the right of the last cell.
    private void word(long after, double centreY, String word, Ink ink, boolean free) {
        double x = window.x(after) + 3;
        double width = drawing.width(word, TextStyle.SMALL_STRONG);
        if (free && x + width <= window.right()) {
            halo(drawing, x, centreY, width, ground);
            drawing.label(x, centreY, word, TextStyle.SMALL_STRONG, ink, ground);
        }
    }

    /// A background for a word that a line may cross.
    static void halo(DrawingBuilder drawing, double x, double centreY, double width, Tint ground) {
        drawing.add(
                new Shape.Plate(
                        new Box(x - 3, centreY - 7, width + 6, 14),
                        2,
                        ground,
                        null,
                        0,
                        Shape.Dash.SOLID));
    }

    private void marked(Row row, double y, double height) {
        ReplicaView log = row.log();
        for (Range range : highlight.of(comparison.partition().id())) {
            for (long offset = Math.max(range.from(), window.from());
                    offset < Math.min(range.to(), window.to());
                    offset++) {
                Box cell = log == null ? null : marked(row, log, offset, y, height);
                if (cell != null) {
                    drawing.add(
                            new Shape.Plate(
                                    cell.inset(-1.5),
                                    4,
                                    null,
                                    Tint.of(Ink.ACCENT),
                                    2,
                                    Shape.Dash.SOLID));
                }
            }
        }
    }

    /// The cell of a highlighted record; null if this log does not have it.
    private @Nullable Box marked(Row row, ReplicaView log, long offset, double y, double height) {
        boolean there = offset >= log.logStartOffset() && offset < log.logEndOffset();
        if (!highlight.lost()) {
            return there && !cache.of(row.node()).isGap(offset)
                    ? window.cell(offset, y, height)
                    : null;
        }
        if (there && state(row, offset) == State.LOST) {
            return window.cell(offset, y, height);
        }
        for (Ghost ghost : log.ghosts()) {
            if (ReplicaComparison.contains(ghost.lost(), offset)) {
                return there
                        ? window.cell(
                                offset, y + height + (GHOST_ROOM - GHOST_HEIGHT) / 2, GHOST_HEIGHT)
                        : window.cell(offset, y, height);
            }
        }
        return null;
    }
}
