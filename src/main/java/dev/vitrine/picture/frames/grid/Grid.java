package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Draws the grid. The caller draws the brokers' headings, the producers and the [GridWires], and
/// then lets the placer draw the notes.
///
/// @param below gets the columns, which lie below the wires
/// @param logs has the layer for cells and labels
public record Grid(
        GridModel model, GridFrame frame, DrawingBuilder below, StageLogs logs, Placer placer) {

    static final double RADIUS = 12;
    static final double BOX_RADIUS = 8;

    /// A lower foot of a column has room for no label.
    private static final double FOOT_MIN = 18;

    private static final double TITLE_Y = 19;
    private static final double RACK_SPACING = 3;
    private static final Paint RACK = Paint.mix(Colour.FAINT, 0.26, Colour.STAGE);

    DrawingBuilder above() {
        return logs.drawing();
    }

    Palette palette() {
        return logs.palette();
    }

    /// @return the visible offsets of each row, for the [GridWires]
    public RowWindows draw() {
        as("racks", this::racks);
        if (model.joinsBrokers()) {
            as("brokers", this::sharedColumn);
        } else {
            frame.brokers().forEach(this::column);
        }
        as("names", new RowLabels(this)::draw);
        RowWindows windows = new RowWindows(model, logs);
        ReplicaCells cells = new ReplicaCells(this, windows);
        for (NodeView node : frame.brokers()) {
            for (GridRow row : frame.rows()) {
                as(
                        ShapeKey.ofReplica(row.partition().id(), node.id()),
                        () -> cells.draw(row, node));
            }
        }
        frame.rows()
                .forEach(row ->
                        as(
                                ShapeKey.ofRow("copies", row.partition().id()),
                                () -> new CopyWires(this).draw(row)));
        frame.rows()
                .forEach(row ->
                        as(
                                ShapeKey.ofRow("pile", row.partition().id()),
                                () -> new Piles(this).draw(row)));
        if (model.hasNetwork()) {
            as("network", new BrokerNetwork(this)::draw);
        }
        new GroupColumns(this).draw();
        if (model.scene().showsCoordinators() && !model.joinsBrokers()) {
            new CoordinatorMarks(this).draw();
        }
        return windows;
    }

    private void as(String id, Runnable draw) {
        as(ShapeKey.of(id), draw);
    }

    /// Gives a key to the shapes of both layers.
    void as(ShapeKey key, Runnable draw) {
        try (var _ = below.as(key);
                var _ = above().as(key)) {
            draw.run();
        }
    }

    /// The background of a broker's column.
    public Paint ground(NodeView node) {
        return Paint.of(model.scene().stateOf(node).fill());
    }

    private void sharedColumn() {
        Box column = frame.allBrokers();
        Paint on = Paint.of(Colour.CARD);
        below.add(
                new Shape.Plate(
                        column, RADIUS, on, Paint.of(Colour.CARD_BORDER), 1, Shape.Dash.SOLID));
        Box inner = GridFrame.inner(column);
        String title = say("%s brokers", frame.brokers().size());
        double y = column.y() + TITLE_Y;
        double x =
                above().label(
                                        inner.x(),
                                        y,
                                        above().fit(title, inner.width(), TextStyle.TITLE),
                                        TextStyle.TITLE,
                                        Colour.TEXT,
                                        on)
                        + RADIUS;
        String hint = say("copies are not shown");
        if (frame.rows().stream().anyMatch(row -> row.partition().replicas().size() > 1)
                && x + above().width(hint, TextStyle.BODY) <= inner.right()) {
            above().label(x, y, hint, TextStyle.BODY, Colour.MUTED, on);
        }
    }

    private void column(NodeView node) {
        Box column = frame.column(node.id());
        PartState state = model.scene().stateOf(node);
        List<Box> boxes = boxes(column);
        for (Box box : boxes) {
            below.add(
                    ShapeKey.ofNode(node.id(), state),
                    state.plate(box, BOX_RADIUS, model.isSelected(new Subject.OfNode(node.id()))));
        }
        // The foot has no edge, so that it does not look like a row without a replica.
        double footTop =
                frame.rows().isEmpty()
                        ? column.bottom()
                        : Math.max(boxes.getLast().bottom(), frame.rows().getLast().bottom() + 1);
        if (!frame.isCompact() && column.bottom() - footTop >= FOOT_MIN) {
            Box foot = new Box(column.x(), footTop, column.width(), column.bottom() - footTop);
            below.add(
                    ShapeKey.ofNode(node.id(), state),
                    new Shape.Plate(foot, BOX_RADIUS, ground(node), null, 0, Shape.Dash.SOLID));
        }
        above().add(BrokerCards.element(model.scene(), node, column));
        Box inner = GridFrame.inner(column);
        String empty = say("no partitions yet");
        if (model.topics().isEmpty() && above().width(empty, TextStyle.SMALL) <= inner.width()) {
            double y = frame.rowsTop() + GridFrame.GAP + TextStyle.SMALL.height() / 2;
            Colour colour = node.isUp() ? Colour.MUTED : Colour.DEAD_TEXT;
            as(
                    ShapeKey.of("empty-" + node.id(), new Subject.OfNode(node.id())),
                    () ->
                            above().label(
                                            inner.x(),
                                            y,
                                            empty,
                                            TextStyle.SMALL,
                                            colour,
                                            ground(node)));
        }
    }

    /// The boxes of a column: its heading, each row with lanes, and the rows between them. The
    /// lanes run between the boxes, so that a wire passes a broker and does not enter it.
    private List<Box> boxes(Box column) {
        List<Box> boxes = new ArrayList<>();
        double top = column.y();
        boolean hasContent = true;
        for (GridRow row : frame.rows()) {
            if (row.hasLanes()) {
                if (hasContent) {
                    boxes.add(new Box(column.x(), top, column.width(), row.top() - 1 - top));
                }
                boxes.add(row.box(column));
                GridRow inset = row.inset();
                top = (inset != null && frame.isCompact() ? inset : row).bottom() + 1;
            }
            hasContent = !row.hasLanes();
        }
        if (hasContent) {
            boxes.add(new Box(column.x(), top, column.width(), column.bottom() - top));
        }
        return boxes;
    }

    private void racks() {
        Map<String, List<NodeView>> racks = new LinkedHashMap<>();
        for (NodeView node : frame.brokers()) {
            racks.computeIfAbsent(frame.rack(node), _ -> new ArrayList<>()).add(node);
        }
        racks.remove("");
        racks.forEach(this::rack);
    }

    private void rack(String name, List<NodeView> nodes) {
        Box all = Box.union(nodes.stream().map(node -> frame.column(node.id())).toList());
        Box line = new Box(all.x(), all.y() - GridFrame.RACK, all.width(), GridFrame.RACK);
        Box box = all.inset(-RACK_SPACING).union(line);
        below.add(new Shape.Plate(box, RADIUS, RACK, null, 0, Shape.Dash.SOLID));
        List<Subject> about =
                nodes.stream().<Subject>map(it -> new Subject.OfNode(it.id())).toList();
        SignMeaning meaning = SignMeaning.of(Sign.RACK, Colour.TEXT, about);
        Box inner = GridFrame.inner(line);
        String[] forms = {
            say("rack %s", name), above().fit(name, inner.width() - 1, TextStyle.STRONG)
        };
        placer.add(
                model.scene().note("rack-" + name, Note.Look.STRONG, meaning, forms),
                List.of(Place.leftIn(inner, RACK)));
    }
}
