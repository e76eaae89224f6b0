package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.rules.Continuation;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Shows where a group last continued after a break, and why there: a dashed line before the first
/// record after the break, with words.
record ContinuedMark(SignLines lines, Readings readings, StageContent content) {
    private static final double GAP = 5;
    private static final double WIDTH = 1.5;

    /// In the spare line, or else above the cells.
    void draw() {
        if (!draw(lines.spare())) {
            draw(lines.above());
        }
    }

    private boolean draw(@Nullable Box line) {
        Continuation last = Continuation.of(readings, lines.log().row(), content);
        OffsetWindow window = lines.track().window();
        if (last == null || line == null || !window.shows(last.offset())) {
            return false;
        }
        long offset = last.offset();
        double x = window.edge(offset);
        for (String text : last.forms()) {
            double width = lines.drawing().width(text, TextStyle.STRONG);
            for (double left : List.of(x + GAP, x - GAP - width)) {
                Box box = SignLines.in(line, left, width);
                if (lines.take(box)) {
                    paint(text, box, offset);
                    return true;
                }
            }
        }
        return false;
    }

    private void paint(String text, Box box, long offset) {
        Reader reader = readings.reader();
        Ink ink = reader.textInk();
        Box cells = lines.track().box();
        double x = lines.track().window().edge(offset);
        // It runs between the cells, and between the ticks of other groups.
        List<Double> ys =
                box.y() < cells.y()
                        ? List.of(box.y(), cells.bottom())
                        : List.of(cells.bottom(), box.bottom());
        DrawingBuilder drawing = lines.drawing();
        drawing.add(new Shape.Path(List.of(x, x), ys, WIDTH, Tint.of(ink), Shape.Dash.DASHED));
        drawing.label(box.x(), box.centreY(), text, TextStyle.STRONG, ink, lines.track().on());
        lines.describe(
                lines.log().row().id("continued-" + reader.group().name()),
                text,
                text,
                box,
                reader.meaning(Sign.CONTINUED, ink, lines.replica()).at(offset, offset + 1));
    }
}
