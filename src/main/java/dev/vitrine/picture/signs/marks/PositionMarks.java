package dev.vitrine.picture.signs.marks;

import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Draws a labelled triangle at the offset that a group reads next.
record PositionMarks(LinesAroundLog lines, Box line, ReadCells readings, Note note) {
    /// The width reserved for the triangle.
    private static final double POINTER = 14;

    /// @param isLeft whether the text is on the left of the triangle
    private record Form(Box line, String text, boolean isLeft) {}

    /// Draws the first form of the mark that fits.
    ///
    /// @return the bounds of the mark; null if no form fits
    @Nullable Box next() {
        long next = readings.next();
        String whole = longestForm();
        List<Form> forms = new ArrayList<>(List.of(new Form(line, whole, false)));
        Box spare = lines.spare();
        if (spare != null) {
            forms.add(new Form(spare, whole, false));
            forms.add(new Form(spare, whole, true));
        }
        forms.add(new Form(line, whole, true));
        note.forms().stream().skip(1).forEach(text -> forms.add(new Form(line, text, false)));
        forms.add(new Form(line, "", false));
        for (Form form : forms) {
            Box box = place(form, next);
            if (form.text.isEmpty() ? lines.take(box) : lines.takeAvoidingTicks(box)) {
                write(form, box, lines.track().window().showsEdge(next));
                lines.drawing().add(note.element(whole, box));
                return box;
            }
        }
        lines.addIfReferenced(note);
        return null;
    }

    private String longestForm() {
        return note.forms().getFirst();
    }

    /// Whether the spare line has room for the triangle.
    boolean fitsSpare() {
        Box spare = lines.spare();
        return spare != null
                && lines.taken().isFree(place(new Form(spare, "", false), readings.next()));
    }

    /// Whether the mark with its longest label, plus `width` pixels, fits into the group's line.
    boolean leavesRoom(double width) {
        return place(new Form(line, longestForm(), false), readings.next()).right() + width
                <= line.right();
    }

    private Box place(Form form, long next) {
        Box cells = lines.track().box();
        double centre = lines.track().cell(next).centreX();
        double x = Math.max(cells.x(), Math.min(centre - POINTER / 2, cells.right() - POINTER));
        double width = POINTER + lines.drawing().width(form.text, TextStyle.STRONG);
        return LinesAroundLog.in(form.line, form.isLeft ? x + POINTER - width : x, width);
    }

    /// @param isInRow whether the offset is in view. If not, the triangle is omitted, because it
    ///   would point at another offset
    private void write(Form form, Box box, boolean isInRow) {
        DrawingBuilder drawing = lines.drawing();
        Paint colour = Paint.of(readings.progress().textColour());
        Paint on = lines.track().on();
        double y = box.centreY() + 1;
        if (isInRow) {
            double x = form.isLeft ? box.right() - POINTER / 2 : box.x() + POINTER / 2;
            drawing.labelCentred(x, y, MarkNames.HERE, TextStyle.MONO, colour, on);
        }
        if (!form.text.isEmpty()) {
            double x = form.isLeft ? box.x() : box.x() + POINTER;
            drawing.label(x, y, form.text, TextStyle.STRONG, colour, on);
        }
    }
}
