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
import dev.vitrine.picture.scene.ZoomLevel;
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

    private static final double WIDTH = 2;
    private static final double GUIDE_SHARE = 0.3;
    private static final double SHARE = 0.85;

    /// The distance from the edge of a leader's cells to its wires.
    private static final double INSET = 3;

    /// At rest a wire is thin and grey.
    private static final double QUIET_WIDTH = 1.25;

    private static final double HEAD = 4;
    private static final double HEAD_WIDTH = 1.75;

    private static final Paint BUS = Paint.mix(Colour.FAINT, 0.6, Colour.STAGE);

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
                        new Shape.Line(
                                x,
                                topic.rows().getFirst().laneIn(),
                                x,
                                topic.rows().getLast().laneIn(),
                                QUIET_WIDTH,
                                BUS));
            }
            for (GridRow row : topic.rows()) {
                List<ClientTraffic.Wire> in = row.isFolded() ? List.of() : ofProducers(row);
                if (row.isLarge() && !row.isFolded()) {
                    lanesIn(drawing, placer, marks, row, in);
                } else {
                    try (var _ = drawing.as(ShapeKey.of("guide-" + row.partition().id()))) {
                        guide(drawing, row, isWritten);
                    }
                    in.stream()
                            .filter(wire -> wire.isCut() && frame.hasColumn(wire.node()))
                            .forEach(wire ->
                                    marks.cut(
                                            frame.cells(row, wire.node()).x() - INSET,
                                            row.laneIn()));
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
        Paint paint = writer.isRefused ? Paint.of(Colour.DANGER) : BUS;
        if (isAbove(writer)) {
            drawing.add(path(fromCard(writer, topic), paint, Shape.Dash.SOLID));
        } else {
            drawing.add(
                    new Shape.Wire(
                            card.right(),
                            card.centreY(),
                            x,
                            y,
                            width(paint),
                            paint,
                            Shape.Dash.SOLID));
        }
        if (writer.isRefused) {
            drawing.add(new Shape.Line(x, y - 2 * INSET, x, y + 2 * INSET, 2 * WIDTH, paint));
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

    /// Draws the single thin line of a thin row, from the row's number to its consumers.
    private void guide(DrawingBuilder drawing, GridRow row, boolean isWritten) {
        double y = row.laneIn();
        if (isWritten) {
            drawing.add(
                    new Shape.Line(
                            frame.busX(), y, frame.busX() + GridFrame.GAP, y, QUIET_WIDTH, BUS));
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
                            paint(row, GUIDE_SHARE)));
        }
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

    /// Draws the producers' wires in a large row. They share one lane. A producer that is cut off
    /// while others get through has a lane above it.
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
            boolean isUp = model.scene().isUp(wire.node());
            Paint paint = isUp ? paintOf(wire, row) : Paint.of(Colour.DANGER);
            Shape.Dash dash = isUp ? Shape.Dash.SOLID : Shape.Dash.DASHED;
            Box cells = frame.cells(row, wire.node());
            Point start = new Point(frame.busX(), turn.y());
            ShapeKey key = ShapeKey.ofWire(wire.client(), true, wire.id(), wire.node());
            if (wire.isCut()) {
                drawing.add(
                        key,
                        path(
                                List.of(new Point(start.x(), row.laneIn()), start, turn),
                                paint,
                                dash));
                marks.cut(turn.x(), turn.y());
                continue;
            }
            drawing.add(key, path(List.of(start, turn), paint, dash));
            placer.addLast(() ->
                    head(
                            drawing,
                            placer,
                            key,
                            new Point(frame.allBrokers().x() - 1, turn.y()),
                            paint));
            ReplicaView log = row.partition().log(wire.node());
            Box goal = log == null || log.logEndOffset() == 0 ? cells : last(row, wire.node(), 0);
            placer.addLast(() ->
                    new WireEnd(placer.taken(), turn, goal)
                            .parts()
                            .forEach(
                                    part -> drawing.add(key.part("end"), path(part, paint, dash))));
        }
    }

    /// An arrowhead shows that records go to the right. Without it, a wire looks like a table's
    /// border.
    private static void head(
            DrawingBuilder drawing, Placer placer, ShapeKey wire, Point tip, Paint paint) {
        if (placer.taken()
                .hasNoText(Box.around(tip.x() - HEAD, tip.y(), tip.x(), tip.y(), HEAD - 1))) {
            drawing.add(
                    wire.part("head"),
                    new Shape.Path(
                            List.of(tip.x() - HEAD - 1, tip.x(), tip.x() - HEAD - 1),
                            List.of(tip.y() - HEAD, tip.y(), tip.y() + HEAD),
                            Math.max(width(paint), HEAD_WIDTH),
                            paint.equals(BUS) ? Paint.of(Colour.FAINT) : paint,
                            Shape.Dash.SOLID));
        }
    }

    /// Draws the consumers' wires of a row. The wire of each group starts at the broker from which
    /// its member fetches.
    private void lanesOut(DrawingBuilder drawing, Placer placer, WireMarks marks, GridRow row) {
        double y = row.laneOut() - (row.isLarge() ? 1 : 0);
        Map<Integer, Double> ends = new TreeMap<>();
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
                marks.cut(place.frame().x() + INSET, y);
            }
            if (row.isLarge() && frame.hasColumn(node) && model.scene().isUp(node)) {
                ends.merge(node, place.frame().x(), Math::max);
                if (wire != null) {
                    marks.end(wire, new Point(frame.column(node).centreX(), y));
                }
            }
        }
        Paint paint = paint(row, model.scene().episode().isFollowed(row.partition().id(), false));
        ends.forEach((node, end) -> {
            Box cells = frame.cells(row, node);
            OffsetWindow window = windows.of(row, cells, node);
            long offset = readOffset(row.partition(), node);
            Point turn = new Point(before(window, offset), y);
            if (node == row.partition().leader()
                    && model.scene().shownGroups().shown(row.partition().id()).size() <= 1) {
                wireStarts.put(row.partition().id(), turn.x());
            }
            // Draw the wire last, so that it takes no space from the marks right above it.
            placer.addLast(() -> {
                ShapeKey key = ShapeKey.ofWire("", false, row.partition().id(), node);
                drawing.add(key, path(List.of(turn, new Point(end, y)), paint, Shape.Dash.SOLID));
                head(drawing, placer, key, new Point(frame.readers().x() - 1, y), paint);
                // The wire of a group that reads older records than those in view comes from the
                // edge.
                if (offset >= window.from() && cells.y() > row.laneIn()) {
                    drawing.add(
                            key.part("end"),
                            wireToCells(placer.taken(), turn, cells.bottom(), paint));
                }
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
    private static Shape wireToCells(TakenPlaces taken, Point turn, double goal, Paint paint) {
        double y = goal;
        for (Box text : taken.textsIn(Box.around(turn.x(), turn.y(), turn.x(), goal, 1))) {
            y = goal > turn.y() ? Math.min(y, text.y()) : Math.max(y, text.bottom());
        }
        return path(List.of(turn, new Point(turn.x(), y)), paint, Shape.Dash.SOLID);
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
    private Paint paintOf(ClientTraffic.Wire wire, GridRow row) {
        NodeView broker = model.scene().snapshot().node(wire.node());
        return wire.isCut() || (broker != null && model.scene().stateOf(broker).isTrouble())
                ? Paint.of(Colour.WARNING)
                : paint(row);
    }

    private Paint paint(GridRow row) {
        return paint(row, model.scene().episode().isFollowed(row.partition().id(), true));
    }

    /// @param isFollowed whether the phase of an episode is about this wire
    private Paint paint(GridRow row, boolean isFollowed) {
        return isFollowed || model.scene().details().ofWires(row.partition().id())
                ? paint(row, SHARE)
                : BUS;
    }

    private static double width(Paint paint) {
        return paint.equals(BUS) ? QUIET_WIDTH : WIDTH;
    }

    private Paint paint(GridRow row, double share) {
        return Paint.mix(Colour.hue(model.scene().hue(row.partition().id())), share, Colour.STAGE);
    }

    private static Shape path(List<Point> way, Paint paint, Shape.Dash dash) {
        return new Shape.Path(
                way.stream().map(Point::x).toList(),
                way.stream().map(Point::y).toList(),
                width(paint),
                paint,
                dash);
    }

    /// The bounds of the cell `after` positions past the last record of a broker's log, limited to
    /// the visible cells. For a thin row, the left edge of its cells.
    private Box last(GridRow row, int broker, int after) {
        Box cells = frame.cells(row, broker);
        if (!row.isLarge()) {
            return new Box(cells.x(), cells.y(), 0, cells.height());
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
        List<Point> way = fromProducer(client, id, new Point(place.right(), row.laneIn()));
        if (row.isLarge()) {
            way.add(new Point(place.right(), place.centreY()));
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
                .map(place ->
                        Route.through(List.of(start, new Point(place.frame().x(), start.y()))))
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
        return List.of(new Shape.Line(route.at(0).x(), y, route.at(1).x(), y, 1, paint(row)));
    }

    @Override
    public boolean hasNamedCells(TopicPartition id) {
        GridRow row = frame.row(id);
        return row != null
                && row.isLarge()
                && frame.level() != ZoomLevel.LANES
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
