package dev.vitrine.picture.motion.episode;

import static java.util.Objects.requireNonNull;

import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/// Computes the line of a message between two parties, and the place of its label.
///
/// @param pills the marks that lines must not end under, and that labels must not cover
/// @param isOfRecord whether the stations are the logs of one partition
record Ways(Stations stations, Parties parties, List<Box> pills, boolean isOfRecord) {
    /// From a client's card to the line that leads to the lane.
    private static final double BESIDE_CARD = 10;

    /// A message leaves a card this far from a corner, so that it does not cover the card's wire.
    private static final double FROM_CORNER = 14;

    /// The lines of several clients run this far apart, in at most this many tracks.
    private static final double TRACK = 9;

    private static final int TRACKS_MAX = 3;

    /// A client's line meets a column beside the column's plug.
    private static final double BESIDE_PLUG = 30;

    private static final double ABOVE_LANE = 26;
    private static final int CURVE_PIECES = 16;

    /// Empty if the stage does not show both parties.
    ///
    /// @param index among the arrows that are drawn together
    Optional<List<Point>> of(Arrow arrow, int index) {
        if (arrow.from() instanceof Subject.OfNode(int from)
                && arrow.to() instanceof Subject.OfNode(int to)) {
            return betweenNodes(from, to);
        }
        boolean isRequest = arrow.from() instanceof Subject.OfClient;
        Subject broker = isRequest ? arrow.to() : arrow.from();
        return broker instanceof Subject.OfNode(int node) && stations.cards().containsKey(node)
                ? parties.cardOf(arrow.asker())
                        .map(card -> fromClient(card, node, index % TRACKS_MAX * TRACK))
                        .map(way -> isRequest ? way : way.reversed())
                : Optional.empty();
    }

    private Optional<List<Point>> betweenNodes(int from, int to) {
        if (!stations.cards().containsKey(from) && !stations.cards().containsKey(to)) {
            return parties.cardOf(new Subject.OfNode(from))
                    .flatMap(one ->
                            parties.cardOf(new Subject.OfNode(to)).map(other -> below(one, other)));
        }
        Point end = stations.of(to);
        Point start = stations.of(from);
        return Optional.of(
                pills.stream()
                        .filter(pill -> pill.contains(end.x(), end.y()))
                        .findFirst()
                        .map(pill ->
                                List.of(
                                        stations.edge(from),
                                        start,
                                        new Point(
                                                Math.clamp(start.x(), pill.x(), pill.right()),
                                                Math.clamp(start.y(), pill.y(), pill.bottom()))))
                        .orElse(List.of(stations.edge(from), start, end, stations.edge(to))));
    }

    private static List<Point> below(Box from, Box to) {
        double y = Math.max(from.bottom(), to.bottom()) + FROM_CORNER;
        return List.of(
                new Point(from.centreX(), from.bottom()),
                new Point(from.centreX(), y),
                new Point(to.centreX(), y),
                new Point(to.centreX(), to.bottom()));
    }

    private List<Point> fromClient(Box card, int node, double apart) {
        Box brokers = Box.union(List.copyOf(stations.cards().values()));
        boolean isLeft = card.right() <= brokers.x();
        double y = Math.max(card.centreY(), card.bottom() - FROM_CORNER);
        if (isLeft || card.x() >= brokers.right()) {
            Point start = new Point(isLeft ? card.right() : card.x(), y);
            if (!stations.isBelow()) {
                Box broker = requireNonNull(stations.cards().get(node));
                return curve(
                        start,
                        new Point(
                                isLeft ? broker.x() : broker.right(),
                                Math.max(broker.centreY(), broker.bottom() - FROM_CORNER)));
            }
            Box frame = parties.frameAround(card);
            double x =
                    isLeft
                            ? frame.right() + BESIDE_CARD
                            : Math.max((brokers.right() + frame.x()) / 2, frame.x() - BESIDE_CARD);
            double lane = stations.lane() + apart;
            Point edge = stations.edge(node);
            double endX =
                    isOfRecord ? edge.x() : edge.x() + (isLeft ? -1 : 1) * (BESIDE_PLUG - apart);
            if (card.x() - frame.x() > 2 * BESIDE_CARD) {
                // Another card stands at the left of this one, at the foot of their group.
                double below = Math.max(lane, card.bottom() + BESIDE_CARD);
                return List.of(
                        new Point(card.centreX(), card.bottom()),
                        new Point(card.centreX(), below),
                        new Point(endX, below),
                        new Point(endX, edge.y()));
            }
            return List.of(
                    start,
                    new Point(x, y),
                    new Point(x, lane),
                    new Point(endX, lane),
                    new Point(endX, edge.y()));
        }
        // On a narrow stage, the clients are above and below the brokers.
        boolean isAbove = card.centreY() < brokers.y();
        Point start = new Point(card.centreX(), isAbove ? card.bottom() : card.y());
        double between = start.y() + (isAbove ? BESIDE_CARD : -BESIDE_CARD);
        double x =
                stations.isBelow()
                        ? (isAbove ? brokers.right() + BESIDE_CARD / 2 : start.x())
                        : stations.lane();
        Point onLane = stations.of(node);
        return List.of(
                start,
                new Point(start.x(), between),
                new Point(x, between),
                new Point(x, onLane.y()),
                onLane,
                stations.edge(node));
    }

    private static List<Point> curve(Point from, Point to) {
        Route route = Route.through(List.of(from, to));
        return IntStream.rangeClosed(0, CURVE_PIECES)
                .mapToObj(i -> route.at((double) i / CURVE_PIECES))
                .toList();
    }

    /// The centre of a label of this size. It leaves the arrowhead, the pills and the client's card
    /// free.
    Point labelAt(Arrow arrow, List<Point> way, Box size) {
        if (way.size() > CURVE_PIECES) {
            Point client =
                    arrow.from() instanceof Subject.OfClient ? way.getFirst() : way.getLast();
            Point broker =
                    arrow.from() instanceof Subject.OfClient ? way.getLast() : way.getFirst();
            double reach =
                    Math.max(Math.abs(broker.x() - client.x()), size.width() + BESIDE_CARD) / 2;
            boolean fits = Math.abs(broker.x() - client.x()) > size.width() + 2 * FROM_CORNER;
            return fits
                    ? way.get(CURVE_PIECES / 2)
                    : new Point(
                            client.x() + Math.signum(broker.x() - client.x()) * reach,
                            Math.max(client.y(), broker.y()) + ABOVE_LANE - BESIDE_CARD / 2);
        }
        if (!stations.isBelow()) {
            Subject inner =
                    arrow.to() instanceof Subject.OfNode(int node)
                                    && stations.cards().containsKey(node)
                            ? arrow.to()
                            : arrow.from();
            if (inner instanceof Subject.OfNode(int node) && stations.cards().containsKey(node)) {
                Point edge = stations.edge(node);
                return new Point(edge.x() - size.width() / 2 - BESIDE_CARD, edge.y());
            }
        }
        int longest =
                IntStream.range(1, way.size())
                        .boxed()
                        .max(
                                Comparator.comparingDouble(
                                        i -> Math.abs(way.get(i).x() - way.get(i - 1).x())))
                        .orElseThrow();
        Point from = way.get(longest - 1);
        Point to = way.get(longest);
        Point middle = new Point((from.x() + to.x()) / 2, to.y());
        Box label =
                Box.around(
                        middle.x() - size.width() / 2,
                        middle.y(),
                        middle.x() + size.width() / 2,
                        middle.y(),
                        size.height() / 2);
        boolean fits =
                Math.abs(to.x() - from.x()) > label.width()
                        && pills.stream().noneMatch(label::overlaps);
        if (fits) {
            return middle;
        }
        // The label stands beside a short line, unless a pill is there.
        Point beside = new Point(Math.min(from.x(), to.x()) - size.width() / 2 - TRACK, middle.y());
        Box there = new Box(beside.x() - size.width() / 2, label.y(), size.width(), label.height());
        return there.x() >= 0 && pills.stream().noneMatch(there::overlaps)
                ? beside
                : new Point(middle.x(), middle.y() - ABOVE_LANE);
    }
}
