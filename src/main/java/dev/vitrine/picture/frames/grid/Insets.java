package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Owners;

import java.util.List;

/// Draws the frame of an inset: a log at full size, for columns that are too narrow for named
/// cells. The inset names its partition and broker, and a line ties it to the replica's box.
record Insets(Grid grid) {
    private static final double GAP = 12;
    private static final double TITLE = 20;
    private static final double LINE = 1.5;

    /// The height of an inset above its parts.
    static final double HEAD = GAP + TITLE;

    /// The line of an inset's title, at whose right a phone has the notes of the row.
    static Box titleLine(GridFrame frame, GridRow inset) {
        Box inner = GridFrame.inner(frame.insets());
        return new Box(inner.x(), inset.top() - TITLE + 4, inner.width(), TITLE);
    }

    void draw(GridRow row, GridRow inset, NodeView node) {
        StageScene scene = grid.model().scene();
        TopicPartition id = row.partition().id();
        Box all = grid.frame().insets();
        Box box = new Box(all.x(), inset.top() - TITLE, all.width(), TITLE + inset.height() - 2);
        Paint on = grid.ground(node);
        Paint edge = Paint.of(node.isUp() ? Colour.hue(scene.hue(id)) : Colour.DEAD_BORDER);
        tie(row, node, box, edge);
        DrawingBuilder drawing = grid.above();
        drawing.add(new Shape.Plate(box, Grid.BOX_RADIUS, on, edge, LINE, Shape.Dash.SOLID));
        Box line = titleLine(grid.frame(), inset);
        double room =
                line.width()
                        - drawing.width(
                                say("%s on broker %s", "-" + id.partition(), node.id()),
                                TextStyle.STRONG);
        String name =
                drawing.fitName(id.topic(), room, TextStyle.STRONG)
                        + (scene.has(Feature.PARTITION_NAMES) ? "-" + id.partition() : "");
        String title = say("%s on broker %s", name, node.id());
        drawing.label(
                line.x(),
                line.centreY(),
                title,
                TextStyle.STRONG,
                node.isUp() ? Colour.hueText(scene.hue(id)) : Colour.DEAD_TEXT,
                on);
        drawing.add(
                new DrawnElement(
                                "log-" + id,
                                DrawnElement.Role.PARTITION,
                                id.toString(),
                                "",
                                title,
                                box,
                                new Subject.OfPartition(id.topic(), id.partition()))
                        .with(
                                new Owners.Inset(
                                        new Subject.OfReplica(
                                                id.topic(), id.partition(), node.id()))));
    }

    /// On a wide stage the line runs down between two columns.
    private void tie(GridRow row, NodeView node, Box inset, Paint paint) {
        Box own = row.box(grid.frame().column(node.id()));
        ShapeKey key = ShapeKey.of("tie-" + row.partition().id(), new Subject.OfNode(node.id()));
        grid.below()
                .add(
                        key,
                        new Shape.Plate(own, Grid.BOX_RADIUS, null, paint, LINE, Shape.Dash.SOLID));
        int side = own.x() > inset.x() ? -1 : 1;
        double edge = own.centreX() + side * own.width() / 2;
        double x = edge + side * GridFrame.GAP / 2;
        grid.below()
                .add(
                        key,
                        grid.frame().isCompact()
                                ? new Shape.Line(
                                        own.centreX(),
                                        own.bottom(),
                                        own.centreX(),
                                        inset.y(),
                                        LINE,
                                        paint)
                                : new Shape.Path(
                                        List.of(edge, x, x),
                                        List.of(own.centreY(), own.centreY(), inset.y()),
                                        LINE,
                                        paint,
                                        Shape.Dash.SOLID));
    }
}
