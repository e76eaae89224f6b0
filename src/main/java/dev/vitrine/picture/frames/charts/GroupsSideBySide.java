package dev.vitrine.picture.frames.charts;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.frames.clients.ClientOutline;
import dev.vitrine.picture.frames.parts.Rings;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Compares consumer groups: who read which partition when a member last joined or left. A lesson
/// shows this in place of the brokers while its text refers to [Sign#READERS].
///
/// ```text
///            group eager                    group cooperative
///            2 of 2 partitions stopped      1 of 2 partitions stopped
///            before  Ben joins  after       before  Eva joins  after
/// orders-0   Ann     nobody     Ann         Dan
/// orders-1   Ann     nobody     Ben         Dan     nobody     Eva
/// ```
///
/// It counts partitions and shows no seconds, because the protocol decides which partitions stop.
/// Unless a member is busy, the length of a stop depends on the next heartbeat and on the computer.
public final class GroupsSideBySide {
    /// Further groups and partitions are left out.
    private static final int GROUPS_MAX = 4;

    private static final int LANES_MAX = 24;

    private static final double MARGIN = 14;
    private static final double NARROW_MARGIN = 4;

    /// The height reserved for the sentence on what has just happened.
    private static final double FOOT = 28;

    private static final double GAP = 12;
    private static final double LANE_MIN = 19;
    private static final double LANE_MAX = 40;
    private static final double COLUMN_MAX = 520;

    private final DrawingBuilder drawing;
    private final TextMeasure measure;
    private final DrawingInput input;
    private final StageScene scene;
    private final RecordContents contents;

    public GroupsSideBySide(
            DrawingInput input, StageScene scene, RecordContents contents, TextMeasure measure) {
        this.drawing = new DrawingBuilder(measure);
        this.measure = measure;
        this.input = input;
        this.scene = scene;
        this.contents = contents;
    }

    /// Draws the named groups. Skips names that the snapshot does not have.
    public static Drawing of(List<String> names, DrawingInput input, TextMeasure measure) {
        StageScene scene = StageScene.ofChart(input.snapshot(), input.nowMs());
        List<String> known =
                names.stream().filter(name -> input.snapshot().group(name) != null).toList();
        return new GroupsSideBySide(input, scene, RecordContents.NONE, measure).draw(known);
    }

    /// Describes the last change of each named group as text.
    public static String describe(List<String> names, Snapshot snapshot) {
        return String.join(
                "; ",
                names.stream()
                        .map(snapshot::group)
                        .filter(Objects::nonNull)
                        .map(group -> GroupColumn.summary(LastChange.of(group, snapshot.atMs())))
                        .toList());
    }

    /// Draws the groups on the stage and those that the step starts.
    public Drawing draw() {
        Stream<String> started = StageClient.right(scene).stream().map(StageClient::groupName);
        return draw(
                Stream.concat(started, plans().map(ConsumerPlan::group))
                        .filter(name -> !name.isEmpty())
                        .distinct()
                        .limit(GROUPS_MAX)
                        .toList());
    }

    private Stream<ConsumerPlan> plans() {
        return Stream.concat(scene.actions().stream(), scene.turn().stream())
                .flatMap(action ->
                        action instanceof Action.StartConsumer(var plan)
                                ? Stream.of(plan)
                                : Stream.empty());
    }

    /// The partitions that the groups read, or are about to.
    private List<TopicPartition> partitions(List<String> names) {
        Set<TopicPartition> ids = new TreeSet<>();
        scene.groups().stream()
                .filter(group -> names.contains(group.name()))
                .forEach(group -> group.past().open().forEach(hold -> ids.add(hold.id())));
        scene.partitions().stream()
                .map(PartitionView::id)
                .filter(id -> plans().anyMatch(plan -> plan.topics().contains(id.topic())))
                .forEach(ids::add);
        return ids.stream().limit(LANES_MAX).toList();
    }

    private Drawing draw(List<String> names) {
        if (names.isEmpty()) {
            return drawing.drawing(input.width(), input.height());
        }
        List<TopicPartition> ids = partitions(names);
        double labels =
                ids.stream()
                        .mapToDouble(id -> drawing.width(id.toString(), TextStyle.NAME))
                        .max()
                        .orElse(0);
        double bottom =
                scene.isNarrow() ? stacked(names, ids, labels) : sideBySide(names, ids, labels);
        double whole = Math.max(input.height(), bottom + 2);
        List<DrawnElement> elements = drawing.drawing(input.width(), whole).elements();
        Pulsing.draw(drawing, elements, input, scene.pulsingEndMs());
        Reference lit = scene.lit();
        if (lit != null) {
            ReferencedElements.of(lit, elements).drawRings(drawing);
        }
        DrawingBuilder rings = new DrawingBuilder(measure);
        Rings.draw(rings, elements, input.pointedOut());
        // As on the brokers' stage, a subject that the lesson points at gets a ring element, but no
        // visible ring.
        List<DrawnElement> all = new ArrayList<>(rings.drawing(input.width(), whole).elements());
        all.addAll(elements);
        Drawing drawn = drawing.drawing(input.width(), whole);
        return new Drawing(input.width(), whole, drawn.shapes(), List.copyOf(all), drawn.keys());
    }

    /// Draws the groups as columns that share the partition labels.
    ///
    /// @param labels the width of the partition labels
    /// @return the bottom of the groups
    private double sideBySide(List<String> names, List<TopicPartition> ids, double labels) {
        double room = input.height() - MARGIN - FOOT;
        double around = GroupColumn.ABOVE + GroupColumn.BELOW;
        double pitch =
                Math.clamp(
                        Math.floor((room - around) / Math.max(1, ids.size())), LANE_MIN, LANE_MAX);
        double height = around + ids.size() * pitch;
        double top = MARGIN + Math.floor(Math.max(0, (room - height) / 2));
        double step =
                Math.min(
                        COLUMN_MAX,
                        Math.floor((input.width() - 2 * MARGIN - labels) / names.size()));
        double left = Math.floor((input.width() - labels - step * names.size()) / 2);
        nameLanes(ids, left, top, pitch, Colour.STAGE);
        for (int i = 0; i < names.size(); i++) {
            Box box = new Box(Math.rint(left + labels + GAP + i * step), top, step - GAP, height);
            column(names.get(i)).draw(box, ids, 0);
        }
        return top + height;
    }

    /// Draws the groups one below the other for a narrow stage, each with its own partition labels.
    /// Returns their bottom.
    private double stacked(List<String> names, List<TopicPartition> ids, double labels) {
        double pitch = LANE_MIN + 2;
        double height = GroupColumn.ABOVE + GroupColumn.BELOW + ids.size() * pitch;
        double top = MARGIN;
        for (String name : names) {
            Box box = new Box(NARROW_MARGIN, top, input.width() - 2 * NARROW_MARGIN, height);
            column(name).draw(box, ids, labels + NARROW_MARGIN);
            nameLanes(ids, box.x() + GroupColumn.PADDING, top, pitch, Colour.CARD);
            top = box.bottom() + GAP;
        }
        return top - GAP;
    }

    private void nameLanes(
            List<TopicPartition> ids, double x, double top, double pitch, Colour on) {
        for (int i = 0; i < ids.size(); i++) {
            double y = top + GroupColumn.ABOVE + (i + 0.5) * pitch - 1;
            try (var _ = drawing.as(ShapeKey.ofRow("name", ids.get(i)))) {
                drawing.label(
                        x, y, ids.get(i).toString(), TextStyle.NAME, Colour.TEXT, Paint.of(on));
            }
        }
    }

    private GroupColumn column(String name) {
        List<TurnControl> controls = scene.turnControls();
        List<ClientOutline> outlines =
                ClientOutline.of(scene, controls, false).stream()
                        .filter(outline ->
                                plans().anyMatch(plan ->
                                        plan.name().equals(outline.client())
                                                && plan.group().equals(name)))
                        .toList();
        return new GroupColumn(
                drawing,
                input.palette(),
                scene,
                contents,
                name,
                scene.snapshot().group(name),
                outlines);
    }
}
