package dev.vitrine.picture.signs;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Draws a bracket along a range of records. The line has gaps for its label and for other signs.
/// An end has no hook if the range continues beyond the drawn cells.
///
/// @param labelBounds already reserved
record Bracket(DrawingBuilder drawing, TakenPlaces taken, Note note, Box labelBounds, Box cells) {
    private static final double HOOK = 5;

    private static final double PEN = 1.5;
    private static final double INSET = 2;

    /// @return the bounds of the line and the label
    Box draw() {
        double left = cells.x() + INSET;
        double right = cells.right() - INSET;
        boolean isBelow = labelBounds.y() > cells.y();
        Box line = new Box(left, labelBounds.y(), right - left, labelBounds.height());
        if (isBelow) {
            // Below the cells, the bracket lies above its label.
            double top = labelBounds.y() + 1;
            List<Double> xs = List.of(left, left, right, right);
            List<Double> ys = List.of(top - HOOK, top, top, top - HOOK);
            int first = hasOlder() ? 1 : 0;
            int end = xs.size() - (hasNewer() ? 1 : 0);
            path(xs.subList(first, end), ys.subList(first, end));
            return line.union(labelBounds);
        }
        List<Box> gaps = new ArrayList<>(taken.in(line));
        gaps.sort(Comparator.comparingDouble(Box::x));
        double from = left;
        for (Box gap : gaps) {
            part(line, from, Math.min(right, gap.x() - HOOK));
            from = Math.max(from, gap.right() + HOOK);
        }
        part(line, from, right);
        return line.union(labelBounds);
    }

    private void part(Box line, double from, double to) {
        if (to - from < INSET) {
            return;
        }
        double y = Math.rint(line.centreY());
        path(List.of(from, to), List.of(y, y));
        if (from == line.x() && !hasOlder()) {
            hook(from, y);
        }
        if (to == line.right() && !hasNewer()) {
            hook(to, y);
        }
        taken.reserve(new Box(from, line.y(), to - from, line.height()));
    }

    private void hook(double x, double y) {
        path(List.of(x, x), List.of(y, y + HOOK));
    }

    private boolean hasOlder() {
        return note.at() instanceof Anchor.Cells at && at.offsets().from() < at.shown().from();
    }

    private boolean hasNewer() {
        return note.at() instanceof Anchor.Cells at && at.offsets().to() > at.shown().to();
    }

    private void path(List<Double> xs, List<Double> ys) {
        drawing.add(
                new Shape.Path(xs, ys, PEN, Paint.of(note.meaning().colour()), Shape.Dash.SOLID));
    }
}
