package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// A client's card in a lesson.
///
/// @param client its client id; the card shows it with a capital
/// @param isHere whether the client runs
/// @param asides texts for the place beside the name, the longest first; the first that fits is
///   shown
/// @param parts below the name
/// @param extras the records that it received, and controls: they come and go, and the card grows
///   downwards for them
record LessonCard(
        String client,
        boolean isHere,
        List<String> asides,
        List<CardPart> parts,
        List<CardPart> extras) {
    private static final double RADIUS = 11;
    private static final double PADDING = 12;
    private static final double TOP = 9;
    private static final double NAME = 20;
    private static final double BOTTOM = 9;
    private static final double ASIDE_GAP = 8;

    /// The width for the parts of a card.
    static double inner(double width) {
        return width - 2 * PADDING;
    }

    double height() {
        return basicHeight() + heightOf(extras);
    }

    /// Without the extras.
    double basicHeight() {
        return TOP + NAME + heightOf(parts) + BOTTOM;
    }

    private static double heightOf(List<CardPart> parts) {
        return parts.stream().mapToDouble(CardPart::height).sum();
    }

    void draw(DrawingBuilder drawing, Box box, StageOptions options, boolean selected) {
        Tint ground = Tint.mix(Ink.CARD, isHere ? 1 : 0.45, Ink.STAGE);
        drawing.add(
                new Shape.Plate(
                        box,
                        RADIUS,
                        ground,
                        Tint.of(selected ? Ink.ACCENT : Ink.CARD_BORDER),
                        selected ? 2 : 1,
                        isHere || selected ? Shape.Dash.SOLID : Shape.Dash.DASHED));
        drawing.add(
                new DrawnElement(
                        "client-" + client,
                        DrawnElement.Role.CLIENT,
                        TurnControl.nameOf(client),
                        isHere ? "HERE" : "GONE",
                        tip(),
                        box,
                        new Subject.OfClient(client)));
        double x = box.x() + PADDING;
        double width = inner(box.width());
        double y = box.y() + TOP;
        double room = width - drawing.width(name(), TextStyle.TITLE) - ASIDE_GAP;
        drawing.label(
                x,
                y + NAME / 2,
                drawing.fit(name(), width, TextStyle.TITLE),
                TextStyle.TITLE,
                isHere ? Ink.TEXT : Ink.MUTED,
                ground);
        for (String aside : asides) {
            if (drawing.width(aside, TextStyle.BODY) <= room) {
                drawing.labelRight(
                        x + width, y + NAME / 2, aside, TextStyle.BODY, Ink.MUTED, ground);
                break;
            }
        }
        y += NAME;
        for (CardPart part : all()) {
            part.draw(drawing, new Box(x, y, width, part.height()), ground);
            y += part.height();
        }
    }

    private List<CardPart> all() {
        return Stream.concat(parts.stream(), extras.stream()).toList();
    }

    /// All that the card says, and the client id, which the card shows with a capital.
    private String tip() {
        List<String> lines = new ArrayList<>();
        lines.add(say("client id %s", client));
        asides.stream().findFirst().ifPresent(lines::add);
        all().forEach(part -> lines.add(part.text()));
        lines.removeIf(String::isEmpty);
        return String.join("\n", lines);
    }

    private String name() {
        return TurnControl.nameOf(client);
    }
}
