package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Draws a flag at the committed offset of each group, above the cells. Where there is no room for
/// it, it hangs in the line of its group. "nothing committed" has no pole.
///
/// @param isNamed whether a flag names its group
record CommittedFlags(SignLines lines, boolean isNamed, StageOptions options) {
    private static final double POLE = 2;
    private static final double RADIUS = 4;
    private static final double GAP = 8;

    /// The pole of a hanging flag starts below the line of the high watermark.
    private static final double BELOW_CELLS = 4;

    /// @param own the line of the group
    /// @param position the group's mark in that line; null for none
    /// @return the box of the flag; null if there is no room for it
    @Nullable Box draw(Reader reader, Box own, @Nullable Box position) {
        String brief = text(reader);
        List<String> texts = isNamed ? List.of(named(reader), brief) : List.of(brief);
        Box above = lines.above();
        boolean isSubject =
                options.refersTo(reader.meaning(Sign.COMMITTED, reader.textInk(), lines.replica()));
        if (isNamed && reader.committed() < 0 && !isSubject && !options.references().isEmpty()) {
            // It would draw the eye away from the group that the step is about.
            return null;
        }
        List<String> longer = new ArrayList<>(texts);
        // During a question the explanation would be the answer.
        if (isSubject && reader.committed() >= 0 && options.answers().offered().isEmpty()) {
            longer.addFirst(explained(reader, texts.getFirst()));
        }
        Box flag = above == null ? null : draw(reader, longer, above, null, lines::take);
        if (flag == null) {
            // The mark of the position names the group.
            List<String> hanging = position == null ? texts : List.of(brief);
            if (position == null
                    && above == null
                    && reader.committed() >= 0
                    && reader.committed() == reader.next()
                    && options.refersTo(
                            reader.meaning(Sign.POSITION, reader.ink(), lines.replica()))) {
                // The flag stands for the position too.
                hanging =
                        Stream.concat(
                                        Stream.of(say("%s = next to read", texts.getFirst())),
                                        texts.stream())
                                .toList();
            }
            flag = draw(reader, hanging, own, position, lines::takeUnwanted);
        }
        Box spare = lines.spare();
        if (flag == null && spare != null) {
            flag = draw(reader, texts, spare, null, lines::take);
        }
        if (flag == null && reader.committed() >= 0) {
            flag = draw(reader, List.of(brief), own, position, lines::take);
        }
        if (flag != null) {
            new ResetMarks(lines, reader, flag).draw(options);
        }
        return flag;
    }

    /// The text with what follows from it, where the other signs do not show that.
    private String explained(Reader reader, String text) {
        if (!reader.hasOwner()) {
            return say("%s = next to read", text);
        }
        long lag = Math.max(0, lines.log().row().log().highWatermark() - reader.committed());
        boolean isAhead = reader.commitsFirst() && reader.passed() < reader.committed();
        return isAhead && options.explains(Term.LAG)
                ? say("%s, so the lag is %s", text, NumberFormats.grouped(lag))
                : text;
    }

    /// The room that a flag needs after the mark of the position.
    double width(Reader reader) {
        return GAP + lines.drawing().pillWidth(text(reader));
    }

    /// Without a commit, the flag of a program from outside stands where it fetches.
    private static long offset(Reader reader) {
        return reader.committed() < 0 && reader.clients().stream().noneMatch(ClientView::inApp)
                ? reader.next()
                : reader.committed();
    }

    private static String text(Reader reader) {
        if (offset(reader) != reader.committed()) {
            return say("fetches at %s, no commit", NumberFormats.grouped(offset(reader)));
        }
        return reader.committed() < 0
                ? say("nothing committed")
                : say("committed %s", NumberFormats.grouped(reader.committed()));
    }

    private String named(Reader reader) {
        return lines.nameOf(reader.group().name()) + ": " + text(reader);
    }

    private @Nullable Box draw(
            Reader reader,
            List<String> texts,
            Box line,
            @Nullable Box position,
            Predicate<Box> take) {
        for (String text : texts) {
            for (Box place : places(reader, line, position, lines.drawing().pillWidth(text))) {
                if (take.test(place)) {
                    paint(reader, text, named(reader), place);
                    return place;
                }
            }
        }
        return null;
    }

    private List<Box> places(Reader reader, Box line, @Nullable Box position, double width) {
        Box cells = lines.track().box();
        List<Double> xs = new ArrayList<>();
        boolean hasPole = hasPole(reader);
        if (hasPole) {
            xs.add(pole(reader) - POLE / 2);
        } else if (reader.committed() < lines.track().window().from()) {
            xs.add(cells.x());
        }
        if (position != null && (!hasPole || reader.committed() == reader.next())) {
            xs.add(position.right() + GAP);
        }
        if (hasPole) {
            xs.add(pole(reader) + POLE / 2 - width);
            // The flag of another group may be on the right of the same pole.
            xs.add(pole(reader) - 2 * POLE - width);
        } else {
            xs.add(cells.right() - width);
        }
        return xs.stream().map(x -> SignLines.in(line, x, width)).toList();
    }

    private boolean hasPole(Reader reader) {
        return lines.track().window().showsEdge(offset(reader));
    }

    private double pole(Reader reader) {
        OffsetWindow window = lines.track().window();
        return window.edge(offset(reader));
    }

    /// Frames the empty place at which the group's next reader will begin, and gives it its offset.
    private void nextPlace(Reader reader) {
        long offset = reader.committed();
        SignMeaning meaning = reader.meaning(Sign.COMMITTED, reader.textInk(), lines.replica());
        ReplicaView log = lines.log().row().log();
        if (offset != log.logEndOffset()
                || offset != lines.log().row().end()
                || !lines.track().window().shows(offset)
                || !options.refersTo(meaning)) {
            return;
        }
        Box cell = lines.track().cell(offset);
        Tint ink = Tint.of(reader.textInk());
        Tint on = lines.track().on();
        DrawingBuilder drawing = lines.drawing();
        String number = NumberFormats.grouped(offset);
        Box below =
                new Box(
                        cell.x(),
                        cell.bottom() + RecordMeasures.READ,
                        cell.width(),
                        RecordMeasures.OFFSETS);
        if (lines.taken().hasNoText(below.inset(2))) {
            drawing.add(new Shape.Plate(cell, RADIUS, null, ink, POLE, Shape.Dash.SOLID));
            drawing.labelCentred(cell.centreX(), below.centreY(), number, TextStyle.MONO, ink, on);
        }
    }

    private void paint(Reader reader, String text, String tip, Box box) {
        DrawingBuilder drawing = lines.drawing();
        Tint ink = Tint.of(reader.textInk());
        Tint on = lines.track().on();
        Box cells = lines.track().box();
        double x = pole(reader);
        // A pole would cross the lines of the groups before this one.
        boolean isNear = box.y() <= lines.below(0).y();
        if (!reader.hasOwner()) {
            nextPlace(reader);
        }
        if (hasPole(reader) && isNear && box.x() <= x && x <= box.right()) {
            boolean isAbove = box.y() < cells.y();
            double from = isAbove ? box.y() : cells.bottom() + BELOW_CELLS;
            double to = isAbove ? cells.y() + cells.height() / 3 : box.bottom();
            Box pole = new Box(x - POLE / 2, from, POLE, to - from);
            if (isAbove && !lines.taken().hasNoText(pole)) {
                pole = new Box(pole.x(), from, POLE, cells.y() - from);
            }
            drawing.add(new Shape.Plate(pole, 1, ink, null, 0, Shape.Dash.SOLID));
        }
        boolean isNothing = reader.committed() < 0;
        drawing.add(
                isNothing
                        ? new Shape.Plate(box, RADIUS, null, ink, 1.5, Shape.Dash.DASHED)
                        : new Shape.Plate(box, RADIUS, ink, null, 0, Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.STRONG,
                isNothing ? ink : Tint.of(Ink.CARD),
                isNothing ? on : ink);
        Subject replica = lines.replica();
        SignMeaning meaning = reader.meaning(Sign.COMMITTED, reader.textInk(), replica);
        lines.describe(
                "committed-" + lines.log().row().log().id() + "-" + reader.group().name(),
                text,
                tip,
                box,
                isNothing ? meaning : meaning.at(reader.committed(), reader.committed() + 1));
    }
}
