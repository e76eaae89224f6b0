package dev.vitrine.picture.frames.wires;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.cards.CopyLines;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.PartitionUse;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The wires of the cards on a narrow stage. A producer's wire runs down at the left of the
/// brokers, and a consumer's at their right.
public record NarrowWires(
        StageScene scene, StageGeometry geometry, BrokerCards brokers, ClientPlaces places)
        implements Routes {
    private static final double WIDTH = 2;
    private static final double SHARE = 0.85;

    /// From the brokers to a wire beside them, and from the clients to its horizontal part.
    private static final double SPACING = 12;

    public void draw(DrawingBuilder drawing) {
        for (PartitionUse use : PartitionUse.of(scene)) {
            List<Point> way = routePoints(use.client(), use.node(), use.writes(), use.id());
            boolean isOpen =
                    scene.isUp(use.node())
                            && !Exchange.isDenied(scene, use.client(), use.id().topic());
            Paint paint =
                    Paint.mix(
                            isOpen ? Colour.hue(scene.hue(use.id())) : Colour.DANGER,
                            SHARE,
                            Colour.STAGE);
            if (!way.isEmpty()) {
                drawing.add(
                        ShapeKey.ofWire(use.client(), use.writes(), use.id(), use.node()),
                        new Shape.Path(
                                way.stream().map(Point::x).toList(),
                                way.stream().map(Point::y).toList(),
                                WIDTH,
                                paint,
                                isOpen ? Shape.Dash.SOLID : Shape.Dash.DASHED));
            }
        }
    }

    /// The corner points of a wire. Empty if one of its ends is not on the stage.
    private List<Point> routePoints(String client, int node, boolean writes, TopicPartition id) {
        Box card = brokers.card(node);
        Box own = writes ? places.left(client) : places.reader(client);
        if (card == null || own == null || !scene.isShown(id.topic())) {
            return List.of();
        }
        double y = brokers.wireY(node, id);
        if (writes) {
            double turn = geometry.brokers().y() - SPACING / 2;
            double start = own.right() - SPACING;
            return List.of(
                    new Point(start, own.bottom()),
                    new Point(start, turn),
                    new Point(card.x() - SPACING, turn),
                    new Point(card.x() - SPACING, y),
                    new Point(card.x(), y));
        }
        double top = geometry.groups().y();
        double end = own.right() - SPACING;
        return List.of(
                new Point(card.right(), y),
                new Point(card.right() + SPACING, y),
                new Point(card.right() + SPACING, top - SPACING / 2),
                new Point(end, top - SPACING / 2),
                new Point(end, top));
    }

    @Override
    public @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id) {
        List<Point> way = routePoints(client, node, writes, id);
        return way.isEmpty() ? null : Route.through(way);
    }

    @Override
    public @Nullable Route ofCopies(int leader, int follower, TopicPartition id) {
        return CopyLines.routeAroundCards(scene, geometry, leader, follower);
    }

    @Override
    public boolean hasNamedCells(TopicPartition id) {
        return geometry.level() == ZoomLevel.RECORDS;
    }
}
