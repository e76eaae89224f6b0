package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Route.Point;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The lane on which the nodes' messages travel: below the columns of the grid, or at the right of
/// the cards.
///
/// @param cards the bounds of each broker's card or column, by node id
/// @param lane the lane's y below columns, or its x beside cards
public record Stations(Map<Integer, Box> cards, boolean isBelow, double lane) {

    /// For a stage without brokers.
    public static final Stations NONE = new Stations(Map.of(), true, 0);

    /// The minimum distance from a column to the lane. `BESIDE` is the distance from a card.
    private static final double BELOW = 7;

    private static final double BESIDE = 46;

    /// From the edge of a broker to a message that has arrived there.
    private static final double INSIDE_COLUMN = 42;

    private static final double INSIDE_CARD = 96;

    /// From the lower edge of a card up to the broker's point on the lane, which is below the
    /// card's buttons.
    private static final double FOOT = 20;

    /// From the brokers to a controller that is no broker.
    private static final double APART = 70;

    /// @param bottom the lower edge of the grid, including the network of the brokers
    public static Stations below(List<NodeView> brokers, List<Box> columns, double bottom) {
        return new Stations(
                byId(brokers, columns),
                true,
                Math.max(bottom, Box.union(columns).bottom() + BELOW));
    }

    public static Stations beside(List<NodeView> brokers, List<Box> cards) {
        return new Stations(byId(brokers, cards), false, Box.union(cards).right() + BESIDE);
    }

    private static Map<Integer, Box> byId(List<NodeView> brokers, List<Box> boxes) {
        return IntStream.range(0, boxes.size())
                .boxed()
                .collect(Collectors.toMap(i -> brokers.get(i).id(), boxes::get));
    }

    /// The position of a node on the lane. A controller that is no broker is at the lane's end.
    Point of(int node) {
        Box card = cards.get(node);
        if (card == null) {
            Box all = Box.union(List.copyOf(cards.values()));
            return isBelow ? new Point(all.x() - APART, lane) : new Point(lane, all.bottom());
        }
        return isBelow ? new Point(card.centreX(), lane) : new Point(lane, card.bottom() - FOOT);
    }

    /// The centre of a node's pill on the lane. It leaves the plug of a column free.
    Point belowPlug(int node) {
        Point at = of(node);
        return isBelow ? new Point(at.x(), at.y() + BELOW) : at;
    }

    /// The bounds of a broker, with the room below it; empty for another node.
    Optional<Box> withLane(int node) {
        return Optional.ofNullable(cards.get(node))
                .map(card ->
                        new Box(
                                card.x(),
                                card.y(),
                                card.width(),
                                (isBelow ? lane + 2 * FOOT : card.bottom() + FOOT) - card.y()));
    }

    /// The point at which the line from the lane reaches a broker.
    Point edge(int node) {
        Box card = cards.get(node);
        return card == null
                ? of(node)
                : isBelow
                        ? new Point(card.centreX(), card.bottom())
                        : new Point(card.right(), card.bottom() - FOOT);
    }

    /// The point at which a message stops when it has reached a broker.
    Point inside(int node) {
        Point edge = edge(node);
        return isBelow || !cards.containsKey(node)
                ? new Point(edge.x(), edge.y() - INSIDE_COLUMN)
                : new Point(edge.x() - INSIDE_CARD, edge.y());
    }
}
