package dev.vitrine.picture.frames.topics;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordRow;

import java.util.List;

/// The card of a topic: its name, what it is for, and its partitions.
final class TopicCard {
    /// The maximum number of partitions on a card. A line of text counts the others.
    private static final int ROWS_MAX = 12;

    private static final double PADDING = 14;
    private static final double HEADER = 32;
    private static final double LINE = 16;
    private static final double DOT = 4.5;
    private static final double NAME_X = 16;
    private static final double NUMBERS = 24;
    private static final double FOOT = 3;
    private static final double LESSON_PITCH_MIN = 34;
    private static final double LESSON_PITCH_MAX = 84;
    private static final int EXPLANATION_LINES_MAX = 4;

    private final Sheet sheet;
    private final TopicView topic;
    private final TopicKind kind;
    private final List<PartitionRow> rows;
    private final List<String> explanation;

    TopicCard(Sheet sheet, TopicView topic, double width) {
        this.sheet = sheet;
        this.topic = topic;
        kind = TopicKind.of(topic.name(), sheet.programs());
        // Kafka Connect has dozens of partitions for a few records.
        boolean foldsEmpty = topic.isOfProgram() && kind == TopicKind.PLAIN;
        rows =
                topic.partitions().stream()
                        .filter(partition -> !foldsEmpty || partition.highWatermark() > 0)
                        .limit(ROWS_MAX)
                        .map(partition -> new PartitionRow(sheet, partition, topic.ordinal()))
                        .toList();
        explanation =
                kind == TopicKind.PLAIN
                        ? List.of()
                        : sheet.lines(
                                kind.explanation(),
                                TextStyle.BODY,
                                width - 2 * PADDING,
                                EXPLANATION_LINES_MAX);
    }

    String name() {
        return topic.name();
    }

    int rowCount() {
        return rows.size();
    }

    /// The colour of its arrows.
    Colour colour() {
        return Colour.hue(PartitionRow.hue(topic.ordinal()));
    }

    private int hidden() {
        return topic.partitions().size() - rows.size();
    }

    double height(Density density) {
        return HEADER
                + (explanation.size() + (hidden() > 0 ? 1 : 0)) * LINE
                + rows.stream().mapToDouble(row -> row.height(density)).sum()
                + FOOT;
    }

    void draw(Box box, Density density) {
        try (var _ = sheet.drawing().as(ShapeKey.of("topic-" + name()))) {
            drawCard(box, density);
        }
    }

    private void drawCard(Box box, Density density) {
        DrawingBuilder drawing = sheet.drawing();
        Subject subject = new Subject.OfTopic(name());
        boolean isLit =
                sheet.isHighlighted(
                        it -> it.equals(subject) || (rows.size() == 1 && rows.getFirst().has(it)));
        sheet.card(box, isLit, true);
        String tip = kind == TopicKind.PLAIN ? name() : name() + "\n" + kind.explanation();
        drawing.add(
                new DrawnElement(
                        "topic-" + name(),
                        DrawnElement.Role.GROUP,
                        name(),
                        kind.name(),
                        tip,
                        box,
                        subject));
        header(box);
        double x = box.x() + PADDING;
        double y = box.y() + HEADER;
        for (String line : explanation) {
            drawing.label(x, y + 3, line, TextStyle.BODY, Colour.TEXT, Sheet.CARD);
            y += LINE;
        }
        double numbers = topic.partitions().size() > 1 ? NUMBERS : 0;
        double width = box.width() - 2 * PADDING - numbers;
        double pitch = density == Density.SQUARES ? 0 : pitch(width, density);
        String deleted = kind == TopicKind.REPARTITION ? say("after it was read") : "";
        for (PartitionRow row : rows) {
            Box room = new Box(x + numbers, y, width, row.height(density));
            if (numbers > 0) {
                number(
                        row,
                        new Box(
                                x - 4,
                                y + row.wordsHeight(density),
                                NUMBERS - 2,
                                density.cellHeight()));
            }
            row.draw(room, pitch, density, deleted);
            y = room.bottom();
        }
        if (hidden() > 0) {
            String more = say("%s more {partition|partitions}", grouped(hidden()));
            drawing.label(x, y + LINE / 2 - 2, more, TextStyle.SMALL, Colour.MUTED, Sheet.CARD);
        }
    }

    private double pitch(double width, Density density) {
        List<RecordRow> records = rows.stream().flatMap(row -> row.records().stream()).toList();
        long count = rows.stream().mapToLong(PartitionRow::count).max().orElse(0);

        // In a lesson the cells keep their width while records come.
        return !sheet.scene().has(Feature.STEADY_CELLS)
                ? CellWidths.pitch(sheet.drawing(), records, count, width, density)
                : Math.clamp(
                        Math.floor(
                                width
                                        / Math.max(
                                                1,
                                                Math.max(
                                                        count,
                                                        sheet.scene()
                                                                .chapterNeeds()
                                                                .logs()
                                                                .records()
                                                                .getOrDefault(name(), 0L)))),
                        LESSON_PITCH_MIN,
                        LESSON_PITCH_MAX);
    }

    private void header(Box box) {
        DrawingBuilder drawing = sheet.drawing();
        double x = box.x() + PADDING;
        double y = box.y() + HEADER / 2;
        boolean isOffline = topic.partitions().stream().anyMatch(PartitionView::isOffline);
        Paint dot = Paint.of(isOffline ? Colour.DANGER : colour());
        drawing.add(new Shape.Dot(x + DOT, y, DOT, dot, Sheet.CARD, DOT));
        String note =
                isOffline
                        ? say(ReplicaWords.NO_LEADER)
                        : say("%s {partition|partitions}", grouped(topic.partitions().size()));
        double room = box.width() - 2 * PADDING - NAME_X;
        double beside = room - drawing.width(note, TextStyle.BODY) - PADDING;
        TextStyle style =
                drawing.width(name(), TextStyle.HEADING) <= beside && kind == TopicKind.PLAIN
                        ? TextStyle.HEADING
                        : TextStyle.NAME;
        boolean hasNote = isOffline || drawing.width(name(), style) <= beside;
        String name = sheet.lines(name(), style, hasNote ? beside : room, 1).getFirst();
        Colour colour = kind == TopicKind.PLAIN ? Colour.TEXT : Colour.MUTED;
        drawing.label(x + NAME_X, y, name, style, colour, Sheet.CARD);
        if (hasNote) {
            Colour quiet = isOffline ? Colour.DANGER_TEXT : Colour.MUTED;
            drawing.labelRight(box.right() - PADDING, y, note, TextStyle.BODY, quiet, Sheet.CARD);
        }
    }

    /// Draws the number of a partition before its log.
    private void number(PartitionRow row, Box box) {
        boolean isLit = sheet.isHighlighted(row::has);
        Paint ground = isLit ? Paint.of(Colour.ACCENT) : Sheet.CARD;
        if (isLit) {
            sheet.drawing().add(new Shape.Plate(box, 5, ground, null, 0, Shape.Dash.SOLID));
        }
        String number = Integer.toString(row.id().partition());
        Paint colour = Paint.of(isLit ? Colour.ON_ACCENT : Colour.MUTED);
        sheet.drawing()
                .labelCentred(
                        box.centreX(), box.centreY(), number, TextStyle.STRONG, colour, ground);
        sheet.drawing()
                .add(
                        new DrawnElement(
                                "partition-" + row.id(),
                                DrawnElement.Role.PARTITION,
                                number,
                                "",
                                row.id().toString(),
                                box,
                                row.subject()));
    }
}
