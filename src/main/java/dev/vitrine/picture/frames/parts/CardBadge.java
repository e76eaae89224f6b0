package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// An outlined label beside the name of a client or a group: `external`, `REBALANCING`.
///
/// @param element creates the badge's element from its bounds; null if the badge has no tooltip of
///   its own
public record CardBadge(
        String text,
        TextStyle style,
        Colour colour,
        Paint edge,
        Shape.Dash dash,
        Form form,
        @Nullable Function<Box, DrawnElement> element) {
    private static final double HEIGHT = 18;
    private static final double HEIGHT_ON_EDGE = 16;
    private static final double GAP = 6;

    /// From the middle of the name up to the middle of a badge on the top edge.
    private static final double RISE = 16;

    private static final double RISE_OF_PILL = 18;

    public enum Form {
        BADGE,
        PILL,
        FILLED_PILL
    }

    public CardBadge(String text, TextStyle style, Colour colour, Paint edge) {
        this(text, style, colour, edge, Shape.Dash.SOLID, Form.BADGE, null);
    }

    /// A sign that texts can refer to, in the colour of its meaning.
    public static CardBadge pill(String id, String text, boolean isFilled, SignMeaning meaning) {
        return new CardBadge(
                text,
                TextStyle.STRONG,
                meaning.colour(),
                Paint.of(meaning.colour()),
                Shape.Dash.SOLID,
                isFilled ? Form.FILLED_PILL : Form.PILL,
                box ->
                        new DrawnElement(id, DrawnElement.Role.SIGN, text, "", "", box)
                                .with(meaning));
    }

    /// Draws badges from the right end of a name's line. A badge that would overlap the name moves
    /// to the card's top edge, so a badge never changes the height of a card.
    ///
    /// @param badges the most important first
    /// @param nameWidth the width reserved for the name
    /// @return the remaining width of the line
    public static double drawAll(
            DrawingBuilder drawing,
            List<CardBadge> badges,
            Box line,
            double nameWidth,
            Paint ground) {
        double beside = line.width();
        double above = line.width();
        for (CardBadge badge : badges) {
            double width = badge.width(drawing);
            if (nameWidth + GAP + width <= beside) {
                badge.draw(drawing, line.x() + beside - width, line.centreY(), HEIGHT, ground);
                beside -= width + GAP;
            } else if (width <= above) {
                double y = line.centreY() - (badge.form == Form.BADGE ? RISE : RISE_OF_PILL);
                badge.draw(
                        drawing,
                        line.x() + above - width,
                        Math.max(HEIGHT / 2, y),
                        HEIGHT_ON_EDGE,
                        ground);
                above -= width + GAP;
            }
        }
        return beside;
    }

    public double width(DrawingBuilder drawing) {
        return drawing.badgeWidth(text, style);
    }

    /// The badge's width plus the gap to its neighbour.
    public double pitch(DrawingBuilder drawing) {
        return width(drawing) + GAP;
    }

    /// @param height ignored for a pill, which has a fixed height
    public void draw(DrawingBuilder drawing, double x, double y, double height, Paint ground) {
        Box box =
                form == Form.BADGE
                        ? drawing.badge(x, y, height, text, style, colour, ground, edge, dash)
                        : drawing.pill(
                                x + width(drawing) / 2, y, text, colour, form == Form.FILLED_PILL);
        if (element != null) {
            drawing.add(element.apply(box));
        }
    }

    public static CardBadge of(Note note) {
        return pill(
                note.id(),
                note.forms().getFirst(),
                note.look() == Note.Look.FILLED_PILL,
                note.meaning());
    }

    /// The badge as a note. Empty unless the badge is a sign.
    Optional<Note> note() {
        DrawnElement own = element == null ? null : element.apply(new Box(0, 0, 0, 0));
        return own != null && own.value() instanceof SignMeaning meaning
                ? Optional.of(
                        Note.of(
                                own.id(),
                                form == Form.FILLED_PILL ? Note.Look.FILLED_PILL : Note.Look.PILL,
                                meaning,
                                text))
                : Optional.empty();
    }
}
