package dev.vitrine.ui.stage.client;

import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.stage.content.Highlight;
import dev.vitrine.ui.stage.content.StageClient;
import dev.vitrine.ui.stage.part.CardBadge;
import dev.vitrine.ui.stage.part.CardPart;
import dev.vitrine.ui.stage.part.ClientDetail;
import dev.vitrine.ui.stage.part.ClientPlaces;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Gatherers;

/// The frame around the consumers of a group.
///
/// @param lines below the group's name
/// @param cards of its clients; none where its members are only counted
/// @param perLine how many cards stand side by side
/// @param former the cards of those that are no members any more; they are below the frame
record GroupFrame(
        GroupHead head,
        List<CardPart> lines,
        List<StageClient> clients,
        List<ClientCard> cards,
        List<ClientCard> former,
        int perLine)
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
        return frameHeight() + height(former, FORMER_GAP);
    }

    @Override
    public int places() {
        return Math.max(1, Math.ceilDiv(cards.size(), perLine) + former.size());
    }

    @Override
    public double above() {
        return HEAD;
    }

    private double frameHeight() {
        double all = height(cards, gap()) - gap();
        return headHeight() + (cards.isEmpty() ? 0 : all + PADDING);
    }

    /// With a gap after each line.
    private double height(List<ClientCard> some, double gap) {
        return some.stream()
                .gather(Gatherers.windowFixed(perLine))
                .mapToDouble(
                        line -> line.stream().mapToDouble(ClientCard::height).max().orElse(0) + gap)
                .sum();
    }

    static double cardWidth(double width, int perLine) {
        return Math.floor((width - 2 * PADDING + CARD_GAP) / perLine - CARD_GAP);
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
        Box box = new Box(whole.x(), whole.y(), whole.width(), frameHeight());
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
        BiConsumer<ClientCard, Box> draw =
                (card, place) -> card.draw(drawing, place, highlight, places);
        place(cards, box, box.y() + headHeight(), gap(), draw);
        place(former, box, box.bottom() + FORMER_GAP, FORMER_GAP, draw);
    }

    private void place(
            List<ClientCard> some,
            Box frame,
            double top,
            double gap,
            BiConsumer<ClientCard, Box> draw) {
        double width = cardWidth(frame.width(), perLine);
        for (int i = 0; i < some.size(); i++) {
            double y = top + height(some.subList(0, i - i % perLine), gap);
            draw.accept(
                    some.get(i),
                    new Box(
                            frame.x() + PADDING + (i % perLine) * (width + CARD_GAP),
                            y,
                            width,
                            some.get(i).height()));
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
        String name = head.content().nameOf(head.name());
        double room =
                CardBadge.drawAll(drawing, head.badges(), line, drawing.width(name, style), ground);
        String title = drawing.width(head.title(), style) <= room ? head.title() : name;
        drawing.label(
                x, line.centreY(), drawing.fitName(title, room, style), style, head.ink(), ground);
        CardPart.drawAll(drawing, lines, x, line.bottom(), inner(box.width()), ground);
        return new Box(x, line.y() + CardPart.heightOf(lines), line.width(), height);
    }
}
