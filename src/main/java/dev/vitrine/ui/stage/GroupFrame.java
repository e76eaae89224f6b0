package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.function.ToDoubleFunction;

/// The frame around the consumers of a group.
///
/// @param lines below the group's name
/// @param cards of its clients; none where its members are only counted
/// @param former the cards of those that are no members any more; they are below the frame
record GroupFrame(
        GroupHead head,
        List<CardPart> lines,
        List<StageClient> clients,
        List<ClientCard> cards,
        List<ClientCard> former)
        implements ColumnItem {
    /// Around the cards.
    static final double PADDING = 8;

    private static final double RADIUS = 14;
    private static final double TEXT_LEFT = 12;
    private static final double TEXT_RIGHT = 4;

    /// The height of the head without its lines.
    private static final double HEAD = 28;

    private static final double NAME_Y = 15;
    private static final double CARD_GAP = 7;
    private static final double BARE_GAP = 2;
    private static final double FORMER_GAP = 10;

    /// The width for the lines of a frame.
    static double inner(double width) {
        return width - TEXT_LEFT - TEXT_RIGHT;
    }

    @Override
    public double height() {
        return height(ClientCard::height);
    }

    @Override
    public double basicHeight() {
        return height(ClientCard::basicHeight);
    }

    private double height(ToDoubleFunction<ClientCard> ofCard) {
        return frameHeight(ofCard)
                + former.stream().mapToDouble(ofCard).sum()
                + FORMER_GAP * former.size();
    }

    private double frameHeight(ToDoubleFunction<ClientCard> ofCard) {
        double all = cards.stream().mapToDouble(ofCard).sum() + gap() * (cards.size() - 1);
        return headHeight() + (cards.isEmpty() ? 0 : all + PADDING);
    }

    private double headHeight() {
        return HEAD + CardPart.heightOf(lines);
    }

    private double gap() {
        if (cards.isEmpty() || cards.getFirst().isRow()) {
            return 0;
        }
        return cards.getFirst().detail() == ClientDetail.BARE ? BARE_GAP : CARD_GAP;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box whole, Highlight highlight, ClientPlaces places) {
        Box box = new Box(whole.x(), whole.y(), whole.width(), frameHeight(ClientCard::height));
        String name = head.name();

        Subject subject = new Subject.OfGroup(name);
        boolean isCounted = cards.size() + former.size() < clients.size();
        boolean selected =
                highlight.has(subject)
                        || (isCounted && clients.stream().anyMatch(each -> each.isLit(highlight)));
        places.addGroup(name, box);
        drawing.add(plate(box, selected));
        drawing.add(head.element(whole));
        Box lastLine = drawHead(drawing, box);
        if (isCounted) {
            String count = lines.getLast().text();
            drawing.add(
                    new DrawnElement(
                            "members-" + name,
                            DrawnElement.Role.NOTE,
                            count,
                            Integer.toString(clients.size()),
                            name + ": " + count,
                            lastLine,
                            subject));
        }
        double y = box.y() + headHeight();
        for (ClientCard card : cards) {
            Box place = new Box(box.x() + PADDING, y, box.width() - 2 * PADDING, card.height());
            card.draw(drawing, place, highlight, places);
            y += card.height() + gap();
        }
        y = box.bottom() + FORMER_GAP;
        for (ClientCard card : former) {
            Box place = new Box(box.x() + PADDING, y, box.width() - 2 * PADDING, card.height());
            card.draw(drawing, place, highlight, places);
            y = place.bottom() + FORMER_GAP;
        }
    }

    /// In a lesson the selection is no news, so the frame keeps the group's colour.
    private Shape plate(Box box, boolean selected) {
        if (head.showsRebalance()) {
            return new Shape.Plate(
                    box, RADIUS, ground(), Tint.of(Ink.WARNING), 2, Shape.Dash.SOLID);
        }
        Tint edge =
                selected && !head.options().isLesson()
                        ? Tint.of(Ink.ACCENT)
                        : Tint.mix(head.ink(), 0.6, Ink.STAGE);
        return new Shape.Plate(box, RADIUS, null, edge, selected ? 2 : 1, Shape.Dash.SOLID);
    }

    private Tint ground() {
        return head.showsRebalance() ? Tint.mix(Ink.WARNING, 0.12, Ink.CARD) : Tint.of(Ink.STAGE);
    }

    /// @return the place of the last line
    private Box drawHead(DrawingBuilder drawing, Box box) {
        Tint ground = ground();
        TextStyle style = TextStyle.STRONG;
        double x = box.x() + TEXT_LEFT;
        double height = CardPart.Line.HEIGHT;
        Box line = new Box(x, box.y() + NAME_Y - height / 2, box.right() - PADDING - x, height);
        String name = head.name();
        double room =
                CardBadge.drawAll(drawing, head.badges(), line, drawing.width(name, style), ground);
        String title = drawing.width(head.title(), style) <= room ? head.title() : name;
        drawing.label(
                x, line.centreY(), drawing.fitName(title, room, style), style, head.ink(), ground);
        CardPart.drawAll(drawing, lines, x, line.bottom(), inner(box.width()), ground);
        return new Box(x, line.y() + CardPart.heightOf(lines), line.width(), height);
    }
}
