package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawingInput;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextMeasure;
import dev.vitrine.ui.grid.Grid;
import dev.vitrine.ui.grid.GridButton;
import dev.vitrine.ui.grid.GridFrame;
import dev.vitrine.ui.grid.GridRow;
import dev.vitrine.ui.grid.GridScene;
import dev.vitrine.ui.grid.GridWires;
import dev.vitrine.ui.grid.Readers;
import dev.vitrine.ui.grid.ZoomLevel;
import dev.vitrine.ui.sign.Dropped;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.sign.Placer;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Palette;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The stage with the grid in its middle: the controllers above it, the producers at its left, and
/// a line below it for the legend or for buttons.
final class GridStage implements Arrangement {

    /// The signs that the grid draws. A chapter that refers to another one gets the cards.
    private static final Set<Sign> SIGNS =
            EnumSet.of(
                    Sign.RECORDS,
                    Sign.PIN,
                    Sign.OFFSETS,
                    Sign.LEADER,
                    Sign.FOLLOWER,
                    Sign.TOOK_OVER,
                    Sign.ISR,
                    Sign.BEHIND,
                    Sign.NO_LEADER,
                    Sign.BARRIER,
                    Sign.COMMITTED,
                    Sign.LAG,
                    Sign.CONTINUED,
                    Sign.TWICE,
                    Sign.STATE,
                    Sign.NOBODY_READS,
                    Sign.GENERATION,
                    Sign.RACK,
                    Sign.MAJORITY,
                    Sign.ACTIVE_CONTROLLER,
                    Sign.STANDBY);

    private static final double TOP = 12;
    private static final double LAST_LINE = 32;
    private static final double HEIGHT_MIN = 220;
    private static final double PRODUCERS_SHARE = 0.135;
    private static final double PRODUCERS_MIN = 124;
    private static final double PRODUCERS_MAX = 190;
    private static final double PRODUCER_HEIGHT = 170;

    /// The least width of the producers, the names and a group together, and of a broker.
    private static final double WITHOUT_BROKERS = 390;

    private static final double BROKER_MIN = 40;
    private static final double WIRE_GAP = 24;
    private static final double NAME_Y = 19;
    private static final double SECOND_Y = 42;
    private static final double BUTTON_GAP = 8;
    private static final double ZOOM_WIDTH = 150;
    private static final double MORE_WIDTH = 76;
    private static final double LEGEND_MIN = 150;

    /// What the user has chosen to see.
    ///
    /// @param level null for the closest one at which everything fits
    /// @param first the first row in view
    /// @param wanted partitions of which one is to be in view
    record View(@Nullable ZoomLevel level, int first, List<TopicPartition> wanted) {}

    private final StageContent content;
    private final StageScene scene;
    private final GridFrame frame;
    private final Box producers;
    private final ControllerStrip strip;
    private final List<CardHeader.Name> names = new ArrayList<>();
    private final List<ReplicaShape> replicaShapes = new ArrayList<>();
    private GridWires wires;

    GridStage(StageScene scene, double width, double height, View view, TextMeasure measure) {
        this.scene = scene;
        this.content = scene.content();
        double margin = Math.round(Math.clamp(width * 0.012, 10, 24));
        strip = new ControllerStrip(margin, width - margin, content.controllers().size());
        double top = TOP + strip.height();
        double body = Math.max(HEIGHT_MIN, Math.floor(height) - top - LAST_LINE);
        boolean hasProducers =
                !content.options().isLesson()
                        || !StageClient.left(content).isEmpty()
                        || content.startsProducer();
        // On a narrow stage the producers give way to the brokers.
        hasProducers &= width >= WITHOUT_BROKERS + content.brokers().size() * BROKER_MIN;
        double left =
                hasProducers
                        ? Math.round(
                                Math.clamp(width * PRODUCERS_SHARE, PRODUCERS_MIN, PRODUCERS_MAX))
                        : 0;
        producers = new Box(margin, top, left, body);
        double x = producers.right() + (hasProducers ? WIRE_GAP : 0);
        Box area = new Box(x, top, Math.floor(width - margin - x), body);
        frame = GridFrame.of(scene, area, view.level, view.first, view.wanted, measure);
        wires = new GridWires(scene, frame, List.of());
    }

    /// Whether the grid has everything that a reference may mean.
    static boolean shows(Reference reference) {
        return reference.sign() == null || SIGNS.contains(reference.sign());
    }

    /// The rows in which a thing is.
    static Stream<TopicPartition> partitionsOf(Subject thing, Snapshot snapshot) {
        return switch (thing) {
            case Subject.OfPartition(String topic, int number) ->
                    Stream.of(new TopicPartition(topic, number));
            case Subject.OfTopic(String name) ->
                    Stream.ofNullable(snapshot.topic(name))
                            .flatMap(topic -> topic.partitions().stream())
                            .map(PartitionView::id);
            case Subject.OfGroup(String name) ->
                    Stream.ofNullable(snapshot.group(name))
                            .flatMap(group -> group.lags().stream())
                            .map(Lag::id);
            case Subject.OfClient(String name) ->
                    snapshot.groups().stream()
                            .flatMap(group -> group.members().stream())
                            .filter(member -> member.clientId().equals(name))
                            .flatMap(member -> member.assignment().stream());
            default -> Stream.empty();
        };
    }

    GridFrame frame() {
        return frame;
    }

    StageDrawing draw(DrawingInput input, ReceivedRecords received, TextMeasure measure) {
        DrawingBuilder below = new DrawingBuilder(measure);
        DrawingBuilder above = new DrawingBuilder(measure, input.snapshot());
        Placer placer = new Placer(above);
        Highlight highlight = scene.highlight();
        new Grid(scene, frame, below, above, input.palette(), placer).draw();
        content.brokers().forEach(node -> broker(above, input.palette(), node));
        new MajorityFrame(above, content, highlight).draw(strip);
        ClientPlaces places =
                producers.width() == 0
                        ? new ClientPlaces()
                        : new ClientColumns(
                                        above,
                                        content,
                                        highlight,
                                        input.pointedOut(),
                                        received,
                                        scene.contents())
                                .drawProducers(besideRows());
        wires = new GridWires(scene, frame, writers(places, placer));
        wires.draw(below, placer);
        if (scene.readers().isEmpty() && content.options().showsInternals()) {
            ColumnItem.Empty empty = ColumnItem.Empty.of(content, false);
            Box column = frame.readers();
            Box box = new Box(column.x(), column.y(), column.width(), empty.height());
            empty.draw(above, box, highlight, places);
        }
        lastLine(above, input.palette());
        placer.draw();
        for (Reference each : content.options().references()) {
            if (!shows(each)) {
                SignMeaning meaning = new SignMeaning(each.sign(), each.subjects(), null, Ink.TEXT);
                above.add(new Dropped(meaning, Dropped.Cause.NOT_IN_GRID).element(each.address()));
            }
        }
        double height = producers.bottom() + LAST_LINE;
        return new StageDrawing(
                below.drawing(input.width(), height),
                above.drawing(input.width(), height),
                this,
                highlight,
                scene.contents());
    }

    /// The producers stand beside the rows, unless they need more height.
    private Box besideRows() {
        double rows = frame.rows().isEmpty() ? producers.bottom() : frame.rows().getLast().bottom();
        double height =
                Math.max(rows - producers.y(), (content.left().size() + 1) * PRODUCER_HEIGHT);
        return new Box(
                producers.x(),
                producers.y(),
                producers.width(),
                Math.min(height, producers.height()));
    }

    private void broker(DrawingBuilder drawing, Palette palette, NodeView node) {
        Box column = frame.column(node.id());
        Tint on = Grid.ground(node);
        double second = frame.hasTwoLines() ? column.y() + SECOND_Y : Double.NaN;
        CardHeader header =
                CardHeader.ofColumn(
                        drawing, content, node, column, on, column.y() + NAME_Y, second);
        names.add(header.name());
        header.draw();
        for (GridRow row : frame.rows()) {
            PartitionView partition = row.partition();
            if (!row.isFolded() && GridScene.holds(node.id(), partition)) {
                Ink hue = Ink.hue(content.hue(partition.id()));
                Box box = frame.cells(row, node.id());
                replicaShapes.add(ReplicaShape.of(content, palette, node, partition, box, hue, on));
            }
        }
    }

    /// The producers with a card. What stops one of them stands on the lower edge of its card.
    private List<GridWires.Writer> writers(ClientPlaces places, Placer placer) {
        List<GridWires.Writer> writers = new ArrayList<>();
        for (ClientView client : content.left()) {
            Box card = places.left(client.name());
            if (card == null) {
                continue;
            }
            double height = DrawingBuilder.PILL_HEIGHT;
            Box edge = new Box(card.x(), card.bottom() - height / 3, card.width(), height);
            for (Note note : scene.notes().obstacles(client)) {
                placer.add(note, List.of(Placer.Place.rightIn(edge, Tint.of(Ink.STAGE))));
            }
            if (client.isHere()) {
                boolean isRefused =
                        content.snapshot().rights().denials().containsKey(client.name());
                writers.add(new GridWires.Writer(client.name(), card, client.writes(), isRefused));
            }
        }
        return writers;
    }

    private void lastLine(DrawingBuilder drawing, Palette palette) {
        Box brokers = frame.allBrokers();
        Box line = new Box(brokers.x(), producers.bottom(), brokers.width(), LAST_LINE);
        // The window has its zoom in the corner at the right.
        double end = readersLine().right() - ZOOM_WIDTH - MORE_WIDTH;
        double right = Math.min(end, line.right() + MORE_WIDTH);
        double left = Math.max(0, Math.min(line.x(), right - LEGEND_MIN));
        Box legend = new Box(left, line.y(), right - left, LAST_LINE);
        if (content.options().isLesson() && !frame.scrolls()) {
            TurnButtons.draw(drawing, content, line.union(noteLine()).union(readersLine()));
        } else if (content.options().isLesson()) {
            double x = scrollButtons(drawing, noteLine());
            TurnButtons.draw(drawing, content, new Box(x, line.y(), line.right() - x, LAST_LINE));
        } else if (frame.scrolls()) {
            scrollButtons(drawing, line);
        } else if (level().compareTo(ZoomLevel.LANES) >= 0) {
            new Legend(drawing, palette, legend).ofLogs();
        } else {
            new Legend(drawing, palette, legend).ofReplicas();
        }
        List<StageButton.Hidden> hidden = new ArrayList<>();
        if (producers.width() == 0) {
            StageClient.left(content)
                    .forEach(each ->
                            hidden.add(
                                    new StageButton.Hidden(
                                            each.name(), new Subject.OfClient(each.name()))));
        }
        for (Readers each : frame.hidden()) {
            Subject subject = Objects.requireNonNull(each.element().subject());
            hidden.add(new StageButton.Hidden(each.name(), subject));
        }
        if (!hidden.isEmpty()) {
            double x = content.options().isLesson() ? readersLine().x() : end + BUTTON_GAP;
            ClientColumns.more(
                    drawing, content, "hidden-consumers", hidden.size(), hidden, x, line.centreY());
        }
    }

    private Box readersLine() {
        return new Box(frame.readers().x(), producers.bottom(), frame.readers().width(), LAST_LINE);
    }

    /// @return the right end
    private double scrollButtons(DrawingBuilder drawing, Box line) {
        int page = Math.max(1, frame.rows().size() - 1);
        double x = scrollButton(drawing, line.x(), line.centreY(), frame.above(), -page);
        return scrollButton(drawing, x, line.centreY(), frame.below(), page);
    }

    private double scrollButton(
            DrawingBuilder drawing, double x, double y, List<PartitionView> out, int rows) {
        if (out.isEmpty()) {
            return x;
        }
        long troubled = out.stream().filter(PartitionView::isUnderReplicated).count();
        String count = say(rows < 0 ? "%s above" : "%s below", grouped(out.size()));
        String text =
                troubled == 0 ? count : count + " · " + say("%s not in sync", grouped(troubled));
        Ink ink = troubled == 0 ? Ink.ACCENT : Ink.WARNING_TEXT;
        Box box = drawing.pill(x + drawing.pillWidth(text) / 2, y, text, ink, false);
        drawing.add(
                new DrawnElement(
                                rows < 0 ? "rows-above" : "rows-below",
                                DrawnElement.Role.BUTTON,
                                text,
                                "",
                                say("Partitions that are not in view: %s", text),
                                box)
                        .with(new GridButton.Scroll(rows)));
        return box.right() + BUTTON_GAP;
    }

    @Override
    public StageContent content() {
        return content;
    }

    @Override
    public ZoomLevel level() {
        return frame.level();
    }

    @Override
    public List<Box> cards() {
        return content.brokers().stream().map(node -> frame.column(node.id())).toList();
    }

    @Override
    public List<CardHeader.Name> names() {
        return names;
    }

    @Override
    public List<ReplicaShape> replicaShapes() {
        return replicaShapes;
    }

    @Override
    public Routes routes() {
        return new GridRoutes(wires, level() == ZoomLevel.RECORDS);
    }

    @Override
    public Box noteLine() {
        double width = frame.allBrokers().x() - producers.x() - BUTTON_GAP;
        return new Box(producers.x(), producers.bottom(), width, LAST_LINE);
    }

    @Override
    public void drawStanding(
            DrawingBuilder drawing, DrawingInput input, List<RecordFlow.Way> ways) {
        if (content.options().showsInternals()) {
            List<Box> cards = new ArrayList<>(cards());
            IntStream.range(0, strip.count()).mapToObj(strip::card).forEach(cards::add);
            HeldFrames.countAt(drawing, input.snapshot().traffic(), content.nodes(), cards);
        }
    }

    @Override
    public Dimming dimming(List<DrawnElement> pointedOut, List<DrawnElement> elements) {
        return Dimming.of(pointedOut, elements, content, List.of(), 0);
    }
}
