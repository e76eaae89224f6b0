package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.run.RecordRow;
import dev.vitrine.workload.UtcTime;

import java.util.List;

/// Writes the time of day of each record's timestamp below its offset.
record RecordTimes(SignLines lines, StageContent content) {
    private static final double HEIGHT = RecordMeasures.TIMES;
    private static final double GAP = 8;
    private static final Ink INK = Ink.ACCENT;

    void draw(List<Cell> cells) {
        SignMeaning meaning = SignMeaning.of(Sign.TIMES, INK, lines.replica());
        if (!content.options().refersTo(meaning)) {
            return;
        }
        DrawingBuilder drawing = lines.drawing();
        double top = lines.track().box().bottom() + RecordMeasures.belowCells(content) - HEIGHT;
        Box last = null;
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            if (record == null || record.timestampMs() < 0) {
                continue;
            }
            String text = new UtcTime(record.timestampMs()).timeOfDay();
            Box place = lines.track().cell(cell.column());
            Box box = new Box(place.x(), top, place.width(), HEIGHT);
            if (drawing.width(text, TextStyle.STRONG) <= box.width()) {
                drawing.labelCentred(
                        box.centreX(),
                        box.centreY(),
                        text,
                        TextStyle.STRONG,
                        Tint.of(INK),
                        lines.track().on());
                drawing.sign(
                        lines.log().row().id("time") + "-" + cell.offset(),
                        text,
                        box,
                        meaning.at(cell.offset(), cell.offset() + 1));
                last = box;
            }
        }
        if (last != null) {
            caption(last);
        }
    }

    private void caption(Box last) {
        String text = say("timestamps");
        double x = last.right() + GAP;
        if (x + lines.drawing().width(text, TextStyle.STRONG) <= lines.track().box().right()) {
            lines.drawing()
                    .label(x, last.centreY(), text, TextStyle.STRONG, INK, lines.track().on());
        }
    }
}
