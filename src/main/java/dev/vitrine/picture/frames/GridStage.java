package dev.vitrine.picture.frames;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.cards.BrokerCards;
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
import dev.vitrine.picture.frames.grid.GridGroup;
import dev.vitrine.picture.frames.grid.GridModel;
import dev.vitrine.picture.frames.grid.GridRow;
import dev.vitrine.picture.frames.grid.GridWires;
import dev.vitrine.picture.frames.grid.HeldOnLanes;
import dev.vitrine.picture.frames.grid.RowWindows;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.frames.parts.Legend;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.frames.parts.StageLogs;
import dev.vitrine.picture.frames.parts.TurnButtons;
import dev.vitrine.picture.frames.wires.HeldFrames;
import dev.vitrine.picture.frames.wires.Routes;
import dev.vitrine.picture.motion.episode.Stations;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The stage with the grid in its middle: the controllers above it, the producers at its left, and
/// a line below it for the legend or for buttons.
public final class GridStage implements Arrangement {

    private static final double TOP = 12;
    private static final double LAST_LINE = 32;
    private static final double HEIGHT_MIN = 220;

    /// The minimum height of the grid on a narrow stage, which scrolls as a whole.
    private static final double NARROW_HEIGHT = 560;

    /// From three brokers on, such a grid has insets, whose titles need this much more height.
    private static final double FOR_INSETS = 120;

    private static final double PRODUCERS_SHARE = 0.135;
    private static final double PRODUCERS_MIN = 124;
    private static final double PRODUCERS_MAX = 190;
    private static final double PRODUCER_HEIGHT = 170;

    /// The minimum width of the producers, the row names and one group together. The next constant
    /// is that of one broker.
    private static final double WITHOUT_BROKERS = 390;

    private static final double BROKER_MIN = 40;
    private static final double WIRE_GAP = 24;
    private static final double NAME_Y = 19;
    private static final double SECOND_Y = 42;
    private static final double BUTTON_GAP = 8;
    private static final double ZOOM_WIDTH = 150;
    private static final double MORE_WIDTH = 76;
    private static final double LEGEND_MIN = 150;

    /// The user's zoom level and scroll position.
    ///
    /// @param level null for the closest level at which everything fits
    /// @param first the first row in view
    /// @param wanted partitions of which one must be in view
    public record View(@Nullable ZoomLevel level, int first, List<TopicPartition> wanted) {}

    private final StageScene scene;
    private final GridModel model;
    private final GridFrame frame;
    private final Box producers;

    /// The bounds of the producers on a narrow stage.
    private final Box producersAbove;

    private final ControllerStrip strip;

    private final List<ReplicaShape> replicaShapes = new ArrayList<>();
    private final double below;
    private Routes routes = Routes.NONE;

    /// @param bands the heights of the client bands above and below the grid; 0 unless the stage is
    ///   narrow
    public GridStage(
            GridModel model,
            double width,
            double height,
            View view,
            StageGeometry.Bands bands,
            TextMeasure measure) {
        double band = bands.above();
        this.model = model;
        this.scene = model.scene();
        double margin = Math.round(Math.clamp(width * 0.012, 10, 24));
        strip = new ControllerStrip(margin, width - margin, scene.controllers().size());
        double top = TOP + strip.height() + (band > 0 ? band + WIRE_GAP : 0);
        boolean mayHaveInsets = scene.brokers().size() > 2 && !model.joinsBrokers();
        double body =
                Math.max(
                        scene.isNarrow()
                                ? NARROW_HEIGHT + (mayHaveInsets ? FOR_INSETS : 0)
                                : HEIGHT_MIN,
                        Math.floor(height) - top - LAST_LINE);
        boolean hasProducers = scene.has(Feature.PRODUCERS_AT_TOP) || scene.hasProducers();
        // If the width is short, omit the producers in favour of the brokers.
        hasProducers &=
                !scene.isNarrow() && width >= WITHOUT_BROKERS + scene.brokers().size() * BROKER_MIN;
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
        frame = new GridFrame(model, area, view.level, view.first, view.wanted, measure);
        below = bands.below();
    }

    /// The partitions in whose rows a subject appears.
    public static Stream<TopicPartition> partitionsOf(Subject thing, Snapshot snapshot) {
        return switch (thing) {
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
            default -> ReferencedRows.partitionOf(thing);
        };
    }

    public GridFrame frame() {
        return frame;
    }

    public StageDrawing draw(DrawingInput input, ReceivedRecords received, TextMeasure measure) {
        Layers layers = Layers.of(measure, scene);

        DrawingBuilder above = layers.above();
        Placer placer = layers.placer();
        Highlight highlight = model.highlight();
        RowWindows windows =
                new Grid(
                                model,
                                frame,
                                layers.below(),
                                new StageLogs(
                                        above,
                                        input.palette(),
                                        scene,
                                        model.contents(),
                                        input.highlight()),
                                placer)
                        .draw();
        for (NodeView node : scene.brokers()) {
            if (!model.joinsBrokers()) {
                heading(above, placer, node);
            }
            addShapes(input.palette(), node);
        }
        new MajorityFrame(above, scene, highlight).draw(strip);
        ClientColumns clients =
                new ClientColumns(
                        above, scene, highlight, input.pointedOut(), received, model.contents());
        ClientPlaces places =
                scene.isNarrow()
                        ? clients.draw(producersAbove, consumersBelow())
                        : hasProducers()
                                ? clients.drawProducers(besideRows(), true, model.visitors())
                                : new ClientPlaces();
        List<StageClient> unseen =
                hasProducers()
                        ? clients.drawVisitors(producers, model.visitors())
                        : Stream.concat(StageClient.left(scene).stream(), model.visitors().stream())
                                .distinct()
                                .toList();
        clients.addNotes(placer, model.rules()::ofClientAndRequests);
        GridWires wires = new GridWires(model, frame, windows, writers(places), places);
        wires.draw(layers.below(), above, placer);
        routes = wires;
        new HeldOnLanes(above, scene, wires, placer.taken()).draw(input.palette());
        if (!scene.isNarrow() && model.readers().isEmpty() && scene.has(Feature.ALL_CLIENTS)) {
            ColumnItem.Empty empty = ColumnItem.Empty.of(scene, false);
            Box column = frame.readers();
            Box box = new Box(column.x(), column.y(), column.width(), empty.height());
            empty.draw(above, box, highlight, places);
        }
        lastLine(above, input.palette(), unseen);

        double height = bottom() + LAST_LINE;
        return layers.finish(this, input.width(), height, model.contents());
    }

    private Box consumersBelow() {
        return new Box(
                producersAbove.x(),
                frame.area().bottom() + (below > 0 ? WIRE_GAP / 2 : 0),
                producersAbove.width(),
                below);
    }

    /// The top of the last line, which holds the legend or buttons.
    private double bottom() {
        return scene.isNarrow()
                ? consumersBelow().bottom()
                : producers.bottom() + frame.extraHeight();
    }

    /// Whether the last line lies inside the brokers' shared column, which is empty below its rows.
    private boolean hasLineInFoot() {
        return model.joinsBrokers() && !scene.isNarrow();
    }

    private boolean hasProducers() {
        return producers.width() > 0 || producersAbove.height() > 0;
    }

    /// The bounds of the producers' cards. In free play they stand beside the first rows, however
    /// many rows follow.
    private Box besideRows() {
        long count =
                StageClient.left(scene).stream()
                        .filter(each -> !model.visitors().contains(each))
                        .count();
        double height =
                !scene.has(Feature.PRODUCERS_AT_TOP)
                        ? producers.height()
                        : (Math.max(1, count) + 1) * PRODUCER_HEIGHT;
        return new Box(
                producers.x(),
                producers.y(),
                producers.width(),
                Math.min(height, producers.height()));
    }

    private void heading(DrawingBuilder drawing, Placer placer, NodeView node) {
        Box column = frame.column(node.id());
        Paint on = Paint.of(scene.stateOf(node).fill());
        double second = frame.hasTwoLines() ? column.y() + SECOND_Y : Double.NaN;
        CardHeader header =
                CardHeader.ofColumn(drawing, scene, node, column, on, column.y() + NAME_Y, second);
        header.draw();
        double height = DrawingBuilder.PILL_HEIGHT;
        double lowest =
                frame.rows().isEmpty()
                        ? column.y() + SECOND_Y + height
                        : frame.rows().getLast().bottom() + 1;
        // A note that does not fit in the heading goes below the last row.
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
        // The foot of the column already has the labels for coordinators.
        model.rules().ofBroker(node).stream()
                .filter(note -> note.meaning().sign() != Sign.GROUP_COORDINATOR)
                .forEach(note -> placer.add(note, places));
        BrokerCards.internalTopics(scene, node)
                .filter(Note::isReferenced)
                .ifPresent(note -> placer.add(note, places));
        new Countdowns(scene)
                .of(node)
                .filter(its -> its.isReferenced() || scene.has(Feature.UNNAMED_SIGNS))
                .ifPresent(its -> its.add(drawing, placer, places));
    }

    private void addShapes(Palette palette, NodeView node) {
        Paint on = Paint.of(scene.stateOf(node).fill());
        for (GridRow row : frame.rows()) {
            PartitionView partition = row.partition();
            if (!row.isFolded() && model.shows(node.id(), partition)) {
                Colour hue = Colour.hue(scene.hue(partition.id()));
                Box box = frame.cells(row, node.id());
                replicaShapes.add(ReplicaShape.of(scene, palette, node, partition, box, hue, on));
            }
        }
    }

    /// The running producers with a card.
    private List<GridWires.Writer> writers(ClientPlaces places) {
        List<GridWires.Writer> writers = new ArrayList<>();
        for (ClientView client : scene.left()) {
            Box card = places.left(client.name());
            if (card != null && client.isHere()) {
                writers.add(
                        new GridWires.Writer(
                                client.name(),
                                card,
                                client.writes(),
                                scene.snapshot().rights().denials().containsKey(client.name())));
            }
        }
        return writers;
    }

    /// Draws the line below the grid: buttons or the legend, and the count of hidden clients.
    ///
    /// @param unseen the clients without a card
    private void lastLine(DrawingBuilder drawing, Palette palette, List<StageClient> unseen) {
        Box brokers = frame.allBrokers();
        Box line = new Box(brokers.x(), noteLine().y(), brokers.width(), LAST_LINE);
        // The window's zoom controls occupy the right corner.
        double end = readersLine().right() - ZOOM_WIDTH - MORE_WIDTH;
        double right = Math.min(end, line.right() + MORE_WIDTH);
        double left = Math.max(0, Math.min(line.x(), right - LEGEND_MIN));
        Box legend = new Box(left, line.y(), right - left, LAST_LINE);
        // The labels of an episode take the line of the legend.
        boolean hasLegend = !scene.episode().isShown();
        if (scene.has(Feature.TURN_BUTTONS) && !frame.scrolls()) {
            TurnButtons.draw(
                    drawing, scene, buttons(), line.union(noteLine()).union(readersLine()));
        } else if (scene.has(Feature.TURN_BUTTONS)) {
            double x = scrollButtons(drawing, noteLine());
            TurnButtons.draw(
                    drawing, scene, buttons(), new Box(x, line.y(), line.right() - x, LAST_LINE));
        } else if (frame.scrolls()) {
            scrollButtons(drawing, line);
        } else if (hasLegend && level() == ZoomLevel.MATRIX) {
            new Legend(drawing, palette, legend).ofReplicas();
        } else if (hasLegend && scene.details().ofStage()) {
            new Legend(drawing, palette, legend).ofLogs();
        }
        List<StageButton.Hidden> hidden = new ArrayList<>();
        unseen.forEach(each ->
                hidden.add(new StageButton.Hidden(each.name(), new Subject.OfClient(each.name()))));
        for (GridGroup each : frame.hidden()) {
            if (each.element().subject() instanceof Subject.OfGroup group) {
                hidden.add(new StageButton.Hidden(each.name(), group));
            } else {
                each.clients()
                        .forEach(name ->
                                hidden.add(
                                        new StageButton.Hidden(name, new Subject.OfClient(name))));
            }
        }
        if (!hidden.isEmpty()) {
            double x = scene.has(Feature.TURN_BUTTONS) ? readersLine().x() : end + BUTTON_GAP;
            ClientColumns.more(
                    drawing, scene, "hidden-consumers", hidden.size(), hidden, x, line.centreY());
        }
    }

    private Box readersLine() {
        return hasLineInFoot()
                ? new Box(
                        frame.allBrokers().right() - MORE_WIDTH,
                        noteLine().y(),
                        MORE_WIDTH,
                        LAST_LINE)
                : new Box(frame.readers().x(), bottom(), frame.readers().width(), LAST_LINE);
    }

    /// Draws the buttons that scroll up and down by a page, and returns the x of their right end.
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
        Colour colour = troubled == 0 ? Colour.ACCENT : Colour.WARNING_TEXT;
        Box box;
        try (var _ = drawing.as(ShapeKey.of(rows < 0 ? "rows-above" : "rows-below"))) {
            box = drawing.pill(x + drawing.pillWidth(text) / 2, y, text, colour, false);
        }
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
    public StageScene scene() {
        return scene;
    }

    @Override
    public ZoomLevel level() {
        return frame.level();
    }

    private List<Box> cards() {
        return scene.brokers().stream().map(node -> frame.column(node.id())).toList();
    }

    @Override
    public Stations stations() {
        return model.joinsBrokers()
                ? Stations.NONE
                : Stations.below(scene.brokers(), cards(), frame.area().bottom());
    }

    @Override
    public List<ReplicaShape> replicaShapes() {
        return replicaShapes;
    }

    @Override
    public Routes routes() {
        return routes;
    }

    @Override
    public Box noteLine() {
        double width = frame.allBrokers().x() - producers.x() - BUTTON_GAP;
        double y = bottom() - (hasLineInFoot() ? BUTTON_GAP + 2 : 0);
        return new Box(producers.x(), y, width, LAST_LINE);
    }

    @Override
    public void drawHeld(DrawingBuilder drawing, DrawingInput input, TakenPlaces taken) {
        if (scene.has(Feature.HELD_COUNTS)) {
            List<Box> cards = new ArrayList<>(cards());
            IntStream.range(0, strip.count()).mapToObj(strip::card).forEach(cards::add);
            HeldFrames.countAt(drawing, input.snapshot().traffic(), scene.nodes(), cards);
        }
    }

    private TurnButtons.OnCards buttons() {
        return scene.isNarrow()
                ? TurnButtons.OnCards.ALL
                : TurnButtons.OnCards.BROKERS_AND_PRODUCERS;
    }
}
