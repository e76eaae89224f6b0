package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.RequestApi;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Link;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.Message;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Draws the connections between clients and brokers as curves.
final class LinkLines {
    /// Coloured wires between a client and a broker; for more partitions there is one grey wire.
    private static final int PARTITIONS_MAX = 3;

    /// How long a broken wire to a stopped broker is shown.
    private static final long BROKEN_MS = 12_000;

    /// The client must have used the broker within this time before it stopped.
    private static final long BROKEN_FRESH_MS = 5_000;

    private static final double WIDTH = 1.5;
    private static final double WIDTH_MAX = 3;

    /// Rounds widths, so that a wire is not repainted after every request.
    private static final double WIDTH_STEP = 0.25;

    private static final double SHARE = 0.42;

    /// A lesson has few wires, all of the same width.
    private static final double LESSON_WIDTH = 2;

    private static final double LESSON_SHARE = 0.85;

    private static final Set<RequestApi> READERS_APIS =
            Set.of(
                    RequestApi.FETCH,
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
    private final StageContent content;
    private final StageGeometry geometry;
    private final BrokerCards brokers;
    private final ClientPlaces places;
    private final Highlight highlight;
    private final Map<Key, Shape.Wire> wires = new LinkedHashMap<>();

    /// A wire between a client and a broker, for one partition; null for all others.
    private record Key(String client, int node, boolean toBroker, @Nullable TopicPartition id) {}

    LinkLines(
            DrawingBuilder drawing,
            StageContent content,
            StageGeometry geometry,
            BrokerCards brokers,
            ClientPlaces places,
            Highlight highlight) {
        this.drawing = drawing;
        this.content = content;
        this.geometry = geometry;
        this.brokers = brokers;
        this.places = places;
        this.highlight = highlight;
    }

    void draw() {
        if (content.options().isLesson()) {
            lessonWires();
            return;
        }
        if (geometry.hasTrunks()) {
            new BundledLinks(content, geometry, places, drawing).draw();
            return;
        }
        for (ClientView client : content.left()) {
            Box box = places.left(client.name());
            if (box != null) {
                leftWires(client, box);
            }
        }
        for (GroupView group : content.groups()) {
            groupWires(group);
        }
        for (ClientView client : content.right()) {
            Box box = places.reader(client.name());
            if (box != null && client.isHere()) {
                for (Link link : client.links()) {
                    readWires(client.name(), link, link.fetched(), box, null);
                }
            }
        }
        Message request = highlight.request();
        Shape.Wire way = request == null ? null : wireOf(request);
        if (way != null) {
            drawing.add(way.in(Tint.of(Ink.ACCENT), way.width() + 1));
        }
    }

    /// One wire for each partition that a client uses.
    private void lessonWires() {
        List<PartitionUse> uses = PartitionUse.of(content);
        for (PartitionUse use : uses) {
            Box card = brokers.card(use.node());
            NodeView node = content.snapshot().node(use.node());
            Box box = use.writes() ? places.left(use.client()) : places.reader(use.client());
            if (card == null || node == null || box == null) {
                continue;
            }
            double rowY = brokers.wireY(use.node(), use.id());
            double clientY = StageGeometry.clamp(meanY(uses, use), box.y() + 12, box.bottom() - 12);
            Shape.Dash dash = node.isUp() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
            Tint tint =
                    node.isUp()
                            ? Tint.mix(Ink.hue(content.hue(use.id())), LESSON_SHARE, Ink.STAGE)
                            : Tint.mix(Ink.DANGER, 0.5, Ink.STAGE);
            Shape.Wire wire =
                    use.writes()
                            ? new Shape.Wire(
                                    box.right(), clientY, card.x(), rowY, LESSON_WIDTH, tint, dash)
                            : new Shape.Wire(
                                    card.right(), rowY, box.x(), clientY, LESSON_WIDTH, tint, dash);
            put(new Key(use.client(), use.node(), use.writes(), use.id()), card, wire);
        }
    }

    /// The middle of the rows that a client uses, so that a single wire is straight.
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
            NodeView node = content.snapshot().node(link.node());
            Box card = brokers.card(link.node());
            if (node == null || card == null) {
                continue;
            }
            if (!node.isUp()) {
                broken(link, node, box, card);
                continue;
            }
            if (!client.isHere() || (link.connections() == 0 && link.requestsPerSecond() == 0)) {
                continue;
            }
            List<TopicPartition> named = link.produced();
            if (named.isEmpty() || named.size() > PARTITIONS_MAX) {
                boolean busy = !named.isEmpty() || link.requestsPerSecond() > 0;
                if (busy || !client.produces()) {
                    Shape.Wire wire =
                            new Shape.Wire(
                                    box.right(),
                                    box.centreY(),
                                    card.x(),
                                    brokers.headerY(link.node()),
                                    width(link),
                                    Tint.mix(Ink.FAINT, busy ? 0.7 : 0.4, Ink.STAGE),
                                    Shape.Dash.SOLID);
                    put(new Key(client.name(), link.node(), true, null), card, wire);
                }
                continue;
            }
            for (TopicPartition id : named) {
                Shape.Wire wire =
                        new Shape.Wire(
                                box.right(),
                                box.centreY(),
                                card.x(),
                                brokers.wireY(link.node(), id),
                                width(link),
                                hueTint(id),
                                Shape.Dash.SOLID);
                put(new Key(client.name(), link.node(), true, id), card, wire);
            }
        }
    }

    /// A wire to a broker that stopped while the client was using it.
    private void broken(Link link, NodeView node, Box box, Box card) {
        boolean wasUsed = link.lastAtMs() >= node.sinceMs() - BROKEN_FRESH_MS;
        if (!wasUsed || content.nowMs() - node.sinceMs() > BROKEN_MS) {
            return;
        }
        drawing.add(
                pastOthers(
                        card,
                        new Shape.Wire(
                                box.right(),
                                box.centreY(),
                                card.x(),
                                brokers.headerY(node.id()),
                                WIDTH,
                                Tint.mix(Ink.DANGER, 0.5, Ink.STAGE),
                                Shape.Dash.DASHED)));
    }

    private void groupWires(GroupView group) {
        for (MemberView member : group.members()) {
            Box box = places.member(group.name(), member.memberId());
            ClientView client = content.snapshot().client(member.clientId());
            if (box == null || client == null || !client.isHere()) {
                continue;
            }
            for (Link link : client.links()) {
                List<TopicPartition> read = new ArrayList<>();
                for (TopicPartition id : member.assignment()) {
                    if (PartitionUse.source(content, client, id) == link.node()) {
                        read.add(id);
                    }
                }
                if (!read.isEmpty()) {
                    readWires(client.name(), link, read, box, member.memberId());
                }
            }
        }
        Box box = places.groups().get(group.name());
        Box card = brokers.card(group.coordinator());
        NodeView coordinator = content.snapshot().node(group.coordinator());
        if (box != null
                && card != null
                && coordinator != null
                && coordinator.isUp()
                && group.state().isRebalancing()) {
            drawing.add(
                    pastOthers(
                            card,
                            new Shape.Wire(
                                    card.right(),
                                    brokers.headerY(group.coordinator()),
                                    box.x(),
                                    box.y() + 20,
                                    WIDTH,
                                    Tint.mix(Ink.WARNING, 0.55, Ink.STAGE),
                                    Shape.Dash.DOTTED)));
        }
    }

    private void readWires(
            String client,
            Link link,
            List<TopicPartition> read,
            Box box,
            @Nullable String memberId) {
        NodeView node = content.snapshot().node(link.node());
        Box card = brokers.card(link.node());
        if (node == null || card == null || !node.isUp() || link.connections() == 0) {
            return;
        }
        double endX = memberId == null ? box.x() : places.groupsX();
        if (read.size() > PARTITIONS_MAX || read.isEmpty()) {
            Shape.Wire wire =
                    new Shape.Wire(
                            card.right(),
                            brokers.headerY(link.node()),
                            endX,
                            box.y() + 18,
                            width(link),
                            Tint.mix(Ink.FAINT, 0.6, Ink.STAGE),
                            Shape.Dash.SOLID);
            put(new Key(client, link.node(), false, null), card, wire);
            return;
        }
        for (TopicPartition id : read) {
            double y = memberId == null ? box.centreY() : places.chipY(memberId, id, box);
            Shape.Wire wire =
                    new Shape.Wire(
                            card.right(),
                            brokers.wireY(link.node(), id),
                            endX,
                            y,
                            width(link),
                            hueTint(id),
                            Shape.Dash.SOLID);
            put(new Key(client, link.node(), false, id), card, wire);
        }
    }

    /// Leads a wire between two rows of cards when other cards are in its way.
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

    private void put(Key key, Box card, Shape.Wire wire) {
        Shape.Wire way = pastOthers(card, wire);
        wires.put(key, way);
        drawing.add(way);
    }

    private Tint hueTint(TopicPartition id) {
        return Tint.mix(Ink.hue(content.hue(id)), SHARE, Ink.STAGE);
    }

    /// Grows with the logarithm of the request rate.
    private static double width(Link link) {
        return width(link.requestsPerSecond(), WIDTH_MAX);
    }

    static double width(int requestsPerSecond, double most) {
        double decades = Math.log10(1 + requestsPerSecond / 10.0);
        double width = WIDTH * (1 + decades / 2);
        return Math.min(most, Math.round(width / WIDTH_STEP) * WIDTH_STEP);
    }

    /// The wire for the records of a partition; null for none.
    ///
    /// @param writes whether the client writes them
    Shape.@Nullable Wire wireOf(String client, int node, boolean writes, TopicPartition id) {
        Shape.Wire own = wires.get(new Key(client, node, writes, id));
        return own == null ? between(client, node, writes) : own;
    }

    /// The path between a client and a broker, from left to right; null when one of them is not on
    /// the stage.
    ///
    /// @param atLeft see [#isAtLeft]
    /// @return the drawn wire, or the place where one would be
    Shape.@Nullable Wire between(String client, int node, boolean atLeft) {
        for (Map.Entry<Key, Shape.Wire> each : wires.entrySet()) {
            Key key = each.getKey();
            if (key.client().equals(client) && key.node() == node && key.toBroker() == atLeft) {
                return each.getValue();
            }
        }
        Box card = brokers.card(node);
        Box left = places.left(client);
        if (geometry.hasTrunks() || card == null) {
            return null;
        }
        double y = brokers.headerY(node);
        Tint tint = Tint.mix(Ink.FAINT, 0.7, Ink.STAGE);
        if (atLeft && left != null) {
            return pastOthers(
                    card,
                    new Shape.Wire(
                            left.right(),
                            left.centreY(),
                            card.x(),
                            y,
                            WIDTH,
                            tint,
                            Shape.Dash.DOTTED));
        }
        Box right = rightBox(client);
        return right == null
                ? null
                : pastOthers(
                        card,
                        new Shape.Wire(
                                card.right(),
                                y,
                                right.x(),
                                right.centreY(),
                                WIDTH,
                                tint,
                                Shape.Dash.DOTTED));
    }

    private @Nullable Box rightBox(String client) {
        for (GroupView group : content.groups()) {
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

    boolean isFromLeft(Message message) {
        return isAtLeft(message.from(), message.api());
    }

    /// The wire of a request; null for none.
    Shape.@Nullable Wire wireOf(Message message) {
        boolean left = isFromLeft(message);
        for (TopicPartition id : message.about()) {
            Shape.Wire wire = wires.get(new Key(message.from(), message.to(), left, id));
            if (wire != null) {
                return wire;
            }
        }
        return wires.get(new Key(message.from(), message.to(), left, null));
    }
}
