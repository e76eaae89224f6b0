package dev.vitrine.picture.frames.charts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientCard;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogElements;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// Draws the card of a topic in the [StreamsPicture]: its purpose, and the leaders' logs.
record StreamsTopic(
        DrawingBuilder drawing, DrawingInput input, StageScene scene, RecordContents contents) {
    /// Further partitions are left out.
    private static final int ROWS_MAX = 3;

    private static final int COLUMNS = 5;
    private static final double PADDING = 12;
    private static final double HEAD = 65;
    private static final double NUMBER = 18;
    private static final double OLDER = 46;
    private static final double CELL_MAX = 54;
    private static final Paint CARD = Paint.of(Colour.CARD);

    /// @param purpose what the topic is for, in plain words
    void draw(Box box, String name, String title, String purpose) {
        try (var _ = drawing.as(ShapeKey.of("topic-" + name))) {
            TopicView topic = scene.snapshot().topic(name);
            Shape.Dash dash = topic == null ? Shape.Dash.DASHED : Shape.Dash.SOLID;
            Colour edge = topic == null ? Colour.FAINT : Colour.CARD_BORDER;
            drawing.add(new Shape.Plate(box, ClientCard.RADIUS, CARD, Paint.of(edge), 1, dash));
            List<Subject> about = List.of(new Subject.OfTopic(name));
            drawing.sign("topic-" + name, name, box, SignMeaning.ofThing(Colour.TEXT, about));
            line(box, 18, title, TextStyle.HEADING, Colour.TEXT);
            if (topic == null) {
                line(box, 36, say("not here yet"), TextStyle.BODY, Colour.MUTED);
                return;
            }
            line(box, 36, purpose, TextStyle.NAME, Colour.TEXT);
            line(box, 52, say("in Kafka: %s", name), TextStyle.BODY, Colour.MUTED);
            List<PartitionView> rows = topic.partitions().stream().limit(ROWS_MAX).toList();
            double pitch = Math.floor((box.height() - HEAD - 4) / Math.max(1, rows.size()));
            for (int i = 0; i < rows.size(); i++) {
                double y = box.y() + HEAD + i * pitch;
                double height = Math.clamp(pitch - 6, 1, CELL_MAX);
                row(rows.get(i), new Box(box.x() + PADDING, y, box.width() - 2 * PADDING, height));
            }
        }
    }

    private void line(Box box, double y, String text, TextStyle style, Colour colour) {
        String shown = drawing.fit(text, box.width() - 2 * PADDING, style);
        drawing.label(box.x() + PADDING, box.y() + y, shown, style, colour, CARD);
    }

    private void row(PartitionView partition, Box room) {
        String number = Integer.toString(partition.id().partition());
        drawing.label(room.x(), room.centreY(), number, TextStyle.NAME, Colour.MUTED, CARD);
        ReplicaView log = partition.log(partition.leader());
        if (log == null) {
            return;
        }
        Box cells = new Box(room.x() + NUMBER, room.y(), room.width() - NUMBER, room.height());
        boolean isLong = log.logEndOffset() > COLUMNS;
        double before = isLong ? OLDER : 0;
        int columns = isLong ? COLUMNS - 1 : COLUMNS;
        OffsetWindow window =
                new OffsetWindow(
                        cells.x() + before,
                        Math.floor((cells.width() - before) / columns),
                        Math.max(0, log.logEndOffset() - columns),
                        columns);
        boolean isUp = scene.isUp(log.node());
        contents.request(partition, log, isUp, window.from(), window.to());
        LogRow row =
                new LogRow(
                        log,
                        isUp ? ReplicaRole.LEADER : ReplicaRole.GONE,
                        log.highWatermark(),
                        LogRow.NEVER,
                        scene.hue(partition.id()),
                        List.of(),
                        List.of(),
                        contents);
        LogDrawing drawn =
                new LogDrawing(
                        row,
                        new LogTrack(
                                drawing, input.palette(), cells, window, CARD, new ReplicaWords()));
        drawn.draw(input.highlight());
        new LogElements(drawn).add(false);
    }
}
