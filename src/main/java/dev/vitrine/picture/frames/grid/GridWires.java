package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.RecordStrip;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.scene.ClientTraffic;
import dev.vitrine.picture.scene.GroupProgress;
import dev.vitrine.picture.scene.ProgressFinder;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Placer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The wires of the grid, and the routes of the records and answers that travel on them. A
/// producer's wire leads to a line that joins the rows of its topic. From there a record travels
/// along its row.
public final class GridWires implements Routes {

    private static final double GUIDE_SHARE = 0.3;

    /// The distance from the edge of a leader's cells to its wires.
    private static final double INSET = 3;

    /// How far a consumer's wire rises from its lane to the member's card.
    private static final double RISE = 14;

    private static final double CROSS = 9;

    /// A producer with a card.
    ///
    /// @param topics the topics that the producer writes to
    /// @param isRefused whether its wire ends at a barrier
    public record Writer(String name, Box card, List<String> topics, boolean isRefused) {}

    private final GridModel model;
    private final GridFrame frame;
    private final List<Writer> writers;

    private final RowWindows windows;
    private final ClientPlaces places;

    /// Where the consumers' wire starts, for each row with one group.
    private final Map<TopicPartition, Double> wireStarts = new HashMap<>();

    public GridWires(
            GridModel model,
            GridFrame frame,
            RowWindows windows,
            List<Writer> writers,
            ClientPlaces places) {
        this.windows = windows;
        this.places = places;
        this.model = model;
        this.frame = frame;
        this.writers = writers;
    }

    /// @param above gets the marks on the wires
    public void draw(DrawingBuilder drawing, DrawingBuilder above, Placer placer) {
        WireMarks marks = new WireMarks(model.scene(), frame, above, placer, new HashSet<>());
        for (GridFrame.TopicPlace topic : frame.topics()) {
            boolean isWritten = false;
            for (Writer writer : writers) {
                if (writer.topics.contains(topic.topic().name())) {
                    try (var _ =
                            drawing.as(
                                    ShapeKey.of(
                                            "to-bus-"
                                                    + writer.name
                                                    + " "
                                                    + topic.topic().name()))) {
                        toBus(drawing, writer, topic);
                    }
                    isWritten |= !writer.isRefused;
                }
            }
            if (isWritten) {
                double x = frame.busX();
                drawing.add(
                        ShapeKey.of("bus-" + topic.topic().name()),
                        WireLook.BUS.path(
                                List.of(
                                        new Point(x, topic.rows().getFirst().laneIn()),
                                        new Point(x, topic.rows().getLast().laneIn()))));
            }
            for (GridRow row : topic.rows()) {
                List<ClientTraffic.Wire> in = row.isFolded() ? List.of() : ofProducers(row);
                if (row.hasLanes()) {
                    lanesIn(drawing, placer, marks, row, in);
                } else {
                    try (var _ = drawing.as(ShapeKey.of("guide-" + row.partition().id()))) {
                        guide(drawing, row, isWritten);
                    }
                    in.stream()
                            .filter(wire -> frame.hasColumn(wire.node()))
                            .forEach(wire -> endInThinRow(drawing, marks, row, wire));
                }
                marks.ofProducers(row, in);
                if (!row.isFolded() && !model.scene().snapshot().isWatched()) {
                    lanesOut(drawing, placer, marks, row);
                }
            }
        }
    }

    private void toBus(DrawingBuilder drawing, Writer writer, GridFrame.TopicPlace topic) {
        Box card = writer.card;
        double x = frame.busX();
        double y = joinY(writer, topic);
        WireLook look = writer.isRefused ? WireLook.REFUSED : WireLook.BUS;
        drawing.add(
                isAbove(writer)
                        ? look.path(fromCard(writer, topic))
                        : new Shape.Wire(
                                card.right(),
                                card.centreY(),
                                x,
                                y,
                                look.width(),
                                look.paint(),
                                look.dash()));
        if (writer.isRefused) {
            drawing.add(
                    new Shape.Line(
                            x, y - 2 * INSET, x, y + 2 * INSET, 2 * look.width(), look.paint()));
        }
    }

    private boolean isAbove(Writer writer) {
        return writer.card.right() > frame.busX();
    }

    private List<Point> fromCard(Writer writer, GridFrame.TopicPlace topic) {
        Box card = writer.card;
        Point join = new Point(frame.busX(), joinY(writer, topic));
        double x = card.right() - GridFrame.BUS;
        double y = frame.area().y() - INSET;
        return isAbove(writer)
                ? List.of(
                        new Point(x, card.bottom()), new Point(x, y), new Point(join.x(), y), join)
                : List.of(new Point(card.right(), card.centreY()), join);
    }

    private static double joinY(Writer writer, GridFrame.TopicPlace topic) {
        return Math.clamp(
                writer.card.centreY(),
                topic.rows().getFirst().laneIn(),
                topic.rows().getLast().laneIn());
    }

    /// Draws the single line of a very thin row, from the row's number to its consumers.
    private void guide(DrawingBuilder drawing, GridRow row, boolean isWritten) {
        double y = row.laneIn();
        if (isWritten) {
            drawing.add(
                    WireLook.BUS.path(
                            List.of(
                                    new Point(frame.busX(), y),
                                    new Point(frame.busX() + GridFrame.GAP, y))));
        }
        if (!row.isFolded()) {
            double end = Math.max(frame.allBrokers().right(), readersX(row));
            drawing.add(
                    new Shape.Line(
                            frame.labels().right() + GridFrame.GAP,
                            y,
                            end,
                            y,
                            1,
                            Paint.mix(Colour.hue(hue(row)), GUIDE_SHARE, Colour.STAGE)));
        }
    }

    /// A very thin row has no room for a lane. Its arrowhead stands at the left of the receiving
    /// replica.
    private void endInThinRow(
            DrawingBuilder drawing, WireMarks marks, GridRow row, ClientTraffic.Wire wire) {
        Point tip = new Point(frame.cells(row, wire.node()).x() - 1, row.laneIn());
        if (wire.isCut()) {
            marks.cut(tip.x() + 1 - INSET, tip.y());
        } else if (model.scene().isUp(wire.node()) && !frame.isCompact()) {
            drawing.add(headOf(wire), lookOf(wire, row).headRight(tip));
        }
    }

    private static ShapeKey headOf(ClientTraffic.Wire wire) {
        return ShapeKey.ofWire(wire.client(), true, wire.id(), wire.node()).head();
    }

    private List<ClientTraffic.Wire> ofProducers(GridRow row) {
        StageScene scene = model.scene();
        return writers.stream()
                .filter(each ->
                        !each.isRefused && each.topics.contains(row.partition().id().topic()))
                .flatMap(each -> Stream.ofNullable(scene.snapshot().client(each.name)))
                .map(client -> scene.traffic().ofProducer(client, row.partition()))
                .toList();
    }

    /// Draws the producers' wires in a row with lanes. They share one lane. A producer that is cut
    /// off while others get through has a lane above it.
    private void lanesIn(
            DrawingBuilder drawing,
            Placer placer,
            WireMarks marks,
            GridRow row,
            List<ClientTraffic.Wire> wires) {
        boolean isShared = wires.stream().anyMatch(each -> !each.isCut());
        Set<Point> drawn = new HashSet<>();
        for (ClientTraffic.Wire wire : wires) {
            if (!frame.hasColumn(wire.node())) {
                continue;
            }
            Point turn =
                    wire.isCut()
                            ? new Point(
                                    frame.column(wire.node()).x() + GridFrame.BUS,
                                    row.laneIn() - (isShared ? WireMarks.BAR / 2 + INSET : 0))
                            : new Point(last(row, wire.node(), 0).centreX(), row.laneIn());
            marks.end(wire, turn);
            if (!drawn.add(turn)) {
                continue;
            }
            WireLook look = lookOf(wire, row);
            Point start = new Point(frame.busX(), turn.y());
            ShapeKey key = ShapeKey.ofWire(wire.client(), true, wire.id(), wire.node());
            if (wire.isCut()) {
                drawing.add(
                        key, look.path(List.of(new Point(start.x(), row.laneIn()), start, turn)));
                marks.cut(turn.x(), turn.y());
                continue;
            }
            drawing.add(key, look.path(List.of(start, turn)));
            if (!model.scene().isUp(wire.node())) {
                // No record arrives, so the wire ends in its lane.
                drawing.add(
                        key.part("end"),
                        new Shape.Icon(
                                Shape.Glyph.CROSS,
                                Box.around(turn.x(), turn.y(), turn.x(), turn.y(), CROSS),
                                look.paint()));
                continue;
            }
            placer.addLast(() -> {
                ReplicaView log = row.partition().log(wire.node());
                Box goal =
                        log == null || log.logEndOffset() == 0
                                ? frame.cells(row, wire.node())
                                : last(row, wire.node(), 0);
                List<List<Point>> parts =
                        new WireEnd(
                                        placer.taken(),
                                        turn,
                                        goal,
                                        frame.cells(row, wire.node()).right())
                                .parts();
                parts.forEach(part -> drawing.add(key.part("end"), look.path(part)));
                drawing.add(headOf(wire), look.headDown(parts.getLast().getLast()));
            });
        }
    }

    /// Draws the consumers' wires of a row. The wire of each group starts at the broker from which
    /// its member fetches.
    private void lanesOut(DrawingBuilder drawing, Placer placer, WireMarks marks, GridRow row) {
        double y = row.laneOut();
        Map<Integer, List<Double>> ends = new TreeMap<>();
        for (GridFrame.GroupPlace place : frame.groups()) {
            GridGroup.Member owner = runningOwner(place, row);
            if (owner == null
                    || model.scene()
                            .episode()
                            .awaitsReading(row.partition().id(), owner.client())) {
                continue;
            }
            ClientView client = model.scene().snapshot().client(owner.client());
            ClientTraffic.Wire wire =
                    client == null
                            ? null
                            : model.scene().traffic().ofConsumer(client, row.partition());
            int node = wire == null ? row.partition().leader() : wire.node();
            if (wire != null && wire.isCut()) {
                marks.cut(place.frame().x() + INSET, row.hasLanes() ? y - RISE : y);
            }
            if (row.hasLanes() && frame.hasColumn(node) && model.scene().isUp(node)) {
                ends.computeIfAbsent(node, _ -> new ArrayList<>()).add(place.frame().x());
                if (wire != null) {
                    marks.end(wire, new Point(frame.column(node).centreX(), y));
                }
            }
        }
        WireLook look = look(row, model.scene().episode().isFollowed(row.partition().id(), false));
        ends.forEach((node, groups) -> {
            Box cells = frame.cells(row, node);
            OffsetWindow window = windows.of(row, cells, node);
            long offset = readOffset(row.partition(), node);
            Point turn =
                    new Point(row.isLarge() ? before(window, offset) : cells.right() - INSET, y);
            if (node == row.partition().leader()
                    && model.scene().shownGroups().shown(row.partition().id()).size() <= 1) {
                wireStarts.put(row.partition().id(), turn.x());
            }
            // Draw the wire last, so that it takes no space from the marks right above it.
            placer.addLast(() -> {
                ShapeKey key = ShapeKey.ofWire("", false, row.partition().id(), node);
                double bend = frame.readers().x() - GridFrame.GROUP_GAP + GridFrame.GAP;
                drawing.add(
                        key,
                        look.path(
                                List.of(
                                        turn,
                                        new Point(bend, y),
                                        new Point(bend, y - RISE),
                                        new Point(Collections.max(groups) - 1, y - RISE))));
                groups.forEach(
                        x -> drawing.add(key.head(), look.headRight(new Point(x - 1, y - RISE))));
                // The wire of a group that reads older records than those in view leaves the box.
                double from =
                        offset >= window.from() || !row.isLarge()
                                ? cells.bottom()
                                : row.box(cells).bottom();
                drawing.add(key.part("end"), look.path(upToCells(placer.taken(), turn, from)));
            });
        });
    }

    private static GridGroup.@Nullable Member runningOwner(
            GridFrame.GroupPlace place, GridRow row) {
        GridGroup.Assignment assignment = place.readers().rows().get(row.partition().id());
        GridGroup.Member owner = assignment == null ? null : assignment.owner();
        return owner != null && owner.isHere() ? owner : null;
    }

    /// The offset that the group with marks reads next. Without such a group it is the high
    /// watermark, because no consumer reads beyond that.
    private long readOffset(PartitionView partition, int node) {
        for (GroupView group : model.marked(partition.id())) {
            GroupProgress progress =
                    new ProgressFinder(model.scene(), model.contents()).of(group, partition.id());
            long offset =
                    progress.next() >= 0
                            ? progress.next()
                            : progress.flagOffset(model.scene().snapshot(), partition.id());
            if (progress.hasOwner() && offset >= 0) {
                return offset;
            }
        }
        ReplicaView log = partition.log(node);
        return log == null ? 0 : log.highWatermark();
    }

    /// The x of the gap before an offset, or of the nearest gap in view.
    private static double before(OffsetWindow window, long offset) {
        return window.edge(Math.clamp(offset, window.from(), window.to()));
    }

    /// The part of a wire between its lane and the cells. It ends before the first label on its
    /// way.
    private static List<Point> upToCells(TakenPlaces taken, Point turn, double goal) {
        double y =
                taken.textsIn(Box.around(turn.x(), turn.y(), turn.x(), goal, 1)).stream()
                        .mapToDouble(Box::bottom)
                        .reduce(goal, Math::max);
        return List.of(turn, new Point(turn.x(), Math.min(y, turn.y())));
    }

    /// The left edge of the last group that reads a row; 0 for none.
    private double readersX(GridRow row) {
        return frame.groups().stream()
                .filter(place -> runningOwner(place, row) != null)
                .mapToDouble(place -> place.frame().x())
                .max()
                .orElse(0);
    }

    /// A producer's wire is amber while it ends at a cut, or at a broker that does not work.
    private WireLook lookOf(ClientTraffic.Wire wire, GridRow row) {
        NodeView broker = model.scene().snapshot().node(wire.node());
        if (broker == null || !broker.isUp()) {
            return WireLook.TO_DEAD_BROKER;
        }
        return wire.isCut() || model.scene().stateOf(broker).isTrouble()
                ? WireLook.STUCK
                : look(row, model.scene().episode().isFollowed(row.partition().id(), true));
    }

    /// @param isFollowed whether the phase of an episode is about this wire
    private WireLook look(GridRow row, boolean isFollowed) {
        return isFollowed || model.scene().details().ofWires(row.partition().id())
                ? WireLook.strong(hue(row))
                : WireLook.quiet(hue(row));
    }

    private int hue(GridRow row) {
        return model.scene().hue(row.partition().id());
    }

    /// The bounds of the cell `after` positions past the last record of a broker's log, limited to
    /// the visible cells. For a thin row, its whole log, or its left edge if it has no lanes.
    private Box last(GridRow row, int broker, int after) {
        Box cells = frame.cells(row, broker);
        if (!row.isLarge()) {
            return row.hasLanes() ? cells : new Box(cells.x(), cells.y(), 0, cells.height());
        }
        OffsetWindow window = windows.of(row, cells, broker);
        ReplicaView log = row.partition().log(broker);
        long offset =
                Math.clamp(
                        (log == null ? 0 : log.logEndOffset()) - 1 + after,
                        window.from(),
                        window.to() - 1);
        return new Box(window.x(offset), cells.y(), window.cellWidth(), cells.height());
    }

    /// The part of a large row's lane that lies before the brokers; null for another row.
    public @Nullable Box entrance(TopicPartition id, double height) {
        GridRow row = frame.row(id);
        double x = frame.busX();
        return row == null || !row.isLarge()
                ? null
                : new Box(x, row.laneIn() - height / 2, frame.allBrokers().x() - x, height);
    }

    /// The records of a consumer that writes come from the right.
    @Override
    public @Nullable Route ofRecords(String client, int broker, boolean writes, TopicPartition id) {
        GridRow row = frame.row(id);
        if (row == null || !frame.hasColumn(broker)) {
            return null;
        }
        if (!writes) {
            return read(client, broker, row);
        }
        Box place = last(row, broker, 1);
        double x = row.isLarge() ? place.right() : place.centreX();
        List<Point> way = fromProducer(client, id, new Point(x, row.laneIn()));
        if (row.hasLanes()) {
            way.add(new Point(x, place.centreY()));
        }
        return Route.through(way);
    }

    @Override
    public @Nullable Route ofAnswers(String client, int broker, TopicPartition id) {
        GridRow row = frame.row(id);
        return row == null || !frame.hasColumn(broker)
                ? null
                : Route.through(
                        fromProducer(
                                        client,
                                        id,
                                        new Point(last(row, broker, 0).centreX(), row.laneIn()))
                                .reversed());
    }

    private List<Point> fromProducer(String client, TopicPartition id, Point atBroker) {
        List<Point> way = new ArrayList<>();
        for (GridFrame.TopicPlace topic : frame.topics()) {
            for (Writer writer : writers) {
                if (writer.name.equals(client) && topic.topic().name().equals(id.topic())) {
                    way.addAll(fromCard(writer, topic));
                }
            }
        }
        way.add(new Point(way.isEmpty() ? frame.readers().x() : frame.busX(), atBroker.y()));
        way.add(atBroker);
        return way;
    }

    /// The x at which a record leaves a large row for a consumer. If that is not known, it is the x
    /// of the last record.
    private double firstUnread(GridRow row, int broker) {
        double last = last(row, broker, 0).x();
        return broker == row.partition().leader()
                ? wireStarts.getOrDefault(row.partition().id(), last)
                : last;
    }

    private @Nullable Route read(String client, int broker, GridRow row) {
        Point start =
                new Point(
                        row.isLarge() ? firstUnread(row, broker) : frame.cells(row, broker).right(),
                        row.laneOut());
        Box below = places.reader(client);
        if (below != null) {
            double x = frame.area().right() - 2 * GridFrame.BUS;
            return Route.through(List.of(start, new Point(x, start.y()), new Point(x, below.y())));
        }
        return frame.groups().stream()
                .filter(place -> place.readers().clients().contains(client))
                .findFirst()
                .map(place -> {
                    double bend = frame.readers().x() - GridFrame.GROUP_GAP + GridFrame.GAP;
                    double y = start.y() - (row.hasLanes() ? RISE : 0);
                    return Route.through(
                            Stream.of(
                                            start,
                                            new Point(bend, start.y()),
                                            new Point(bend, y),
                                            new Point(place.frame().x(), y))
                                    .distinct()
                                    .toList());
                })
                .orElse(null);
    }

    /// Copies travel on a lane right below the cells.
    @Override
    public @Nullable Route ofCopies(int leader, int follower, TopicPartition id) {
        GridRow row = frame.row(id);
        if (row == null
                || !frame.hasColumn(leader)
                || !frame.hasColumn(follower)
                || model.joinsBrokers()) {
            return null;
        }
        Box from = last(row, leader, 0);
        Box to = last(row, follower, 1);
        double y =
                to.bottom()
                        + (hasNamedCells(id)
                                ? RecordStrip.HEIGHT / 2
                                : row.isLarge() ? CopyWires.BELOW : 0);
        boolean goesRight = from.x() < to.x();
        return Route.through(
                List.of(
                        new Point(goesRight ? from.x() : from.right(), y),
                        new Point(goesRight ? to.right() : to.x(), y)));
    }

    @Override
    public List<Shape> wireOfCopies(int leader, int follower, TopicPartition id) {
        GridRow row = frame.row(id);
        Route route = ofCopies(leader, follower, id);
        if (row == null || route == null || !row.isLarge()) {
            return List.of();
        }
        double y = frame.cells(row, follower).bottom() + CopyWires.BELOW;
        return List.of(
                new Shape.Line(
                        route.at(0).x(),
                        y,
                        route.at(1).x(),
                        y,
                        1,
                        look(row, model.scene().episode().isFollowed(id, true)).paint()));
    }

    @Override
    public boolean hasNamedCells(TopicPartition id) {
        GridRow row = frame.row(id);
        return row != null
                && row.isLarge()
                && !row.hasSmallCells()
                && model.scene().details().ofStage();
    }

    /// The route from a group to the broker that coordinates it.
    @Override
    public @Nullable Route toCoordinator(String group, int broker) {
        return frame.groups().stream()
                .filter(place -> place.readers().name().equals(group) && frame.hasColumn(broker))
                .findFirst()
                .map(place -> CoordinatorMarks.route(frame, place, broker))
                .orElse(null);
    }

    @Override
    public boolean hasCopyLanes() {
        return true;
    }
}
