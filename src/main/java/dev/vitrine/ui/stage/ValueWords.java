package dev.vitrine.ui.stage;

import dev.vitrine.lesson.Sign;
import dev.vitrine.run.RecordRow;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordText;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Frames the records whose values a text refers to, and writes each value below its record.
record ValueWords(SignLines lines, StageOptions options) {
    private static final double EDGE = 4;
    private static final double RADIUS = 6;
    private static final Ink INK = Ink.TEXT;

    void draw(Box line, List<Cell> cells) {
        SignMeaning meaning = SignMeaning.of(Sign.VALUE, INK, lines.replica());
        if (!options.refersTo(meaning)) {
            return;
        }
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            if (record != null
                    && options.refersTo(Sign.VALUE, lines.log().row().log().id(), cell.offset())) {
                frame(line, cell.offset(), RecordText.content(record), meaning);
            }
        }
    }

    private void frame(Box line, long offset, String value, SignMeaning meaning) {
        DrawingBuilder drawing = lines.drawing();
        Box box = lines.track().cell(offset);
        drawing.add(new Shape.Plate(box, RADIUS, null, Tint.of(INK), EDGE, Shape.Dash.SOLID));
        double width = drawing.pillWidth(value);
        if (lines.take(SignLines.in(line, box.centreX() - width / 2, width))) {
            box = box.union(drawing.pill(box.centreX(), line.centreY(), value, INK, true));
        }
        drawing.sign(
                lines.log().row().id("value") + "-" + offset,
                value,
                box,
                meaning.at(offset, offset + 1));
    }
}
