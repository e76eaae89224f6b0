package dev.vitrine.picture.frames;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.cards.CardHeader;
import dev.vitrine.picture.frames.cards.MajorityFrame;
import dev.vitrine.picture.frames.cards.ReplicaShape;
import dev.vitrine.picture.frames.clients.ClientColumns;
import dev.vitrine.picture.frames.clients.ColumnItem;
import dev.vitrine.picture.frames.geometry.ControllerStrip;
import dev.vitrine.picture.frames.geometry.StageGeometry;
import dev.vitrine.picture.frames.grid.Grid;
import dev.vitrine.picture.frames.grid.GridButton;
import dev.vitrine.picture.frames.grid.GridFrame;
import dev.vitrine.picture.frames.grid.GridRow;
import dev.vitrine.picture.frames.grid.GridWires;
import dev.vitrine.picture.frames.grid.Readers;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.frames.parts.Legend;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.frames.parts.TurnButtons;
import dev.vitrine.picture.frames.wires.HeldFrames;
import dev.vitrine.picture.frames.wires.HeldOnLanes;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.picture.signs.Dropped;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;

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
public final class GridStage implements Arrangement {

    /// The signs that only the cards have. A chapter that refers to one of them gets the cards.
    private static final Set<Sign> ONLY_ON_CARDS =
            EnumSet.of(
                    Sign.DATABASE,
                    Sign.EPOCH_RECORDS,
                    Sign.CHANGED_LOG,
                    Sign.ORDER,
                    Sign.TABLE,
                    Sign.INTERNAL_TOPIC,
                    Sign.BATCH_BYTES,
                    Sign.READERS,
                    Sign.STOPPED,
                    Sign.GAVE_UP,
                    Sign.NEW_MEMBER,
                    Sign.REPARTITION_TOPIC,
                    Sign.STATE_STORE,
                    Sign.CHANGELOG);

    /// The signs that stand at records, which a low row does not show.
    private static final Set<Sign> AT_RECORDS =
            EnumSet.of(
                    Sign.RECORDS,
                    Sign.VALUE,
                    Sign.MARKER,
                    Sign.ABORTED,
                    Sign.TRANSACTION,
                    Sign.LAST_STABLE_OFFSET,
                    Sign.TWICE,
                    Sign.READ,
                    Sign.SKIPPED,
                    Sign.FAILURE,
                    Sign.DEAD_LETTER,
                    Sign.MOVED,
                    Sign.KEY_ORDER,
                    Sign.TIMES,
                    Sign.UNREAD,
                    Sign.LOCKED,
                    Sign.ACCEPTED,
                    Sign.AVAILABLE,
                    Sign.ARCHIVED,
                    Sign.DELIVERIES,
                    Sign.ACL,
                    Sign.OUT_OF_DATE,
                    Sign.LATEST,
                    Sign.TOMBSTONE,
                    Sign.DELETED,
                    Sign.SEGMENT,
                    Sign.ACTIVE_SEGMENT);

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
    public record View(@Nullable ZoomLevel level, int first, List<TopicPartition> wanted) {}

    private final StageContent content;
    private final StageScene scene;
    private final GridFrame frame;
    private final Box producers;

    /// Their place on a narrow stage.
    private final Box producersAbove;

    private final ControllerStrip strip;
    private final List<CardHeader.Name> names = new ArrayList<>();
    private final List<ReplicaShape> replicaShapes = new ArrayList<>();
    private GridWires wires;

    /// @param band the height of the producers above the grid, on a narrow stage
    public GridStage(
            StageScene scene,
            double width,
            double height,
            View view,
            double band,
            TextMeasure measure) {
        this.scene = scene;
        this.content = scene.content();
        double margin = Math.round(Math.clamp(width * 0.012, 10, 24));
        strip = new ControllerStrip(margin, width - margin, content.controllers().size());
        double top = TOP + strip.height() + (band > 0 ? band + WIRE_GAP : 0);
        double body = Math.max(HEIGHT_MIN, Math.floor(height) - top - LAST_LINE);
        boolean hasProducers = !content.options().isLesson() || content.hasProducers();
        // Where the width is short, the producers give way to the brokers.
        hasProducers &=
                !content.isNarrow()
                        && width >= WITHOUT_BROKERS + content.brokers().size() * BROKER_MIN;
        double left =
                hasProducers
                        ? Math.round(
                                Math.clamp(width * PRODUCERS_SHARE, PRODUCERS_MIN, PRODUCERS_MAX))
                        : 0;
        producers = new Box(margin, top, left, body);
        producersAbove =
                new Box(
                        StageGeometry.PADDING,
                        TOP + strip.height(),
                        Math.floor(width - 2 * StageGeometry.PADDING),
                        band);
        double x = producers.right() + (hasProducers ? WIRE_GAP : 0);
        Box area =
                new Box(
                        x,
                        top,
                        Math.floor(width - margin - x),
                        body + (hasLineInFoot() ? LAST_LINE - BUTTON_GAP : 0));
        frame = GridFrame.of(scene, area, view.level, view.first, view.wanted, measure);
        wires = new GridWires(scene, frame, List.of());
    }

    /// Whether the grid has everything that a reference may mean.
    static boolean shows(Reference reference) {
        return reference.sign() == null || !ONLY_ON_CARDS.contains(reference.sign());
    }

    /// Whether only a row with the cells of its records can show what a reference means.
    public static boolean needsCells(Reference reference) {
        return reference.offsets() != null || AT_RECORDS.contains(reference.sign());
    }

    /// The rows in which a thing is.
    public static Stream<TopicPartition> partitionsOf(Subject thing, Snapshot snapshot) {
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

    public GridFrame frame() {
        return frame;
    }

    public StageDrawing draw(DrawingInput input, ReceivedRecords received, TextMeasure measure) {
        Layers layers = Layers.of(measure, input.snapshot());
        DrawingBuilder below = layers.below();
        DrawingBuilder above = layers.above();
        Placer placer = layers.placer();
        Highlight highlight = scene.highlight();
        new Grid(scene, frame, below, above, input.palette(), placer).draw();
        for (NodeView node : content.brokers()) {
            if (!scene.joinsBrokers()) {
                heading(above, placer, node);
            }
            addShapes(input.palette(), node);
        }
        new MajorityFrame(above, content, highlight).draw(strip);
        ClientColumns clients =
                new ClientColumns(
                        above, content, highlight, input.pointedOut(), received, scene.contents());
        ClientPlaces places =
                hasProducers()
                        ? clients.drawProducers(content.isNarrow() ? producersAbove : besideRows())
                        : new ClientPlaces();
        clients.addNotes(placer, scene.rules()::ofClient);
        wires = new GridWires(scene, frame, writers(places));
        wires.draw(below);
        new HeldOnLanes(above, content, wires, placer.taken()).draw(input.palette());
        if (scene.readers().isEmpty() && content.options().showsInternals()) {
            ColumnItem.Empty empty = ColumnItem.Empty.of(content, false);
            Box column = frame.readers();
            Box box = new Box(column.x(), column.y(), column.width(), empty.height());
            empty.draw(above, box, highlight, places);
        }
        lastLine(above, input.palette());

        for (Reference each : content.options().references()) {
            if (!shows(each)) {
                SignMeaning meaning = new SignMeaning(each.sign(), each.subjects(), null, Ink.TEXT);
                above.add(new Dropped(meaning, Dropped.Cause.NOT_IN_GRID).element(each.address()));
            }
        }
        double height = producers.bottom() + LAST_LINE;
        return layers.finish(this, input.width(), height, highlight, scene.contents());
    }

    /// The brokers' shared column is empty below its rows, so the last line lies there.
    private boolean hasLineInFoot() {
        return content.joinsBrokers() && !content.isNarrow();
    }

    private boolean hasProducers() {
        return producers.width() > 0 || producersAbove.height() > 0;
    }

    /// The producers stand beside the rows, unless they need more height.
    private Box besideRows() {
        double rows =
                frame.rows().isEmpty() || content.options().isLesson()
                        ? producers.bottom()
                        : frame.rows().getLast().bottom();
        double height =
                Math.max(rows - producers.y(), (content.left().size() + 1) * PRODUCER_HEIGHT);
        return new Box(
                producers.x(),
                producers.y(),
                producers.width(),
                Math.min(height, producers.height()));
    }

    private void heading(DrawingBuilder drawing, Placer placer, NodeView node) {
        Box column = frame.column(node.id());
        Tint on = Grid.ground(node);
        double second = frame.hasTwoLines() ? column.y() + SECOND_Y : Double.NaN;
        CardHeader header =
                CardHeader.ofColumn(
                        drawing, content, node, column, on, column.y() + NAME_Y, second);
        names.add(header.name());
        header.draw();
        double height = DrawingBuilder.PILL_HEIGHT;
        double lowest =
                frame.rows().isEmpty()
                        ? column.y() + SECOND_Y + height
                        : frame.rows().getLast().bottom() + 1;
        // What has no room in the heading stands below the last row.
        List<Place> places =
                Stream.of(
                                column.y() + NAME_Y - height / 2,
                                second - height / 2,
                                Math.min(lowest, column.bottom() - height))
                        .filter(y -> !y.isNaN())
                        .map(y ->
                                Place.leftIn(
                                        new Box(
                                                column.x() + BUTTON_GAP / 2,
                                                y,
                                                column.width() - BUTTON_GAP,
                                                height),
                                        on))
                        .toList();
        scene.rules().ofBroker(node).forEach(note -> placer.add(note, places));
        new Countdowns(content)
                .of(node)
                .filter(its -> its.isNamed() || !content.isFocused())
                .ifPresent(its -> its.add(drawing, placer, places));
    }

    private void addShapes(Palette palette, NodeView node) {
        Tint on = Grid.ground(node);
        for (GridRow row : frame.rows()) {
            PartitionView partition = row.partition();
            if (!row.isFolded() && scene.shows(node.id(), partition)) {
                Ink hue = Ink.hue(content.hue(partition.id()));
                Box box = frame.cells(row, node.id());
                replicaShapes.add(ReplicaShape.of(content, palette, node, partition, box, hue, on));
            }
        }
    }

    /// The running producers with a card.
    private List<GridWires.Writer> writers(ClientPlaces places) {
        List<GridWires.Writer> writers = new ArrayList<>();
        for (ClientView client : content.left()) {
            Box card = places.left(client.name());
            if (card != null && client.isHere()) {
                writers.add(
                        new GridWires.Writer(
                                client.name(),
                                card,
                                client.writes(),
                                content.snapshot().rights().denials().containsKey(client.name())));
            }
        }
        return writers;
    }

    private void lastLine(DrawingBuilder drawing, Palette palette) {
        Box brokers = frame.allBrokers();
        Box line = new Box(brokers.x(), noteLine().y(), brokers.width(), LAST_LINE);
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
        if (!hasProducers()) {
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
        return hasLineInFoot()
                ? new Box(
                        frame.allBrokers().right() - MORE_WIDTH,
                        noteLine().y(),
                        MORE_WIDTH,
                        LAST_LINE)
                : new Box(
                        frame.readers().x(),
                        producers.bottom(),
                        frame.readers().width(),
                        LAST_LINE);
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
        double y = producers.bottom() - (hasLineInFoot() ? BUTTON_GAP + 2 : 0);
        return new Box(producers.x(), y, width, LAST_LINE);
    }

    @Override
    public void drawHeld(DrawingBuilder drawing, DrawingInput input, TakenPlaces taken) {
        if (content.options().showsInternals()) {
            List<Box> cards = new ArrayList<>(cards());
            IntStream.range(0, strip.count()).mapToObj(strip::card).forEach(cards::add);
            HeldFrames.countAt(drawing, input.snapshot().traffic(), content.nodes(), cards);
        }
    }
}
