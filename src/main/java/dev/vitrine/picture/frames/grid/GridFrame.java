package dev.vitrine.picture.frames.grid;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.ReferencedRows;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The layout of the grid: the bounds of its rows and columns. They depend on the size of the stage
/// and on the number of brokers, partitions and groups, not on their state. So nothing moves when a
/// broker dies or a member leaves.
public final class GridFrame {

    static final double GAP = 6;

    /// The distance from the left edge to the names of the rows, for the line that joins a topic's
    /// rows.
    static final double BUS = 12;

    static final double RACK = 22;

    private static final double HEADING = 40;
    private static final double HEADING_OF_TWO_LINES = 56;
    private static final double ONE_LINE_FROM = 300;
    private static final double BETWEEN_TOPICS = 28;
    private static final double FOOT = 24;
    private static final double TALL_FOOT = 42;
    private static final double FOOT_WITH_NETWORK = 26 + BrokerNetwork.HEIGHT;
    private static final double LABEL_MIN = 90;

    /// The width of the row labels on a narrow stage. It shows only partition numbers, with the
    /// topic's name in a separate line.
    private static final double NUMBERS = 16;

    private static final double LABEL_SHARE_MAX = 0.16;
    private static final double GROUP_MIN = 116;

    static final double GROUP_GAP = 18;
    private static final int GROUP_COLUMNS_MAX = 4;

    /// The minimum width of a broker's column at which the groups may get a further column.
    private static final double BROKER_GOOD = 56;

    private static final double GROUP_MAX = 200;
    private static final double GROUP_GOOD = 150;

    /// Groups shrink before a broker's column gets narrower than this. The next constant is the
    /// same limit for the shared column.
    private static final double BROKER_WIDE = 196;

    private static final double SHARED_WIDE = 420;

    /// A narrower column has no room for three named cells.
    private static final double NAMED_FROM = 128;

    private static final double SQUARES_FROM = 72;

    /// A narrower column has a dot in place of a thin log.
    private static final double LOGS_FROM = 40;

    private static final double DOT = 14;
    private static final double BROKER_MIN = 26;

    /// The bounds of a group's frame.
    ///
    /// @param rows the visible rows that the frame covers
    /// @param foot the area for the group's consumers without a partition
    record GroupPlace(GridGroup readers, Box frame, double head, List<GridRow> rows, Box foot) {}

    /// The visible rows of a topic.
    ///
    /// @param y the middle of the line for the topic's name
    record TopicPlace(TopicView topic, double y, List<GridRow> rows) {}

    private final GridModel model;
    private final @Nullable ZoomLevel chosen;
    private final RowSizes sizes;
    private final int columnsMax;

    /// The number of group columns that are reserved even before their groups exist.
    private final int columnsKept;

    private final List<NodeView> brokers;
    private final double labelWidth;

    /// The total width of the gaps between the brokers' columns and around their racks.
    private final double brokerGaps;

    private final Map<Integer, Box> columns = new LinkedHashMap<>();
    private final List<TopicPlace> topics = new ArrayList<>();
    private final Map<TopicPartition, GridRow> rows = new LinkedHashMap<>();
    private final List<GroupPlace> groups = new ArrayList<>();
    private Box area;
    private double extraHeight;
    private List<GridLine> lines;
    private boolean isAllLarge = true;
    private boolean hasSquares;
    private GroupSpans spans;
    private int first;
    private int shown;

    /// @param area on a narrow stage the grid takes only as much of its height as it needs
    /// @param chosen the user's level; null for none
    /// @param first the first row to show, if the grid scrolls
    /// @param wanted partitions that are to be in view, the most important first
    public GridFrame(
            GridModel model,
            Box area,
            @Nullable ZoomLevel chosen,
            int first,
            List<TopicPartition> wanted,
            TextMeasure measure) {
        this.model = model;
        this.area = area;
        this.chosen = chosen;
        this.lines = GridLine.of(model, _ -> false);
        List<String> racks = model.scene().brokers().stream().map(this::rack).toList();
        this.brokers =
                model.scene().brokers().stream()
                        .sorted(Comparator.comparingInt(node -> racks.indexOf(rack(node))))
                        .toList();
        this.labelWidth = labelWidth(measure);
        this.brokerGaps =
                (brokerColumns() - 1 + (hasRacks() ? racks.stream().distinct().count() : 0)) * GAP;
        double spare = area.width() - labelWidth - brokerColumns() * (BROKER_GOOD + GAP);
        this.columnsMax = Math.clamp((long) (spare / (GROUP_MIN + GAP)), 1, GROUP_COLUMNS_MAX);
        this.columnsKept = Math.min(columnsMax, model.readersAhead());
        this.spans = spans(model.topics());
        this.sizes = sizes();
        scroll(first, wanted);
        place();
    }

    private GroupSpans spans(List<TopicView> inView) {
        return GroupSpans.of(model, columnsMax, model.readers().size() > columnsKept, inView);
    }

    // ---- widths --------------------------------------------------------------------------------

    /// The broker's rack; empty if racks are not shown.
    String rack(NodeView node) {
        return model.scene().allows(Sign.RACK) && !model.joinsBrokers() ? node.rack() : "";
    }

    private double labelWidth(TextMeasure measure) {
        double widest = LABEL_MIN;
        if (model.scene().has(Feature.ROOM_FOR_ISR_MINIMUM)) {
            widest = measure.width(say("%s in sync, needs %s", 4, 4), TextStyle.BODY) + 1;
        }
        for (TopicView topic : model.topics()) {
            widest =
                    Math.max(
                            widest,
                            measure.width(
                                            topic.name() + "-" + topic.partitions().size(),
                                            RowLabels.STYLE)
                                    + GAP);
        }
        double most = isCompact() ? NUMBERS : Math.max(LABEL_MIN, area.width() * LABEL_SHARE_MAX);
        return Math.ceil(Math.min(widest, most)) + aroundLabels();
    }

    boolean isCompact() {
        return model.scene().isNarrow();
    }

    private double aroundLabels() {
        return isCompact() ? GAP : BUS + 2 * GAP;
    }

    private int brokerColumns() {
        return model.joinsBrokers() ? 1 : brokers.size();
    }

    private int groupColumns() {
        return isCompact() ? 0 : Math.max(spans.columns(), columnsKept);
    }

    private double groupWidth() {
        double wide = groupWidthBeside(model.joinsBrokers() ? SHARED_WIDE : BROKER_WIDE);
        return Math.floor(
                Math.clamp(
                        wide,
                        Math.clamp(groupWidthBeside(NAMED_FROM), GROUP_MIN, GROUP_GOOD),
                        GROUP_MAX));
    }

    private double groupWidthBeside(double broker) {
        return (area.width() - labelWidth - brokerColumns() * (broker + GAP))
                        / Math.max(1, groupColumns())
                - GROUP_GAP;
    }

    boolean hasDots() {
        return chosen == ZoomLevel.MATRIX || brokerWidth() < LOGS_FROM;
    }

    private double groupsWidth() {
        return groupColumns() == 0 ? 0 : groupColumns() * (groupWidth() + GAP) - GAP + GROUP_GAP;
    }

    private double brokerWidth() {
        return Math.floor(
                (area.width() - labelWidth - groupsWidth() - brokerGaps) / brokerColumns());
    }

    // ---- heights -------------------------------------------------------------------------------

    /// Chooses the large rows and their height. All rows are large if they fit, unless the rows
    /// that a lesson refers to would then lose their marks.
    private RowSizes sizes() {
        StageScene scene = model.scene();
        ReferencedRows named = new ReferencedRows(scene);
        List<TopicPartition> all = named.all();
        Set<TopicPartition> needed = new HashSet<>(named.ofChapter());
        needed.addAll(named.withSigns());
        boolean hasNamedRows = scene.has(Feature.NAMED_ROWS);
        List<TopicPartition> kept =
                hasNamedRows
                        ? named.ofChapter()
                        : model.highlight().subjects().stream()
                                .flatMap(ReferencedRows::partitionOf)
                                .filter(id -> chosen != ZoomLevel.MATRIX && all.contains(id))
                                .limit(1)
                                .toList();
        // An inset gains no room for names if there is only one column.
        boolean lacksNames =
                scene.snapshot().isWatched()
                        || (brokerWidth() < NAMED_FROM && brokerColumns() == 1);
        boolean hasInsets = brokerWidth() < NAMED_FROM && !lacksNames;
        // A phone shows all rows at once, if the texts name none of them.
        boolean needsNoInset =
                needed.isEmpty()
                        && kept.isEmpty()
                        && (!isCompact() || !scene.has(Feature.UNNAMED_SIGNS));
        hasSquares =
                chosen == ZoomLevel.LANES
                        || lacksNames
                        || (chosen == null && hasInsets && needsNoInset);
        List<LargeRow> heights = LargeRow.sizes(scene, brokerWidth() >= SHARED_WIDE);
        RowSizes.Room room =
                hasSquares ? room(LargeRow.sizes(scene, false), false) : room(heights, hasInsets);
        boolean needsAlmostAll = needed.isEmpty() || needed.size() >= all.size() - 1;
        boolean isHighEnough =
                room.fitsWell(all.size()) || (room.fits(all.size()) && needsAlmostAll);
        boolean isWideEnough =
                !hasInsets || isCompact() || (hasSquares && brokerWidth() >= SQUARES_FROM);
        if (chosen == null
                ? isHighEnough && isWideEnough
                : chosen.compareTo(ZoomLevel.LANES) >= 0) {
            return room.with(all);
        }
        isAllLarge = false;
        if (!room(heights, hasInsets).fitsWell(Math.max(1, kept.size()))) {
            lines = GridLine.of(model, id -> !kept.contains(id));
        }
        room = room(heights, hasInsets);
        return room.with(hasNamedRows ? RowSizes.ofLesson(named, room) : kept);
    }

    private GridRow.Kind kindOf(GridLine line) {
        if (sizes.isLarge(line)) {
            return sizes.hasInset(line) || (isAllLarge && hasSquares)
                    ? GridRow.Kind.SMALL_CELLS
                    : GridRow.Kind.NAMED_CELLS;
        }
        boolean isLikeRowsWithInsets =
                sizes.thinPitch() == sizes.abovePitch()
                        && brokerWidth() >= SQUARES_FROM
                        && chosen == null
                        && !line.isFolded();
        return isLikeRowsWithInsets ? GridRow.Kind.SMALL_CELLS : GridRow.Kind.THIN;
    }

    private RowSizes.Room room(List<LargeRow> heights, boolean hasInsets) {
        double between =
                IntStream.range(1, model.topics().size() + model.topicsAhead())
                        .mapToDouble(this::before)
                        .sum();
        return new RowSizes.Room(
                roomForRows() - between,
                lines.size() + model.scene().rowsAhead(),
                heights,
                hasInsets,
                isCompact());
    }

    private boolean hasRacks() {
        return brokers.stream().anyMatch(node -> !rack(node).isEmpty());
    }

    /// Whether the name of a broker has a second line below it.
    public boolean hasTwoLines() {
        return brokerWidth() < ONE_LINE_FROM;
    }

    private double top() {
        return area.y() + (hasRacks() ? RACK : 0);
    }

    double rowsTop() {
        return top()
                + (hasTwoLines() ? HEADING_OF_TWO_LINES : HEADING)
                + (isCompact() ? FOOT - GAP : 0);
    }

    private double foot() {
        // The foot of the shared column also has the buttons of a lesson.
        if (model.joinsBrokers() && !isCompact()) {
            return TALL_FOOT;
        }
        if (model.hasNetwork()) {
            return FOOT_WITH_NETWORK;
        }
        return groupColumns() == 0
                ? GAP
                : isAllLarge || model.scene().has(Feature.STEADY_ROOM) ? TALL_FOOT : FOOT;
    }

    private double roomForRows() {
        return area.bottom() - foot() - rowsTop();
    }

    /// The space above the rows of a topic that is not the first one in view.
    private double before(int topic) {
        return spans.beginAt(topic)
                ? BETWEEN_TOPICS + footBefore(topic)
                : hasHeadings() ? FOOT - 2 : GAP;
    }

    /// The height of the foot of the groups that end before a topic. A lesson reserves it even
    /// while it is empty.
    private double footBefore(int topic) {
        return model.scene().has(Feature.STEADY_ROOM)
                        || spans.spans().stream()
                                .anyMatch(span ->
                                        span.last() == topic - 1
                                                && !span.readers().spare().isEmpty())
                ? FOOT
                : 2;
    }

    /// Whether the name of a topic stands above its rows.
    boolean hasHeadings() {
        return !isAllLarge || isCompact() || model.scene().has(Feature.TOPIC_HEADINGS);
    }

    /// How many rows fit into the view, starting at the row `from`; at least one.
    ///
    /// @param step 1 for downwards, -1 for upwards
    private int fitting(int from, int step) {
        double room = roomForRows() - sizes.pitch(lines.get(from));
        int count = 1;
        for (int i = from + step; i >= 0 && i < lines.size(); i += step) {
            int topic = lines.get(i).topicIndex();
            int other = lines.get(i - step).topicIndex();
            room -=
                    sizes.pitch(lines.get(i))
                            + (topic == other ? 0 : before(Math.max(topic, other)));
            if (room < 0) {
                break;
            }
            count++;
        }
        return count;
    }

    // ---- places --------------------------------------------------------------------------------

    private void scroll(int wantedFirst, List<TopicPartition> wanted) {
        if (lines.isEmpty()) {
            return;
        }
        int firstMax = lines.size() - fitting(lines.size() - 1, -1);
        first = Math.clamp(wantedFirst, 0, firstMax);
        Map<TopicPartition, Integer> indexes = new HashMap<>();
        for (int i = 0; i < lines.size(); i++) {
            for (PartitionView each : lines.get(i).partitions()) {
                indexes.put(each.id(), i);
            }
        }
        List<Integer> all =
                wanted.stream().flatMap(id -> Stream.ofNullable(indexes.get(id))).toList();
        int end = first + fitting(first, 1);
        if (all.stream().anyMatch(at -> at < first || at >= end)) {
            int needed = all.getFirst();
            first =
                    Math.min(
                            firstMax,
                            Math.max(Collections.min(all), needed + 1 - fitting(needed, -1)));
        }
        if (!spans.hidden().isEmpty()) {
            spans =
                    spans(
                            lines.subList(first, first + fitting(first, 1)).stream()
                                    .map(GridLine::topic)
                                    .toList());
        }
        shown = fitting(first, 1);
    }

    private void place() {
        double bottom = placeRows();
        if (isCompact()) {
            area = new Box(area.x(), area.y(), area.width(), bottom + foot() - area.y());
        }
        placeBrokers();
        spans.spans().forEach(this::placeGroup);
    }

    private void placeBrokers() {
        double width = Math.max(BROKER_MIN, brokerWidth());
        double x = area.x() + labelWidth;
        for (int i = 0; i < brokers.size(); i++) {
            boolean beginsRack = i > 0 && !rack(brokers.get(i)).equals(rack(brokers.get(i - 1)));
            x += beginsRack ? GAP : 0;
            columns.put(
                    brokers.get(i).id(),
                    new Box(x, top(), width, area.bottom() - top() - network()));
            x += model.joinsBrokers() ? 0 : width + GAP;
        }
    }

    /// The height of the network below the brokers.
    private double network() {
        return model.hasNetwork() ? BrokerNetwork.HEIGHT : 0;
    }

    /// Positions the visible rows, and returns the bottom of the last.
    private double placeRows() {
        double y = rowsTop();
        // On a wide stage the insets stand below the brokers, and on a narrow one below their rows.
        double ofInsets =
                isCompact()
                        ? 0
                        : lines.subList(first, first + shown).stream()
                                .mapToDouble(sizes::insetPitch)
                                .sum();
        double height = area.height() - ofInsets;
        if (ofInsets > 0) {
            double least = y - area.y() + sizes.rowPitch(lines.get(first)) + network();
            extraHeight = Math.max(0, least - height);
        }
        area = new Box(area.x(), area.y(), area.width(), height + extraHeight);
        double insetY = area.bottom();
        for (int i = first; i < first + shown; i++) {
            GridLine line = lines.get(i);
            if (i == first || line.topicIndex() != lines.get(i - 1).topicIndex()) {
                y += i == first ? 0 : before(line.topicIndex());
                topics.add(new TopicPlace(line.topic(), y - FOOT / 2 + 1, new ArrayList<>()));
            }
            boolean hasParts = sizes.isLarge(line) && !sizes.hasInset(line);
            GridRow row =
                    new GridRow(
                            line.partitions(),
                            y,
                            sizes.rowPitch(line),
                            kindOf(line),
                            hasParts ? sizes.parts() : LargeRow.SMALL,
                            null);
            y = row.bottom();
            if (sizes.hasInset(line)) {
                row =
                        row.with(
                                new GridRow(
                                        line.partitions(),
                                        (isCompact() ? y : insetY) + Insets.HEAD,
                                        sizes.largePitch(),
                                        GridRow.Kind.INSET,
                                        sizes.parts(),
                                        null));
                insetY += sizes.insetPitch(line);
                y += isCompact() ? sizes.insetPitch(line) : 0;
            }
            topics.getLast().rows.add(row);
            for (PartitionView partition : line.partitions()) {
                rows.put(partition.id(), row);
            }
        }
        return y;
    }

    private void placeGroup(GroupSpans.Span span) {
        int above = lines.isEmpty() ? 0 : lines.get(first).topicIndex();
        int from = Math.max(0, span.first() - above);
        int to = Math.min(topics.size(), span.last() + 1 - above);
        if (from >= to && !topics.isEmpty()) {
            return;
        }
        List<GridRow> own =
                topics.subList(from, to).stream().flatMap(topic -> topic.rows.stream()).toList();
        double top = from == 0 ? top() : own.getFirst().top() - BETWEEN_TOPICS + GAP / 2;
        double foot = to == topics.size() ? foot() : footBefore(span.last() + 1);
        double bottom = to == topics.size() ? area.bottom() : own.getLast().bottom() + foot;
        double x = readers().x() + span.column() * (groupWidth() + GAP);
        groups.add(
                new GroupPlace(
                        span.readers(),
                        new Box(x, top, groupWidth(), bottom - top),
                        (from == 0 ? rowsTop() : own.getFirst().top()) - top,
                        own,
                        new Box(x, bottom - foot, groupWidth(), foot)));
    }

    /// What the grid needs beyond its area, if that is too low for one row and its inset.
    public double extraHeight() {
        return extraHeight;
    }

    public Box area() {
        return area;
    }

    public ZoomLevel level() {
        if (isAllLarge) {
            return hasSquares ? ZoomLevel.LANES : ZoomLevel.RECORDS;
        }
        return hasDots() ? ZoomLevel.MATRIX : ZoomLevel.ROWS;
    }

    /// The column with the names of the rows.
    Box labels() {
        return new Box(
                area.x() + (isCompact() ? GAP / 2 : BUS),
                top(),
                labelWidth - aroundLabels(),
                area.bottom() - top());
    }

    /// The left edge, where the producers' wires arrive.
    double busX() {
        return area.x();
    }

    /// The brokers in the order of their columns, from left to right.
    List<NodeView> brokers() {
        return brokers;
    }

    public Box column(int broker) {
        return Objects.requireNonNull(columns.get(broker));
    }

    boolean hasColumn(int node) {
        return columns.containsKey(node);
    }

    /// The columns of all brokers.
    public Box allBrokers() {
        return Box.union(List.copyOf(columns.values()));
    }

    /// The column of the insets. It reaches below the groups if the brokers are narrow.
    Box insets() {
        Box all = allBrokers();
        return new Box(
                all.x(),
                all.y(),
                Math.max(all.width(), Math.min(SHARED_WIDE, area.right() - all.x())),
                all.height());
    }

    /// The columns of all groups.
    public Box readers() {
        double width = Math.max(0, groupsWidth() - GROUP_GAP);
        return new Box(area.right() - width, top(), width, area.bottom() - top());
    }

    /// The bounds of a replica's cells.
    public Box cells(GridRow row, int broker) {
        Box cells = row.cells(inner(row.isInset() ? insets() : column(broker)));
        return hasDots() && !row.isLarge()
                ? new Box(
                        Math.round(cells.centreX() - DOT / 2), cells.centreY() - DOT / 2, DOT, DOT)
                : cells;
    }

    /// The lowest y of the rows, with those that the chapter will add.
    double rowsBottom() {
        return area.bottom() - foot();
    }

    /// A column without its padding.
    static Box inner(Box column) {
        double padding = Math.clamp(Math.floor(column.width() / 16), 3, 10);
        return new Box(
                column.x() + padding, column.y(), column.width() - 2 * padding, column.height());
    }

    List<TopicPlace> topics() {
        return topics;
    }

    List<GroupPlace> groups() {
        return groups;
    }

    /// The rows in view, from top to bottom.
    public List<GridRow> rows() {
        return topics.stream().flatMap(topic -> topic.rows.stream()).toList();
    }

    /// The row of a partition; null if it is not in view.
    @Nullable GridRow row(TopicPartition id) {
        return rows.get(id);
    }

    /// The groups that have no room, or whose rows are not in view.
    public List<GridGroup> hidden() {
        Set<String> placed =
                groups.stream().map(place -> place.readers.name()).collect(Collectors.toSet());
        return model.readers().stream().filter(each -> !placed.contains(each.name())).toList();
    }

    /// The index of the first row in view.
    public int first() {
        return first;
    }

    /// The partitions above the view.
    public List<PartitionView> above() {
        return partitions(0, first);
    }

    public List<PartitionView> below() {
        return partitions(first + shown, lines.size());
    }

    private List<PartitionView> partitions(int from, int to) {
        return lines.subList(from, to).stream()
                .flatMap(line -> line.partitions().stream())
                .toList();
    }

    public boolean scrolls() {
        return shown < lines.size();
    }

    /// Ranks the grid's detail from 0 to 3. It counts, in this order: all rows are in view, the
    /// rows that the lesson needs show records, and those rows have a line for marks.
    public int detail() {
        ReferencedRows named = new ReferencedRows(model.scene());
        List<TopicPartition> needed =
                Stream.concat(named.ofChapter().stream(), named.withSigns().stream()).toList();
        return (int)
                Stream.of(
                                !scrolls(),
                                sizes.large().containsAll(needed),
                                needed.isEmpty() || sizes.parts().lines().count() > 0)
                        .takeWhile(is -> is)
                        .count();
    }
}
