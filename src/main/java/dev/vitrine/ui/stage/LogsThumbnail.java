package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawingSource;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.log.Detail;
import dev.vitrine.ui.log.EmptyPlaces;
import dev.vitrine.ui.log.LogDrawing;
import dev.vitrine.ui.log.LogRow;
import dev.vitrine.ui.log.LogTrack;
import dev.vitrine.ui.log.OffsetWindow;
import dev.vitrine.ui.log.ReplicaRole;
import dev.vitrine.ui.log.Signs;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.content.StageOptions;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.Comparator;
import java.util.List;

/// The logs of a cluster in a very small picture: a card for each broker, and no words except those
/// on records. It shows the topics that have records, as far as they fit.
public record LogsThumbnail(RecordContents contents) implements DrawingSource {
    private static final int ROWS_MAX = 6;
    private static final double CARD_GAP = 3;
    private static final double ROW_GAP = 3;
    private static final double PADDING = 4;
    private static final double RADIUS = 6;

    /// A cell needs this much for a short name.
    private static final double NAMED_PITCH = 36;

    private static final double NAMED_HEIGHT = 18;
    private static final double ROW_HEIGHT_MAX = 38;

    private record Row(NodeView node, PartitionView partition, ReplicaView log) {}

    @Override
    public String id() {
        return "thumbnail";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return say("The logs of the lesson's cluster");
    }

    /// The partitions that the picture shows.
    public static List<PartitionView> partitions(Snapshot snapshot) {
        List<PartitionView> all =
                snapshot.topics().stream()
                        .filter(topic -> !topic.internal())
                        .sorted(Comparator.comparingInt(Snapshot.TopicView::ordinal))
                        .filter(topic ->
                                topic.partitions().stream().anyMatch(each -> end(each) > 0))
                        .flatMap(topic -> topic.partitions().stream())
                        .toList();
        int count = 0;
        int rows = 0;
        while (count < all.size() && rows + all.get(count).logs().size() <= ROWS_MAX) {
            rows += all.get(count++).logs().size();
        }
        return all.subList(0, count);
    }

    private static long end(PartitionView partition) {
        return partition.logs().stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0);
    }

    /// The rows of each broker that has some.
    private static List<List<Row>> cards(Snapshot snapshot) {
        List<PartitionView> partitions = partitions(snapshot);
        return snapshot.nodes().stream()
                .map(node ->
                        partitions.stream()
                                .flatMap(partition ->
                                        partition.logs().stream()
                                                .filter(log -> log.node() == node.id())
                                                .map(log -> new Row(node, partition, log)))
                                .toList())
                .filter(rows -> !rows.isEmpty())
                .toList();
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        DrawingBuilder drawing = new DrawingBuilder(measure);
        StageContent content =
                new StageContent(input.snapshot(), input.nowMs(), StageOptions.EXPLORE, List.of());
        List<List<Row>> cards = cards(input.snapshot());
        int rows = cards.stream().mapToInt(List::size).sum();
        double padding = rows > 4 && cards.size() > 1 ? PADDING / 2 : PADDING;
        double gaps = cards.size() * (2 * padding + CARD_GAP - ROW_GAP) + rows * ROW_GAP - CARD_GAP;
        double height =
                Math.min(ROW_HEIGHT_MAX, Math.floor((input.height() - gaps) / Math.max(1, rows)));
        double width = input.width() - 2 * PADDING;
        long longest =
                cards.stream()
                        .flatMap(List::stream)
                        .mapToLong(row -> end(row.partition))
                        .max()
                        .orElse(0);
        double pitch = pitch(width, height, longest, rows < 3, hasNames(cards));
        if (Detail.of(pitch) != Detail.NAMED) {
            height = Math.min(height, Math.floor(pitch * 1.5));
        }
        double y = Math.floor((input.height() - gaps - rows * height) / 2);
        for (List<Row> card : cards) {
            double inner = card.size() * (height + ROW_GAP) - ROW_GAP;
            Box frame = new Box(0, y, input.width(), inner + 2 * padding);
            Tint ground = card(drawing, card.getFirst().node, frame);
            y += padding;
            for (Row row : card) {
                int columns = (int) ((width + Detail.of(pitch).gap()) / pitch);
                long from = Math.max(0, end(row.partition) - columns);
                OffsetWindow window = new OffsetWindow(PADDING, pitch, from, columns);
                Box box = new Box(PADDING, y, width, height);
                LogTrack track =
                        new LogTrack(drawing, input.palette(), box, window, ground, new Signs());
                LogRow log = log(row, content);
                if (row.log.logEndOffset() == 0) {
                    new EmptyPlaces(log, track).draw(window.to());
                }
                new LogDrawing(log, track).draw(RecordHighlight.NONE);
                y += height + ROW_GAP;
            }
            y = frame.bottom() + CARD_GAP;
        }
        return drawing.drawing(input.width(), input.height());
    }

    /// Whether the newest record of each log is known. Large records are not recorded.
    private boolean hasNames(List<List<Row>> cards) {
        return cards.stream()
                .flatMap(List::stream)
                .map(row -> contents.row(row.log, row.log.logEndOffset() - 1))
                .allMatch(record -> record == null || record.timestampMs() >= 0);
    }

    /// Records have their names if the logs are few or short. Otherwise they are squares.
    private static double pitch(
            double width, double height, long longest, boolean areFew, boolean hasNames) {
        double room = width + Detail.NAMED.gap();
        int named = (int) (room / NAMED_PITCH);
        if (hasNames && named > 0 && height >= NAMED_HEIGHT && (areFew || longest <= named)) {
            return Math.floor(room / named);
        }
        double square = Math.min(height + Detail.SQUARE.gap(), Detail.NAMED.pitchMin() - 1);
        double fitting = Math.floor(width / Math.max(1, longest));
        return Math.max(Math.min(square, fitting), Detail.SQUARE.pitchMin() + 2);
    }

    /// @return its background
    private static Tint card(DrawingBuilder drawing, NodeView node, Box box) {
        Tint ground = Tint.of(node.isUp() ? Ink.CARD : Ink.DEAD_CARD);
        Tint edge = Tint.of(node.isUp() ? Ink.CARD_BORDER : Ink.DEAD_BORDER);
        Shape.Dash dash = node.isUp() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(new Shape.Plate(box, RADIUS, ground, edge, 1, dash));
        return ground;
    }

    private LogRow log(Row row, StageContent content) {
        return new LogRow(
                row.log,
                ReplicaRole.of(row.node, row.partition),
                row.node.isUp() && row.partition.leader() == row.node.id()
                        ? row.log.highWatermark()
                        : LogRow.NEVER,
                LogRow.NEVER,
                content.hue(row.partition.id()),
                List.of(),
                List.of(),
                contents);
    }
}
