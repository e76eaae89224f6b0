package dev.vitrine.picture.signs.marks;

import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Anchor;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws a labelled, dashed line before the first record that a group read after a break.
record ContinuedMark(LinesAroundLog lines, Note note) {
    private static final double GAP = 5;
    private static final double WIDTH = 1.5;

    /// Tries first the line that the committed offset's flag does not prefer.
    void draw() {
        boolean isDrawn =
                lines.heights().hangsFlags()
                        ? draw(lines.above()) || draw(lines.spare())
                        : draw(lines.spare()) || draw(lines.above());
        if (!isDrawn) {
            lines.addIfReferenced(note);
        }
    }

    private boolean draw(@Nullable Box line) {
        OffsetWindow window = lines.track().window();
        if (line == null
                || !(note.at() instanceof Anchor.Gap(long offset))
                || !window.shows(offset)) {
            return false;
        }
        double x = window.edge(offset);
        for (String text : note.forms()) {
            double width = lines.drawing().width(text, TextStyle.STRONG);
            for (double left : List.of(x + GAP, x - GAP - width)) {
                Box box = LinesAroundLog.in(line, left, width);
                if (lines.take(box)) {
                    paint(text, box, x);
                    return true;
                }
            }
        }
        return false;
    }

    private void paint(String text, Box box, double x) {
        Colour colour = note.meaning().colour();
        double foot = lines.track().box().bottom();
        lines.pole(
                x,
                Math.min(box.y(), foot),
                Math.max(box.bottom(), foot),
                WIDTH,
                colour,
                Shape.Dash.DASHED);
        lines.drawing()
                .label(box.x(), box.centreY(), text, TextStyle.STRONG, colour, lines.track().on());
        lines.drawing().add(note.withTip(text).element(text, box));
    }
}
