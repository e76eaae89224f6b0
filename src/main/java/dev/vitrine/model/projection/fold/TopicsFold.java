package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/// Tracks the topics, their partitions and their logs.
///
/// Every node reports each metadata change when it applies the change. The topic id and the
/// partition epoch show which report is the newest. Older reports are ignored.
public final class TopicsFold implements Copyable {
    public static final String TRANSACTIONS_TOPIC = "__transaction_state";

    /// Listed by name, because a user's topic may begin with two underscores too.
    private static final Set<String> INTERNAL =
            Set.of(OffsetsTopic.NAME, TRANSACTIONS_TOPIC, "__share_group_state");

    /// The maximum number of ids of deleted topics that are kept. They prevent a node's late report
    /// from restoring a topic.
    private static final int DELETED_MAX = 1_000;

    private final ActivityLog activity;

    private final NodesFold nodes;
    private final Map<String, Topic> topics = new TreeMap<>();
    private final Deque<String> deletedIds = new ArrayDeque<>();

    /// Why a topic cannot be created, by its name.
    private final Map<String, String> rejected = new TreeMap<>();

    private final Rate appendRate = new Rate();
    private long recordsAppended;
    private long recordsLost;
    private long leaderChanges;
    private int nextOrdinal;
    private final Map<String, Integer> restoredOrdinals = new TreeMap<>();
    private List<TopicView> view = List.of();
    private boolean changed;

    public TopicsFold(ActivityLog activity, NodesFold nodes) {
        this.activity = activity;
        this.nodes = nodes;
    }

    public void topicCreated(Event.TopicCreated event) {
        // A watched topic comes back when its user gets the right to see it again.
        if (deletedIds.contains(event.topicId()) && !nodes.isWatched()) {
            return;
        }
        Topic topic = topics.get(event.topic());
        if (topic == null || !topic.topicId.equals(event.topicId())) {
            topic =
                    new Topic(
                            event.topic(),
                            event.topicId(),
                            ordinal(event.topic(), event.topicId()));
            topic.configs.putAll(event.configs());
            topics.put(event.topic(), topic);
            rejected.remove(event.topic());
            if (!topic.isInternal()) {
                activity.emit(
                        event.atMs(),
                        Severity.GOOD,
                        new Subject.OfTopic(event.topic()),
                        Message.of("topic %s is created", event.topic()));
            }
        }
        topic.idAtNode.put(event.node(), event.topicId());
        touch(topic);
    }

    private int ordinal(String topic, String topicId) {
        if (isInternal(topic)) {
            return -1;
        }
        Integer restored = restoredOrdinals.get(topicId);
        return restored == null ? nextOrdinal++ : restored;
    }

    /// Restores the topics' ordinals, given by topic id. All other topics get ordinals after these,
    /// even topics that a node has already reported.
    public void restoreOrdinals(Map<String, Integer> byId) {
        restoredOrdinals.putAll(byId);
        nextOrdinal = byId.values().stream().reduce(-1, Math::max) + 1;
        for (Topic topic : topics.values()) {
            topic.ordinal = ordinal(topic.name, topic.topicId);
            touch(topic);
        }
    }

    /// Whether a topic is one of Kafka's internal topics.
    public static boolean isInternal(String topic) {
        return INTERNAL.contains(topic);
    }

    public void creationFailed(Event.TopicCreationFailed event) {
        boolean isNews =
                !topics.containsKey(event.topic())
                        && !ReasonText.of(event.why()).equals(rejected.get(event.topic()));
        if (isNews && rejected.size() < SnapshotLimits.MISSING_TOPICS_MAX) {
            rejected.put(event.topic(), ReasonText.of(event.why()));
            activity.emit(
                    event.atMs(),
                    Severity.BAD,
                    new Subject.OfTopic(event.topic()),
                    event.message());
        }
    }

    /// The internal topics that could not be created, each with the reason.
    public Map<String, String> missing() {
        Map<String, String> missing = new TreeMap<>(rejected);
        missing.keySet().removeIf(topic -> !isInternal(topic));
        return Collections.unmodifiableMap(missing);
    }

    public void topicDeleted(Event.TopicDeleted event) {
        Topic topic = topics.get(event.topic());
        if (topic == null || !topic.topicId.equals(event.topicId())) {
            return;
        }
        topics.remove(event.topic());
        deletedIds.addLast(event.topicId());
        if (deletedIds.size() > DELETED_MAX) {
            deletedIds.removeFirst();
        }
        changed = true;
        activity.emit(
                event.atMs(),
                Severity.WARNING,
                new Subject.OfTopic(event.topic()),
                Message.of("topic %s is deleted", event.topic()));
    }

    public void configChanged(Event.ConfigChanged event) {
        if (!nodes.isUpToDate(event.node())) {
            return;
        }
        Topic topic =
                ConfigResource.of(event) instanceof ConfigResource.OfTopic(String name)
                        ? topics.get(name)
                        : null;
        if (topic == null) {
            return;
        }
        String value = event.value();
        @Nullable String before =
                value == null
                        ? topic.configs.remove(event.key())
                        : topic.configs.put(event.key(), value);
        if (value == null ? before == null : value.equals(before)) {
            return;
        }
        touch(topic);
        activity.emit(
                event.atMs(),
                Severity.PLAIN,
                new Subject.OfTopic(topic.name),
                value == null
                        ? Message.of("%s: %s is back to its default", topic.name, event.key())
                        : Message.of("%s: %s = %s", topic.name, event.key(), value));
    }

    public void partitionChanged(Event.PartitionChanged event) {
        Topic topic = topics.get(event.topic());
        if (topic == null) {
            return;
        }
        String idThere = topic.idAtNode.get(event.node());
        if (idThere != null && !idThere.equals(topic.topicId)) {
            return;
        }
        PartitionFold partition = topic.partition(event.partition());
        if (!partition.isNews(event)) {
            return;
        }
        if (partition.isLedByAnother(event) && !topic.isInternal()) {
            leaderChanges++;
        }
        partition.changed(event, nodes.node(partition.leader()), activity);
        if (nodes.isWatched()) {
            partition.forgetPast();
        }
        touch(topic, partition);
    }

    /// A former leader that does not know the new one may still send proposals. They are ignored.
    public void isrProposed(Event.IsrProposed event) {
        Topic topic = topics.get(event.topic());
        if (topic != null && leads(event.node(), event.topic(), event.partition())) {
            PartitionFold partition = topic.partition(event.partition());
            partition.isrProposed(event);
            touch(topic, partition);
        }
    }

    public void replicaOpened(Event.ReplicaOpened event) {
        change(event.topic(), event.partition(), event.node(), replica -> replica.opened(event));
    }

    /// @param writer the client that produced the records of a leader's append; empty if there is
    ///   none
    public void appended(Event.RecordsAppended event, String writer) {
        Topic topic = topics.get(event.topic());
        boolean isOfLeader = topic != null && topic.partition(event.partition()).isOfLeader(event);
        change(event.topic(), event.partition(), event.node(), replica -> replica.appended(event));
        if (topic != null && isOfLeader) {
            PartitionFold partition = topic.partition(event.partition());
            int count =
                    (int) Math.min(Integer.MAX_VALUE, event.lastOffset() - event.baseOffset() + 1);
            if (!topic.isInternal()) {
                recordsAppended += count;
                appendRate.add(event.atMs(), count);
                if (partition.leader() == event.node()) {
                    partition.written(writer, event);
                }
            }
            partition.appended(event.atMs(), count, event.batches(), event.bytes());
        } else if (topic != null) {
            topic.partition(event.partition()).copied(event);
        }
    }

    public void duplicateReceived(Event.DuplicateBatchReceived event) {
        Topic topic = topics.get(event.topic());
        if (topic == null) {
            return;
        }
        PartitionFold partition = topic.partition(event.partition());
        partition.duplicateReceived();
        touch(topic, partition);
        emitOfReplica(
                event.topic(),
                event.partition(),
                event.node(),
                event.atMs(),
                (broker, id) ->
                        Message.of(
                                "%s ignores a duplicate batch in %s: offsets %s to %s are already"
                                        + " stored",
                                broker, id, event.baseOffset(), event.lastOffset()));
    }

    public void highWatermarkMoved(Event.HighWatermarkMoved event) {
        change(
                event.topic(),
                event.partition(),
                event.node(),
                replica -> replica.highWatermarkMoved(event.highWatermark()));
    }

    public void transactionChanged(Event.LogTransactionChanged event) {
        change(
                event.topic(),
                event.partition(),
                event.node(),
                replica -> replica.transactionChanged(event.transaction()));
    }

    public void logStartMoved(Event.LogStartMoved event) {
        change(
                event.topic(),
                event.partition(),
                event.node(),
                replica -> replica.logStartMoved(event.logStartOffset()));
    }

    public void truncated(Event.LogTruncated event) {
        Topic topic = topics.get(event.topic());
        if (topic == null) {
            return;
        }
        PartitionFold partition = topic.partition(event.partition());
        partition.truncated(event);
        touch(topic, partition);
        long count = event.oldEndOffset() - event.toOffset();
        if (count > 0 && !topic.isInternal()) {
            activity.emit(
                    event.atMs(),
                    Severity.WARNING,
                    new Subject.OfReplica(event.topic(), event.partition(), event.node()),
                    Message.of(
                            "%s truncates %s to %s: %s gone",
                            nodes.text(event.node()),
                            partition.id(),
                            event.toOffset(),
                            count(count)));
        }
    }

    public void segmentsChanged(Event.SegmentsChanged event) {
        change(
                event.topic(),
                event.partition(),
                event.node(),
                replica -> replica.segmentsChanged(event.baseOffsets()));
    }

    public void segmentDeleted(Event.SegmentDeleted event) {
        emitOfReplica(
                event.topic(),
                event.partition(),
                event.node(),
                event.atMs(),
                (broker, id) ->
                        Message.of(
                                "%s deletes offsets %s to %s of %s: %s",
                                broker,
                                event.baseOffset(),
                                event.lastOffset(),
                                id,
                                ReasonText.message(event.why())));
    }

    public void compacted(Event.LogCompacted event) {
        change(
                event.topic(),
                event.partition(),
                event.node(),
                replica -> replica.compacted(event.toOffset()));
        emitOfReplica(
                event.topic(),
                event.partition(),
                event.node(),
                event.atMs(),
                (broker, id) ->
                        Message.of(
                                "%s compacts %s up to offset %s: from %s to %s bytes",
                                broker,
                                id,
                                event.toOffset(),
                                event.bytesBefore(),
                                event.bytesAfter()));
    }

    private void emitOfReplica(
            String name,
            int index,
            int node,
            long atMs,
            BiFunction<Message, TopicPartition, Message> text) {
        Topic topic = topics.get(name);
        if (topic != null && !topic.isInternal()) {
            activity.emit(
                    atMs,
                    Severity.PLAIN,
                    new Subject.OfReplica(name, index, node),
                    text.apply(nodes.text(node), topic.partition(index).id()));
        }
    }

    public void replicaDeleted(Event.ReplicaDeleted event) {
        Topic topic = topics.get(event.topic());
        if (topic == null) {
            return;
        }
        PartitionFold partition = topic.partition(event.partition());
        partition.replicaDeleted(event.node());
        touch(topic, partition);
    }

    /// All logs of a node were deleted.
    public void diskWiped(int node) {
        for (Topic topic : topics.values()) {
            for (PartitionFold partition : topic.partitions.values()) {
                partition.diskWiped(node);
                touch(topic, partition);
            }
        }
    }

    public void roleTaken(Event.ReplicaRoleTaken event) {
        Topic topic = topics.get(event.topic());
        PartitionFold partition = topic == null ? null : topic.partitions.get(event.partition());
        if (topic != null && partition != null) {
            partition.roleTaken(event.node(), event.role() == Event.ReplicaRole.LEADER);
            touch(topic, partition);
        }
    }

    public void nodeStarted(int node) {
        for (Topic topic : topics.values()) {
            for (PartitionFold partition : topic.partitions.values()) {
                partition.nodeStarted(node);
                touch(topic, partition);
            }
        }
    }

    /// Ends the node's replica roles in all partitions.
    public void nodeEnded(int node) {
        for (Topic topic : topics.values()) {
            for (PartitionFold partition : topic.partitions.values()) {
                partition.roleTaken(node, false);
                touch(topic, partition);
            }
        }
    }

    public void recordsLost(Event.RecordsLost event) {
        Topic topic = topics.get(event.topic());
        if (topic == null) {
            return;
        }
        PartitionFold partition = topic.partition(event.partition());
        Range range = new Range(event.baseOffset(), event.lastOffset() + 1);
        partition.recordsLost(range);
        recordsLost += range.size();
        touch(topic, partition);
        activity.emit(
                event.atMs(),
                Severity.BAD,
                new Subject.OfPartition(event.topic(), event.partition()),
                Message.of(
                        "%s: %s of %s acknowledged and LOST, from %s",
                        partition.id(), count(range.size()), event.client(), event.baseOffset()));
    }

    public void recordsRestored(Event.RecordsRestored event) {
        Topic topic = topics.get(event.topic());
        if (topic != null) {
            PartitionFold partition = topic.partition(event.partition());
            partition.recordsRestored(new Range(event.baseOffset(), event.lastOffset() + 1));
            recordsLost = Math.max(0, recordsLost - event.count());
            touch(topic, partition);
        }
    }

    private static Message count(long records) {
        return Message.of("%s {record|records}", records);
    }

    private void change(String topicName, int number, int node, Consumer<ReplicaFold> change) {
        Topic topic = topics.get(topicName);
        if (topic == null) {
            return;
        }
        PartitionFold partition = topic.partition(number);
        change.accept(partition.replica(node));
        touch(topic, partition);
    }

    public boolean leads(int node, String name, int number) {
        return node >= 0 && leader(name, number) == node;
    }

    /// The leader of a partition; -1 if the partition has none or does not exist.
    int leader(String name, int number) {
        Topic topic = topics.get(name);
        PartitionFold partition = topic == null ? null : topic.partitions.get(number);
        return partition == null ? -1 : partition.leader();
    }

    /// The number of partitions of a topic; 0 if it does not exist.
    public int partitions(String name) {
        Topic topic = topics.get(name);
        return topic == null ? 0 : topic.partitions.size();
    }

    /// The leader epoch of a record in the log of a node; -1 if it is not known.
    int epochAt(TopicPartition id, int node, long offset) {
        Topic topic = topics.get(id.topic());
        PartitionFold partition = topic == null ? null : topic.partitions.get(id.partition());
        return partition == null ? -1 : partition.epochAt(node, offset);
    }

    /// Identifies the topic that has this name now. A topic that was deleted and created again is
    /// another topic.
    public String identity(String name) {
        Topic topic = topics.get(name);
        return topic == null ? name : identity(name, topic.topicId);
    }

    public static String identity(String name, String topicId) {
        return name + "#" + topicId;
    }

    public boolean knows(TopicPartition id) {
        Topic topic = topics.get(id.topic());
        return topic != null && topic.partitions.containsKey(id.partition());
    }

    /// Marks the topics of these partitions as written by a client that is not part of a lesson.
    public void fedFromOutside(List<TopicPartition> partitions) {
        for (TopicPartition id : partitions) {
            Topic topic = topics.get(id.topic());
            if (topic != null && !topic.isFedFromOutside) {
                topic.isFedFromOutside = true;
                touch(topic);
            }
        }
    }

    public @Nullable PartitionView partition(TopicPartition id) {
        Topic topic = topics.get(id.topic());
        PartitionFold partition = topic == null ? null : topic.partitions.get(id.partition());
        return partition == null ? null : partition.view();
    }

    /// The leader of a partition, below zero for none; null if the partition does not exist.
    @Nullable Integer leader(TopicPartition id) {
        Topic topic = topics.get(id.topic());
        PartitionFold partition = topic == null ? null : topic.partitions.get(id.partition());
        return partition == null ? null : partition.leader();
    }

    public long recordsAppended() {
        return recordsAppended;
    }

    public int recordsPerSecond(long nowMs) {
        return appendRate.perSecond(nowMs);
    }

    public long recordsLost() {
        return recordsLost;
    }

    public long leaderChanges() {
        return leaderChanges;
    }

    public List<TopicView> view() {
        if (changed) {
            view = topics.values().stream().map(Topic::view).toList();
            changed = false;
        }
        return view;
    }

    private void touch(Topic topic) {
        topic.view = null;
        changed = true;
    }

    private void touch(Topic topic, PartitionFold partition) {
        partition.touch();
        touch(topic);
    }

    private static final class Topic implements Copyable {
        final String name;
        final String topicId;
        int ordinal;
        final Map<String, String> configs = new TreeMap<>();

        /// By node, the topic id that the node has applied for this topic name.
        final Map<Integer, String> idAtNode = new TreeMap<>();

        final Map<Integer, PartitionFold> partitions = new TreeMap<>();
        boolean isFedFromOutside;
        @Nullable TopicView view;

        Topic(String name, String topicId, int ordinal) {
            this.name = name;
            this.topicId = topicId;
            this.ordinal = ordinal;
        }

        boolean isInternal() {
            return TopicsFold.isInternal(name);
        }

        PartitionFold partition(int number) {
            return partitions.computeIfAbsent(
                    number, absent -> new PartitionFold(new TopicPartition(name, absent)));
        }

        TopicView view() {
            TopicView made = view;
            if (made == null) {
                made =
                        new TopicView(
                                name,
                                topicId,
                                ordinal,
                                isInternal(),
                                isFedFromOutside,
                                Collections.unmodifiableMap(new TreeMap<>(configs)),
                                partitions.values().stream().map(PartitionFold::view).toList());
                view = made;
            }
            return made;
        }
    }
}
