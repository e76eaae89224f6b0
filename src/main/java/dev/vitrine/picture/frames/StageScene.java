package dev.vitrine.picture.frames;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.frames.cards.BrokerCards;
import dev.vitrine.picture.frames.cards.CardRows;
import dev.vitrine.picture.frames.clients.ReplicaList;
import dev.vitrine.picture.frames.geometry.LogScroll;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.frames.grid.GridScene;
import dev.vitrine.picture.frames.grid.Readers;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.Detail;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogMark;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.Signs;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Anchor;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.marks.OffsetPlaces;
import dev.vitrine.picture.signs.marks.StageLogs;
import dev.vitrine.picture.signs.rules.SignRules;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.workload.ConsumerPlan;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// What the grid shows of the stage's content.
public final class StageScene implements GridScene {

    /// How far back a row scrolls to a sign.
    static final int SEARCHED_RECORDS_MAX = 40;

    private final Map<TopicPartition, Optional<Range>> newestSigns = new HashMap<>();
    private final StageContent content;
    private final RecordContents contents;
    private final Highlight highlight;
    private final RecordHighlight wanted;
    private final SignRules rules;
    private final TextMeasure measure;
    private final List<Readers> readers;

    public StageScene(
            StageContent content,
            RecordContents contents,
            Highlight highlight,
            RecordHighlight wanted,
            TextMeasure measure) {
        this.measure = measure;
        this.content = content;
        this.contents = contents;
        this.highlight = highlight;
        this.wanted = wanted;
        this.rules = new SignRules(content, contents);
        this.readers = new GridReaders(content, contents, highlight, rules, measure).all();
    }

    public StageContent content() {
        return content;
    }

    RecordContents contents() {
        return contents;
    }

    Highlight highlight() {
        return highlight;
    }

    SignRules rules() {
        return rules;
    }

    @Override
    public List<NodeView> brokers() {
        return content.brokers();
    }

    @Override
    public boolean joinsBrokers() {
        return content.joinsBrokers();
    }

    @Override
    public List<TopicView> topics() {
        return content.topics().stream().filter(topic -> !topic.partitions().isEmpty()).toList();
    }

    @Override
    public List<Readers> readers() {
        return readers;
    }

    @Override
    public int rowsAhead() {
        return content.rowsAhead();
    }

    @Override
    public int topicsAhead() {
        long coming =
                content.outlook().logs().partitions().entrySet().stream()
                        .filter(each ->
                                each.getValue() > 0
                                        && content.snapshot().topic(each.getKey()) == null)
                        .count();
        return (int) Math.min(coming, content.rowsAhead());
    }

    @Override
    public int readersAhead() {
        int least = content.options().showsInternals() ? 1 : 0;
        for (TopicView topic : content.topics()) {
            least =
                    Math.max(
                            least,
                            (int)
                                    content.outlook().consumers().stream()
                                            .filter(plan ->
                                                    plan.topics().contains(topic.name())
                                                            && willBeShown(plan))
                                            .map(ConsumerPlan::group)
                                            .distinct()
                                            .count());
        }
        // A group that comes to share a column would move the rows.
        long groups =
                content.outlook().consumers().stream()
                        .filter(plan ->
                                plan.topics().stream().anyMatch(content::isShown)
                                        && willBeShown(plan))
                        .map(ConsumerPlan::group)
                        .distinct()
                        .count();
        return groups == 2 ? 2 : least;
    }

    /// Whether the chapter names a consumer, acts on it, or compares its group with another.
    private boolean willBeShown(ConsumerPlan plan) {
        StepNeeds needs = content.needs();
        return content.outlook().names(plan)
                || (needs != null && needs.ofChapter().contains(new Subject.OfClient(plan.name())))
                || content.outlook().comparesGroups();
    }

    @Override
    public List<String> keys(String topic) {
        return List.copyOf(content.outlook().logs().keys().getOrDefault(topic, Set.of()));
    }

    @Override
    public double valueWidth() {
        return content.outlook().logs().values().entrySet().stream()
                .filter(each -> content.isShown(each.getKey()))
                .flatMap(each -> each.getValue().stream())
                .mapToDouble(value -> measure.width(value, TextStyle.BODY))
                .max()
                .orElse(0);
    }

    @Override
    public double keyWidth() {
        return RecordMeasures.keysWidth(measure, content);
    }

    @Override
    public long expectedRecords() {
        return content.topics().stream()
                .mapToLong(
                        topic -> content.outlook().logs().records().getOrDefault(topic.name(), 0L))
                .max()
                .orElse(0);
    }

    @Override
    public void offerAnswers(LogDrawing log, TakenPlaces taken) {
        OffsetPlaces.draw(content.options().answers(), log, taken);
    }

    @Override
    public boolean isExplored() {
        return content.isExplored();
    }

    @Override
    public boolean isUp(int node) {
        return content.isUp(node);
    }

    @Override
    public int hue(TopicPartition id) {
        return content.hue(id);
    }

    @Override
    public boolean showsDeleted() {
        return content.chapterNames(Sign.DELETED, Sign.MISSED);
    }

    @Override
    public boolean explains(Term term) {
        return content.options().explains(term);
    }

    @Override
    public boolean isNamed(SignMeaning meaning) {
        return content.options().refersTo(meaning);
    }

    @Override
    public @Nullable Range namedOffsets(TopicPartition id) {
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        Stream<Range> answers =
                content.options().answers().in(id).stream()
                        .map(spot -> new Range(spot.offset(), spot.offset() + 1));
        Stream<Range> named =
                content.options().references().stream()
                        .filter(each -> each.subjects().contains(partition))
                        .flatMap(each -> Stream.ofNullable(each.offsets()));
        return Stream.concat(answers, named)
                .reduce((one, other) ->
                        new Range(
                                Math.min(one.from(), other.from()), Math.max(one.to(), other.to())))
                .or(() -> newestSigns.computeIfAbsent(id, this::newestSign))
                .orElse(null);
    }

    /// The newest record that has a sign to which a text refers.
    private Optional<Range> newestSign(TopicPartition id) {
        PartitionView partition = content.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        NodeView leader = log == null ? null : content.snapshot().node(log.node());
        if (partition == null
                || log == null
                || leader == null
                || content.options().references().isEmpty()) {
            return Optional.empty();
        }
        long from =
                Math.max(
                        showsDeleted() ? 0 : log.logStartOffset(),
                        log.logEndOffset() - SEARCHED_RECORDS_MAX);
        OffsetWindow window = new OffsetWindow(0, 1, from, SEARCHED_RECORDS_MAX);
        LogRow row = row(leader, partition, log, window);
        return rules.ofReplica(partition, leader.id(), row, row.cells(window)).stream()
                .filter(Note::isNamed)
                .flatMap(note ->
                        note.at() instanceof Anchor.Cells cells
                                ? Stream.of(cells.offsets().to())
                                : Stream.empty())
                .max(Long::compare)
                .map(to -> new Range(to - 1, to));
    }

    /// In a lesson the selection is no news.
    @Override
    public boolean isSelected(Subject thing) {
        return !content.options().isLesson()
                && (thing instanceof Subject.OfReplica replica
                        ? highlight.hasPart(replica)
                        : highlight.has(thing));
    }

    @Override
    public RecordHighlight wantedRecords() {
        return wanted;
    }

    @Override
    public long reach(PartitionView partition, int truncatedMax) {
        long reach =
                Math.max(LogScroll.end(partition), content.options().answers().end(partition.id()));
        for (ReplicaView log : partition.logs()) {
            for (Truncation cut : truncations(partition, log)) {
                reach =
                        Math.max(
                                reach,
                                cut.place() + Math.min(truncatedMax, cut.ghost().range().size()));
            }
        }
        return reach;
    }

    private List<Truncation> truncations(PartitionView partition, ReplicaView log) {
        return Stream.ofNullable(Truncation.newest(partition, log, content.nowMs())).toList();
    }

    @Override
    public LogRow row(
            NodeView node, PartitionView partition, ReplicaView log, OffsetWindow window) {
        // Only a record says to which transaction it belongs.
        boolean needsRecords =
                window.detail() == Detail.NAMED
                        || !log.transactions().isEmpty()
                        || content.options().isLesson();
        if (needsRecords) {
            contents.want(partition, log, node.isUp(), window.from(), window.to());
        }
        ReplicaRole role = ReplicaRole.of(node, partition);
        boolean hasMark =
                role == ReplicaRole.LEADER
                        && (!content.options().isLesson()
                                || content.chapterNames(Sign.HIGH_WATERMARK));
        return new LogRow(
                log,
                role,
                // A follower learns the high watermark a moment later, which is no news here.
                role == ReplicaRole.IN_SYNC && explains(Term.REPLICA)
                        ? partition.highWatermark()
                        : StageLogs.committedTo(content, node, partition, log, window),
                LogRow.NEVER,
                hue(partition.id()),
                truncations(partition, log),
                hasMark ? List.of(LogMark.HIGH_WATERMARK) : List.of(),
                needsRecords ? contents : null,
                content.options().isLesson() && StageLogs.isCompacted(content, partition));
    }

    @Override
    public List<Note> notes(
            NodeView node, PartitionView partition, @Nullable LogRow row, List<Cell> cells) {
        List<Note> all =
                new ArrayList<>(
                        new GridRoles(new Replication(content, partition)).of(node, row != null));
        all.addAll(rules.ofReplica(partition, node.id(), row, cells));
        // A loss matters more than a role.
        all.sort(Comparator.comparing(note -> note.meaning().sign() != Sign.LOST));
        return all;
    }

    @Override
    public List<Note> notes(PartitionView partition) {
        List<Note> all =
                new ArrayList<>(new GridRoles(new Replication(content, partition)).ofPartition());
        Stream.of(ReplicaList.note(new DrawingBuilder(measure), content, partition))
                .filter(Note::isNamed)
                .forEach(all::add);
        return all;
    }

    @Override
    public DrawnElement element(NodeView node, Box column) {
        return BrokerCards.element(content, node, column);
    }

    @Override
    public DrawnElement element(NodeView node, PartitionView partition, Signs signs, Box box) {
        return CardRows.element(node, partition, signs, box);
    }

    @Override
    public IntStream formerLeaders(PartitionView partition) {
        Snapshot now = content.snapshot();
        return now.clients().stream()
                .mapToInt(each -> now.formerLeaderFor(each, partition))
                .filter(each -> each >= 0);
    }
}
