package dev.vitrine.ui.log;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Writes "out of date" across the foot of the cells whose key has a newer record.
public record OutOfDateWords(LogRow row, LogTrack track) {
    private static final double HEIGHT = 16;

    /// Lower cells are only grey.
    private static final double CELL_MIN = 32;

    /// How much of a cell the words take.
    static double heightIn(Box cell) {
        return cell.height() >= CELL_MIN ? HEIGHT : 0;
    }

    public void draw() {
        CellSpans spans = new CellSpans(row, track);
        DrawingBuilder drawing = track.drawing();
        String whole = say("out of date");
        for (Range span : spans.where(row.outOfDate(track.window())::contains)) {
            Box cells = spans.box(span);
            String text =
                    spans.fitting(List.of(whole, say("old")), TextStyle.STRONG, cells.width() - 4);
            if (heightIn(cells) > 0 && !text.isEmpty()) {
                Box band = new Box(cells.x(), cells.bottom() - HEIGHT, cells.width(), HEIGHT);
                Tint fill = Tint.of(Ink.MUTED);
                drawing.add(
                        new Shape.Plate(band, NamedCells.RADIUS, fill, null, 0, Shape.Dash.SOLID));
                Tint letters = Tint.of(track.palette().letterOn(fill));
                drawing.labelCentred(
                        band.centreX(), band.centreY(), text, TextStyle.STRONG, letters, fill);
            }
            spans.name(Sign.OUT_OF_DATE, span, whole, cells, Ink.MUTED);
        }
    }
}
