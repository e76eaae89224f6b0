package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.frames.parts.ClientIcon;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/// The content and the drawing of a client's card. [ClientSummary] creates it.
///
/// @param state null for none
/// @param badges at the name, the most important first
/// @param asides texts for the space beside the name, the longest first; the first that fits is
///   shown
/// @param parts below the name
/// @param extras the received records and the controls. They come and go, and the card grows
///   downwards for them
public record ClientCard(
        StageClient client,
        StageScene scene,
        ClientDetail detail,
        double width,
        @Nullable ClientState state,
        PartState look,
        List<CardBadge> badges,
        List<String> asides,
        List<CardPart> parts,
        List<CardPart> extras)
        implements ColumnItem {
    public static final double RADIUS = 11;
    private static final double ROW_RADIUS = 6;
    private static final double PADDING = 10;
    private static final double ROW_PADDING = 4;

    /// The padding above the name and below the last part.
    private static final double SPACING = 9;

    private static final double LOW_SPACING = 4;
    private static final double NAME = 20;

    private static final double ASIDE_GAP = 8;

    /// The width for the parts of a card.
    static double inner(double width) {
        return width - 2 * PADDING;
    }

    /// The height of a client in a frame when it has nothing but its name.
    static double heightMin(ClientDetail detail) {
        if (detail.countsMembers()) {
            return 0;
        }
        return NAME + 2 * spacing(detail);
    }

    private static double spacing(ClientDetail detail) {
        return switch (detail) {
            case ROW -> 0;
            case BARE -> 1;
            case LOW -> LOW_SPACING;
            case FULL, SHORT, NAME, COUNT, BRIEF -> SPACING;
        };
    }

    @Override
    public double height() {
        return heightMin(detail) + CardPart.heightOf(parts) + CardPart.heightOf(extras);
    }

    @Override
    public ColumnItem withCards(BiFunction<Integer, ClientCard, ClientCard> change) {
        return change.apply(0, this);
    }

    private String name() {
        return scene.nameOf(client.name());
    }

    boolean isRow() {
        return detail == ClientDetail.ROW;
    }

    /// Whether the client is no longer a member of its group, and so stands outside the group's
    /// frame. Always false while the internals are shown.
    boolean isOut() {
        return !scene.has(Feature.ALL_CLIENTS) && state != null && client.member() == null;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
        places.add(client, box);
        try (var _ = drawing.as(ShapeKey.ofClient(client.name(), look))) {
            draw(drawing, box, highlight);
        }
    }

    private void draw(DrawingBuilder drawing, Box box, Highlight highlight) {
        Paint ground = plate(drawing, box, client.isLit(highlight));
        Subject subject = new Subject.OfClient(client.name());
        Colour colour = ClientColours.colour(client);
        drawing.add(
                element(client, scene, plainTip(), box)
                        .with(SignMeaning.ofThing(colour, List.of(subject))));
        double padding = isRow() ? ROW_PADDING : PADDING;
        double top = box.y() + spacing(detail);
        Box line = new Box(box.x() + padding, top, box.width() - 2 * padding, NAME);
        nameLine(drawing, line, ground);
        try (var _ = drawing.as(drawing.key().part("parts"))) {
            CardPart.drawAll(drawing, all(), line.x(), line.bottom(), line.width(), ground);
        }
    }

    /// Draws the card's background, and returns the colour behind the texts.
    private Paint plate(DrawingBuilder drawing, Box box, boolean selected) {
        if (isRow() && !selected && !look.isTrouble()) {
            return Paint.of(Colour.STAGE);
        }
        if (look.isTrouble()) {
            drawing.add(look.plate(box, isRow() ? ROW_RADIUS : RADIUS, selected));
            return Paint.of(look.fill());
        }
        Paint ground = Paint.mix(Colour.CARD, client.isHere() ? 1 : 0.45, Colour.STAGE);
        Colour edge = client.isHere() ? Colour.CARD_BORDER : Colour.FAINT;
        drawing.add(
                new Shape.Plate(
                        box,
                        isRow() ? ROW_RADIUS : RADIUS,
                        ground,
                        Paint.of(selected ? Colour.ACCENT : edge),
                        selected ? 2 : 1,
                        client.isHere() || selected ? Shape.Dash.SOLID : Shape.Dash.DASHED));
        return ground;
    }

    private void nameLine(DrawingBuilder drawing, Box whole, Paint ground) {
        Box line = afterIcon(drawing, whole, ground);
        TextStyle style = nameStyle(drawing, line.width());
        TextStyle asideStyle = isRow() ? TextStyle.SMALL : TextStyle.BODY;
        double y = line.centreY();
        double nameWidth = drawing.width(name(), style);
        // If the card's edge has no space for a badge, the badges may truncate the name.
        boolean hasEdge = spacing(detail) == SPACING;
        double width;
        try (var _ = drawing.as(drawing.key().part("badges"))) {
            width = CardBadge.drawAll(drawing, badges, line, hasEdge ? nameWidth : 0, ground);
        }
        Colour colour = client.isHere() ? Colour.TEXT : Colour.MUTED;
        drawing.label(line.x(), y, drawing.fitName(name(), width, style), style, colour, ground);
        for (String aside : asides) {
            if (drawing.width(aside, asideStyle) <= width - nameWidth - ASIDE_GAP) {
                drawing.labelRight(line.x() + width, y, aside, asideStyle, Colour.MUTED, ground);
                return;
            }
        }
    }

    /// Draws the icon, unless it would cut the name.
    ///
    /// @return the rest of the line
    private Box afterIcon(DrawingBuilder drawing, Box line, Paint ground) {
        double rest = line.width() - ClientIcon.WIDTH;
        if (isRow()
                || client.kind() == StageClient.Kind.OTHER
                || drawing.width(name(), TextStyle.TITLE) > rest) {
            return line;
        }
        if (look.isTrouble()) {
            var _ = look.drawSymbol(drawing, line);
        } else {
            boolean produces = client.kind() == StageClient.Kind.PRODUCER;
            ClientIcon.draw(
                    drawing,
                    line.x(),
                    line.centreY(),
                    produces,
                    ClientColours.colour(client),
                    ground);
        }
        return new Box(line.right() - rest, line.y(), rest, line.height());
    }

    private TextStyle nameStyle(DrawingBuilder drawing, double width) {
        if (isRow()) {
            return TextStyle.SMALL_STRONG;
        }
        double taken = badges.stream().mapToDouble(badge -> badge.pitch(drawing)).sum();
        boolean hasRoom =
                detail == ClientDetail.FULL
                        && !scene.has(Feature.CLIENT_DETAILS)
                        && drawing.width(name(), TextStyle.HEADING) + taken <= width;
        return hasRoom ? TextStyle.HEADING : TextStyle.TITLE;
    }

    private List<CardPart> all() {
        return Stream.concat(parts.stream(), extras.stream()).toList();
    }

    /// The element of a client's card. While the internals are shown, a click on a group member
    /// selects the member, which is more exact than its client id.
    public static DrawnElement element(
            StageClient client, StageScene scene, String plainTip, Box box) {
        GroupView group = client.group();
        MemberView member = client.member();
        ClientView view = client.view();
        if (scene.has(Feature.CLIENT_DETAILS) && group != null && member != null) {
            return new DrawnElement(
                    "member-" + member.memberId(),
                    DrawnElement.Role.MEMBER,
                    client.name(),
                    member.assignment().isEmpty() ? "IDLE" : "OWNS",
                    Tooltips.of(group, member, client.lags())
                            + (view == null || view.inApp() ? "" : "\n" + Tooltips.of(view)),
                    box,
                    new Subject.OfMember(group.name(), member.memberId()));
        }
        return new DrawnElement(
                "client-" + client.name(),
                DrawnElement.Role.CLIENT,
                client.name(),
                client.isHere() ? "HERE" : "GONE",
                scene.has(Feature.CLIENT_DETAILS) && view != null ? Tooltips.of(view) : plainTip,
                box,
                new Subject.OfClient(client.name()));
    }

    /// The tooltip with all texts of the card.
    private String plainTip() {
        List<String> lines = new ArrayList<>();
        lines.add(say("client id %s", client.name()));
        badges.forEach(badge -> lines.add(badge.text()));
        asides.stream().findFirst().ifPresent(lines::add);
        all().forEach(part -> lines.add(part.text()));
        lines.removeIf(String::isEmpty);
        return String.join("\n", lines);
    }
}
