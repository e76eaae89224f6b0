package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.scene.Reader;
import dev.vitrine.picture.scene.Readings;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Marks where a group reads next.
///
/// @param withOffset whether the student knows offsets
record PositionMarks(SignLines lines, Box line, Readings readings, boolean withOffset) {
    /// The room for the triangle.
    private static final double POINTER = 14;

    /// @param isLeft whether the text is on the left of the triangle
    private record Form(Box line, String text, boolean isLeft) {}

    /// @return the box of the mark; null if there is none
    @Nullable Box next() {
        long next = readings.next();
        if (next < 0) {
            return null;
        }
        Reader reader = readings.reader();
        String offset = NumberFormats.grouped(next);
        String whole = whole();
        List<Form> forms = new ArrayList<>(List.of(new Form(line, whole, false)));
        Box spare = lines.spare();
        if (spare != null) {
            forms.add(new Form(spare, whole, false));
            forms.add(new Form(spare, whole, true));
        }
        forms.add(new Form(line, whole, true));
        if (withOffset) {
            forms.add(new Form(line, say("next: %s", offset), false));
        }
        forms.add(new Form(line, say("next"), false));
        forms.add(new Form(line, "", false));
        for (Form form : forms) {
            Box box = place(form, next);
            if (form.text.isEmpty() ? lines.take(box) : lines.takeUnwanted(box)) {
                write(form, box, lines.track().window().showsEdge(next));
                lines.describe(
                        id(),
                        whole,
                        whole,
                        box,
                        reader.meaning(Sign.POSITION, reader.textInk(), lines.replica())
                                .at(next, next + 1));
                return box;
            }
        }
        return null;
    }

    private String whole() {
        ReplicaView log = lines.log().row().log();
        if (readings.reader().skipsAborted()
                && Reader.isHeldBack(log)
                && readings.next() == log.lastStableOffset()) {
            return say("%s must wait here", lines.nameOf(readings.reader().group().name()));
        }
        String offset = NumberFormats.grouped(readings.next());
        String group = lines.nameOf(readings.reader().group().name());
        return withOffset ? say("%s reads next: %s", group, offset) : say("next");
    }

    /// Whether the spare line has room for the triangle.
    boolean fitsSpare() {
        Box spare = lines.spare();
        return spare != null
                && lines.taken().isFree(place(new Form(spare, "", false), readings.next()));
    }

    /// Whether the whole mark and so much more fit into the group's line.
    boolean leavesRoom(double width) {
        return place(new Form(line, whole(), false), readings.next()).right() + width
                <= line.right();
    }

    /// Lets the flag at the same offset stand for the mark.
    void nextAt(Box flag) {
        Reader reader = readings.reader();
        long next = readings.next();
        SignMeaning meaning = reader.meaning(Sign.POSITION, reader.textInk(), lines.replica());
        lines.drawing().sign(id(), whole(), flag, meaning.at(next, next + 1));
    }

    private String id() {
        return "reads-" + lines.log().row().log().id() + "-" + readings.reader().group().name();
    }

    private Box place(Form form, long next) {
        Box cells = lines.track().box();
        double centre = lines.track().cell(next).centreX();
        double x = StageGeometry.clamp(centre - POINTER / 2, cells.x(), cells.right() - POINTER);
        double width = POINTER + lines.drawing().width(form.text, TextStyle.STRONG);
        return SignLines.in(form.line, form.isLeft ? x + POINTER - width : x, width);
    }

    /// @param isInRow whether the row has the offset; otherwise the triangle would point at another
    private void write(Form form, Box box, boolean isInRow) {
        DrawingBuilder drawing = lines.drawing();
        Tint ink = Tint.of(readings.reader().textInk());
        Tint on = lines.track().on();
        double y = box.centreY() + 1;
        if (isInRow) {
            double x = form.isLeft ? box.right() - POINTER / 2 : box.x() + POINTER / 2;
            drawing.labelCentred(x, y, MarkNames.HERE, TextStyle.MONO, ink, on);
        }
        if (!form.text.isEmpty()) {
            double x = form.isLeft ? box.x() : box.x() + POINTER;
            drawing.label(x, y, form.text, TextStyle.STRONG, ink, on);
        }
    }
}
