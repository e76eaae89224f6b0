package dev.vitrine.picture.signs.marks;

import dev.vitrine.model.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.ProgressRule;

import java.util.List;

/// Draws the result of an offset reset beside a group's flag: a label that the reset was refused,
/// or an arrow from the former offset back to the flag.
///
/// @param flag the bounds of the committed offset's flag
record ResetMarks(LinesAroundLog lines, ProgressRule rule, Box flag) {
    private static final double GAP = 6;
    private static final double PEN = 2;
    private static final double HEAD = 6;
    private static final double RADIUS = 4;

    void draw() {
        rule.refusedReset().filter(note -> !beside(note)).ifPresent(lines::add);
        rule.reset()
                .filter(note -> !arrow(note, rule.rewind().orElseThrow()))
                .ifPresent(lines::add);
        rule.resetTime().ifPresent(this::beside);
    }

    /// Draws the note as a pill left or right of the flag.
    ///
    /// @return false if it does not fit
    private boolean beside(Note note) {
        for (String text : note.forms()) {
            double width = lines.drawing().pillWidth(text);
            for (double x : List.of(flag.x() - GAP - width, flag.right() + GAP)) {
                Box box = LinesAroundLog.in(flag, x, width);
                if (lines.take(box)) {
                    lines.drawing()
                            .pill(
                                    box.centreX(),
                                    box.centreY(),
                                    text,
                                    note.meaning().colour(),
                                    true);
                    lines.drawing().add(note.withTip(text).element(text, box));
                    return true;
                }
            }
        }
        return false;
    }

    /// @return false if the arrow does not fit, or the flag has moved since the reset
    private boolean arrow(Note note, Rewind rewind) {
        OffsetWindow window = lines.track().window();
        if (!window.showsEdge(rewind.from()) || rewind.to() != rule.flagOffset()) {
            return false;
        }
        double pole = window.edge(rewind.from());
        double tip = flag.right() + GAP;
        for (String text : note.forms()) {
            double width = lines.drawing().pillWidth(text);
            for (double x : List.of(pole, pole - width)) {
                Box whole = LinesAroundLog.in(flag, tip, Math.max(0, x + width - tip));
                if (x - tip >= 3 * HEAD && lines.take(whole)) {
                    paint(text, LinesAroundLog.in(flag, x, width), pole, tip);
                    lines.drawing().add(note.withTip(text).element(text, whole));
                    return true;
                }
            }
        }
        return false;
    }

    private void paint(String text, Box former, double pole, double tip) {
        DrawingBuilder drawing = lines.drawing();
        Paint colour = Paint.of(rule.progress().textColour());
        Box cells = lines.track().box();
        double y = former.centreY();
        drawing.add(new Shape.Plate(former, RADIUS, null, colour, 1.5, Shape.Dash.DASHED));
        drawing.labelCentred(
                former.centreX(), y, text, TextStyle.STRONG, colour, lines.track().on());
        if (former.y() < cells.y()) {
            double foot = cells.y() + cells.height() / 3;
            drawing.add(
                    new Shape.Path(
                            List.of(pole, pole), List.of(y, foot), 1.5, colour, Shape.Dash.DASHED));
        }
        drawing.add(new Shape.Line(tip, y, former.x(), y, PEN, colour));
        drawing.add(
                new Shape.Path(
                        List.of(tip + HEAD, tip, tip + HEAD),
                        List.of(y - HEAD, y, y + HEAD),
                        PEN,
                        colour,
                        Shape.Dash.SOLID));
    }
}
