package dev.vitrine.picture.signs.marks;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.LogLines;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.rules.ProgressRule;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Draws the flag at the committed offset of a group: above the cells, or hanging below them. A
/// flag whose offset is not in view has no pole.
record CommittedFlags(LinesAroundLog lines, ProgressRule rule, Note note) {
    private static final double POLE = 2;
    private static final double RADIUS = 4;
    private static final double GAP = 8;

    /// Half the height of a digit.
    private static final double HALF_DIGIT = 4;

    /// @param own the line of the group
    /// @param position the bounds of the group's position mark in that line; null for none
    /// @return the bounds of the flag; null if it was not drawn
    @Nullable Box draw(Box own, @Nullable Box position) {
        // If the committed offset is out of view, the group's bar shows it.
        if (lines.heights().hasBars() && rule.progress().committed() >= 0 && !hasPole()) {
            return null;
        }
        List<String> brief = List.of(note.forms().getLast());
        Box flag =
                lines.heights().hangsFlags()
                        ? draw(note.forms(), lines.spare(), null, lines::take)
                        : null;
        flag = flag != null ? flag : draw(note.forms(), lines.above(), null, lines::take);
        flag = flag != null ? flag : drawAfterLog();
        // The position mark already names the group, so the short form is enough.
        flag =
                flag != null
                        ? flag
                        : draw(
                                position == null ? note.forms() : brief,
                                own,
                                position,
                                lines::takeAvoidingTicks);
        flag = flag != null ? flag : draw(note.forms(), lines.spare(), null, lines::take);
        if (flag != null || rule.flagOffset() < 0) {
            return flag;
        }
        // In the grid, a flag replaces ticks only if a text refers to the flag and not to the
        // ticks.
        return lines.heights().hangsFlags()
                        && (rule.scene().refersTo(Sign.READ) || !note.isReferenced())
                ? null
                : draw(brief, own, position, lines::take);
    }

    /// In the grid, draws the flag beside the end of a log that the group has committed whole.
    /// Below the cells it would meet the flag of the next row.
    private @Nullable Box drawAfterLog() {
        Box cells = lines.track().box();
        String text = note.forms().getLast();
        if (!lines.heights().hangsFlags()
                || !hasPole()
                || rule.flagOffset() != lines.log().row().log().logEndOffset()) {
            return null;
        }
        Box place =
                new Box(
                        pole() + POLE + GAP / 2,
                        cells.centreY() - DrawingBuilder.PILL_HEIGHT / 2,
                        lines.drawing().pillWidth(text),
                        DrawingBuilder.PILL_HEIGHT);
        if (!lines.take(place)) {
            return null;
        }
        paint(text, place);
        return place;
    }

    /// The width that the shortest flag needs after the position mark.
    double width() {
        return GAP + lines.drawing().pillWidth(note.forms().getLast());
    }

    private @Nullable Box draw(
            List<String> texts, @Nullable Box line, @Nullable Box position, Predicate<Box> take) {
        if (line == null) {
            return null;
        }
        for (String text : texts) {
            for (Box place : places(line, position, lines.drawing().pillWidth(text))) {
                if (take.test(place)) {
                    paint(text, place);
                    return place;
                }
            }
        }
        return null;
    }

    private List<Box> places(Box line, @Nullable Box position, double width) {
        Box cells = lines.track().box();
        List<Double> xs = new ArrayList<>();
        boolean hasPole = hasPole();
        if (hasPole) {
            xs.add(pole() - POLE / 2);
            // A label at the previous record may extend to the pole.
            xs.add(pole() + POLE / 2);
        } else if (rule.progress().committed() < lines.track().window().from()) {
            xs.add(cells.x());
        }
        if (position != null
                && (!hasPole || rule.progress().committed() == rule.progress().next())) {
            xs.add(position.right() + GAP);
        }
        if (hasPole) {
            xs.add(pole() + POLE / 2 - width);

            // A short log has no room on either side.
            if (cells.width() < 2 * width) {
                xs.add(Math.max(cells.x(), Math.min(pole() - width / 2, cells.right() - width)));
            }
        } else if (note.isReferenced()
                || rule.isLagNamed()
                || rule.flagOffset() < 0
                || rule.flagOffset() >= lines.track().window().from()) {
            // At the newest record, the flag of an old offset would read as no lag.
            xs.add(cells.right() - width);
        }
        return xs.stream().map(x -> LinesAroundLog.in(line, x, width)).toList();
    }

    private boolean hasPole() {
        return lines.track().window().showsEdge(rule.flagOffset());
    }

    private double pole() {
        OffsetWindow window = lines.track().window();
        return window.edge(rule.flagOffset());
    }

    /// If the committed offset is the log end, frames the empty cell at which the group's next
    /// consumer will begin, and labels it with its offset.
    private void frameNextCell() {
        long offset = rule.progress().committed();
        ReplicaView log = lines.log().row().log();
        if (offset != log.logEndOffset()
                || offset != lines.log().row().end()
                || !lines.track().window().shows(offset)
                || !note.isReferenced()
                || lines.heights().offsets() < LogLines.OFFSETS) {
            return;
        }
        Box cell = lines.track().cell(offset);
        Paint colour = Paint.of(rule.progress().textColour());
        Paint on = lines.track().on();
        DrawingBuilder drawing = lines.drawing();
        String number = NumberFormats.grouped(offset);
        Box below =
                LinesAroundLog.in(
                        Box.around(
                                0,
                                cell.bottom() + LogLines.TO_OFFSETS,
                                0,
                                cell.bottom() + LogLines.TO_OFFSETS,
                                HALF_DIGIT),
                        cell.x(),
                        cell.width());
        if (lines.taken().hasNoText(below.inset(2))) {
            drawing.add(new Shape.Plate(cell, RADIUS, null, colour, POLE, Shape.Dash.SOLID));
            drawing.labelCentred(
                    cell.centreX(), below.centreY(), number, TextStyle.MONO, colour, on);
        }
    }

    private void paint(String text, Box box) {
        DrawingBuilder drawing = lines.drawing();
        Paint colour = Paint.of(rule.progress().textColour());
        Paint on = lines.track().on();
        Box cells = lines.track().box();
        double x = pole();
        if (!rule.progress().hasOwner()) {
            frameNextCell();
        }
        if (hasPole() && box.x() - POLE <= x && x <= box.right()) {
            boolean isAbove = box.y() < cells.y();
            double from = isAbove ? box.bottom() - RADIUS / 2 : cells.bottom() - cells.height() / 3;
            double to = isAbove ? cells.y() + cells.height() / 3 : box.y() + RADIUS / 2;
            lines.placer()
                    .addLast(() ->
                            lines.pole(
                                    x, from, to, POLE, note.meaning().colour(), Shape.Dash.SOLID));
        }
        boolean isNothing = rule.progress().committed() < 0;
        drawing.add(
                isNothing
                        ? new Shape.Plate(box, RADIUS, null, colour, 1.5, Shape.Dash.DASHED)
                        : new Shape.Plate(box, RADIUS, colour, null, 0, Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.STRONG,
                isNothing ? colour : Paint.of(Colour.CARD),
                isNothing ? on : colour);
        drawing.add(note.element(text, box));
    }
}
