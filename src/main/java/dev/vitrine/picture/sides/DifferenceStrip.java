package dev.vitrine.picture.sides;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.SettingChange;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.sides.Differences.Kind;
import dev.vitrine.picture.sides.Differences.Row;
import dev.vitrine.run.action.ActionLog;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/// Draws the strip below two clusters: a table of the counts that differ, and a time line. The time
/// line shows the actions and the moment at which the clusters diverged, in order but not to scale.
record DifferenceStrip(DrawingBuilder drawing, Box area, ShownNames names) {
    static final double HEIGHT = 92;

    private static final int ROWS_MAX = 3;
    private static final int ACTIONS_MAX = 3;
    private static final double MARGIN = 16;
    private static final double PITCH = 21;
    private static final double DOT = 5;
    private static final Paint GROUND = Paint.of(Colour.PANEL);

    /// `acks=all`
    static String text(SettingChange change) {
        String name = change.setting().setting();
        return change.value().equals(ChangeableSetting.DEFAULT)
                ? say("%s not set", name)
                : name + "=" + change.value();
    }

    /// @param partedAtMs empty while the clusters have not diverged
    void draw(
            SideBySide sides,
            Differences differences,
            List<ActionLog.Done> actions,
            OptionalLong partedAtMs) {
        try (var _ = drawing.as(ShapeKey.of("differences"))) {
            drawing.add(new Shape.Plate(area, 0, GROUND, null, 0, Shape.Dash.SOLID));
            rule(area.x(), area.right(), area.y());
            table(sides, differences);
            timeLine(actions, partedAtMs);
        }
    }

    private void rule(double from, double to, double y) {
        drawing.add(new Shape.Line(from, y, to, y, 1, Paint.of(Colour.CARD_BORDER)));
    }

    private void table(SideBySide sides, Differences differences) {
        int more = differences.different().size() - ROWS_MAX;
        String title =
                differences.different().isEmpty()
                        ? say("Nothing differs")
                        : more > 0 ? say("What differs (%s more)", more) : say("What differs");
        cells(
                0,
                TextStyle.STRONG,
                List.of(title, column(sides.left(), sides), column(sides.right(), sides)),
                List.of(Colour.MUTED, Colour.MUTED, Colour.MUTED));
        List<Row> rows =
                Stream.concat(differences.different().stream(), differences.same().stream())
                        .limit(ROWS_MAX)
                        .toList();
        for (int i = 0; i < rows.size(); i++) {
            Row row = rows.get(i);
            boolean differs = i < differences.different().size();
            Colour colour = differs ? Colour.TEXT : Colour.MUTED;
            List<String> texts =
                    List.of(
                            name(row, names),
                            NumberFormats.grouped(row.left()),
                            NumberFormats.grouped(row.right()));
            Box box =
                    cells(
                            i + 1,
                            differs ? TextStyle.TITLE : TextStyle.BODY,
                            texts,
                            List.of(
                                    colour,
                                    colour(row, row.left(), colour),
                                    colour(row, row.right(), colour)));
            rule(box.x(), box.right(), box.y());
            String said = sentence(row, names);
            drawing.add(
                    new DrawnElement(
                            (differs ? "differs-" : "same-") + i,
                            DrawnElement.Role.NOTE,
                            said,
                            "",
                            said,
                            box));
        }
    }

    /// The heading of a column: `name=value`, or only the value if either heading is too wide.
    private String column(SettingChange change, SideBySide sides) {
        double width = (area.width() / 2 - MARGIN) / 4 - DOT;
        boolean fits =
                Stream.of(text(sides.left()), text(sides.right()))
                        .allMatch(each -> drawing.fit(each, width, TextStyle.STRONG).equals(each));
        return fits ? text(change) : change.value();
    }

    private static Colour colour(Row row, long count, Colour usual) {
        boolean isBad =
                row.kind() == Kind.LOST
                        || row.kind() == Kind.FAILED
                        || row.kind() == Kind.READ_TWICE;
        return !isBad ? usual : count > 0 ? Colour.DANGER_TEXT : Colour.GOOD_TEXT;
    }

    private Box cells(int line, TextStyle style, List<String> texts, List<Colour> colours) {
        Box box =
                new Box(
                        area.x() + MARGIN,
                        area.y() + 4 + line * PITCH,
                        area.width() / 2 - MARGIN,
                        PITCH);
        double[] edges = {0, 0.5, 0.75, 1};
        for (int i = 0; i < texts.size(); i++) {
            String text =
                    drawing.fit(texts.get(i), box.width() * (edges[i + 1] - edges[i]) - DOT, style);
            drawing.label(
                    Math.rint(box.x() + box.width() * edges[i]),
                    box.centreY(),
                    text,
                    style,
                    colours.get(i),
                    GROUND);
        }
        return box;
    }

    static String sentence(Row row, ShownNames names) {
        return say(
                "%s: %s on the left, %s on the right",
                name(row, names),
                NumberFormats.grouped(row.left()),
                NumberFormats.grouped(row.right()));
    }

    private static String name(Row row, ShownNames names) {
        return switch (row.kind()) {
            case LOST -> say("Lost records of %s", names.of(row.name()));
            case FAILED -> say("Failed records of %s", names.of(row.name()));
            case READ_TWICE -> say("Records that %s read twice", names.of(row.name()));
            case ACKNOWLEDGED -> say("Records that %s believes stored", names.of(row.name()));
            case READ -> say("Records that %s has read", names.of(row.name()));
            case LOG_END -> say("Length of the log of %s", row.name());
            case SENT -> say("Records that %s has sent", names.of(row.name()));
            case IN_SYNC -> say("In-sync replicas of %s", row.name());
            case RUNNING -> say("Running brokers");
        };
    }

    /// The newest actions for the time line. A fault on several brokers is one action per broker,
    /// but gets only one mark.
    private List<ActionLog.Done> newest(List<ActionLog.Done> actions) {
        List<ActionLog.Done> kept = new ArrayList<>();
        for (ActionLog.Done each : actions) {
            if (kept.isEmpty()
                    || !(each.action() instanceof Action.Break)
                    || !kept.getLast().action().mark(names).equals(each.action().mark(names))) {
                kept.add(each);
            }
        }
        return kept.subList(Math.max(0, kept.size() - ACTIONS_MAX), kept.size());
    }

    private void timeLine(List<ActionLog.Done> actions, OptionalLong partedAtMs) {
        List<String> marks = new ArrayList<>();
        int parted = partedAtMs.isPresent() ? 0 : -1;
        for (ActionLog.Done each : newest(actions)) {
            marks.add(each.action().mark(names));
            if (partedAtMs.isPresent() && each.atMs() <= partedAtMs.getAsLong()) {
                parted = marks.size();
            }
        }
        String parting = say("from here on they differ");
        if (parted >= 0) {
            marks.add(parted, parting);
        }
        double from = area.centreX() + 2 * MARGIN;
        double to = area.right() - MARGIN;
        double y = area.centreY();
        // The labels alternate above and below the line, so each may be as wide as two marks.
        double pitch = (to - from) / (ACTIONS_MAX + 2);
        drawing.add(new Shape.Line(from, y, to, y, 3, Paint.of(Colour.CARD_BORDER)));
        if (parted >= 0) {
            double x = Math.rint(from + (parted + 1) * pitch);
            drawing.add(new Shape.Line(x, y, to, y, 3, Paint.of(Colour.DANGER)));
            drawing.add(
                    new DrawnElement(
                            "parting",
                            DrawnElement.Role.NOTE,
                            parting,
                            "",
                            parting,
                            Box.around(x, y, x, y, 2 * DOT)));
        }
        for (int i = 0; i < marks.size(); i++) {
            double x = Math.rint(from + (i + 1) * pitch);
            Paint paint = Paint.of(i == parted ? Colour.DANGER_TEXT : Colour.MUTED);
            TextStyle style = i == parted ? TextStyle.STRONG : TextStyle.BODY;
            drawing.add(new Shape.Dot(x, y, DOT, paint, GROUND, DOT + 2));
            drawing.labelCentred(
                    x,
                    y + (i % 2 == 0 ? -PITCH : PITCH),
                    drawing.fit(marks.get(i), 2 * pitch - DOT, style),
                    style,
                    paint,
                    GROUND);
        }
    }
}
