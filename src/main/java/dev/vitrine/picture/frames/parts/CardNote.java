package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// A few lines of text in a box on a card, in the colour of their sign: a producer's note, or a
/// name tag.
///
/// @param isOutdated whether to draw an `outdated` pill on the top edge
/// @param brief a shorter text, for a card that is too small for the lines
public record CardNote(
        String id, List<CardPart> lines, boolean isOutdated, SignMeaning meaning, String brief)
        implements CardPart {
    private static final double SPACING = 5;
    private static final double PADDING_X = 6;
    private static final double PADDING_Y = 3;
    private static final double RADIUS = 6;

    /// How far the pill reaches above the plate, and into it.
    private static final double PILL_HALF = DrawingBuilder.PILL_HEIGHT / 2;

    public CardNote(String id, List<CardPart> lines, boolean isOutdated, SignMeaning meaning) {
        this(id, lines, isOutdated, meaning, lines.isEmpty() ? "" : lines.getFirst().text());
    }

    @Override
    public Optional<Note> note() {
        String whole = lines.stream().map(CardPart::text).collect(Collectors.joining(", "));
        return Optional.of(Note.of(id, Note.Look.PILL, meaning, whole, brief).withTip(whole));
    }

    /// The width available for text in a note of the given width.
    public static double inner(double width) {
        return width - 2 * PADDING_X;
    }

    @Override
    public double height() {
        return above() + top() + CardPart.heightOf(lines) + PADDING_Y;
    }

    private double above() {
        return isOutdated ? PILL_HALF + 2 : SPACING;
    }

    private double top() {
        return isOutdated ? PILL_HALF : PADDING_Y;
    }

    @Override
    public String text() {
        String all = String.join("\n", lines.stream().map(CardPart::text).toList());
        return isOutdated ? all + "\n" + say("outdated") : all;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box area, Paint ground) {
        Box box = new Box(area.x(), area.y() + above(), area.width(), area.height() - above());
        Colour colour = meaning.colour();
        Paint fill = Paint.mix(colour, 0.06, Colour.CARD);
        Paint edge = Paint.mix(colour, isOutdated ? 1 : 0.45, Colour.CARD);
        drawing.add(new Shape.Plate(box, RADIUS, fill, edge, 1, Shape.Dash.SOLID));
        if (isOutdated) {
            String word = say("outdated");
            double x = box.right() - PADDING_X - drawing.pillWidth(word) / 2;
            drawing.pill(x, box.y(), word, colour, true);
        }
        CardPart.drawAll(
                drawing, lines, box.x() + PADDING_X, box.y() + top(), inner(box.width()), fill);
        drawing.sign(id, text(), box, meaning);
    }
}
