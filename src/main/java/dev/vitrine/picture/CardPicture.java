package dev.vitrine.picture;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.frames.parts.ClientIcon;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.LogTrack;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ViewState;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.Comparator;
import java.util.List;

/// A thumbnail of one moment of a lesson: producers, a card for each broker with its logs,
/// consumers, and a caption. It shows the topics that have records, as far as they fit.
///
/// @param needs of the step that the thumbnail shows
/// @param caption the text below the picture; may be empty
public record CardPicture(
        Snapshot snapshot, RecordContents contents, StepNeeds needs, String caption)
        implements DrawingSource {
    private static final double CAPTION_HEIGHT = DrawingBuilder.PILL_HEIGHT + 4;
    private static final double ICON_PITCH = 20;
    private static final double POLE = 2;

    /// The fraction of the partition's colour in the fill of an empty log.
    private static final double EMPTY_LOG = 0.16;

    private static final double CONTROLLER = 9;

    /// The minimum number of cells for which a short log is laid out.
    private static final int PLACES_MIN = 3;

    private static final int ROWS_MAX = 6;
    private static final double CARD_GAP = 3;
    private static final double ROW_GAP = 3;
    private static final double PADDING = 4;
    private static final double RADIUS = 6;

    /// The minimum pitch, in pixels, of a cell that shows a short record name.
    private static final double NAMED_PITCH = 36;

    private static final double NAMED_HEIGHT = 18;
    private static final double ROW_HEIGHT_MAX = 30;

    private record Row(NodeView node, PartitionView partition, ReplicaView log) {}

    @Override
    public String id() {
        return "thumbnail";
    }

    @Override
    public String describe(Snapshot shown) {
        return say("The logs of the lesson's cluster");
    }

    /// The partitions that the picture shows.
    public List<PartitionView> partitions() {
        List<String> leftOut = scene().leftOut().topics();
        List<TopicView> topics =
                snapshot.topics().stream()
                        .filter(topic -> !topic.internal() && !leftOut.contains(topic.name()))
                        .sorted(Comparator.comparingInt(TopicView::ordinal))
                        .toList();
        List<TopicView> filled =
                topics.stream()
                        .filter(topic ->
                                topic.partitions().stream().anyMatch(each -> end(each) > 0))
                        .toList();
        List<PartitionView> all =
                (filled.isEmpty() ? topics : filled)
                        .stream().flatMap(topic -> topic.partitions().stream()).toList();
        int count = 0;
        int rows = 0;
        while (count < all.size() && rows + all.get(count).logs().size() <= ROWS_MAX) {
            rows += all.get(count++).logs().size();
        }
        return all.subList(0, count);
    }

    private StageScene scene() {
        return new StageScene(
                snapshot, snapshot.atMs(), StageOptions.EXPLORE, needs, ViewState.STILL, List.of());
    }

    private static long end(PartitionView partition) {
        return partition.logs().stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0);
    }

    /// The rows of each broker's card. A broker without rows has no card.
    private List<List<Row>> cards() {
        List<PartitionView> partitions = partitions();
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
        StageScene scene = scene();
        double height = input.height() - (caption.isEmpty() ? 0 : CAPTION_HEIGHT);
        List<ClientView> clients = scene.clients().stream().filter(ClientView::inApp).toList();
        clients(
                drawing,
                clients.stream().filter(each -> each.produces() && !each.consumes()).toList(),
                0,
                height);
        clients(
                drawing,
                clients.stream().filter(ClientView::consumes).toList(),
                input.width() - ICON_PITCH + 2,
                height);
        logs(
                drawing,
                input,
                scene,
                new Box(ClientIcon.WIDTH, 0, input.width() - 2 * ClientIcon.WIDTH, height));
        if (!caption.isEmpty()) {
            double y = input.height() - DrawingBuilder.PILL_HEIGHT / 2;
            String text =
                    drawing.fit(caption, input.width() - drawing.pillWidth(""), TextStyle.STRONG);
            Box pill = drawing.pill(input.width() / 2, y, text, colour(), false);
            controllers(drawing, pill);
        }
        return drawing.drawing(input.width(), input.height());
    }

    /// The colour of the caption: red if a node is down, yellow if a log is behind or a client is
    /// gone.
    private Colour colour() {
        if (snapshot.nodes().stream().anyMatch(node -> !node.isUp())) {
            return Colour.DANGER_TEXT;
        }
        boolean isBehind =
                partitions().stream()
                        .anyMatch(each ->
                                each.logs().stream()
                                        .anyMatch(log -> log.logEndOffset() < end(each)));
        return isBehind
                        || scene().clients().stream()
                                .anyMatch(client -> client.inApp() && !client.isHere())
                ? Colour.WARNING_TEXT
                : Colour.ACCENT;
    }

    private void clients(DrawingBuilder drawing, List<ClientView> all, double x, double height) {
        List<ClientView> shown = all.stream().limit((long) (height / ICON_PITCH)).toList();
        double y = (height - (shown.size() - 1) * ICON_PITCH) / 2;
        for (ClientView client : shown) {
            GroupView group = snapshot.group(client.group());
            Colour colour =
                    !client.isHere()
                            ? Colour.FAINT
                            : group == null
                                    ? ClientColours.colour(client)
                                    : ClientColours.colour(group);
            ClientIcon.draw(drawing, x, y, !client.consumes(), colour, Paint.of(Colour.STAGE));
            y += ICON_PITCH;
        }
    }

    /// Draws a dot for each controller that is not a broker, if one of them is down and the dots
    /// fit beside the caption.
    private void controllers(DrawingBuilder drawing, Box pill) {
        List<NodeView> all = snapshot.nodes().stream().filter(node -> !node.broker()).toList();
        if (all.stream().allMatch(NodeView::isUp)
                || all.size() * (CONTROLLER + CARD_GAP) > pill.x()) {
            return;
        }
        for (int i = 0; i < all.size(); i++) {
            Box dot =
                    new Box(
                            i * (CONTROLLER + CARD_GAP),
                            pill.centreY() - CONTROLLER / 2,
                            CONTROLLER,
                            CONTROLLER);
            drawing.add(
                    new Shape.Plate(
                            dot,
                            CONTROLLER / 2,
                            Paint.of(all.get(i).isUp() ? Colour.GOOD : Colour.DANGER),
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
    }

    /// A pole at each committed offset.
    private void poles(DrawingBuilder drawing, StageScene scene, Row row, LogTrack track) {
        for (GroupView group : scene.groups()) {
            for (Lag lag : group.lags()) {
                if (lag.id().equals(row.partition.id())
                        && row.partition.leader() == row.node.id()
                        && lag.committed() > 0
                        && track.window().showsEdge(lag.committed())) {
                    Box pole =
                            new Box(
                                    track.window().edge(lag.committed()) - POLE / 2,
                                    track.box().y() - POLE,
                                    POLE,
                                    track.box().height() + 2 * POLE);
                    drawing.add(
                            new Shape.Plate(
                                    pole,
                                    1,
                                    Paint.of(ClientColours.colour(group)),
                                    null,
                                    0,
                                    Shape.Dash.SOLID));
                }
            }
        }
    }

    private void logs(DrawingBuilder drawing, DrawingInput input, StageScene scene, Box area) {
        List<List<Row>> cards = cards();
        int rows = cards.stream().mapToInt(List::size).sum();
        double padding = rows > 4 && cards.size() > 1 ? PADDING / 2 : PADDING;
        double gaps = cards.size() * (2 * padding + CARD_GAP - ROW_GAP) + rows * ROW_GAP - CARD_GAP;
        double height =
                Math.min(ROW_HEIGHT_MAX, Math.floor((area.height() - gaps) / Math.max(1, rows)));
        double width = area.width() - 2 * PADDING;
        long longest =
                cards.stream()
                        .flatMap(List::stream)
                        .mapToLong(row -> end(row.partition))
                        .max()
                        .orElse(0);
        double pitch = pitch(width, height, Math.max(PLACES_MIN, longest), hasNames(cards));
        if (Detail.of(pitch) != Detail.NAMED) {
            height = Math.min(height, Math.floor(pitch * 1.5));
        }
        double y = Math.floor((area.height() - gaps - rows * height) / 2);
        for (List<Row> card : cards) {
            double inner = card.size() * (height + ROW_GAP) - ROW_GAP;
            Box frame = new Box(area.x(), y, area.width(), inner + 2 * padding);
            Paint ground = card(drawing, card.getFirst().node, frame);
            y += padding;
            for (Row row : card) {
                int columns = (int) ((width + Detail.of(pitch).gap()) / pitch);
                long from = Math.max(0, end(row.partition) - columns);
                OffsetWindow window = new OffsetWindow(area.x() + PADDING, pitch, from, columns);
                Box box = new Box(area.x() + PADDING, y, width, height);
                LogTrack track =
                        new LogTrack(
                                drawing, input.palette(), box, window, ground, new ReplicaWords());
                LogRow log = log(row, scene);
                if (row.log.logEndOffset() == 0) {
                    drawing.add(
                            new Shape.Plate(
                                    box,
                                    RADIUS / 2,
                                    Paint.mix(
                                            Colour.hue(scene.hue(row.partition.id())),
                                            EMPTY_LOG,
                                            ground),
                                    null,
                                    0,
                                    Shape.Dash.SOLID));
                }
                new LogDrawing(log, track).draw(RecordHighlight.NONE);
                poles(drawing, scene, row, track);
                y += height + ROW_GAP;
            }
            y = frame.bottom() + CARD_GAP;
        }
    }

    /// Whether the newest record of each log is known. Large records are not recorded.
    private boolean hasNames(List<List<Row>> cards) {
        return cards.stream()
                .flatMap(List::stream)
                .map(row -> contents.row(row.log, row.log.logEndOffset() - 1))
                .allMatch(record -> record == null || record.timestampMs() >= 0);
    }

    /// The distance between cells, in pixels. Cells are wide enough for record names if the logs
    /// are short. Otherwise they are squares.
    private static double pitch(double width, double height, long longest, boolean hasNames) {
        double room = width + Detail.NAMED.gap();
        int named = (int) (room / NAMED_PITCH);
        if (hasNames && named > 0 && height >= NAMED_HEIGHT && longest <= named) {
            return Math.floor(room / named);
        }
        double square = Math.min(height + Detail.SQUARE.gap(), Detail.NAMED.pitchMin() - 1);
        double fitting = Math.floor(width / Math.max(1, longest));
        return Math.max(Math.min(square, fitting), Detail.SQUARE.pitchMin() + 1);
    }

    /// Draws a broker's card and returns its background.
    private static Paint card(DrawingBuilder drawing, NodeView node, Box box) {
        Paint ground = Paint.of(node.isUp() ? Colour.CARD : Colour.DEAD_CARD);
        Paint edge = Paint.of(node.isUp() ? Colour.CARD_BORDER : Colour.DEAD_BORDER);
        Shape.Dash dash = node.isUp() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(new Shape.Plate(box, RADIUS, ground, edge, 1, dash));
        return ground;
    }

    private LogRow log(Row row, StageScene scene) {
        return new LogRow(
                row.log,
                ReplicaRole.of(row.node, row.partition),
                row.node.isUp() && row.partition.leader() == row.node.id()
                        ? row.log.highWatermark()
                        : LogRow.NEVER,
                LogRow.NEVER,
                scene.hue(row.partition.id()),
                List.of(),
                List.of(),
                contents);
    }
}
