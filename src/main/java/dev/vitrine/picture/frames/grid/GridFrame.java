package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;

/// Where the rows and columns of the grid are. That depends on the size of the stage and on the
/// number of things, not on their state. So nothing moves when a broker dies or a member leaves.
public final class GridFrame {

    static final double GAP = 6;

    /// From the left edge to the names of the rows, for the line that joins a topic's rows.
    static final double BUS = 12;

    static final double RACK = 22;

    private static final double HEADING = 40;
    private static final double HEADING_OF_TWO_LINES = 56;
    private static final double ONE_LINE_FROM = 300;
    private static final double BETWEEN_TOPICS = 28;
    private static final double FOOT = 24;
    private static final double TALL_FOOT = 42;
    private static final double LABEL_MIN = 90;
    private static final double NARROW = 520;
    private static final double NARROW_LABEL_MIN = 58;

    /// On a phone low rows have narrow sides, and cells with two lines.
    private static final double PHONE = 400;

    private static final double PHONE_LABEL_MIN = 24;
    private static final double PHONE_GROUP = 80;
    private static final double PHONE_ROW = 84;

    private static final double LABEL_SHARE_MAX = 0.16;
    private static final double GROUP_MIN = 116;

    private static final double GROUP_GAP = 12;
    private static final int GROUP_COLUMNS_MAX = 4;

    /// Groups get no more columns once a broker would be narrower.
    private static final double BROKER_GOOD = 56;

    /// Groups give up width before the brokers' shared column gets narrower.
    private static final double SHARED_GOOD = 380;

    /// A low cell has room for its role and its offset.
    private static final double BROKER_WITH_WORDS = 108;

    /// A low row has room for its owner, its lag and what a text refers to.
    private static final double GROUP_WITH_WORDS = 280;

    private static final double BROKER_MIN = 26;

    /// What a level needs, and the least and the usual width that it gives a group.
    private record Needs(
            double rowMin, double rowMax, double broker, double groupMin, double group) {

        static Needs of(ZoomLevel level) {
            return switch (level) {
                case RECORDS -> new Needs(GridRow.TALL_MIN, 150, 128, 172, 212);
                case LANES -> new Needs(GridRow.TALL_MIN, 110, 72, 136, 196);
                case ROWS -> new Needs(20, 44, 44, GROUP_MIN, 176);
                case MATRIX -> new Needs(16, 24, 0, GROUP_MIN, 150);
            };
        }
    }

    /// @param rows the visible ones that it covers
    /// @param foot the place of its consumers without a partition
    record GroupPlace(Readers readers, Box frame, double head, List<GridRow> rows, Box foot) {}

    /// @param y the middle of the line for its name
    record TopicPlace(TopicView topic, double y, List<GridRow> rows) {}

    private final GridScene scene;
    private final Box area;
    private final ZoomLevel level;
    private final List<GridLine> lines;
    private final int columnsMax;
    private final List<NodeView> brokers;
    private final double labelWidth;
    private final Map<Integer, Box> columns = new LinkedHashMap<>();
    private final List<TopicPlace> topics = new ArrayList<>();
    private final Map<TopicPartition, GridRow> rows = new LinkedHashMap<>();
    private final List<GroupPlace> groups = new ArrayList<>();
    private GroupSpans spans;
    private int first;
    private int shown;

    private GridFrame(
            GridScene scene,
            Box area,
            ZoomLevel level,
            List<GridLine> lines,
            boolean sharesColumns,
            TextMeasure measure) {
        this.scene = scene;
        this.area = area;
        this.level = level;
        this.lines = lines;
        List<String> racks = scene.brokers().stream().map(this::rack).toList();
        this.brokers =
                scene.brokers().stream()
                        .sorted(Comparator.comparingInt(node -> racks.indexOf(rack(node))))
                        .toList();
        this.labelWidth = labelWidth(measure);
        double spare = area.width() - labelWidth - brokerColumns() * (BROKER_GOOD + GAP);
        this.columnsMax = Math.clamp((long) (spare / (GROUP_MIN + GAP)), 1, GROUP_COLUMNS_MAX);
        boolean lacksColumns = scene.readers().size() > Math.min(columnsMax, scene.readersAhead());
        this.spans =
                GroupSpans.of(scene, columnsMax, sharesColumns && lacksColumns, scene.topics());
    }

    /// The closest level at which all rows fit. If they fit at none, the grid scrolls.
    ///
    /// @param chosen the user's level; null for none. It is taken if the columns are wide enough
    /// @param first the first row to show, if the grid scrolls
    /// @param wanted partitions of which one is to be in view
    public static GridFrame of(
            GridScene scene,
            Box area,
            @Nullable ZoomLevel chosen,
            int first,
            List<TopicPartition> wanted,
            TextMeasure measure) {
        List<GridLine> all = GridLine.of(scene, false);
        List<GridLine> folded = GridLine.of(scene, true);
        ZoomLevel scrolling = null;
        for (ZoomLevel level : List.of(ZoomLevel.values()).reversed()) {
            if (chosen != null && level.compareTo(chosen) > 0) {
                continue;
            }
            GridFrame frame = new GridFrame(scene, area, level, all, true, measure);
            if (level != ZoomLevel.MATRIX && frame.brokerWidth() < Needs.of(level).broker) {
                continue;
            }
            if (!frame.fits() && !frame.isTall()) {
                frame = new GridFrame(scene, area, level, folded, true, measure);
            }
            if (frame.fits()) {
                return frame.placed(0, List.of());
            }
            if (scrolling == null && (chosen != null || !frame.isTall())) {
                scrolling = level;
            }
            if (chosen != null) {
                break;
            }
        }
        ZoomLevel level = Objects.requireNonNullElse(scrolling, ZoomLevel.MATRIX);
        return new GridFrame(scene, area, level, folded, false, measure).placed(first, wanted);
    }

    // ---- widths --------------------------------------------------------------------------------

    /// Empty if racks are not shown.
    String rack(NodeView node) {
        return scene.explains(Term.RACK) && !scene.joinsBrokers() ? node.rack() : "";
    }

    private double labelWidth(TextMeasure measure) {
        double least =
                isCompact()
                        ? PHONE_LABEL_MIN
                        : area.width() < NARROW ? NARROW_LABEL_MIN : LABEL_MIN;
        double widest = least;
        for (TopicView topic : scene.topics()) {
            String name = topic.name() + (isTall() ? "-" + topic.partitions().size() : "");
            widest = Math.max(widest, measure.width(name, RowLabels.STYLE) + GAP);
        }
        double most = Math.max(least, area.width() * LABEL_SHARE_MAX);
        return Math.ceil(Math.min(widest, most)) + aroundLabels();
    }

    private boolean isCompact() {
        return area.width() < PHONE && !isTall();
    }

    private double aroundLabels() {
        return isCompact() ? GAP : BUS + 2 * GAP;
    }

    private int brokerColumns() {
        return scene.joinsBrokers() ? 1 : brokers.size();
    }

    private int groupColumns() {
        return Math.max(spans.columns(), Math.min(columnsMax, scene.readersAhead()));
    }

    /// A group gives up width before a broker's column gets too narrow for the level.
    private double groupWidth() {
        if (isCompact()) {
            return PHONE_GROUP;
        }
        Needs needs = Needs.of(level);
        double forBrokers =
                brokerColumns()
                        * ((isTall() ? needs.broker : BROKER_WITH_WORDS)
                                + (isTall() ? 3 : 1) * GAP);
        forBrokers = scene.joinsBrokers() && isTall() ? SHARED_GOOD : forBrokers;
        double left = (area.width() - labelWidth - forBrokers) / Math.max(1, groupColumns());
        double most =
                level == ZoomLevel.ROWS && !scene.isExplored() ? GROUP_WITH_WORDS : needs.group;
        return Math.floor(Math.clamp(left - GROUP_GAP, needs.groupMin, most));
    }

    private double groupsWidth() {
        return groupColumns() == 0 ? 0 : groupColumns() * (groupWidth() + GAP) - GAP + GROUP_GAP;
    }

    private double brokerWidth() {
        long racks = brokers.stream().map(this::rack).distinct().count();
        double gaps = (brokerColumns() - 1 + (hasRacks() ? racks : 0)) * GAP;
        return Math.floor((area.width() - labelWidth - groupsWidth() - gaps) / brokerColumns());
    }

    // ---- heights -------------------------------------------------------------------------------

    boolean isTall() {
        return level.compareTo(ZoomLevel.LANES) >= 0;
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
        return top() + (hasTwoLines() ? HEADING_OF_TWO_LINES : HEADING);
    }

    private double foot() {
        // The foot of the shared column also has the buttons of a lesson.
        if (scene.joinsBrokers()) {
            return TALL_FOOT;
        }
        return groupColumns() == 0 ? GAP : isTall() ? TALL_FOOT : FOOT;
    }

    private double roomForRows() {
        return area.bottom() - foot() - rowsTop();
    }

    /// The room above the rows of a topic that is not the first one in the view.
    private double before(int topic) {
        return spans.beginAt(topic)
                ? BETWEEN_TOPICS + foot()
                : hasHeadings() ? BETWEEN_TOPICS : GAP;
    }

    /// Whether the name of a topic stands above its rows.
    boolean hasHeadings() {
        return !isTall() || scene.isExplored();
    }

    /// The height of a row if all are shown.
    private double pitchOfAll() {
        int topicCount = scene.topics().size() + scene.topicsAhead();
        double between = IntStream.range(1, topicCount).mapToDouble(this::before).sum();
        return Math.floor(
                (roomForRows() - between) / Math.max(1, lines.size() + scene.rowsAhead()));
    }

    private boolean fits() {
        return pitchOfAll() >= Needs.of(level).rowMin;
    }

    private double pitch() {
        Needs needs = Needs.of(level);
        return Math.clamp(
                pitchOfAll(),
                needs.rowMin,
                isCompact() && level == ZoomLevel.ROWS ? PHONE_ROW : needs.rowMax);
    }

    /// How many rows are in view from one on, at least one.
    ///
    /// @param step 1 for downwards, -1 for upwards
    private int fitting(int from, int step) {
        double pitch = pitch();
        double room = roomForRows() - pitch;
        int count = 1;
        for (int i = from + step; i >= 0 && i < lines.size(); i += step) {
            room -= pitch + (lines.get(i).isOfSameTopic(lines.get(i - step)) ? 0 : BETWEEN_TOPICS);
            if (room < 0) {
                break;
            }
            count++;
        }
        return count;
    }

    // ---- places --------------------------------------------------------------------------------

    private GridFrame placed(int wantedFirst, List<TopicPartition> wanted) {
        shown = lines.size();
        if (!fits() && !lines.isEmpty()) {
            int firstMax = lines.size() - fitting(lines.size() - 1, -1);
            first = Math.clamp(wantedFirst, 0, firstMax);
            List<Integer> at = indexes(new HashSet<>(wanted));
            int end = first + fitting(first, 1);
            if (!at.isEmpty() && at.stream().noneMatch(i -> first <= i && i < end)) {
                first = Math.min(at.getFirst(), firstMax);
            }
            shown = fitting(first, 1);
        }
        placeBrokers();
        placeRows();
        if (scrolls()) {
            spans =
                    GroupSpans.of(
                            scene,
                            columnsMax,
                            false,
                            topics.stream().map(TopicPlace::topic).toList());
        }
        spans.spans().forEach(this::placeGroup);
        return this;
    }

    private List<Integer> indexes(Set<TopicPartition> ids) {
        return IntStream.range(0, lines.size())
                .filter(i ->
                        lines.get(i).partitions().stream().anyMatch(it -> ids.contains(it.id())))
                .boxed()
                .toList();
    }

    private void placeBrokers() {
        double width = Math.max(BROKER_MIN, brokerWidth());
        double x = area.x() + labelWidth;
        for (int i = 0; i < brokers.size(); i++) {
            boolean beginsRack = i > 0 && !rack(brokers.get(i)).equals(rack(brokers.get(i - 1)));
            x += beginsRack ? GAP : 0;
            columns.put(brokers.get(i).id(), new Box(x, top(), width, area.bottom() - top()));
            x += scene.joinsBrokers() ? 0 : width + GAP;
        }
    }

    private void placeRows() {
        double pitch = pitch();
        double y = rowsTop();
        for (int i = first; i < first + shown; i++) {
            GridLine line = lines.get(i);
            if (i == first || !line.isOfSameTopic(lines.get(i - 1))) {
                y += i == first ? 0 : before(topics.size());
                topics.add(new TopicPlace(line.topic(), y - FOOT / 2, new ArrayList<>()));
            }
            GridRow row = new GridRow(line.partitions(), y, pitch, isTall(), scene.joinsBrokers());
            topics.getLast().rows.add(row);
            line.partitions().forEach(partition -> rows.put(partition.id(), row));
            y += pitch;
        }
    }

    private void placeGroup(GroupSpans.Span span) {
        boolean isLast = span.last() >= scene.topics().size() - 1;
        List<GridRow> own =
                topics.subList(span.first(), isLast ? topics.size() : span.last() + 1).stream()
                        .flatMap(topic -> topic.rows.stream())
                        .toList();
        double top = span.first() == 0 ? top() : own.getFirst().top() - BETWEEN_TOPICS + GAP / 2;
        double bottom = isLast ? area.bottom() : own.getLast().bottom() + foot();
        double x = readers().x() + span.column() * (groupWidth() + GAP);
        groups.add(
                new GroupPlace(
                        span.readers(),
                        new Box(x, top, groupWidth(), bottom - top),
                        (span.first() == 0 ? rowsTop() : own.getFirst().top()) - top,
                        own,
                        new Box(x, bottom - foot(), groupWidth(), foot())));
    }

    Box area() {
        return area;
    }

    public ZoomLevel level() {
        return level;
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

    /// From left to right.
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

    /// The columns of all groups.
    public Box readers() {
        double width = Math.max(0, groupsWidth() - GROUP_GAP);
        return new Box(area.right() - width, top(), width, area.bottom() - top());
    }

    /// The place of a replica's cells.
    public Box cells(GridRow row, int broker) {
        return row.cells(inner(column(broker)));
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

    /// Those in view, from top to bottom.
    public List<GridRow> rows() {
        return topics.stream().flatMap(topic -> topic.rows.stream()).toList();
    }

    /// Null if it is not in view.
    @Nullable GridRow row(TopicPartition id) {
        return rows.get(id);
    }

    /// The groups that have no room.
    public List<Readers> hidden() {
        return spans.hidden();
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
}
