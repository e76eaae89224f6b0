package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.RecordState;
import dev.vitrine.ui.model.TransactionPart;
import dev.vitrine.ui.theme.Ink;

import java.util.List;
import java.util.Set;

/// Writes "latest" below the latest record of each key of a compacted log, while a text refers to
/// that.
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
        for (Cell cell : cells) {
            long offset = cell.offset();
            boolean isLatest =
                    cell.state() == RecordState.COMMITTED
                            && cell.record() != null
                            && !cell.part().isMarker()
                            && cell.part() != TransactionPart.ABORTED
                            && !outOfDate.contains(offset);
            Box box = SignLines.in(line, lines.track().cell(offset).centreX() - width / 2, width);
            if (isLatest && lines.take(box)) {
                drawing.pill(box.centreX(), box.centreY(), text, meaning.ink(), true);
                String id = lines.log().row().id("latest") + "-" + offset;
                drawing.sign(id, text, box, meaning.at(offset, offset + 1));
            }
        }
    }
}
