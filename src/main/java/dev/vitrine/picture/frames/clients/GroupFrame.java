package dev.vitrine.picture.frames.clients;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/// The frame around the consumers of a group.
///
/// @param lines below the group's name
/// @param foot the lines below the cards
/// @param cards of its clients; empty if the members are only counted
/// @param perLine how many cards stand side by side
/// @param former the cards of former members, which stand below the frame
record GroupFrame(
        GroupHead head,
        List<CardPart> lines,
        List<CardPart> foot,
        List<StageClient> clients,
        List<ClientCard> cards,
        List<ClientCard> former,
        int perLine)
        implements ColumnItem {
    /// The padding around the cards.
    static final double PADDING = 8;

    private static final double RADIUS = 14;
    private static final double TEXT_LEFT = 12;
    private static final double TEXT_RIGHT = 4;

    /// The height of the head without its lines.
    static final double HEAD = 28;

    private static final double NAME_Y = 15;
    static final double CARD_GAP = 7;

    /// How far the foot reaches into the padding above it.
    private static final double FOOT_RISE = 4;

    private static final double BARE_GAP = 2;
    private static final double FORMER_GAP = PADDING;

    /// The width for the lines of a frame.
    static double inner(double width) {
        return width - TEXT_LEFT - TEXT_RIGHT;
    }

    @Override
    public double height() {
        return frameHeight() + height(former, FORMER_GAP);
    }

    private double frameHeight() {
        double all = height(cards, gap()) - gap();
        return headHeight() + (cards.isEmpty() ? 0 : all + PADDING) + CardPart.heightOf(foot);
    }

    /// The height of the cards, `perLine` in each line, including a gap after each line.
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

    double headHeight() {
        return HEAD + CardPart.heightOf(lines);
    }

    /// The cards of the members and then of the former members, from top to bottom.
    List<ClientCard> allCards() {
        return Stream.concat(cards.stream(), former.stream()).toList();
    }

    /// The heights of the head and of each card. The foot is added to the part above it.
    @Override
    public List<Double> heights() {
        List<Double> parts = new ArrayList<>(List.of(headHeight()));
        cards.forEach(card -> parts.add(card.height() + gap()));
        parts.add(
                parts.removeLast()
                        + (cards.isEmpty() ? 0 : PADDING - gap())
                        + CardPart.heightOf(foot));
        for (ClientCard card : former) {
            parts.add(parts.removeLast() + FORMER_GAP);
            parts.add(card.height());
        }
        return parts;
    }

    @Override
    public GroupFrame withCards(BiFunction<Integer, ClientCard, ClientCard> change) {
        List<ClientCard> all = new ArrayList<>();
        allCards().forEach(card -> all.add(change.apply(all.size() + 1, card)));
        return new GroupFrame(
                head,
                lines,
                foot,
                clients,
                all.subList(0, cards.size()),
                all.subList(cards.size(), all.size()),
                perLine);
    }

    double gap() {
        if (cards.isEmpty() || cards.getFirst().isRow()) {
            return 0;
        }
        return cards.getFirst().detail() == ClientDetail.BARE ? BARE_GAP : CARD_GAP;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box whole, Highlight highlight, ClientPlaces places) {
        List<Double> tops = new ArrayList<>(List.of(whole.y()));
        addTops(tops, cards, whole.y() + headHeight(), gap());
        addTops(tops, former, whole.y() + frameHeight() + FORMER_GAP, FORMER_GAP);
        draw(drawing, whole, tops, highlight, places);
    }

    private void addTops(List<Double> tops, List<ClientCard> some, double top, double gap) {
        for (int i = 0; i < some.size(); i++) {
            tops.add(top + height(some.subList(0, i - i % perLine), gap));
        }
    }

    @Override
    public void draw(
            DrawingBuilder drawing,
            Box column,
            List<Double> tops,
            Highlight highlight,
            ClientPlaces places) {
        double width = cardWidth(column.width(), perLine);
        List<ClientCard> all = allCards();
        List<Box> boxes = new ArrayList<>();
        for (int i = 0; i < all.size(); i++) {
            int place = (i < cards.size() ? i : i - cards.size()) % perLine;
            // A member's card fills its reserved height, so that the frame has no holes.
            double room =
                    i + 1 < cards.size() && perLine == 1
                            ? tops.get(i + 2) - tops.get(i + 1) - gap()
                            : 0;
            boxes.add(
                    new Box(
                            column.x() + PADDING + place * (width + CARD_GAP),
                            tops.get(i + 1),
                            width,
                            Math.max(room, all.get(i).height())));
        }
        double top = tops.getFirst();
        double bottom =
                boxes.stream()
                        .limit(cards.size())
                        .mapToDouble(card -> card.bottom() + PADDING)
                        .max()
                        .orElse(top + headHeight());
        Box box = new Box(column.x(), top, column.width(), bottom - top + CardPart.heightOf(foot));
        Box whole = Box.union(Stream.concat(Stream.of(box), boxes.stream()).toList());
        String name = head.name();

        Subject subject = new Subject.OfGroup(name);
        boolean isCounted = cards.size() + former.size() < clients.size();
        boolean selected =
                highlight.has(subject)
                        || (isCounted && clients.stream().anyMatch(each -> each.isLit(highlight)));
        places.addGroup(name, box);
        drawing.add(head.element(whole));
        Box lastLine;
        try (var _ = drawing.as(ShapeKey.ofGroup(name))) {
            drawing.add(plate(box, selected));
            lastLine = drawHead(drawing, box);
            CardPart.drawAll(
                    drawing, foot, lastLine.x(), bottom - FOOT_RISE, inner(box.width()), ground());
        }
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
        for (int i = 0; i < all.size(); i++) {
            all.get(i).draw(drawing, boxes.get(i), highlight, places);
        }
    }

    /// The frame's outline. In a lesson a selected frame keeps the group's colour instead of the
    /// accent colour.
    private Shape plate(Box box, boolean selected) {
        if (head.showsRebalance()) {
            return new Shape.Plate(
                    box, RADIUS, ground(), Paint.of(Colour.WARNING), 2, Shape.Dash.SOLID);
        }
        Paint edge =
                selected && head.scene().has(Feature.SELECTION)
                        ? Paint.of(Colour.ACCENT)
                        : Paint.mix(head.colour(), 0.6, Colour.STAGE);
        return new Shape.Plate(box, RADIUS, null, edge, selected ? 2 : 1, Shape.Dash.SOLID);
    }

    private Paint ground() {
        return head.showsRebalance()
                ? Paint.mix(Colour.WARNING, 0.12, Colour.CARD)
                : Paint.of(Colour.STAGE);
    }

    /// Draws the group's name, badges and lines, and returns the bounds of the last line.
    private Box drawHead(DrawingBuilder drawing, Box box) {
        Paint ground = ground();
        TextStyle style = TextStyle.STRONG;
        double x = box.x() + TEXT_LEFT;
        double height = CardPart.Line.HEIGHT;
        Box line = new Box(x, box.y() + NAME_Y - height / 2, box.right() - PADDING - x, height);
        String name = head.scene().nameOf(head.name());
        double room =
                CardBadge.drawAll(drawing, head.badges(), line, drawing.width(name, style), ground);
        String title = drawing.width(head.title(), style) <= room ? head.title() : name;
        drawing.label(
                x,
                line.centreY(),
                drawing.fitName(title, room, style),
                style,
                head.colour(),
                ground);
        CardPart.drawAll(drawing, lines, x, line.bottom(), inner(box.width()), ground);
        return new Box(x, line.y() + CardPart.heightOf(lines), line.width(), height);
    }
}
