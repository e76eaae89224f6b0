package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Link;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The wires of a large cluster. A wire from each client to each broker would hide the picture, so
/// one trunk leads from each client or group to all brokers. Its width shows the request rate.
/// Single requests are not drawn.
final class BundledLinks {
    private static final double WIDTH_MAX = 5;
    private static final double BUS_WIDTH = 2;

    /// From the brokers' cards to the line at which the trunks end.
    private static final double BUS_AIR = 10;

    private static final double BUS_END = 14;
    private static final Tint BUS = Tint.mix(Ink.FAINT, 0.55, Ink.STAGE);

    private final StageContent content;
    private final ClientPlaces places;
    private final DrawingBuilder drawing;
    private final double left;
    private final double right;
    private final double top;
    private final double bottom;

    BundledLinks(
            StageContent content,
            StageGeometry geometry,
            ClientPlaces places,
            DrawingBuilder drawing) {
        this.content = content;
        this.places = places;
        this.drawing = drawing;
        List<Box> cards = geometry.cards();
        left = geometry.brokers().x() - BUS_AIR;
        right = cards.stream().mapToDouble(Box::right).max().orElse(left) + BUS_AIR;
        top = cards.getFirst().y() + BUS_END;
        bottom = cards.getLast().bottom() - BUS_END;
    }

    void draw() {
        boolean writes = false;
        for (ClientView client : content.left()) {
            Box box = places.left(client.name());
            if (box != null && isConnected(client)) {
                trunk(box.right(), box.centreY(), left, clamped(box), List.of(client));
                writes = true;
            }
        }
        boolean reads = false;
        for (GroupView group : content.groups()) {
            reads |= readTrunk(places.group(group.name()), members(group));
        }
        for (ClientView client : content.right()) {
            List<ClientView> alone = isConnected(client) ? List.of(client) : List.of();
            reads |= readTrunk(places.reader(client.name()), alone);
        }
        bus(left, writes);
        bus(right, reads);
    }

    private List<ClientView> members(GroupView group) {
        List<ClientView> members = new ArrayList<>();
        for (MemberView member : group.members()) {
            ClientView client = content.snapshot().client(member.clientId());
            if (client != null && isConnected(client)) {
                members.add(client);
            }
        }
        return members;
    }

    private static boolean isConnected(ClientView client) {
        return client.isHere()
                && client.links().stream()
                        .anyMatch(link -> link.connections() > 0 || link.requestsPerSecond() > 0);
    }

    private boolean readTrunk(@Nullable Box box, List<ClientView> readers) {
        if (box == null || readers.isEmpty()) {
            return false;
        }
        trunk(right, clamped(box), box.x(), box.centreY(), readers);
        return true;
    }

    private double clamped(Box box) {
        return StageGeometry.clamp(box.centreY(), top, bottom);
    }

    private void trunk(double x1, double y1, double x2, double y2, List<ClientView> carried) {
        int requests =
                carried.stream()
                        .flatMap(client -> client.links().stream())
                        .mapToInt(Link::requestsPerSecond)
                        .sum();
        double share = requests > 0 ? 0.8 : 0.4;
        drawing.add(
                new Shape.Wire(
                        x1,
                        y1,
                        x2,
                        y2,
                        LinkLines.width(requests, WIDTH_MAX),
                        Tint.mix(Ink.FAINT, share, Ink.STAGE),
                        Shape.Dash.SOLID));
    }

    private void bus(double x, boolean used) {
        if (used) {
            drawing.add(new Shape.Line(x, top, x, bottom, BUS_WIDTH, BUS));
        }
    }
}
