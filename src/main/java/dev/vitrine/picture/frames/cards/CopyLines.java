package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.frames.geometry.ExploredLevels;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Draws an arrow from the leader's card to the card of each follower: straight to a neighbour, and
/// along the right side to the others. While a follower cannot fetch, its arrow has a barrier.
public final class CopyLines {
    private static final double PEN = 2.5;
    private static final double HEAD = 5.5;

    /// How far a straight arrow reaches into each card.
    private static final double REACH = 6;

    /// Where a straight arrow is, as a share of the card's width.
    private static final double STRAIGHT_AT = 0.62;

    /// From the cards to the first line at their side, and from there to the next.
    private static final double LANE_FIRST = 26;

    private static final double LANE = 14;
    private static final double NARROW_LANE_FIRST = 22;
    private static final double NARROW_LANE = 5;

    /// From a corner of a card to the end of a line at its side.
    private static final double CORNER = 18;

    private static final double BAR_WIDTH = 24;
    private static final double BAR_HEIGHT = 6;
    private static final double WORDS_GAP = 5;
    private static final double CARD_WIDTH_MIN = 320;
    private static final double NARROW_CARD_WIDTH_MIN = 280;

    private final DrawingBuilder drawing;
    private final Replication replication;
    private final StageGeometry geometry;
    private final int hue;
    private final TakenPlaces taken;

    private CopyLines(
            DrawingBuilder drawing,
            Replication replication,
            StageGeometry geometry,
            TakenPlaces taken) {
        this.taken = taken;
        this.drawing = drawing;
        this.replication = replication;
        this.geometry = geometry;
        this.hue = replication.scene().hue(replication.partition().id());
    }

    /// Whether the stage has copy lines. They need a single partition, and stacked cards that are
    /// wide enough.
    static boolean areDrawn(StageScene scene, StageGeometry geometry) {
        Box first = geometry.cards().getFirst();
        return ExploredLevels.showsSigns(scene, geometry)
                && scene.allows(Sign.COPY_LINE)
                && Replication.ofOnly(scene).isPresent()
                && first.width() >= (scene.isNarrow() ? NARROW_CARD_WIDTH_MIN : CARD_WIDTH_MIN)
                && areStacked(geometry.cards());
    }

    public static void draw(
            DrawingBuilder drawing, StageScene scene, StageGeometry geometry, TakenPlaces taken) {
        if (areDrawn(scene, geometry)) {
            try (var _ = drawing.as(ShapeKey.of("copy-lines"))) {
                new CopyLines(drawing, Replication.ofOnly(scene).orElseThrow(), geometry, taken)
                        .draw();
            }
        }
    }

    private void draw() {
        List<Integer> order = replication.scene().brokers().stream().map(NodeView::id).toList();
        int leader = order.indexOf(replication.partition().leader());
        for (int follower : replication.followers()) {
            int place = order.indexOf(follower);
            Box from = geometry.cards().get(leader);
            Box to = geometry.cards().get(place);
            int between = Math.abs(place - leader) - 1;
            Box box =
                    between == 0
                            ? straight(follower, from, to)
                            : alongTheSide(follower, from, to, between - 1);
            drawing.sign(
                    id("copy-line", follower),
                    replication.copies(follower) ? say("copies") : "",
                    box,
                    SignMeaning.of(
                            Sign.COPY_LINE, Colour.hueText(hue), replication.replica(follower)));
        }
    }

    private Box straight(int follower, Box from, Box to) {
        boolean down = to.y() > from.y();
        double wordsRoom = BAR_WIDTH / 2 + WORDS_GAP + drawing.pillWidth(stopped());
        double x =
                Math.round(
                        Math.min(from.x() + from.width() * STRAIGHT_AT, from.right() - wordsRoom));
        double start = down ? from.bottom() - REACH : from.y() + REACH;
        double end = down ? to.y() + REACH : to.bottom() - REACH;
        double y = geometry.besideRow(to, down);
        Box line = Box.around(x, start, x, end, HEAD + PEN);
        if (replication.isStopped(follower)) {
            path(List.of(x, x), List.of(start, y), Shape.Dash.SOLID);
            path(List.of(x, x), List.of(y, end), Shape.Dash.DOTTED);
            return line.union(barrier(follower, x, y, 1));
        }
        double back = down ? end - HEAD : end + HEAD;
        path(List.of(x, x), List.of(start, end), Shape.Dash.SOLID);
        path(List.of(x - HEAD, x, x + HEAD), List.of(back, end, back), Shape.Dash.SOLID);
        String text = say("copies");
        double centre = x + HEAD + WORDS_GAP + drawing.pillWidth(text) / 2;
        double width = drawing.pillWidth(text);
        double height = DrawingBuilder.PILL_HEIGHT;
        boolean hasWord =
                replication.copies(follower)
                        && replication.scene().shows(Sign.COPY_LINE)
                        && taken.isFree(new Box(centre - width / 2, y - height / 2, width, height));
        return hasWord
                ? line.union(drawing.pill(centre, y, text, Colour.hueText(hue), false))
                : line;
    }

    /// The route of a copy past the cards between leader and follower: along the arrow, or around a
    /// broker that is down. Null if the copy moves in a straight line.
    public static @Nullable Route routeAroundCards(
            StageScene scene, StageGeometry geometry, int leader, int follower) {
        List<Integer> order = scene.brokers().stream().map(NodeView::id).toList();
        List<Box> cards = geometry.cards();
        int from = order.indexOf(leader);
        int to = order.indexOf(follower);
        int between = Math.abs(to - from) - 1;
        if (from < 0 || to < 0 || between < 1 || !areStacked(cards)) {
            return null;
        }
        boolean allAreUp =
                order.subList(Math.min(from, to) + 1, Math.max(from, to)).stream()
                        .allMatch(scene::isUp);
        return allAreUp && !areDrawn(scene, geometry)
                ? null
                : Route.of(side(scene, cards.get(from), cards.get(to), between - 1));
    }

    private static boolean areStacked(List<Box> cards) {
        return cards.stream().allMatch(card -> card.x() == cards.getFirst().x());
    }

    /// The vertical segment of an arrow beside the cards. It leaves the leader's card at the nearer
    /// corner, so that it crosses no consumer's wire.
    private static Shape.Wire side(StageScene scene, Box from, Box to, int lane) {
        double x =
                from.right()
                        + (scene.isNarrow()
                                ? NARROW_LANE_FIRST + lane * NARROW_LANE
                                : LANE_FIRST + lane * LANE);
        double start = to.y() > from.y() ? from.bottom() - CORNER : from.y() + CORNER;
        return new Shape.Wire(
                x,
                start,
                x,
                Math.round(to.centreY()),
                PEN,
                Paint.of(Colour.FAINT),
                Shape.Dash.SOLID);
    }

    private Box alongTheSide(int follower, Box from, Box to, int lane) {
        boolean down = to.y() > from.y();
        double edge = from.right();
        Shape.Wire side = side(replication.scene(), from, to, lane);
        double x = side.x1();
        double start = side.y1();
        double end = side.y2();
        Box line = Box.around(edge, start, x, end, HEAD);
        if (replication.isStopped(follower)) {
            double y = geometry.besideRow(to, down);
            path(List.of(edge, x, x), List.of(start, start, y), Shape.Dash.SOLID);
            path(List.of(x, x, edge), List.of(y, end, end), Shape.Dash.DOTTED);
            barrier(follower, x, y, -1);
            return line;
        }
        double tip = edge + 1;
        path(List.of(edge, x, x, tip), List.of(start, start, end, end), Shape.Dash.SOLID);
        path(
                List.of(tip + HEAD, tip, tip + HEAD),
                List.of(end - HEAD, end, end + HEAD),
                Shape.Dash.SOLID);
        return line;
    }

    /// Draws the barrier with its label, and returns their bounds.
    ///
    /// @param side of the label: 1 for the right, -1 for the left
    private Box barrier(int follower, double x, double y, int side) {
        Box bar = new Box(x - BAR_WIDTH / 2, y - BAR_HEIGHT / 2, BAR_WIDTH, BAR_HEIGHT);
        drawing.add(
                new Shape.Plate(
                        bar,
                        BAR_HEIGHT / 2,
                        Paint.of(Colour.WARNING_TEXT),
                        null,
                        0,
                        Shape.Dash.SOLID));
        double centre = x + side * (BAR_WIDTH / 2 + WORDS_GAP + drawing.pillWidth(stopped()) / 2);
        Box box = bar.union(drawing.pill(centre, y, stopped(), Colour.WARNING_TEXT, true));
        drawing.sign(
                id("barrier", follower),
                stopped(),
                box,
                SignMeaning.of(Sign.BARRIER, Colour.WARNING_TEXT, replication.replica(follower)));
        return box;
    }

    private static String stopped() {
        return say("copying stopped");
    }

    private void path(List<Double> xs, List<Double> ys, Shape.Dash dash) {
        drawing.add(new Shape.Path(xs, ys, PEN, Paint.of(Colour.hue(hue)), dash));
    }

    private String id(String what, int follower) {
        return what + "-" + replication.partition().id() + "@" + follower;
    }
}
