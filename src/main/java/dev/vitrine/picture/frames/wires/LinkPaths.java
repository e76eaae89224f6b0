package dev.vitrine.picture.frames.wires;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// Finds the paths between clients and brokers: a client's wire, or a line beside the cards of two
/// brokers. A path that is not drawn yet is drawn on demand.
final class LinkPaths {
    private static final double LANE = 20;
    private static final double LANE_SPACING = 16;
    private static final double PEN = 1.6;

    /// The two ends of a path, for all connections between them.
    ///
    /// @param atLeft whether the frames use a wire at the left of the brokers
    record Ends(int from, int to, String client, boolean atLeft) {
        static Ends of(Held frame, LinkLines lines) {
            String client = frame.client();
            String api = Fault.apiName(frame.apiKey());
            return new Ends(frame.from(), frame.to(), client, lines.isAtLeft(client, api));
        }

        /// A key for the two ends that is the same in both directions.
        private String pair() {
            return Math.min(from, to) + "-" + Math.max(from, to);
        }
    }

    private final DrawingBuilder drawing;
    private final LinkLines lines;
    private final StageGeometry geometry;
    private final List<NodeView> nodes;

    /// The pairs of brokers with frames between them. Each has its own line.
    private final List<String> pairs;

    /// @param nodes in the order of their cards
    /// @param all the ends of all paths that will be needed
    LinkPaths(
            DrawingBuilder drawing,
            LinkLines lines,
            StageGeometry geometry,
            List<NodeView> nodes,
            Set<Ends> all) {
        this.drawing = drawing;
        this.lines = lines;
        this.geometry = geometry;
        this.nodes = nodes;
        TreeSet<String> found = new TreeSet<>();
        for (Ends ends : all) {
            if (ends.from() != Event.OUTSIDE && ends.to() != Event.OUTSIDE) {
                found.add(ends.pair());
            }
        }
        this.pairs = List.copyOf(found);
    }

    /// The path between the ends. Null if there is none, for example for a client without a name
    /// yet.
    @Nullable LinkPath between(Ends ends) {
        boolean asks = ends.from() == Event.OUTSIDE;
        if (asks || ends.to() == Event.OUTSIDE) {
            return along(ends, asks);
        }
        Box from = card(ends.from());
        Box to = card(ends.to());
        return from == null || to == null || from.equals(to)
                ? null
                : beside(from, to, pairs.indexOf(ends.pair()));
    }

    private @Nullable LinkPath along(Ends ends, boolean asks) {
        int node = asks ? ends.to() : ends.from();
        Shape.Wire wire =
                ends.client().isEmpty() ? null : lines.between(ends.client(), node, ends.atLeft());
        if (wire == null) {
            return null;
        }
        if (!lines.isDrawn(wire)) {
            drawing.add(wire);
        }
        return new LinkPath.Along(wire, ends.atLeft() != asks);
    }

    @Nullable Box card(int node) {
        for (int i = 0; i < nodes.size(); i++) {
            if (nodes.get(i).id() == node) {
                int brokers = geometry.cards().size();
                return i < brokers
                        ? geometry.cards().get(i)
                        : geometry.strip(nodes.size() - brokers).card(i - brokers);
            }
        }
        return null;
    }

    private @Nullable LinkPath beside(Box from, Box to, int lane) {
        double x = geometry.brokers().right() + LANE_SPACING + lane * LANE;
        boolean isFree =
                Math.min(from.right(), to.right()) >= geometry.brokers().right() - 1
                        && Math.min(from.y(), to.y()) >= geometry.brokers().y()
                        && x + LANE_SPACING <= geometry.groups().x();
        if (!isFree) {
            return null;
        }
        boolean down = to.y() > from.y();
        double off = lane * 4.0;
        double upperY = Math.round((down ? from : to).centreY() + off);
        double lowerY = Math.round((down ? to : from).centreY() - off);
        double right = geometry.brokers().right();
        drawing.add(
                new Shape.Path(
                        List.of(right, x, x, right),
                        List.of(upperY, upperY, lowerY, lowerY),
                        PEN,
                        Paint.mix(Colour.FAINT, 0.7, Colour.STAGE),
                        Shape.Dash.DOTTED));
        return new LinkPath.Beside(x, down ? upperY : lowerY, down ? lowerY : upperY);
    }
}
