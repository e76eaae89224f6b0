package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Route;
import dev.vitrine.picture.shapes.Route.Point;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The wires of the grid, and the routes of what travels on them. A producer's wire leads to a line
/// that joins the rows of its topic. From there a record travels along its row.
public final class GridWires {

    private static final double WIDTH = 2;
    private static final double GUIDE_SHARE = 0.3;
    private static final double SHARE = 0.85;

    /// From the edge of a leader's cells to its wires.
    private static final double INSET = 3;

    private static final Tint BUS = Tint.of(Ink.FAINT);

    /// A producer with a card.
    ///
    /// @param topics those that it writes to
    /// @param isRefused whether its wire ends at a barrier
    public record Writer(String name, Box card, List<String> topics, boolean isRefused) {}

    private final GridScene scene;
    private final GridFrame frame;
    private final List<Writer> writers;

    /// By the place of a replica. Each frame asks for the routes again.
    private final Map<Box, OffsetWindow> windows = new HashMap<>();

    public GridWires(GridScene scene, GridFrame frame, List<Writer> writers) {
        this.scene = scene;
        this.frame = frame;
        this.writers = writers;
    }

    public void draw(DrawingBuilder drawing) {
        for (GridFrame.TopicPlace topic : frame.topics()) {
            boolean isWritten = false;
            for (Writer writer : writers) {
                if (writer.topics.contains(topic.topic().name())) {
                    toBus(drawing, writer, topic);
                    isWritten |= !writer.isRefused;
                }
            }
            if (isWritten) {
                double x = frame.busX();
                drawing.add(
                        new Shape.Line(
                                x,
                                topic.rows().getFirst().laneIn(),
                                x,
                                topic.rows().getLast().laneIn(),
                                WIDTH,
                                BUS));
            }
            for (GridRow row : topic.rows()) {
                if (row.isTall() && !row.isFolded()) {
                    lanes(drawing, row, isWritten);
                } else {
                    guide(drawing, row, isWritten);
                }
            }
        }
    }

    private void toBus(DrawingBuilder drawing, Writer writer, GridFrame.TopicPlace topic) {
        Box card = writer.card;
        double x = frame.busX();
        double y = joinY(writer, topic);
        Tint tint = writer.isRefused ? Tint.of(Ink.DANGER) : BUS;
        if (isAbove(writer)) {
            path(drawing, fromCard(writer, topic), tint, Shape.Dash.SOLID);
        } else {
            drawing.add(
                    new Shape.Wire(
                            card.right(), card.centreY(), x, y, WIDTH, tint, Shape.Dash.SOLID));
        }
        if (writer.isRefused) {
            drawing.add(new Shape.Line(x, y - 2 * INSET, x, y + 2 * INSET, 2 * WIDTH, tint));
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

    /// A low row has one thin line, which leads the eye from its number to its readers.
    private void guide(DrawingBuilder drawing, GridRow row, boolean isWritten) {
        double y = row.laneIn();
        if (isWritten) {
            drawing.add(
                    new Shape.Line(frame.busX(), y, frame.busX() + GridFrame.GAP, y, WIDTH, BUS));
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
                            tint(row, GUIDE_SHARE)));
        }
    }

    private void lanes(DrawingBuilder drawing, GridRow row, boolean isWritten) {
        int leader = row.partition().leader();
        if (!frame.hasColumn(leader)) {
            return;
        }
        boolean isUp = scene.isUp(leader);
        Box cells = frame.cells(row, leader);
        if (isWritten) {
            int target =
                    scene.formerLeaders(row.partition())
                            .filter(frame::hasColumn)
                            .findFirst()
                            .orElse(leader);
            Point entry = entry(row, target);
            List<Point> way =
                    List.of(
                            new Point(frame.busX(), entry.y()),
                            entry,
                            new Point(entry.x(), cells.y()));
            Tint tint = isUp && target == leader ? tint(row, SHARE) : Tint.of(Ink.DANGER);
            path(drawing, way, tint, isUp ? Shape.Dash.SOLID : Shape.Dash.DASHED);
        }
        double x = readersX(row);
        if (isUp && x > 0 && row.hasSecondLine()) {
            Point exit = exit(row, leader);
            // An empty log has an outline, and the wire begins at its edge.
            double top = row.partition().logEnd() == 0 ? cells.bottom() : cells.centreY();
            List<Point> way = List.of(new Point(exit.x(), top), exit, new Point(x, exit.y()));
            path(drawing, way, tint(row, SHARE), Shape.Dash.SOLID);
        }
    }

    /// The left edge of the last group that reads a row; 0 for none.
    private double readersX(GridRow row) {
        double x = 0;
        for (GridFrame.GroupPlace place : frame.groups()) {
            Readers.Reading reading = place.readers().rows().get(row.partition().id());
            Readers.Member owner = reading == null ? null : reading.owner();
            if (owner != null && owner.isHere()) {
                x = Math.max(x, place.frame().x());
            }
        }
        return x;
    }

    private Tint tint(GridRow row, double share) {
        return Tint.mix(Ink.hue(scene.hue(row.partition().id())), share, Ink.STAGE);
    }

    private static void path(DrawingBuilder drawing, List<Point> way, Tint tint, Shape.Dash dash) {
        drawing.add(
                new Shape.Path(
                        way.stream().map(Point::x).toList(),
                        way.stream().map(Point::y).toList(),
                        WIDTH,
                        tint,
                        dash));
    }

    /// Where a record leaves its lane for a broker's cells. It travels only that far, so that it
    /// covers no cell.
    private Point entry(GridRow row, int broker) {
        return new Point(frame.cells(row, broker).x() + INSET, row.laneIn());
    }

    /// Where a record enters the lane of the readers: behind the last one of the log.
    private Point exit(GridRow row, int broker) {
        Box cells = frame.cells(row, broker);
        if (!row.isTall()) {
            return new Point(cells.right() + INSET, row.laneOut());
        }
        OffsetWindow window =
                windows.computeIfAbsent(
                        cells, _ -> new RowWindows(scene, frame.level()).of(row, cells));
        long end = Math.clamp(row.partition().logEnd(), window.from() + 1, window.to());
        return new Point(window.x(end), row.laneOut());
    }

    /// The part of a tall row's lane that lies before the brokers; null for another row.
    public @Nullable Box entrance(TopicPartition id, double height) {
        GridRow row = frame.row(id);
        double x = frame.busX();
        return row == null || !row.isTall()
                ? null
                : new Box(x, row.laneIn() - height / 2, frame.allBrokers().x() - x, height);
    }

    /// From a producer to a broker; null if the row is not in view. The records of a consumer that
    /// writes come from the right.
    public @Nullable Route written(String client, int broker, TopicPartition id) {
        GridRow row = frame.row(id);
        if (row == null || !frame.hasColumn(broker)) {
            return null;
        }
        return Route.through(fromProducer(client, id, entry(row, broker)));
    }

    /// From a broker to a producer, in the lane below the cells; null if the row is not in view.
    public @Nullable Route answered(String client, int broker, TopicPartition id) {
        GridRow row = frame.row(id);
        return row == null || !frame.hasColumn(broker)
                ? null
                : Route.through(
                        fromProducer(client, id, new Point(entry(row, broker).x(), row.laneOut()))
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

    /// From a broker to the column of a consumer; null if the row or the consumer is not in view.
    public @Nullable Route read(String client, int broker, TopicPartition id) {
        GridRow row = frame.row(id);
        for (GridFrame.GroupPlace place : frame.groups()) {
            if (row != null
                    && frame.hasColumn(broker)
                    && place.readers().clients().contains(client)) {
                return Route.through(
                        List.of(exit(row, broker), new Point(place.frame().x(), row.laneOut())));
            }
        }
        return null;
    }

    /// From a leader to a follower, below the cells; null if the row is not in view.
    public @Nullable Route copied(int leader, int follower, TopicPartition id) {
        GridRow row = frame.row(id);
        if (row == null
                || !frame.hasColumn(leader)
                || !frame.hasColumn(follower)
                || scene.joinsBrokers()) {
            return null;
        }
        double y = row.laneOut();
        return Route.through(
                List.of(
                        new Point(frame.column(leader).centreX(), y),
                        new Point(frame.column(follower).centreX(), y)));
    }
}
