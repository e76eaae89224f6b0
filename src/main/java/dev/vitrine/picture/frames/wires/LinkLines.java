package dev.vitrine.picture.frames.wires;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.cards.CopyLines;
import dev.vitrine.picture.frames.geometry.RowMeasures;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Addresses;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.PartitionUse;
import dev.vitrine.picture.scene.Pipeline;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Draws the connections between clients and brokers as curved wires, one for each partition that a
/// client uses. With the internals shown, the wires follow the requests that the client really
/// sends.
public final class LinkLines implements Routes {
    /// The maximum number of coloured wires between a client and a broker. More partitions share
    /// one grey wire.
    private static final int PARTITIONS_MAX = 3;

    /// How long a broken wire to a stopped broker is shown.
    private static final long BROKEN_MS = 12_000;

    /// A broken wire is shown only if the client used the broker within this time before the broker
    /// stopped.
    private static final long BROKEN_FRESH_MS = 5_000;

    private static final double WIDTH = 1.5;
    private static final double WIDTH_MAX = 3;

    /// Rounds widths, so that a wire is not repainted after every request.
    private static final double WIDTH_STEP = 0.25;

    private static final double SHARE = 0.42;

    /// The wires for the partitions in use are few, and all of the same width.
    private static final double USE_WIDTH = 2;

    private static final double USE_SHARE = 0.85;

    /// Keeps the wire of a consumer that writes apart from those of the partition's readers.
    private static final double ABOVE_READERS = 14;

    private static final Paint BROKEN = Paint.mix(Colour.DANGER, 0.5, Colour.STAGE);

    private static final Set<RequestApi> READERS_APIS =
            Set.of(
                    RequestApi.FETCH,
                    RequestApi.SHARE_FETCH,
                    RequestApi.SHARE_ACKNOWLEDGE,
                    RequestApi.SHARE_GROUP_HEARTBEAT,
                    RequestApi.LIST_OFFSETS,
                    RequestApi.OFFSET_FOR_LEADER_EPOCH,
                    RequestApi.OFFSET_FETCH,
                    RequestApi.OFFSET_COMMIT,
                    RequestApi.JOIN_GROUP,
                    RequestApi.SYNC_GROUP,
                    RequestApi.HEARTBEAT,
                    RequestApi.LEAVE_GROUP,
                    RequestApi.CONSUMER_GROUP_HEARTBEAT);

    private final DrawingBuilder drawing;
    private final StageScene scene;
    private final StageGeometry geometry;
    private final BrokerCards brokers;
    private final ClientPlaces places;
    private final Highlight highlight;
    private final Map<Key, Shape.Wire> wires = new LinkedHashMap<>();
    private List<ExchangeLanes.Placed> lanes = List.of();

    /// Identifies a wire between a client and a broker. `id` is null for a wire that stands for no
    /// single partition.
    private record Key(String client, int node, boolean toBroker, @Nullable TopicPartition id) {}

    private record Stroke(double width, Paint paint, Shape.Dash dash) {}

    public LinkLines(
            DrawingBuilder drawing,
            StageScene scene,
            StageGeometry geometry,
            BrokerCards brokers,
            ClientPlaces places,
            Highlight highlight) {
        this.drawing = drawing;
        this.scene = scene;
        this.geometry = geometry;
        this.brokers = brokers;
        this.places = places;
        this.highlight = highlight;
    }

    public void draw() {
        if (!scene.has(Feature.EACH_LINK)) {
            useWires();
            return;
        }

        for (ClientView client : scene.left()) {
            Box box = places.left(client.name());
            if (box != null) {
                leftWires(client, box);
            }
        }
        for (GroupView group : scene.groups()) {
            groupWires(group);
        }
        for (ClientView client : scene.right()) {
            Box box = places.reader(client.name());
            if (box != null && client.isHere()) {
                for (Link link : client.links()) {
                    readWires(client.name(), link, link.fetched(), box);
                }
            }
        }
        Message request = highlight.request();
        Shape.Wire way = request == null ? null : wireOf(request);
        if (way != null) {
            drawing.add(way.in(Paint.of(Colour.ACCENT), way.width() + 1));
        }
    }

    /// Draws one wire for each partition that a client uses. A lane replaces the producer's wires
    /// to the lane's broker.
    private void useWires() {
        lanes = ExchangeLanes.place(drawing, scene, geometry, brokers, places);
        lanes.forEach(this::laneWire);
        List<PartitionUse> uses = PartitionUse.of(scene);
        scene.pipelines().forEach(this::pipelineWires);
        for (ClientView client : scene.left()) {
            new Addresses(scene, client)
                    .bootstrap()
                    .filter(NodeView::isUp)
                    .map(broker -> toHeader(client.name(), broker.id(), true))
                    .ifPresent(wire -> drawing.add(wire.in(Paint.of(Colour.ACCENT), USE_WIDTH)));
        }
        for (PartitionUse use : uses) {
            Box card = brokers.card(use.node());
            NodeView node = scene.snapshot().node(use.node());
            Box box = use.writes() ? places.left(use.client()) : places.reader(use.client());
            boolean hasLane = use.writes() && hasLane(use.client(), use.node());
            if (card == null
                    || node == null
                    || box == null
                    || hasLane
                    || (use.writes() && hidesWiresOf(use.client()))
                    || Exchange.isDenied(scene, use.client(), use.id().topic())) {
                continue;
            }
            double y = StageGeometry.clamp(meanY(uses, use), box.y() + 12, box.bottom() - 12);
            Stroke stroke =
                    node.isUp()
                            ? new Stroke(USE_WIDTH, huePaint(use.id(), USE_SHARE), Shape.Dash.SOLID)
                            : new Stroke(USE_WIDTH, BROKEN, Shape.Dash.DASHED);
            put(new Key(use.client(), use.node(), use.writes(), use.id()), box, y, card, stroke);
        }
    }

    /// A consumer that writes has its card at the right, so these wires point to the left.
    private void pipelineWires(Pipeline pipeline) {
        Box box = places.reader(pipeline.reader().name());
        for (PartitionUse use : PartitionUse.ofProducer(scene, pipeline.writer())) {
            Box card = brokers.card(use.node());
            if (box == null
                    || card == null
                    || !pipeline.reader().isHere()
                    || !scene.isUp(use.node())) {
                continue;
            }
            double end = brokers.wireY(use.node(), use.id()) - ABOVE_READERS;
            double y = StageGeometry.clamp(end, box.centreY(), box.bottom() - 12);
            Stroke stroke = new Stroke(USE_WIDTH, huePaint(use.id(), USE_SHARE), Shape.Dash.SOLID);
            Shape.Wire wire =
                    new Shape.Wire(
                            card.right(),
                            end,
                            box.x(),
                            y,
                            USE_WIDTH,
                            stroke.paint(),
                            stroke.dash());
            drawing.add(pastOthers(card, wire));
            LineMarks.arrow(drawing, card.right() + 6, card.right() + 1, end, stroke.paint());
            wires.put(
                    new Key(use.client(), use.node(), true, use.id()),
                    new Shape.Wire(
                            box.x(),
                            y,
                            card.right(),
                            end,
                            USE_WIDTH,
                            stroke.paint(),
                            stroke.dash()));
        }
    }

    /// Whether to hide a producer's wires: the producer has no part in the step, and its wires
    /// would cross the lanes of the others.
    private boolean hidesWiresOf(String producer) {
        StepNeeds needs = scene.needs();
        ClientView view = scene.snapshot().client(producer);
        return needs != null
                && !needs.now().isEmpty()
                && !needs.now().contains(new Subject.OfClient(producer))
                && lanes.stream()
                        .anyMatch(
                                each -> !each.lane().exchange().producer().name().equals(producer))
                && view != null
                && !view.settings().containsKey("rate")
                && !scene.isOnItsWay(producer);
    }

    private boolean hasLane(String client, int node) {
        return lanes.stream()
                .map(each -> each.lane().exchange())
                .anyMatch(each -> each.node() == node && each.producer().name().equals(client));
    }

    private void laneWire(ExchangeLanes.Placed placed) {
        Exchange exchange = placed.lane().exchange();
        Box box = places.left(exchange.producer().name());
        Box card = brokers.card(exchange.node());
        if (box == null || card == null) {
            return;
        }
        boolean isBroken = exchange.kind().isBroken() || !scene.isUp(exchange.node());
        Paint paint =
                exchange.partitions().isEmpty()
                        ? Paint.of(Colour.FAINT)
                        : huePaint(exchange.partitions().getFirst(), USE_SHARE);
        Shape.Wire wire =
                new Shape.Wire(
                        box.right(),
                        StageGeometry.clamp(placed.y(), box.y() + 12, box.bottom() - 12),
                        card.x(),
                        ExchangeLanes.endY(exchange, brokers),
                        USE_WIDTH,
                        isBroken ? BROKEN : paint,
                        isBroken ? Shape.Dash.DASHED : Shape.Dash.SOLID,
                        placed.lane().run(placed.y(), card.x()));
        wires.put(new Key(exchange.producer().name(), exchange.node(), true, null), wire);
        TopicPartition id = exchange.partitions().stream().findFirst().orElse(null);
        try (var _ =
                drawing.as(
                        ShapeKey.ofWire(exchange.producer().name(), true, id, exchange.node()))) {
            placed.lane().drawWire(drawing, wire, placed.y(), card.x());
        }
    }

    List<ExchangeLanes.Placed> lanes() {
        return lanes;
    }

    /// The drawn wires on which a client writes.
    List<Shape.Wire> ofProducer(String client) {
        return drawn(key -> key.toBroker() && key.client().equals(client));
    }

    /// The drawn wires on which a client reads from a broker.
    List<Shape.Wire> ofReader(String client, int node) {
        return drawn(key -> !key.toBroker() && key.client().equals(client) && key.node() == node);
    }

    List<Shape.Wire> drawn() {
        return drawn(_ -> true);
    }

    private List<Shape.Wire> drawn(Predicate<Key> wanted) {
        return wires.keySet().stream().filter(wanted).map(wires::get).toList();
    }

    @Override
    public boolean hasNamedCells(TopicPartition id) {
        return geometry.level() == ZoomLevel.RECORDS || RowMeasures.hasNames(scene, geometry);
    }

    /// The width of the gap between the producers and the brokers.
    double leftGap() {
        return geometry.brokers().x() - geometry.clients().right();
    }

    double rightGap() {
        return geometry.groups().x() - geometry.brokers().right();
    }

    /// The mean y of the rows that a client uses, so that a single wire is straight.
    private double meanY(List<PartitionUse> uses, PartitionUse use) {
        return uses.stream()
                .filter(each ->
                        each.client().equals(use.client())
                                && each.writes() == use.writes()
                                && brokers.card(each.node()) != null)
                .mapToDouble(each -> brokers.wireY(each.node(), each.id()))
                .average()
                .orElseThrow();
    }

    private void leftWires(ClientView client, Box box) {
        for (Link link : client.links()) {
            NodeView node = scene.snapshot().node(link.node());
            Box card = brokers.card(link.node());
            if (node == null || card == null) {
                continue;
            }
            if (!node.isUp()) {
                if (isBroken(link, node) && !hasMovedOn(client)) {
                    Key key = new Key(client.name(), link.node(), true, scene.opened());
                    Stroke stroke = new Stroke(WIDTH, BROKEN, Shape.Dash.DASHED);
                    drawing.add(
                            ShapeKey.ofWire(client.name(), true, key.id(), link.node()),
                            wire(key, box, box.centreY(), card, stroke));
                }
            } else if (client.isHere() && isUsed(client, link)) {
                requestWires(client.name(), link, true, link.produced(), box, card);
            }
        }
    }

    /// Whether a client writes the only partition on the stage to a running broker.
    private boolean hasMovedOn(ClientView client) {
        TopicPartition opened = scene.opened();
        return opened != null
                && client.links().stream()
                        .anyMatch(link ->
                                scene.isUp(link.node()) && link.produced().contains(opened));
    }

    /// Whether a broker stopped a short time ago, while the client was using it.
    private boolean isBroken(Link link, NodeView node) {
        return link.lastAtMs() >= node.sinceMs() - BROKEN_FRESH_MS
                && scene.nowMs() - node.sinceMs() <= BROKEN_MS;
    }

    /// A producer's idle connection has no wire.
    private static boolean isUsed(ClientView client, Link link) {
        return link.requestsPerSecond() > 0
                || (link.connections() > 0 && !(client.produces() && link.produced().isEmpty()));
    }

    private void groupWires(GroupView group) {
        for (MemberView member : group.members()) {
            Box box = places.member(group.name(), member.memberId());
            ClientView client = scene.snapshot().client(member.clientId());
            if (box == null || client == null || !client.isHere()) {
                continue;
            }
            for (Link link : client.links()) {
                List<TopicPartition> read = new ArrayList<>();
                for (TopicPartition id : member.assignment()) {
                    if (PartitionUse.source(scene, client, id) == link.node()) {
                        read.add(id);
                    }
                }
                if (!read.isEmpty()) {
                    readWires(client.name(), link, read, box);
                }
            }
        }
        Box box = places.group(group.name());
        Box card = brokers.card(group.coordinator());
        NodeView coordinator = scene.snapshot().node(group.coordinator());
        if (box != null
                && card != null
                && coordinator != null
                && coordinator.isUp()
                && group.state().isRebalancing()) {
            Key key = new Key(group.name(), group.coordinator(), false, null);
            Paint paint = Paint.mix(Colour.WARNING, 0.55, Colour.STAGE);
            Stroke stroke = new Stroke(WIDTH, paint, Shape.Dash.DOTTED);
            drawing.add(wire(key, box, box.y() + 20, card, stroke));
        }
    }

    private void readWires(String client, Link link, List<TopicPartition> read, Box box) {
        Box card = brokers.card(link.node());
        if (card != null && scene.isUp(link.node()) && link.connections() > 0) {
            requestWires(client, link, false, read, box, card);
        }
    }

    /// Draws the wires for a client's current requests to one broker. These wires come and go, so
    /// all end at the middle of the client's card, and a new wire does not move the others.
    private void requestWires(
            String client,
            Link link,
            boolean writes,
            List<TopicPartition> used,
            Box box,
            Box card) {
        TopicPartition opened = scene.opened();
        if (opened != null && !used.contains(opened)) {
            return;
        }
        List<TopicPartition> ids = opened == null ? used : List.of(opened);
        if (scene.snapshot().rights().denials().containsKey(client)
                && ids.stream().allMatch(id -> Exchange.isDenied(scene, client, id.topic()))) {
            return;
        }
        double width = width(link.requestsPerSecond());
        if (ids.isEmpty() || ids.size() > PARTITIONS_MAX) {
            boolean isBusy = !ids.isEmpty() || link.requestsPerSecond() > 0;
            Paint grey = Paint.mix(Colour.FAINT, isBusy ? 0.7 : 0.4, Colour.STAGE);
            Stroke stroke = new Stroke(width, grey, Shape.Dash.SOLID);
            put(new Key(client, link.node(), writes, null), box, box.centreY(), card, stroke);
            return;
        }
        for (TopicPartition id : ids) {
            Stroke stroke = new Stroke(width, huePaint(id, SHARE), Shape.Dash.SOLID);
            put(new Key(client, link.node(), writes, id), box, box.centreY(), card, stroke);
        }
    }

    /// Creates a wire from left to right. At the broker it ends at the partition's row, or at the
    /// header.
    ///
    /// @param box the client's card, with the wire's end at `y`
    /// @param card the broker's card
    private Shape.Wire wire(Key key, Box box, double y, Box card, Stroke stroke) {
        TopicPartition id = key.id();
        double cardY = id == null ? brokers.headerY(key.node()) : brokers.wireY(key.node(), id);
        double width = stroke.width();
        Paint paint = stroke.paint();
        return pastOthers(
                card,
                key.toBroker()
                        ? new Shape.Wire(
                                box.right(), y, card.x(), cardY, width, paint, stroke.dash())
                        : new Shape.Wire(
                                card.right(), cardY, box.x(), y, width, paint, stroke.dash()));
    }

    /// Routes a wire between two rows of cards if other cards are in its way.
    private Shape.Wire pastOthers(Box card, Shape.Wire wire) {
        List<Box> others =
                geometry.cards().stream()
                        .filter(other -> other.x() != card.x() && wire.reaches(other))
                        .toList();
        if (others.isEmpty()) {
            return wire;
        }
        boolean atLeft = wire.x2() == card.x();
        boolean up = (atLeft ? wire.y1() : wire.y2()) < card.centreY();
        double fromX = others.stream().mapToDouble(Box::x).min().orElseThrow();
        double toX = others.stream().mapToDouble(Box::right).max().orElseThrow();
        return wire.through(new Shape.Wire.HorizontalRun(fromX, toX, geometry.besideRow(card, up)));
    }

    private void put(Key key, Box box, double y, Box card, Stroke stroke) {
        Shape.Wire wire = wire(key, box, y, card, stroke);
        wires.put(key, wire);
        drawing.add(ShapeKey.ofWire(key.client(), key.toBroker(), key.id(), key.node()), wire);
    }

    private Paint huePaint(TopicPartition id, double share) {
        return Paint.mix(Colour.hue(scene.hue(id)), share, Colour.STAGE);
    }

    /// The width of a wire, which grows with the logarithm of the request rate.
    private static double width(int requestsPerSecond) {
        double decades = Math.log10(1 + requestsPerSecond / 10.0);
        double width = WIDTH * (1 + decades / 2);
        return Math.min(WIDTH_MAX, Math.round(width / WIDTH_STEP) * WIDTH_STEP);
    }

    @Override
    public @Nullable Route ofRecords(String client, int node, boolean writes, TopicPartition id) {
        Shape.Wire own = wires.get(new Key(client, node, writes, id));
        ClientView view = scene.snapshot().client(client);
        GroupView group = view == null ? null : scene.snapshot().group(view.group());
        List<TopicPartition> read =
                wires.keySet().stream()
                        .filter(key -> key.client().equals(client) && !key.toBroker())
                        .flatMap(key -> Stream.ofNullable(key.id()))
                        .toList();
        // Compare partitions only: after a failover the consumer reads the same partition from
        // another broker.
        boolean readsOthers = !read.isEmpty() && !read.contains(id);
        if (own == null
                && !writes
                && group != null
                && (group.state().isRebalancing() || readsOthers)) {
            // The consumer still processes records that it fetched before it gave up the partition.
            return null;
        }
        Shape.Wire wire = own == null ? between(client, node, writes) : own;
        return wire == null ? null : Route.of(wire);
    }

    @Override
    public @Nullable Route ofCopies(int leader, int follower, TopicPartition id) {
        return CopyLines.routeAroundCards(scene, geometry, leader, follower);
    }

    /// The wire between a client and a broker, from left to right; null if one of them is not on
    /// the stage.
    ///
    /// @param atLeft see [#isAtLeft]
    /// @return the drawn wire, or else a new wire that is not drawn
    Shape.@Nullable Wire between(String client, int node, boolean atLeft) {
        for (Map.Entry<Key, Shape.Wire> each : wires.entrySet()) {
            Key key = each.getKey();
            if (key.client().equals(client) && key.node() == node && key.toBroker() == atLeft) {
                return each.getValue();
            }
        }
        return toHeader(client, node, atLeft);
    }

    /// Creates a dotted wire to the header of a broker's card, without drawing it; null if one of
    /// its ends is not on the stage.
    Shape.@Nullable Wire toHeader(String client, int node, boolean atLeft) {
        Box card = brokers.card(node);
        Box left = atLeft ? places.left(client) : null;
        Box box = left == null ? rightBox(client) : left;
        if (card == null || box == null) {
            return null;
        }
        Stroke stroke =
                new Stroke(WIDTH, Paint.mix(Colour.FAINT, 0.7, Colour.STAGE), Shape.Dash.DOTTED);
        return wire(new Key(client, node, left != null, null), box, box.centreY(), card, stroke);
    }

    private @Nullable Box rightBox(String client) {
        for (GroupView group : scene.groups()) {
            for (MemberView member : group.members()) {
                if (member.clientId().equals(client)) {
                    return places.member(group.name(), member.memberId());
                }
            }
        }
        return places.reader(client);
    }

    boolean isDrawn(Shape.Wire wire) {
        return wires.containsValue(wire);
    }

    /// Whether a client's request uses a wire at the left of the brokers. A client that produces
    /// and consumes under one client id has wires on both sides.
    ///
    /// @param api `JoinGroup` or `JOIN_GROUP`
    boolean isAtLeft(String client, String api) {
        boolean reads = READERS_APIS.contains(RequestApi.of(api));
        return places.left(client) != null && !(reads && rightBox(client) != null);
    }

    /// The wire of a request; null for none.
    private Shape.@Nullable Wire wireOf(Message message) {
        boolean left = isAtLeft(message.from(), message.api());
        for (TopicPartition id : message.about()) {
            Shape.Wire wire = wires.get(new Key(message.from(), message.to(), left, id));
            if (wire != null) {
                return wire;
            }
        }
        return wires.get(new Key(message.from(), message.to(), left, null));
    }
}
