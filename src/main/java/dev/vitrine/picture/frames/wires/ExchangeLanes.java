package dev.vitrine.picture.frames.wires;

import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Places a lane for each [Exchange] between the producers and the brokers: at the y of the
/// broker's row, or at the nearest free y.
public final class ExchangeLanes {
    private static final double SPACING = 8;

    /// @param y the y of the lane's wire
    record Placed(ExchangeLane lane, double y) {}

    private ExchangeLanes() {}

    /// The widths for lanes between the producers and the brokers, the best first.
    public static List<Double> gaps(double stageWidth) {
        return List.of(Math.rint(StageGeometry.clamp(stageWidth * 0.16, 150, 220)), 130.0, 110.0);
    }

    /// The lanes from top to bottom. If not all fit, the lanes of broken connections are dropped
    /// first.
    static List<Placed> place(
            DrawingBuilder measure,
            StageScene scene,
            StageGeometry geometry,
            BrokerCards brokers,
            ClientPlaces places) {
        List<Placed> lanes = new ArrayList<>();
        double left = geometry.clients().right();
        double right = geometry.brokers().x();
        for (Exchange each : Exchange.of(scene)) {
            Box card = brokers.card(each.node());
            Box own = places.left(each.producer().name());
            if (card != null && own != null) {
                boolean isBehindOthers =
                        geometry.cards().stream().anyMatch(other -> other.right() < card.x());
                double y = isBehindOthers ? geometry.besideRow(card, true) : endY(each, brokers);
                ExchangeLane lane = new ExchangeLane(measure, scene, each, left, right, card);
                if (!isBehindOthers && StageClient.left(scene).size() > 1) {
                    // At the height of the log, a throttle would seem to stop the other producers
                    // too.
                    y = each.kind() == Exchange.Kind.THROTTLED ? Math.round(own.centreY()) : y;
                    // Beside another producer's card, the answer would seem to be for that
                    // producer.
                    y = StageGeometry.clamp(y, own.y() + lane.above(), own.bottom() - lane.below());
                }
                lanes.add(new Placed(lane, y));
            }
        }
        double bottom = geometry.legend().y();
        lanes.sort(Comparator.comparing(each -> each.lane.exchange().kind().isBroken()));
        while (!lanes.isEmpty() && height(lanes) > bottom) {
            lanes.removeLast();
        }
        lanes.sort(
                Comparator.comparingDouble(Placed::y)
                        .thenComparing(each -> !each.lane.exchange().kind().isBroken()));
        return resolveOverlaps(lanes, bottom);
    }

    /// The y at which the wire reaches the broker's card.
    static double endY(Exchange exchange, BrokerCards brokers) {
        return exchange.partitions().size() == 1
                ? brokers.wireY(exchange.node(), exchange.partitions().getFirst())
                : brokers.headerY(exchange.node());
    }

    private static double height(List<Placed> lanes) {
        return lanes.stream()
                .mapToDouble(each -> each.lane.above() + each.lane.below() + SPACING)
                .sum();
    }

    private static List<Placed> resolveOverlaps(List<Placed> lanes, double bottom) {
        double free = 0;
        for (int i = 0; i < lanes.size(); i++) {
            ExchangeLane lane = lanes.get(i).lane;
            double y = Math.max(lanes.get(i).y, free + SPACING + lane.above());
            lanes.set(i, new Placed(lane, y));
            free = y + lane.below();
        }
        double end = bottom;
        for (int i = lanes.size() - 1; i >= 0; i--) {
            ExchangeLane lane = lanes.get(i).lane;
            double y = Math.min(lanes.get(i).y, end - lane.below());
            lanes.set(i, new Placed(lane, y));
            end = y - lane.above() - SPACING;
        }
        return lanes;
    }
}
