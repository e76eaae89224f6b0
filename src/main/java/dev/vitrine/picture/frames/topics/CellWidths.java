package dev.vitrine.picture.frames.topics;

import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordRow;

import java.util.List;

/// Fits the cells of a topic to the texts of its records.
final class CellWidths {
    static final double PITCH_MIN = 36;

    /// The width of a cell when space is ample, as a multiple of its height.
    private static final double SHAPE = 1.35;

    private static final double PITCH_MAX = 200;

    /// Long texts are cut to this pitch before older records lose their cells.
    private static final double PITCH_CROWDED = 128;

    /// A wider value does not widen the cells. The cell's tooltip shows it.
    private static final double VALUE_MAX = 104;

    /// The padding around a text, including the gap between two cells.
    private static final double SPACING = 12;

    /// Widths grow in steps, so that cells seldom move.
    private static final double STEP = 4;

    private static final int CHARS_MAX = 48;

    private CellWidths() {}

    /// The text on a cell. A record from outside that has no key shows all of its value: the first
    /// word of a line or of JSON says little.
    private static String text(RecordRow record) {
        String text =
                record.id() == null ? RecordText.onWideCell(record) : RecordText.onCell(record);
        return text.length() > CHARS_MAX ? text.substring(0, CHARS_MAX) + "…" : text;
    }

    /// The distance from one cell to the next. Cells are wide enough for keys and values if all
    /// records then fit, or else only for the keys.
    ///
    /// @param count the number of cells in the longest log
    static double pitch(
            DrawingBuilder drawing,
            List<RecordRow> records,
            long count,
            double room,
            Density density) {
        double keys = PITCH_MIN;
        double values = density.cellHeight() * SHAPE;
        for (RecordRow record : records) {
            keys = Math.max(keys, drawing.width(text(record), TextStyle.SMALL_STRONG) + SPACING);
            values = Math.max(values, drawing.width(text(record), TextStyle.TITLE) + SPACING);
            double value = drawing.width(RecordText.belowKey(record), TextStyle.BODY) + SPACING;
            values = value > VALUE_MAX ? values : Math.max(values, value);
        }
        double share = Math.floor(room / Math.max(1, count) / STEP) * STEP;
        double least = Math.min(stepped(keys), PITCH_CROWDED);
        double most = Math.max(least, Math.min(stepped(values), PITCH_MAX));
        return Math.min(Math.clamp(share, least, most), Math.max(PITCH_MIN, room / 2));
    }

    private static double stepped(double width) {
        return Math.ceil(width / STEP) * STEP;
    }
}
