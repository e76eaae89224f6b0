package dev.vitrine.picture.signs.marks;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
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
import dev.vitrine.projection.snapshot.OffsetResets;
import dev.vitrine.projection.snapshot.OffsetResets.Rewind;
import dev.vitrine.workload.NewOffsets;

import java.util.List;
import java.util.stream.Stream;

/// Shows beside a group's flag what a reset of its offset did: the words that it was refused, or an
/// arrow from the former offset back to the flag.
///
/// @param flag of the committed offset
record ResetMarks(SignLines lines, Reader reader, Box flag) {
    private static final double GAP = 6;
    private static final double PEN = 2;
    private static final double HEAD = 6;
    private static final double RADIUS = 4;

    void draw(StageOptions options) {
        OffsetResets resets = reader.group().past().resets();
        SignMeaning refusal = reader.meaning(Sign.RESET_REFUSED, Ink.DANGER_TEXT, lines.replica());
        if (resets.refused() > 0
                && !reader.group().members().isEmpty()
                && options.refersTo(refusal)) {
            refused(refusal);
        }
        SignMeaning reset = reader.meaning(Sign.RESET, reader.textInk(), lines.replica());
        if (options.refersTo(reset)) {
            resets.rewinds().stream()
                    .filter(each -> each.id().equals(lines.log().row().log().id()))
                    .filter(each -> each.to() == reader.committed())
                    .forEach(each -> {
                        arrow(each, reset);
                        options.actions().forEach(action -> time(action, reset));
                    });
        }
    }

    /// Names the time to which the step has reset the group. The brokers learn only the offset.
    private void time(Action action, SignMeaning meaning) {
        if (action instanceof Action.SetOffsets(var offsets)
                && offsets.group().equals(reader.group().name())
                && offsets.topic().equals(lines.log().row().log().id().topic())
                && offsets.position() instanceof NewOffsets.Position.Time(var time)
                && isFirstFrom(time.epochMs())) {
            String text = say("reset to %s", time.timeOfDay());
            double width = lines.drawing().pillWidth(text);
            Box box = SignLines.in(flag, flag.x() - GAP - width, width);
            if (lines.take(box)) {
                lines.drawing().pill(box.centreX(), box.centreY(), text, Ink.ACCENT, true);
                lines.describe(id("reset-time"), text, text, box, meaning);
            }
        }
    }

    /// Whether the flag is at the first record from a time on. It may be from another reset.
    private boolean isFirstFrom(long timeMs) {
        return lines.log().row().cells(lines.track().window()).stream()
                .flatMap(cell -> Stream.ofNullable(cell.record()))
                .filter(record -> record.timestampMs() >= timeMs)
                .limit(1)
                .anyMatch(record -> record.offset() == reader.committed());
    }

    private void refused(SignMeaning meaning) {
        DrawingBuilder drawing = lines.drawing();
        for (String text :
                List.of(say("reset refused: the group still runs"), say("reset refused"))) {
            double width = drawing.pillWidth(text);
            for (double x : List.of(flag.x() - GAP - width, flag.right() + GAP)) {
                Box box = SignLines.in(flag, x, width);
                if (lines.take(box)) {
                    drawing.pill(box.centreX(), box.centreY(), text, Ink.DANGER_TEXT, true);
                    lines.describe(id("reset-refused"), text, text, box, meaning);
                    return;
                }
            }
        }
    }

    private void arrow(Rewind rewind, SignMeaning meaning) {
        OffsetWindow window = lines.track().window();
        if (!window.showsEdge(rewind.from())) {
            return;
        }
        String from = NumberFormats.grouped(rewind.from());
        double pole = window.edge(rewind.from());
        double tip = flag.right() + GAP;
        for (String text : List.of(say("before the reset: %s", from), say("before: %s", from))) {
            double width = lines.drawing().pillWidth(text);
            for (double x : List.of(pole, pole - width)) {
                Box whole = SignLines.in(flag, tip, Math.max(0, x + width - tip));
                if (x - tip >= 3 * HEAD && lines.take(whole)) {
                    paint(text, SignLines.in(flag, x, width), pole, tip);
                    lines.describe(id("reset"), text, text, whole, meaning);
                    return;
                }
            }
        }
    }

    private void paint(String text, Box former, double pole, double tip) {
        DrawingBuilder drawing = lines.drawing();
        Tint ink = Tint.of(reader.textInk());
        Box cells = lines.track().box();
        double y = former.centreY();
        drawing.add(new Shape.Plate(former, RADIUS, null, ink, 1.5, Shape.Dash.DASHED));
        drawing.labelCentred(former.centreX(), y, text, TextStyle.STRONG, ink, lines.track().on());
        if (former.y() < cells.y()) {
            double foot = cells.y() + cells.height() / 3;
            drawing.add(
                    new Shape.Path(
                            List.of(pole, pole), List.of(y, foot), 1.5, ink, Shape.Dash.DASHED));
        }
        drawing.add(new Shape.Line(tip, y, former.x(), y, PEN, ink));
        drawing.add(
                new Shape.Path(
                        List.of(tip + HEAD, tip, tip + HEAD),
                        List.of(y - HEAD, y, y + HEAD),
                        PEN,
                        ink,
                        Shape.Dash.SOLID));
    }

    private String id(String what) {
        return lines.log().row().id(what + "-" + reader.group().name());
    }
}
