package dev.vitrine.picture.messages;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.messages.Sequence.Actor;
import dev.vitrine.picture.messages.Sequence.Heading;
import dev.vitrine.picture.messages.Sequence.Leg;
import dev.vitrine.picture.messages.Sequence.Mark;
import dev.vitrine.picture.messages.Sequence.Row;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws a [Sequence]: row by row for a list, or whole for a file. A request has a solid line, and
/// an answer a dashed one.
public record SequenceDrawing(Sequence sequence, double width, TextMeasure measure) {
    public static final double HEADING_HEIGHT = 18;

    /// The least height of a message or a mark, and the height with which it looks best.
    public static final double ROW_HEIGHT_MIN = 23;

    public static final double ROW_HEIGHT = 30;

    public static final Colour GROUND = Colour.PANEL;

    private static final double MARGIN = 8;
    private static final double NAMES_HEIGHT = 20;
    private static final double HEAD = 4;
    private static final double DOT = 3.5;
    private static final double GAP = 6;
    private static final double LINE = 1.5;

    /// How a row of a list stands out.
    public enum Look {
        PLAIN,
        /// The stage shows it.
        CURRENT,
        SELECTED;

        Paint ground() {
            return switch (this) {
                case PLAIN -> Paint.of(GROUND);
                case CURRENT -> Paint.mix(Colour.ACCENT, 0.07, GROUND);
                case SELECTED -> Paint.mix(Colour.ACCENT, 0.16, GROUND);
            };
        }
    }

    public Drawing whole() {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        double y = names(drawing);
        for (Row row : sequence.rows()) {
            double height = row instanceof Heading ? HEADING_HEIGHT : ROW_HEIGHT;
            row(drawing, row, new Box(0, y, width, height), Look.PLAIN);
            y += height;
        }
        return drawing.drawing(width, y);
    }

    /// The names above the columns. A click on one selects its actor.
    public Drawing names() {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        return drawing.drawing(width, names(drawing));
    }

    public Drawing row(Row row, double height, Look look) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        row(drawing, row, new Box(0, 0, width, height), look);
        return drawing.drawing(width, height);
    }

    private double pitch() {
        return (width - 2 * MARGIN) / Math.max(1, sequence.actors().size());
    }

    private double xOf(int column) {
        return Math.floor(MARGIN + (column + 0.5) * pitch());
    }

    private double xOf(Subject party) {
        return xOf(sequence.columnOf(party));
    }

    /// Names that are wider than their column take turns on up to three lines.
    private double names(DrawingBuilder drawing) {
        List<Actor> actors = sequence.actors();
        double widest =
                actors.stream()
                        .mapToDouble(each -> drawing.width(each.name(), TextStyle.STRONG))
                        .max()
                        .orElse(0);
        int lines = Math.clamp((long) Math.ceil((widest + HEAD) / pitch()), 1, 3);
        double lineHeight = TextStyle.STRONG.height();
        List<String> all = actors.stream().map(Actor::name).toList();
        for (int i = 0; i < actors.size(); i++) {
            Actor actor = actors.get(i);
            String name =
                    drawing.fitName(actor.name(), all, lines * pitch() - HEAD, TextStyle.STRONG);
            double wide = drawing.width(name, TextStyle.STRONG);
            double x = Math.clamp(xOf(i) - wide / 2, 1, Math.max(1, width - wide - 1));
            double y = NAMES_HEIGHT / 2 + i % lines * lineHeight;
            drawing.label(x, y, name, TextStyle.STRONG, Colour.TEXT, Paint.of(GROUND));
            drawing.add(
                    new DrawnElement(
                            "actor-" + i,
                            actor.subject() instanceof Subject.OfNode
                                    ? DrawnElement.Role.BROKER
                                    : DrawnElement.Role.CLIENT,
                            name,
                            "",
                            actor.name(),
                            new Box(x, y - lineHeight / 2, wide, lineHeight),
                            actor.subject()));
        }
        return NAMES_HEIGHT + (lines - 1) * lineHeight;
    }

    private void row(DrawingBuilder drawing, Row row, Box box, Look look) {
        Paint on =
                row instanceof Heading && look != Look.SELECTED
                        ? Paint.mix(Colour.CARD_BORDER, 0.4, GROUND)
                        : look.ground();
        drawing.add(new Shape.Plate(box, 0, on, null, 0, Shape.Dash.SOLID));
        for (int i = 0; !(row instanceof Heading) && i < sequence.actors().size(); i++) {
            drawing.add(
                    new Shape.Line(
                            xOf(i),
                            box.y(),
                            xOf(i),
                            box.bottom(),
                            1,
                            Paint.of(Colour.CARD_BORDER)));
        }
        switch (row) {
            case Heading(int _, String text) ->
                    drawing.label(
                            MARGIN,
                            box.centreY(),
                            drawing.fit(text, width - 2 * MARGIN, TextStyle.SMALL_STRONG),
                            TextStyle.SMALL_STRONG,
                            Colour.MUTED,
                            on);
            case Mark mark -> mark(drawing, mark, box.centreY(), on);
            case Sent sent -> message(drawing, sent, box, on);
        }
        if (look == Look.SELECTED) {
            drawing.add(
                    new Shape.Plate(box, 0, null, Paint.of(Colour.ACCENT), 1, Shape.Dash.SOLID));
        }
    }

    private void mark(DrawingBuilder drawing, Mark mark, double y, Paint on) {
        Colour colour = mark.isBad() ? Colour.DANGER_TEXT : Colour.TEXT;
        double x = xOf(mark.actor());
        drawing.add(new Shape.Dot(x, y, DOT, Paint.of(colour), on, DOT));
        double right = width - MARGIN - x - DOT - GAP;
        double left = x - MARGIN - DOT - GAP;
        Words words = fitted(drawing, mark.words(), mark.term(), Math.max(left, right));
        words.draw(
                drawing,
                words.width <= right ? x + DOT + GAP : x - DOT - GAP - words.width,
                y,
                colour,
                on);
    }

    private void message(DrawingBuilder drawing, Sent sent, Box box, Paint on) {
        Colour colour = sent.isBad() ? Colour.DANGER_TEXT : Colour.TEXT;
        double y = Math.floor(box.centreY() + 6);
        double left = width;
        for (Leg leg : sent.legs()) {
            left = Math.min(left, Math.min(xOf(leg.from()), xOf(leg.to())));
        }
        Words words = fitted(drawing, sent.words(), sent.term(), width - 2 * MARGIN);
        words.draw(drawing, Math.min(left + GAP, width - MARGIN - words.width), y - 10, colour, on);
        Paint paint = Paint.of(colour);
        for (Leg leg : sent.legs()) {
            arrow(drawing, sent.form(), xOf(leg.from()), xOf(leg.to()), y, paint);
            if (sent.legs().size() > 1) {
                drawing.add(new Shape.Dot(xOf(leg.from()), y, DOT - 1, paint, on, DOT - 1));
            }
        }
    }

    private static void arrow(
            DrawingBuilder drawing,
            Arrow.Form form,
            double from,
            double to,
            double y,
            Paint paint) {
        // All dashes begin at the left, so that the lines of one row lie on each other.
        drawing.add(
                new Shape.Path(
                        List.of(Math.min(from, to), Math.max(from, to)),
                        List.of(y, y),
                        LINE,
                        paint,
                        form == Arrow.Form.ANSWER ? Shape.Dash.DASHED : Shape.Dash.SOLID));
        if (form == Arrow.Form.FAILED) {
            drawing.add(new Shape.Line(to - HEAD, y - HEAD, to + HEAD, y + HEAD, LINE, paint));
            drawing.add(new Shape.Line(to - HEAD, y + HEAD, to + HEAD, y - HEAD, LINE, paint));
        } else {
            double back = to + (to >= from ? -GAP : GAP);
            drawing.add(
                    new Shape.Path(
                            List.of(back, to, back),
                            List.of(y - HEAD, y, y + HEAD),
                            LINE,
                            paint,
                            Shape.Dash.SOLID));
        }
    }

    /// Plain words, and Kafka's name beside them.
    private record Words(String plain, String term, double width) {
        void draw(DrawingBuilder drawing, double x, double y, Colour colour, Paint on) {
            double height = TextStyle.BODY.height();
            Box behind = new Box(x - 1, y - height / 2 + 1, width + 2, height - 2);
            drawing.add(new Shape.Plate(behind, 0, on, null, 0, Shape.Dash.SOLID));
            double end = drawing.label(x, y, plain, TextStyle.BODY, colour, on);
            if (!term.isEmpty()) {
                drawing.label(end + GAP, y, term, TextStyle.SMALL, Colour.MUTED, on);
            }
        }
    }

    private static Words fitted(DrawingBuilder drawing, String plain, String term, double room) {
        double termWidth = term.isEmpty() ? 0 : GAP + drawing.width(term, TextStyle.SMALL);
        boolean hasTerm =
                termWidth <= room / 2 || termWidth + drawing.width(plain, TextStyle.BODY) <= room;
        double taken = hasTerm ? termWidth : 0;
        String words = drawing.fit(plain, room - taken, TextStyle.BODY);
        return new Words(words, hasTerm ? term : "", drawing.width(words, TextStyle.BODY) + taken);
    }
}
