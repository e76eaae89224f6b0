package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.details.logs.ReplicaComparison.Row;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRecords;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.RecordState;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.logs.StoredBatch;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.TransactionPart;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Explains the visible cells: leader epochs, newest first, then other looks.
record LogLegend(
        DrawingBuilder drawing,
        Palette palette,
        ReplicaComparison comparison,
        LogRecords records,
        OffsetWindow window,
        Paint ground) {
    private static final double CELL = 11;
    private static final double GAP = 16;
    private static final double TEXT_GAP = 5;

    /// @param sample null for the bracket of a batch
    private record Entry(@Nullable Cell sample, String text) {}

    /// Draws the legend in as many lines as necessary.
    ///
    /// @return the y coordinate of the bottom edge
    double draw(double left, double right, double top, double lineHeight) {
        double x = left;
        double y = top;
        for (Entry entry : entries()) {
            if (x > left && x + width(entry) > right) {
                x = left;
                y += lineHeight;
            }
            if (x + width(entry) <= right) {
                x = draw(entry, x, y + lineHeight / 2) + GAP;
            }
        }
        return y + lineHeight;
    }

    private double draw(Entry entry, double x, double y) {
        Box cell = new Box(Math.round(x), Math.round(y - CELL / 2), CELL, CELL);
        LogTrack track = new LogTrack(drawing, palette, cell, window, ground, new ReplicaWords());
        if (entry.sample == null) {
            drawing.add(
                    StoredBatch.bracket(cell.x(), cell.right(), y + 2, 4, Paint.of(Colour.TEXT)));
        } else {
            LogDrawing.sample(track, entry.sample);
        }
        return drawing.label(
                cell.right() + TEXT_GAP, y, entry.text, TextStyle.SMALL, Colour.MUTED, ground);
    }

    private double width(Entry entry) {
        return CELL + TEXT_GAP + 1 + drawing.width(entry.text, TextStyle.SMALL);
    }

    private List<Entry> entries() {
        TreeSet<Integer> epochs = new TreeSet<>();
        Set<RecordState> states = EnumSet.noneOf(RecordState.class);
        Set<TransactionPart> parts = EnumSet.noneOf(TransactionPart.class);
        boolean hasBatches = false;
        for (Row row : comparison.rows()) {
            LogRow cells = comparison.logRow(row, records);
            if (cells == null) {
                continue;
            }
            List<Cell> shown = cells.cells(window);
            hasBatches |= LogsDrawing.showsBatches(window) && !StoredBatch.of(shown).isEmpty();
            for (Cell cell : shown) {
                if (cell.ghost() == null && cell.state() != RecordState.DELETED) {
                    epochs.add(cells.log().epochAt(cell.offset()));
                }
                states.add(cell.state());
                parts.add(cell.part());
            }
        }
        List<Entry> entries = new ArrayList<>();
        for (int epoch : epochs.reversed()) {
            Cell sample =
                    Cell.sample(
                            RecordState.COMMITTED, Colour.hueOfEpoch(epoch), TransactionPart.NONE);
            entries.add(new Entry(sample, say("epoch %s", epoch)));
        }
        for (Entry entry : looks()) {
            Cell sample = entry.sample;
            if (sample != null
                    && states.contains(sample.state())
                    && (sample.part() == TransactionPart.NONE || parts.contains(sample.part()))) {
                entries.add(entry);
            }
        }
        if (hasBatches) {
            entries.add(new Entry(null, say("one batch")));
        }
        return entries;
    }

    private List<Entry> looks() {
        return List.of(
                look(RecordState.LOST, TransactionPart.NONE, say("acknowledged, then lost")),
                look(RecordState.TRUNCATED, TransactionPart.NONE, say("cut off")),
                look(RecordState.DIVERGED, TransactionPart.NONE, say("will be cut off")),
                look(RecordState.UNCOMMITTED, TransactionPart.NONE, say("not committed")),
                look(RecordState.COMMITTED, TransactionPart.OPEN, say("open transaction")),
                look(RecordState.COMMITTED, TransactionPart.ABORTED, say("aborted transaction")));
    }

    private Entry look(RecordState state, TransactionPart part, String text) {
        int hue = Colour.hueOfEpoch(comparison.partition().leaderEpoch());
        return new Entry(Cell.sample(state, hue, part), text);
    }
}
