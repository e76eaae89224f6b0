package dev.vitrine.picture.frames.grid;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ReplicaList;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.GridMeasure;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Owners;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.rules.RoleRule;

import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleFunction;
import java.util.stream.Stream;

/// Draws the labels at the left of the grid's rows. A large row has the whole name of its
/// partition, and a thin row has its number below the name of the topic.
record RowLabels(Grid grid) {

    static final TextStyle STYLE = TextStyle.STRONG;

    private static final Paint ON = Paint.of(Colour.STAGE);
    private static final double LINE = 16;

    /// The gap between a note and the row's label, so that the partition number does not read as a
    /// part of the note.
    private static final double APART = 14;

    void draw() {
        for (GridFrame.TopicPlace topic : grid.frame().topics()) {
            if (grid.frame().hasHeadings()) {
                heading(topic);
            }
            for (GridRow row : topic.rows()) {
                if (row.isFolded()) {
                    folded(row);
                } else {
                    grid.as(
                            ShapeKey.ofRow("name", row.partition().id()),
                            () -> {
                                extent(row);
                                name(row);
                            });
                }
            }
        }
        if (grid.model().scene().rowsAhead() > 0
                || grid.frame().rows().stream().anyMatch(GridRow::isFolded)) {
            // These rows have no extent of their own.
            Box labels = grid.frame().labels();
            double y =
                    grid.model().scene().rowsAhead() > 0
                            ? grid.frame().rowsBottom()
                            : grid.frame().rows().getLast().bottom();
            grid.above()
                    .add(
                            new DrawnElement(
                                            "end-of-rows",
                                            DrawnElement.Role.SIGN,
                                            "",
                                            "",
                                            "",
                                            new Box(labels.x(), y, 0, 0))
                                    .with(new GridMeasure.EndOfRows()));
        }
    }

    private void extent(GridRow row) {
        TopicPartition id = row.partition().id();
        Box labels = grid.frame().labels();
        grid.above()
                .add(
                        new DrawnElement(
                                        "extent-" + id,
                                        DrawnElement.Role.SIGN,
                                        "",
                                        "",
                                        "",
                                        new Box(labels.x(), row.top(), 0, row.height()))
                                .with(
                                        new Owners.Row(
                                                new Subject.OfPartition(
                                                        id.topic(), id.partition()))));
    }

    private void heading(GridFrame.TopicPlace place) {

        String name = place.topic().name();
        Box box = title(width -> grid.above().fitName(name, width, STYLE), place.y(), Colour.TEXT);
        grid.above()
                .add(
                        new DrawnElement(
                                "topic-" + name,
                                DrawnElement.Role.NOTE,
                                name,
                                "",
                                say("Topic %s", name),
                                box,
                                new Subject.OfTopic(name)));
    }

    private void folded(GridRow row) {
        Box cells = row.cells(grid.frame().labels());
        String text = say("%s empty", grouped(row.partitions().size()));
        Box box =
                title(width -> grid.above().fit(text, width, STYLE), cells.centreY(), Colour.MUTED);
        String topic = row.partition().id().topic();
        grid.above()
                .add(
                        new DrawnElement(
                                "folded-" + topic,
                                DrawnElement.Role.NOTE,
                                text,
                                "",
                                say(
                                        "%s partitions of %s have no records",
                                        row.partitions().size(), topic),
                                box,
                                new Subject.OfTopic(topic)));
    }

    private void name(GridRow row) {
        DrawingBuilder drawing = grid.above();
        TopicPartition id = row.partition().id();
        Box cells = row.cells(grid.frame().labels());
        String text;
        if (!row.isLarge() || grid.frame().isCompact()) {
            text = Integer.toString(id.partition());
        } else if (grid.model().scene().has(Feature.PARTITION_NAMES)) {
            // Digits differ in width. Measure each as a 4, so that all rows of a topic cut its name
            // at the same letter.
            String number = "-" + id.partition();
            double room = cells.width() - drawing.width(number.replaceAll("\\d", "4"), STYLE);
            text = drawing.fitName(id.topic(), room, STYLE) + number;
        } else {
            text = drawing.fitName(id.topic(), cells.width(), STYLE);
        }
        double y = row.isLarge() ? cells.centreY() - LINE / 2 : cells.centreY();
        Box box = write(text, y, Colour.hueText(grid.model().scene().hue(id)));
        Box line =
                row.isLarge()
                        ? new Box(cells.x(), y + LINE / 2, cells.width(), LINE)
                        : new Box(
                                cells.x(), cells.y(), box.x() - APART - cells.x(), cells.height());

        StageScene scene = grid.model().scene();
        List<Note> notes =
                new ArrayList<>(
                        new RoleRule(new Replication(scene, row.partition())).ofPartition());
        if (scene.has(Feature.REPLICA_LISTS)) {
            Stream.of(ReplicaList.note(drawing, scene, row.partition()))
                    .filter(Note::isReferenced)
                    .forEach(notes::add);
        }
        for (Note note : notes) {
            if (grid.frame().isCompact()) {
                grid.placer().add(note, placesOnPhone(row));
            } else if (row.isLarge()) {
                // Above the name, a note would seem to belong to the row before.
                Box beside = new Box(line.x(), y - LINE / 2, box.x() - APART - line.x(), LINE);
                grid.placer()
                        .add(
                                note,
                                Stream.of(line, beside)
                                        .filter(it -> it.bottom() <= row.bottom() + LINE / 4)
                                        .map(it -> Place.rightIn(it, ON))
                                        .toList());
                line = new Box(line.x(), line.bottom(), line.width(), LINE);
            } else {
                grid.placer().add(note, List.of(Place.leftIn(line, ON)));
            }
        }
        if (grid.model().scene().has(Feature.LINKS)) {
            drawing.add(
                    new DrawnElement(
                            "row-" + id,
                            DrawnElement.Role.PARTITION,
                            id.toString(),
                            "",
                            say("Partition %s", id),
                            new Box(cells.x(), box.y(), cells.width(), box.height()),
                            new Subject.OfPartition(id.topic(), id.partition())));
        }
    }

    /// A phone has no room beside a row's number. So a note stands in the inset, or in the row.
    private List<Place> placesOnPhone(GridRow row) {
        GridFrame frame = grid.frame();
        return Stream.concat(
                        Stream.ofNullable(row.inset()).map(inset -> Insets.titleLine(frame, inset)),
                        frame.brokers().stream()
                                .map(node ->
                                        row.labelLine(
                                                GridFrame.inner(frame.column(node.id())).inset(2))))
                .map(line -> Place.rightIn(line, Paint.of(Colour.CARD)))
                .toList();
    }

    /// Draws a label right-aligned in the label column, and returns its bounds.
    private Box write(String text, double y, Colour colour) {
        double x = grid.frame().labels().right() - grid.above().width(text, STYLE);
        Shape.Label label = grid.above().line(x, y, text, STYLE, Paint.of(colour), ON);
        grid.above().add(label);
        return label.box();
    }

    /// Draws a title in the label column, or in a compact grid as a badge across the brokers'
    /// columns.
    ///
    /// @param fitted shortens the title to a given width
    private Box title(DoubleFunction<String> fitted, double y, Colour colour) {
        Box column = grid.frame().labels();
        return grid.frame().isCompact()
                ? grid.above()
                        .badge(
                                column.x(),
                                y,
                                LINE,
                                fitted.apply(grid.frame().allBrokers().width()),
                                STYLE,
                                colour,
                                ON,
                                Paint.of(Colour.CARD_BORDER),
                                Shape.Dash.SOLID)
                : write(fitted.apply(column.width()), y, colour);
    }
}
