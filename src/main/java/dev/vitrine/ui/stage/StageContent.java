package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.ui.stage.RecordFlow.Way;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// The nodes, partitions, clients and groups on the stage, in their order.
final class StageContent {
    private static final int HUES_PER_TOPIC = 3;

    /// In a lesson no partition has the colour of the first group.
    private static final List<Integer> LESSON_HUES = List.of(0, 1, 2, 4, 5, 2, 1, 0, 4);

    /// With more partitions in the grid, each topic has one colour.
    private static final int COLOURED_PARTITIONS_MAX = 6;

    private final Snapshot snapshot;
    private final long nowMs;
    private final StageOptions options;
    private final List<Way> ways;
    private final List<NodeView> brokers;
    private final List<NodeView> controllers;
    private final Map<Integer, List<PartitionView>> rows = new LinkedHashMap<>();
    private final Map<Integer, List<PartitionView>> internal = new LinkedHashMap<>();
    private final Map<String, Integer> ordinals = new LinkedHashMap<>();
    private final List<TopicView> topics = new ArrayList<>();
    private final Set<Integer> up = new TreeSet<>();
    private final Set<Integer> lagging = new TreeSet<>();
    private final List<ClientView> left = new ArrayList<>();
    private final List<ClientView> right = new ArrayList<>();
    private final ReadingGroups readingGroups;
    private final boolean hasNeeds;
    private final LeftOut leftOut;
    private final @Nullable TopicPartition opened;
    private final List<Pipeline> pipelines;
    private ReaderRoom readerRoom = ReaderRoom.TIGHT;
    private boolean isStill = true;
    private long pulsingEndMs = Long.MAX_VALUE;
    private boolean isExplored;
    private boolean hasRoomForSigns;
    private boolean isGrid;
    private boolean coloursTopics;

    /// With everything that the snapshot has.
    StageContent(Snapshot snapshot, long nowMs, StageOptions options, List<Way> ways) {
        this(snapshot, nowMs, options, null, null, ways);
    }

    /// @param needs of the step of a lesson; null to show everything
    /// @param opened the only partition to show; null for all
    /// @param ways the records that are on their way in a lesson
    StageContent(
            Snapshot snapshot,
            long nowMs,
            StageOptions options,
            @Nullable StepNeeds needs,
            @Nullable TopicPartition opened,
            List<Way> ways) {
        this.opened = opened;
        this.hasNeeds = needs != null;
        if (opened != null) {
            this.leftOut = LeftOut.besides(opened.topic(), snapshot);
        } else {
            this.leftOut = needs == null ? LeftOut.NOTHING : LeftOut.of(needs, options, snapshot);
        }
        this.ways = ways;
        this.snapshot = snapshot;
        this.nowMs = nowMs;
        this.options = options;
        this.readingGroups = new ReadingGroups(snapshot, options.references());
        this.brokers = snapshot.nodes().stream().filter(NodeView::broker).toList();
        this.controllers = MajorityFrame.controllers(snapshot, options);
        for (NodeView node : brokers) {
            rows.put(node.id(), new ArrayList<>());
            internal.put(node.id(), new ArrayList<>());
            if (node.isUp()) {
                up.add(node.id());
            }
        }
        List<TopicView> ordered = new ArrayList<>(snapshot.topics());
        ordered.replaceAll(this::withShownPartitions);
        ordered.sort(Comparator.comparingInt(TopicView::ordinal));
        for (TopicView topic : ordered) {
            ordinals.put(topic.name(), topic.ordinal());
            if (leftOut.topics().contains(topic.name())) {
                continue;
            }
            if (!topic.internal()) {
                topics.add(topic);
            }
            if (topic.internal() && !options.explains(Term.INTERNAL_TOPIC)) {
                continue;
            }
            Map<Integer, List<PartitionView>> kind = topic.internal() ? internal : rows;
            for (PartitionView partition : topic.partitions()) {
                for (int node : homesOf(partition)) {
                    List<PartitionView> here = kind.get(node);
                    if (here != null) {
                        here.add(partition);
                    }
                }
            }
        }
        this.pipelines = Pipeline.of(snapshot, options);
        for (ClientView client : clients()) {
            if (pipelines.stream().anyMatch(each -> each.writer().name().equals(client.name()))) {
                continue;
            }
            if (!client.consumes() || client.produces()) {
                left.add(client);
            } else if (!isMember(client)) {
                right.add(client);
            }
        }
        findLagging();
    }

    private TopicView withShownPartitions(TopicView topic) {
        return opened == null || topic.internal()
                ? topic
                : topic.withPartitions(
                        topic.partitions().stream()
                                .filter(each -> each.id().equals(opened))
                                .toList());
    }

    /// The nodes that are assigned a replica or still have its log.
    private static Set<Integer> homesOf(PartitionView partition) {
        TreeSet<Integer> nodes = new TreeSet<>(partition.replicas());
        partition.logs().forEach(log -> nodes.add(log.node()));
        return nodes;
    }

    private boolean isMember(ClientView client) {
        return snapshot.groups().stream()
                .flatMap(group -> group.members().stream())
                .anyMatch(member -> member.clientId().equals(client.name()));
    }

    Snapshot snapshot() {
        return snapshot;
    }

    /// Whether it is a step of a lesson that has references.
    boolean hasNeeds() {
        return hasNeeds;
    }

    /// The only partition that is shown; null for all.
    @Nullable TopicPartition opened() {
        return opened;
    }

    boolean isGrid() {
        return isGrid;
    }

    /// Only for [StageLayout], before it draws. The producers get the order of their topics, so
    /// that their wires do not cross.
    void arrangeAsGrid() {
        isGrid = true;
        coloursTopics = partitions().size() > COLOURED_PARTITIONS_MAX;
        left.sort(
                Comparator.comparingInt(client ->
                        client.writes().stream()
                                .mapToInt(topic -> ordinals.getOrDefault(topic, Integer.MAX_VALUE))
                                .min()
                                .orElse(Integer.MAX_VALUE)));
    }

    /// Whether the step starts a producer.
    boolean startsProducer() {
        return !ClientOutline.of(this, List.of(), true).isEmpty();
    }

    LeftOut leftOut() {
        return leftOut;
    }

    /// Those that have not left the stage.
    List<ClientView> clients() {
        return snapshot.clients().stream()
                .filter(client -> !leftOut.clients().contains(client.name()))
                .toList();
    }

    /// The first record that is on its way to a consumer; otherwise `next`.
    long firstOnTheWay(TopicPartition id, String consumer, long next) {
        return ways.stream()
                .filter(way -> isRead(way, id) && way.client().equals(consumer))
                .mapToLong(Way::from)
                .reduce(next, Math::min);
    }

    private static boolean isRead(Way way, TopicPartition id) {
        return way.kind() == RecordFlow.Kind.READ && way.id().equals(id);
    }

    ReadingGroups readingGroups() {
        return readingGroups;
    }

    ReaderRoom readerRoom() {
        return readerRoom;
    }

    /// Only for [StageLayout], before it draws.
    void setReaderRoom(ReaderRoom readerRoom) {
        this.readerRoom = readerRoom;
    }

    /// Whether the picture must not depend on its time.
    boolean isStill() {
        return isStill;
    }

    /// Only for [StageLayout], before it draws.
    void setStill(boolean isStill) {
        this.isStill = isStill;
    }

    /// When the controls of the student's turn stop pulsing, in the pulse's time.
    long pulsingEndMs() {
        return pulsingEndMs;
    }

    /// Only for [StageLayout], before it draws.
    void setPulsingEndMs(long frameMs) {
        pulsingEndMs = frameMs;
    }

    /// Whether a user explores this stage in the window. A film and a lesson are not explored.
    boolean isExplored() {
        return isExplored;
    }

    /// Only for [StageLayout], before it draws.
    void setExplored(boolean isExplored) {
        this.isExplored = isExplored;
    }

    /// Whether the signs of replication are drawn: in lessons, and otherwise where they have room.
    boolean showsSigns() {
        return options.isLesson() || hasRoomForSigns;
    }

    /// Only for [StageLayout], before it draws.
    void setRoomForSigns(boolean hasRoomForSigns) {
        this.hasRoomForSigns = hasRoomForSigns;
    }

    StageOptions options() {
        return options;
    }

    long nowMs() {
        return nowMs;
    }

    List<NodeView> brokers() {
        return brokers;
    }

    /// Those that are on the stage, and are no brokers.
    List<NodeView> controllers() {
        return controllers;
    }

    /// The brokers, and then the controllers.
    List<NodeView> nodes() {
        return Stream.concat(brokers.stream(), controllers.stream()).toList();
    }

    /// All partitions that have rows.
    List<PartitionView> partitions() {
        return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    /// Whether the headers of the cards have the role of the only partition. In lessons only.
    boolean isNamedInHeader() {
        return options.isLesson() && brokers.size() > 1 && partitions().size() == 1;
    }

    /// The partitions on a broker in the order of its rows.
    List<PartitionView> rowsOn(int node) {
        return rows.getOrDefault(node, List.of());
    }

    List<PartitionView> internalOn(int node) {
        return internal.getOrDefault(node, List.of());
    }

    boolean hasInternal() {
        return internal.values().stream().anyMatch(here -> !here.isEmpty());
    }

    /// Producers, admin clients and clients that have sent no such request yet.
    List<ClientView> left() {
        return left;
    }

    List<Pipeline> pipelines() {
        return pipelines;
    }

    List<GroupView> groups() {
        return snapshot.groups();
    }

    /// Consumers without a group.
    List<ClientView> right() {
        return right;
    }

    int hue(TopicPartition id) {
        int topic = ordinals.getOrDefault(id.topic(), 0);
        int n = coloursTopics ? topic : topic * HUES_PER_TOPIC + id.partition();
        return options.isLesson() ? LESSON_HUES.get(Math.floorMod(n, LESSON_HUES.size())) : n;
    }

    List<TopicView> topics() {
        return topics;
    }

    boolean isUp(int node) {
        return up.contains(node);
    }

    /// Whether a running, unfenced node has a replica that is out of sync.
    boolean isLagging(NodeView node) {
        return lagging.contains(node.id());
    }

    private void findLagging() {
        for (NodeView node : brokers) {
            boolean takesPart = node.state() == NodeState.RUNNING && !node.fenced();
            boolean lags =
                    takesPart
                            && (isBehind(node.id(), rowsOn(node.id()))
                                    || isBehind(node.id(), internalOn(node.id())));
            if (lags) {
                lagging.add(node.id());
            }
        }
    }

    private boolean isBehind(int node, List<PartitionView> partitions) {
        return partitions.stream()
                .anyMatch(each ->
                        isUp(each.leader())
                                && each.replicas().contains(node)
                                && !each.isr().contains(node));
    }
}
