package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.Tint;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The line of a bracket along some records. It has gaps for its words and for other signs. It has
/// no hook at an end where its records go on without cells.
///
/// @param words the place of its words, which is taken
record Bracket(DrawingBuilder drawing, TakenPlaces taken, Note note, Box words, Box cells) {
    private static final double HOOK = 5;
    private static final double HEAD = 4;
    private static final double PEN = 1.5;
    private static final double INSET = 2;

    /// @return the box of the line and the words
    Box draw() {
        double left = cells.x() + INSET;
        double right = cells.right() - INSET;
        boolean isBelow = words.y() > cells.y();
        Box line = new Box(left, words.y(), right - left, words.height());
        if (isBelow && cells.width() - words.width() < 6 * HOOK) {
            // Without room beside the words, the bracket lies above them.
            double top = words.y() + 1;
            List<Double> xs = List.of(left, left, right, right);
            List<Double> ys = List.of(top - HOOK, top, top, top - HOOK);
            int first = hasOlder() ? 1 : 0;
            int end = xs.size() - (hasNewer() ? 1 : 0);
            path(xs.subList(first, end), ys.subList(first, end));
            return line.union(words);
        }
        List<Box> gaps = new ArrayList<>(taken.in(line));
        gaps.sort(Comparator.comparingDouble(Box::x));
        double from = left;
        for (Box gap : gaps) {
            part(line, from, Math.min(right, gap.x() - HOOK), isBelow);
            from = Math.max(from, gap.right() + HOOK);
        }
        part(line, from, right, isBelow);
        return line.union(words);
    }

    private void part(Box line, double from, double to, boolean isBelow) {
        if (to - from < (note.look() == Note.Look.BRACKET ? INSET : HOOK + 1)) {
            return;
        }
        double y = Math.rint(line.centreY());
        path(List.of(from, to), List.of(y, y));
        double tip = y + (isBelow ? -HOOK : HOOK);
        if (from == line.x()) {
            end(from, y, tip, note.look() == Note.Look.ARROW_BACK ? HOOK : 0, hasOlder());
        }
        if (to == line.right()) {
            end(to, y, tip, note.look() == Note.Look.ARROW ? -HOOK : 0, hasNewer());
        }
        taken.reserve(new Box(from, line.y(), to - from, line.height()));
    }

    /// @param back from the point of an arrowhead to its back; 0 for a hook
    private void end(double x, double y, double tip, double back, boolean isOpen) {
        if (back != 0) {
            path(List.of(x + back, x, x + back), List.of(y - HEAD, y, y + HEAD));
        } else if (!isOpen) {
            path(List.of(x, x), List.of(y, tip));
        }
    }

    private boolean hasOlder() {
        return note.at() instanceof Anchor.Cells at && at.offsets().from() < at.shown().from();
    }

    private boolean hasNewer() {
        return note.at() instanceof Anchor.Cells at && at.offsets().to() > at.shown().to();
    }

    private void path(List<Double> xs, List<Double> ys) {
        drawing.add(new Shape.Path(xs, ys, PEN, Tint.of(note.meaning().ink()), Shape.Dash.SOLID));
    }
}
