package dev.vitrine.picture.signs.marks;

import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Draws brackets at the records that a group has not read yet: records that it has committed
/// anyway, and records that wait for it.
record WaitingBrackets(LinesAroundLog lines, Box line, ReadCells readings) {
    private static final double HOOK = 5;
    private static final double WIDTH = 1.5;
    private static final double GAP = 12;

    /// @param position the bounds of the group's position mark in its line; null for none
    void draw(Note note, @Nullable Box position) {
        Range offsets = Objects.requireNonNull(note.meaning().offsets());
        long from = offsets.from();
        long to = offsets.to();
        Colour colour = note.meaning().colour();
        boolean hasRepeats =
                readings.cells().stream()
                        .anyMatch(cell ->
                                from <= cell.offset() && cell.offset() < to && isRepeated(cell));
        Box span = lines.at(line, from, to);
        for (String text : note.forms()) {
            double width = lines.drawing().width(text, TextStyle.STRONG);
            for (Box place : places(span, width, position)) {
                if (lines.takeAvoidingTicks(place)) {
                    Paint on = lines.track().on();
                    lines.drawing()
                            .label(
                                    place.x(),
                                    place.centreY() + 1,
                                    text,
                                    TextStyle.STRONG,
                                    colour,
                                    on);
                    if (place.y() > line.y() && hasRepeats) {
                        bracketAround(place, span, colour);
                    } else if (leavesRoom(span, offsets)) {
                        bracket(span, colour);
                    }
                    lines.drawing().add(note.element(text, span.union(place)));
                    return;
                }
            }
        }
        lines.addIfReferenced(note);
    }

    private List<Box> places(Box span, double width, @Nullable Box position) {
        List<Box> places = new ArrayList<>();
        Box middle = LinesAroundLog.in(line, Math.rint(span.centreX() - width / 2), width);
        if (position == null || position.right() + GAP <= middle.x()) {
            places.add(middle);
        } else {
            places.add(LinesAroundLog.in(line, position.right() + GAP, width));
        }
        places.add(LinesAroundLog.in(line, span.x(), width));
        places.add(LinesAroundLog.in(line, span.right() - width, width));
        Box spare = lines.spare();
        if (spare != null) {
            places.add(LinesAroundLog.in(spare, middle.x(), width));
        }
        return places;
    }

    /// Whether a bracket would cover no text, and no tick of a record that is not committed yet.
    private boolean leavesRoom(Box span, Range offsets) {
        boolean hasTicks =
                readings.cells().stream()
                        .filter(cell -> offsets.contains(cell.offset()))
                        .anyMatch(cell ->
                                cell.offset() < readings.next() && !readings.of(cell).isEmpty());
        return !hasTicks
                && (line.equals(lines.below(0))
                        || lines.taken()
                                .hasNoText(new Box(span.x(), span.y() - HOOK, span.width(), HOOK)));
    }

    /// Whether the record was read more than once. Its mark, such as "×2", fills the height of the
    /// line.
    private boolean isRepeated(Cell cell) {
        return readings.of(cell).size() > 1;
    }

    /// Draws the two halves of a bracket in the line of its text.
    private void bracketAround(Box text, Box span, Colour colour) {
        if (span.x() < text.x() - HOOK) {
            double y = Math.rint(text.centreY()) + 1;
            half(span.x(), text.x() - HOOK, y, colour);
            half(span.right(), text.right() + HOOK, y, colour);
        }
    }

    private void half(double hook, double end, double y, Colour colour) {
        lines.drawing()
                .add(
                        new Shape.Path(
                                List.of(hook, hook, end),
                                List.of(y - HOOK, y, y),
                                WIDTH,
                                Paint.of(colour),
                                Shape.Dash.SOLID));
    }

    private void bracket(Box span, Colour colour) {
        double y = span.y();
        lines.drawing()
                .add(
                        new Shape.Path(
                                List.of(span.x(), span.x(), span.right(), span.right()),
                                List.of(y - HOOK, y, y, y - HOOK),
                                WIDTH,
                                Paint.of(colour),
                                Shape.Dash.SOLID));
    }
}
