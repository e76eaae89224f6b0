package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordState;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.Set;

/// Writes "latest" below the latest record of each key of a compacted log, while a text refers to
/// that. Neighbours share the word.
record LatestWords(SignLines lines) {
    /// @param cells those of the log, without truncated ones
    void draw(Box line, List<Cell> cells, StageOptions options) {
        SignMeaning meaning = SignMeaning.of(Sign.LATEST, Ink.GOOD_TEXT, lines.replica());
        if (!lines.log().row().isCompacted() || !options.refersTo(meaning)) {
            return;
        }
        Set<Long> outOfDate = lines.log().row().outOfDate(lines.track().window());
        String text = say("latest");
        DrawingBuilder drawing = lines.drawing();
        double width = drawing.pillWidth(text);
        for (CellRun<String> run :
                CellRun.of(cells, cell -> isLatest(cell, outOfDate) ? text : null)) {
            Box span = lines.at(line, run.from(), run.to());
            double wide = Math.max(width, span.width());
            Box box = SignLines.in(line, Math.rint(span.centreX() - wide / 2), wide);
            if (lines.take(box)) {
                Tint fill = Tint.of(meaning.ink());
                drawing.add(
                        new Shape.Plate(box, box.height() / 2, fill, null, 0, Shape.Dash.SOLID));
                drawing.labelCentred(
                        box.centreX(),
                        box.centreY(),
                        text,
                        TextStyle.STRONG,
                        Tint.of(Ink.CARD),
                        fill);
                String id = lines.log().row().id("latest") + "-" + run.from();
                drawing.sign(id, text, box, meaning.at(run.from(), run.to()));
            }
        }
    }

    private static boolean isLatest(Cell cell, Set<Long> outOfDate) {
        return cell.state() == RecordState.COMMITTED
                && cell.record() != null
                && !cell.part().isMarker()
                && cell.part() != TransactionPart.ABORTED
                && !outOfDate.contains(cell.offset());
    }
}
