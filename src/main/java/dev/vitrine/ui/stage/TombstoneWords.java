package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.theme.Ink;

import java.util.List;

/// Writes "tombstone" below each tombstone while a text refers to it.
record TombstoneWords(SignLines lines, StageOptions options) {
    void draw(Box line, List<Cell> cells) {
        DrawingBuilder drawing = lines.drawing();
        String text = say("tombstone");
        double width = drawing.pillWidth(text);
        for (Cell cell : cells) {
            long offset = cell.offset();
            if (!cell.isTombstone()
                    || !options.refersTo(Sign.TOMBSTONE, lines.log().row().log().id(), offset)) {
                continue;
            }
            double x = Math.rint(lines.track().cell(offset).centreX() - width / 2);
            Box box =
                    SignLines.in(
                            line, StageGeometry.clamp(x, line.x(), line.right() - width), width);
            if (lines.take(box)) {
                drawing.pill(box.centreX(), box.centreY(), text, Ink.TEXT, true);
                SignMeaning meaning = SignMeaning.of(Sign.TOMBSTONE, Ink.TEXT, lines.replica());
                drawing.sign(
                        lines.log().row().id("tombstone") + "-" + offset,
                        text,
                        box,
                        meaning.at(offset, offset + 1));
            }
        }
    }
}
