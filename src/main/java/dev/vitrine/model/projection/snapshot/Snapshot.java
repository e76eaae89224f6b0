package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.LogTransaction;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.NodeFaults;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The cluster at one moment, computed from its events. Immutable; unchanged parts are shared with
/// the previous snapshot.
///
/// @param atMs the engine time of the newest event in the snapshot
/// @param nodes by id
/// @param topics by name, internal topics included
/// @param missingTopics why an internal topic cannot be created, by the topic's name
/// @param clients in the order of their arrival
/// @param clientMetadata the cached metadata of the app's clients, by client
/// @param topicUses which client writes and reads which topics, in the order of the clients'
///   arrival
/// @param groups by name
/// @param transactions by transactional id, at most [SnapshotLimits#TRANSACTIONAL_IDS_MAX]
/// @param messages requests of clients, newest last, at most [SnapshotLimits#MESSAGES_MAX]
/// @param nodeMessages requests between nodes, newest last, with the same limit
/// @param activity the lines of the activity list, newest last, at most
///   [SnapshotLimits#ACTIVITY_MAX]
/// @param sampled whether requests of the last second are missing from `messages`
/// @param timeline further data for the space-time timeline
/// @param traffic the speed of the cluster's time, and the waiting frames
/// @param diagnostics the quorum, causes, checks and metrics
public record Snapshot(
        long atMs,
        Controller controller,
        List<NodeView> nodes,
        List<TopicView> topics,
        Map<String, String> missingTopics,
        List<ClientView> clients,
        List<ClientMetadata> clientMetadata,
        List<TopicUse> topicUses,
        List<GroupView> groups,
        List<TransactionView> transactions,
        List<Message> messages,
        List<Message> nodeMessages,
        List<ActivityLine> activity,
        Counters counters,
        boolean sampled,
        Timeline timeline,
        FrameTraffic traffic,
        Diagnostics diagnostics) {

    /// Before the first event.
    public static final Snapshot EMPTY =
            new Snapshot(
                    0,
                    new Controller(Controller.NOBODY, 0),
                    List.of(),
                    List.of(),
                    Map.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    new Counters(0, 0, 0, 0, 0, 0, 0),
                    false,
                    Timeline.EMPTY,
                    FrameTraffic.CLEAR,
                    Diagnostics.EMPTY);

    /// The active controller.
    ///
    /// @param node [#NOBODY] while the quorum elects a controller
    /// @param epoch the epoch of the last known controller
    public record Controller(int node, int epoch) {
        public static final int NOBODY = -1;

        public boolean isKnown() {
            return node != NOBODY;
        }
    }

    /// A node, whether or not its process runs.
    ///
    /// @param sinceMs when it entered this state
    /// @param advertisedPort the port that clients get; usually `brokerPort`
    /// @param fenced whether the controller keeps it from leading
    /// @param epoch the epoch of its quorum role
    /// @param detail why it ended, empty otherwise
    /// @param faults the faults of its disk and clock
    public record NodeView(
            int id,
            NodeState state,
            long sinceMs,
            boolean broker,
            boolean controller,
            int brokerPort,
            int advertisedPort,
            int controllerPort,
            String rack,
            boolean fenced,
            Event.QuorumRole quorumRole,
            int epoch,
            String detail,
            NodeFaults faults) {
        /// Whether its process runs, paused and stopping included.
        public boolean isUp() {
            return state.isUp();
        }

        /// A copy for a broker that has just registered: it is fenced, and advertises the given
        /// port.
        public NodeView registered(int port) {
            return new NodeView(
                    id,
                    state,
                    sinceMs,
                    broker,
                    controller,
                    brokerPort,
                    port,
                    controllerPort,
                    rack,
                    true,
                    quorumRole,
                    epoch,
                    detail,
                    faults);
        }

        /// Whether the node advertises the port that it listens on.
        public boolean isAdvertised() {
            return advertisedPort == brokerPort;
        }

        public NodeView withFenced(boolean now) {
            return new NodeView(
                    id,
                    state,
                    sinceMs,
                    broker,
                    controller,
                    brokerPort,
                    advertisedPort,
                    controllerPort,
                    rack,
                    now,
                    quorumRole,
                    epoch,
                    detail,
                    faults);
        }

        public NodeView withRole(Event.QuorumRole role, int itsTerm) {
            return new NodeView(
                    id,
                    state,
                    sinceMs,
                    broker,
                    controller,
                    brokerPort,
                    advertisedPort,
                    controllerPort,
                    rack,
                    fenced,
                    role,
                    itsTerm,
                    detail,
                    faults);
        }

        public NodeView withState(NodeState now, long atMs, String why) {
            return new NodeView(
                    id,
                    now,
                    atMs,
                    broker,
                    controller,
                    brokerPort,
                    advertisedPort,
                    controllerPort,
                    rack,
                    fenced,
                    quorumRole,
                    epoch,
                    why,
                    faults);
        }

        public NodeView withFaults(NodeFaults now) {
            return new NodeView(
                    id,
                    state,
                    sinceMs,
                    broker,
                    controller,
                    brokerPort,
                    advertisedPort,
                    controllerPort,
                    rack,
                    fenced,
                    quorumRole,
                    epoch,
                    detail,
                    now);
        }
    }

    public enum NodeState {
        RUNNING,
        /// The process exists, but is suspended.
        PAUSED,
        STOPPING,
        STOPPED,
        KILLED,
        POWER_LOST,
        DISK_FAILED,
        FAILED,
        /// A watched broker does not answer. It may still run.
        UNREACHABLE;

        /// Whether the process exists: it is running, paused or stopping.
        public boolean isUp() {
            return this == RUNNING || this == PAUSED || this == STOPPING;
        }
    }

    /// @param ordinal the creation order, from 0. It keeps the topic's position and colour stable
    ///   when other topics are created or deleted. -1 for internal topics
    /// @param internal whether it is one of Kafka's own topics, such as `__consumer_offsets`
    /// @param isFedFromOutside whether an outside client ever produced to it
    /// @param partitions by number
    public record TopicView(
            String name,
            String topicId,
            int ordinal,
            boolean internal,
            boolean isFedFromOutside,
            Map<String, String> configs,
            List<PartitionView> partitions) {
        private static final Pattern OF_PROGRAM =
                Pattern.compile(
                        ".*-(changelog|repartition)|_schemas|_confluent.*|(.*[-_.])?connect([-_.].*)?[-_.](offsets?|configs?|status(es)?)");

        /// Sorts the user's topics first, oldest first, and then the state topics of programs.
        public static final Comparator<TopicView> USERS_FIRST =
                Comparator.comparing(TopicView::isOfProgram).thenComparingInt(TopicView::ordinal);

        /// Whether Kafka Connect, Kafka Streams or a schema registry keeps its own state in this
        /// topic. This is guessed from the topic's name.
        public boolean isOfProgram() {
            return OF_PROGRAM.matcher(name).matches();
        }

        /// The value of a numeric setting such as `retention.ms`; 0 if the topic does not set it,
        /// or sets no limit.
        public long limit(String setting) {
            String text = configs.getOrDefault(setting, "").strip();
            return !text.isEmpty() && text.matches("\\d{1,18}") ? Long.parseLong(text) : 0;
        }

        public TopicView withPartitions(List<PartitionView> others) {
            return new TopicView(
                    name, topicId, ordinal, internal, isFedFromOutside, configs, others);
        }
    }

    /// @param replicas broker ids, the preferred leader first
    /// @param adding the replicas that a reassignment adds (KIP-455)
    /// @param removing the replicas that the reassignment removes when the others are in sync
    /// @param proposedIsr the ISR that the leader has proposed and the controller has not decided
    ///   on; empty if there is no proposal
    /// @param elr the eligible leader replicas. They are not in sync but have all committed
    ///   records, so they may lead when no replica is in sync (KIP-966)
    /// @param leader -1 when it has none
    /// @param logs one for each replica that was ever reported, by node
    /// @param lost offsets of records that were acknowledged and are gone
    /// @param recordsPerSecond appended by leaders, in the second before the last append
    /// @param batches appended by leaders since the first event
    /// @param suppressedBatches duplicate batches since the first event, which were not stored
    ///   twice
    /// @param appendedRecords in the appended batches, including transaction markers
    /// @param appendedBytes of the appended batches, as they are stored
    public record PartitionView(
            TopicPartition id,
            List<Integer> replicas,
            List<Integer> adding,
            List<Integer> removing,
            List<Integer> isr,
            List<Integer> proposedIsr,
            List<Integer> elr,
            int leader,
            int leaderEpoch,
            List<ReplicaView> logs,
            List<Range> lost,
            int recordsPerSecond,
            long batches,
            long suppressedBatches,
            long appendedRecords,
            long appendedBytes,
            PartitionPast past,
            PartitionAge age) {
        /// The first of the replicas, which usually leads; -1 when there are none.
        public int preferredLeader() {
            return replicas.isEmpty() ? -1 : replicas.getFirst();
        }

        /// Whether the ISR lacks a replica. Replicas that a reassignment is adding do not count as
        /// missing (KIP-352).
        public boolean isUnderReplicated() {
            return isr.size() < replicas.size() - adding.size();
        }

        /// Whether the offset is below the high watermark, and only transaction markers lie from
        /// there up to the high watermark.
        public boolean hasOnlyMarkersFrom(long offset) {
            ReplicaView log = log(leader);
            return log != null
                    && offset < log.highWatermark()
                    && log.afterMarkers(offset) >= log.highWatermark();
        }

        public boolean isOffline() {
            return leader < 0;
        }

        public @Nullable ReplicaView log(int node) {
            return first(logs, log -> log.node() == node);
        }

        public PartitionView withLogs(List<ReplicaView> others) {
            return new PartitionView(
                    id,
                    replicas,
                    adding,
                    removing,
                    isr,
                    proposedIsr,
                    elr,
                    leader,
                    leaderEpoch,
                    others,
                    lost,
                    recordsPerSecond,
                    batches,
                    suppressedBatches,
                    appendedRecords,
                    appendedBytes,
                    past,
                    age);
        }

        /// The leader's high watermark; the highest known while nobody leads.
        public long highWatermark() {
            ReplicaView ofLeader = log(leader);
            if (ofLeader != null) {
                return ofLeader.highWatermark();
            }
            return logs.stream().mapToLong(ReplicaView::highWatermark).max().orElse(0);
        }

        /// The end of the leader's log; of the longest log while nobody leads.
        public long logEnd() {
            ReplicaView ofLeader = log(leader);
            return ofLeader != null
                    ? ofLeader.logEndOffset()
                    : logs.stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0);
        }
    }

    /// One replica of a partition, as its node reported it. It does not change after the node has
    /// ended.
    ///
    /// @param logEndOffset one past the last record
    /// @param epochs where each leader epoch starts, oldest first
    /// @param ghosts truncated records, oldest first, at most [SnapshotLimits#GHOSTS_MAX]
    /// @param lost the part of this log that was acknowledged and that the leader does not hold
    /// @param compactedTo below this offset only the last record of each key is left; 0 if nothing
    ///   was compacted since the first event
    /// @param transactions the open transactions and the newest
    ///   [SnapshotLimits#LOG_TRANSACTIONS_MAX] ended transactions, sorted by first offset
    /// @param segments the base offsets of the newest segments, the active segment last; empty if
    ///   the log does not report them
    public record ReplicaView(
            TopicPartition id,
            int node,
            long logStartOffset,
            long highWatermark,
            long logEndOffset,
            List<Event.EpochStart> epochs,
            List<Ghost> ghosts,
            List<Range> lost,
            long compactedTo,
            List<LogTransaction> transactions,
            List<Long> segments) {
        /// Below this offset everything is committed, and belongs to no transaction or to one that
        /// has ended. A consumer with `read_committed` reads up to there.
        public long lastStableOffset() {
            long stable = highWatermark;
            for (LogTransaction each : transactions) {
                if (each.isOpen() || each.markerOffset() >= highWatermark) {
                    stable = Math.min(stable, each.firstOffset());
                }
            }
            return Math.max(logStartOffset, stable);
        }

        /// How many markers there are from an offset on. A marker has an offset, but is no record.
        public long markersFrom(long offset) {
            return transactions.stream().filter(each -> each.markerOffset() >= offset).count();
        }

        /// The first offset at or after `offset` that is not a transaction marker.
        public long afterMarkers(long offset) {
            long next = offset;
            while (isMarker(next)) {
                next++;
            }
            return next;
        }

        private boolean isMarker(long offset) {
            return transactions.stream()
                    .anyMatch(each -> !each.isOpen() && each.markerOffset() == offset);
        }

        /// The transaction that a record of a producer belongs to; null when it is in none, or in
        /// one that ended long ago.
        public @Nullable LogTransaction transactionOf(long producerId, long offset) {
            return first(
                    transactions, each -> each.producerId() == producerId && each.contains(offset));
        }

        /// The leader epoch of the record at an offset; -1 when this log never reported it.
        public int epochAt(long offset) {
            return epochOf(epochs, offset);
        }

        /// This log at an earlier moment, when its log end offset was `end` and its high watermark
        /// was `high`.
        public ReplicaView upTo(long end, long high) {
            return end >= logEndOffset && high >= highWatermark
                    ? this
                    : new ReplicaView(
                            id,
                            node,
                            logStartOffset,
                            Math.min(high, highWatermark),
                            Math.min(end, logEndOffset),
                            epochs,
                            ghosts,
                            lost,
                            compactedTo,
                            before(transactions, end),
                            segmentsUpTo(end));
        }

        /// The segments that existed when the log ended at `end`. A segment appears with its first
        /// record, unless it is the only segment.
        private List<Long> segmentsUpTo(long end) {
            return segments.stream()
                    .filter(base -> end >= logEndOffset || base < end || base <= logStartOffset)
                    .toList();
        }
    }

    /// The transactions of a log at an earlier moment, when the log ended at `end`.
    private static List<LogTransaction> before(List<LogTransaction> transactions, long end) {
        return transactions.stream()
                .filter(each -> each.firstOffset() < end)
                .map(each -> each.markerOffset() < end ? each : each.reopened())
                .toList();
    }

    private static int epochOf(List<Event.EpochStart> epochs, long offset) {
        int epoch = -1;
        for (Event.EpochStart start : epochs) {
            if (start.startOffset() <= offset) {
                epoch = start.leaderEpoch();
            }
        }
        return epoch;
    }

    /// Offsets from `from`, inclusive, to `to`, exclusive.
    public record Range(long from, long to) {
        public long size() {
            return to - from;
        }

        public boolean contains(long offset) {
            return from <= offset && offset < to;
        }

        /// Whether one of the ranges contains an offset.
        public static boolean contains(List<Range> ranges, long offset) {
            for (Range range : ranges) {
                if (range.contains(offset)) {
                    return true;
                }
            }
            return false;
        }

        /// The number of offsets that are in both ranges.
        public long shared(Range other) {
            return Math.max(0, Math.min(to, other.to) - Math.max(from, other.from));
        }

        public boolean overlaps(Range other) {
            return Math.max(from, other.from) < Math.min(to, other.to);
        }
    }

    /// Records that a follower truncated.
    ///
    /// @param lost the truncated records that had been acknowledged
    /// @param epochs where each of their leader epochs started, oldest first
    public record Ghost(Range range, long atMs, List<Range> lost, List<Event.EpochStart> epochs) {
        /// The leader epoch that the record at an offset had; -1 when the log never reported it.
        public int epochAt(long offset) {
            return epochOf(epochs, offset);
        }
    }

    /// A client, as the brokers report it and, in the app, as it reports itself. Nodes are not
    /// clients.
    ///
    /// @param name its client id; with a number, as in `rdkafka #2`, if another client has that id.
    ///   Members, requests and causes in a snapshot have this name too
    /// @param inApp whether the lesson started it; other clients come from outside
    /// @param produces whether it sent a producer's request, or was started as a producer
    /// @param consumes whether it sent a consumer's request, or was started as a consumer
    /// @param administers whether it sent an administrator's request
    /// @param topics the topics that an in-app client was started with, empty for others; see
    ///   [#writes] and [#reads]
    /// @param group its group, empty when it has none
    /// @param settings the settings that its card shows, in order
    /// @param goneAtMs when it stopped or closed its last connection; [#HERE] while it is present
    /// @param gone why it stopped, empty while it is present
    /// @param exception the class of the exception that ended an in-app client, empty for none
    /// @param links one for each node it has talked to, by node
    /// @param readReplicas its preferred read replicas, for partitions that it does not read from
    ///   the leader
    /// @param requests the number of its requests that the brokers received, by Kafka's API name
    /// @param requestBytes the size of these requests
    /// @param responseBytes the size of their responses
    /// @param errors how many responses had an error, by Kafka's name of the first error in each
    /// @param delivery the progress and result of a producer's newest send
    /// @param outside null for a client of the app
    public record ClientView(
            String name,
            boolean inApp,
            boolean produces,
            boolean consumes,
            boolean administers,
            List<String> topics,
            String group,
            Map<String, String> settings,
            String software,
            long goneAtMs,
            dev.vitrine.support.text.Message gone,
            String exception,
            List<Link> links,
            @Nullable Produced produced,
            @Nullable Consumed consumed,
            Map<TopicPartition, Integer> readReplicas,
            Map<String, Long> requests,
            Map<String, Long> requestBytes,
            Map<String, Long> responseBytes,
            Map<String, Long> errors,
            Delivery delivery,
            ClientRun run,
            @Nullable OutsideClient outside) {
        public static final long HERE = -1;

        /// The client id in its requests, without a distinguishing number. Faults select a client
        /// by this id.
        public String clientId() {
            return outside == null ? name : outside.clientId();
        }

        /// The topics that it writes to, whether it runs in the app or outside.
        public List<String> writes() {
            if (outside != null) {
                return outside.writes();
            }
            return produces ? topics : List.of();
        }

        /// The topics that it reads, whether it runs in the app or outside.
        public List<String> reads() {
            if (outside != null) {
                return outside.reads();
            }
            return consumes ? topics : List.of();
        }

        /// A producer's first topic, or a consumer's topics joined by commas.
        public String topic() {
            return consumes || topics.isEmpty() ? String.join(", ", topics) : topics.getFirst();
        }

        public boolean isHere() {
            return goneAtMs == HERE;
        }

        public ClientView withTotals(@Nullable Produced sent, @Nullable Consumed read) {
            return withTotals(sent, read, delivery);
        }

        public ClientView withTotals(
                @Nullable Produced sent, @Nullable Consumed read, Delivery other) {
            return new ClientView(
                    name,
                    inApp,
                    produces,
                    consumes,
                    administers,
                    topics,
                    group,
                    settings,
                    software,
                    goneAtMs,
                    gone,
                    exception,
                    links,
                    sent,
                    read,
                    readReplicas,
                    requests,
                    requestBytes,
                    responseBytes,
                    errors,
                    other,
                    run,
                    outside);
        }

        /// Whether it is a producer with `acks=0`, which gets no acknowledgements.
        public boolean asksForNoAnswer() {
            return acks().equals("0");
        }

        /// `0`, `1` or `all`; empty for a client that does not produce.
        public String acks() {
            return outside == null ? settings.getOrDefault("acks", "") : outside.acks();
        }

        /// Whether a leader answers it only when the followers have its records.
        public boolean waitsForReplicas() {
            return !asksForNoAnswer() && !acks().equals("1");
        }

        /// The configured send rate of a producer of the app; 0 for clients without a rate.
        public double recordsPerSecond() {
            String number = settings.getOrDefault("rate", "").split(" ", -1)[0];
            return number.matches("\\d+(\\.\\d+)?") ? Double.parseDouble(number) : 0;
        }
    }

    /// A producer's own totals: sent = acknowledged + failed + pending.
    ///
    /// @param lost the acknowledged records that an audit did not find; the producer does not know
    public record Produced(long sent, long acknowledged, long failed, long pending, long lost) {
        public static final Produced NOTHING = new Produced(0, 0, 0, 0, 0);
    }

    /// A consumer's own totals.
    public record Consumed(long consumed, long duplicates) {}

    /// The traffic between a client and a node.
    ///
    /// @param connections the number of open connections
    /// @param produced the partitions in its recent Produce requests, at most
    ///   [SnapshotLimits#LINK_PARTITIONS_MAX]
    /// @param fetched the partitions in its recent Fetch requests, with the same limit
    /// @param requestsPerSecond received in the last second
    /// @param lastApi empty before the first request
    public record Link(
            int node,
            int connections,
            List<TopicPartition> produced,
            List<TopicPartition> fetched,
            int requestsPerSecond,
            String lastApi,
            long lastAtMs) {}

    /// A group, as its coordinator last reported it.
    ///
    /// @param generation its generation, or group epoch
    /// @param lags sorted by partition: all that are assigned or committed
    /// @param lagHistory total lag, oldest first, one each [SnapshotLimits#LAG_SAMPLE_MS];
    ///   [Lag#UNKNOWN] while it was not known
    /// @param past its recent history; [GroupHistory#NONE] when that is not kept
    /// @param ordinal see [ClientRun#ordinal]
    public record GroupView(
            String name,
            int ordinal,
            int coordinator,
            GroupProtocol protocol,
            GroupState state,
            int generation,
            String assignor,
            String leader,
            List<MemberView> members,
            List<Lag> lags,
            List<Long> lagHistory,
            GroupHistory past,
            Shares shares) {
        /// Whether it is a share group.
        public boolean isShared() {
            return protocol == GroupProtocol.SHARE;
        }

        /// Whether the members are consumers, as guessed from the assignor's name. Kafka Connect
        /// workers use a group to share tasks instead of partitions, and schema registries use a
        /// group to choose a leader.
        public boolean hasConsumers() {
            return !Set.of("sessioned", "compatible", "default", "v0").contains(assignor);
        }

        /// Sorts the groups with members before the empty groups, and otherwise keeps their order.
        public static List<GroupView> runningFirst(List<GroupView> groups) {
            return groups.stream()
                    .sorted(Comparator.comparing(each -> each.members.isEmpty()))
                    .toList();
        }

        /// False before its first commit.
        public boolean isLagKnown() {
            return totalLag() != Lag.UNKNOWN;
        }

        /// [Lag#total] of its partitions.
        public long totalLag() {
            return Lag.total(lags);
        }

        /// The lag in a partition; null if that is neither assigned nor committed.
        public @Nullable Lag lag(TopicPartition id) {
            int at =
                    Collections.binarySearch(
                            lags, new Lag(id, 0, 0, 0, ""), Comparator.comparing(Lag::id));
            return at < 0 ? null : lags.get(at);
        }

        public GroupView withLags(List<Lag> others) {
            return new GroupView(
                    name,
                    ordinal,
                    coordinator,
                    protocol,
                    state,
                    generation,
                    assignor,
                    leader,
                    members,
                    others,
                    lagHistory,
                    past,
                    shares);
        }
    }

    /// @param clientId the [ClientView#name] of its client
    public record MemberView(String memberId, String clientId, List<TopicPartition> assignment) {}

    /// A group's lag in one partition. In a share group, `committed` is the start offset, the lag
    /// is [SharedPartition#lag], and no member owns a partition.
    ///
    /// @param committed the next offset the group will read, [#UNKNOWN] before its first commit
    /// @param lag high watermark minus committed offset, never below zero; [#UNKNOWN] without a
    ///   commit
    /// @param memberId the partition's owner; empty if it has none
    /// @param isBeyondEnd whether the commit is after the end of the log
    public record Lag(
            TopicPartition id,
            long committed,
            long highWatermark,
            long lag,
            String memberId,
            boolean isBeyondEnd) {
        public static final long UNKNOWN = -1;

        /// A lag whose commit lies within the log.
        public Lag(
                TopicPartition id, long committed, long highWatermark, long lag, String memberId) {
            this(id, committed, highWatermark, lag, memberId, false);
        }

        /// This lag at an earlier moment, when the group had committed less or the log was shorter.
        ///
        /// @param offset the committed offset of that moment
        /// @param end the high watermark of that moment
        public Lag at(long offset, long end) {
            return offset == committed && end == highWatermark
                    ? this
                    : new Lag(
                            id,
                            offset,
                            end,
                            offset == UNKNOWN ? UNKNOWN : Math.max(0, end - offset),
                            memberId);
        }

        /// The sum over the partitions whose lag is known; [#UNKNOWN] when none is.
        public static long total(List<Lag> lags) {
            long total = UNKNOWN;
            for (Lag each : lags) {
                if (each.lag != UNKNOWN) {
                    total = Math.max(0, total) + each.lag;
                }
            }
            return total;
        }
    }

    /// A request that a node received, and its outcome.
    ///
    /// @param seq the request's sequence number in the whole run
    /// @param from the client's id, or `broker 2`
    /// @param fromNode [Event#OUTSIDE] for a client
    /// @param version the API version
    /// @param connection the connection's number at the receiving node
    /// @param subject the node's description of the request; may be empty
    /// @param about the existing partitions that the request names
    /// @param recordBytes the size of the records in the response
    /// @param endedAtMs when it was answered or its connection closed; -1 while it waits
    /// @param error Kafka's name of the first error in the response, `NONE`, or empty without a
    ///   response
    /// @param injected whether a fault injected the error
    public record Message(
            long seq,
            String from,
            int fromNode,
            int to,
            String api,
            int version,
            long connection,
            int correlationId,
            String subject,
            List<TopicPartition> about,
            int requestBytes,
            int responseBytes,
            int recordBytes,
            long atMs,
            RequestOutcome outcome,
            long endedAtMs,
            String error,
            boolean injected) {
        /// The error's name for display.
        public dev.vitrine.support.text.Message errorName() {
            return InjectedErrors.name(error, injected);
        }

        public boolean isError() {
            return outcome == RequestOutcome.CUT
                    || (outcome == RequestOutcome.ANSWERED
                            && !error.equals(Event.ResponseSent.NO_ERROR));
        }

        /// Whether it is a heartbeat or an empty fetch that got its usual answer.
        public boolean isBeat() {
            return outcome == RequestOutcome.ANSWERED
                    && !isError()
                    && switch (RequestApi.of(api)) {
                        case HEARTBEAT,
                                CONSUMER_GROUP_HEARTBEAT,
                                SHARE_GROUP_HEARTBEAT,
                                STREAMS_GROUP_HEARTBEAT,
                                BROKER_HEARTBEAT ->
                                true;
                        case FETCH -> recordBytes == 0;
                        default -> false;
                    };
        }

        /// Whether a broker has answered a Produce request with an error. `CONCURRENT_TRANSACTIONS`
        /// counts only if it was injected, because it just means that the previous transaction is
        /// still ending.
        public boolean failsRecords() {
            return outcome == RequestOutcome.ANSWERED
                    && isError()
                    && RequestApi.of(api) == RequestApi.PRODUCE
                    && (injected || !error.equals("CONCURRENT_TRANSACTIONS"));
        }
    }

    public enum RequestOutcome {
        WAITING,
        ANSWERED,
        /// Done, and no answer was due: Produce with acks=0.
        UNANSWERED,
        /// The connection closed, or the node ended, before the response.
        CUT
    }

    /// One line of the activity list.
    ///
    /// @param seq the line's sequence number in the whole run, which identifies it across snapshots
    public record ActivityLine(
            long seq,
            long atMs,
            Severity severity,
            dev.vitrine.support.text.Message message,
            Subject about) {
        /// The line in English.
        public String text() {
            return message.toString();
        }
    }

    public enum Severity {
        /// Neither good nor bad.
        PLAIN,
        GOOD,
        WARNING,
        BAD
    }

    /// Totals since the first event, without internal topics.
    ///
    /// @param recordsAppended on leaders
    /// @param recordsPerSecond appended on leaders in the last second
    /// @param recordsSent by the app's producers, including stopped producers
    /// @param recordsRead by the app's consumers, including stopped consumers
    public record Counters(
            long events,
            long recordsAppended,
            int recordsPerSecond,
            long recordsLost,
            long leaderChanges,
            long recordsSent,
            long recordsRead) {
        public Counters withRecordsRead(long records) {
            return new Counters(
                    events,
                    recordsAppended,
                    recordsPerSecond,
                    recordsLost,
                    leaderChanges,
                    recordsSent,
                    records);
        }
    }

    /// This snapshot with other topics, clients and groups.
    public Snapshot with(
            List<TopicView> otherTopics,
            List<ClientView> otherClients,
            List<GroupView> otherGroups) {
        return with(nodes, otherTopics, otherClients, otherGroups, counters, diagnostics);
    }

    public Snapshot with(
            List<NodeView> otherNodes,
            List<TopicView> otherTopics,
            List<ClientView> otherClients,
            List<GroupView> otherGroups,
            Counters otherCounters,
            Diagnostics otherDiagnostics) {
        return new Snapshot(
                atMs,
                controller,
                otherNodes,
                otherTopics,
                missingTopics,
                otherClients,
                clientMetadata,
                topicUses,
                otherGroups,
                transactions,
                messages,
                nodeMessages,
                activity,
                otherCounters,
                sampled,
                timeline,
                traffic,
                otherDiagnostics);
    }

    public Throttling throttling() {
        return diagnostics.obstacles().throttling();
    }

    /// The request with this sequence number; null if the snapshot no longer keeps it.
    public @Nullable Message message(long seq) {
        for (List<Message> kept : List.of(messages, nodeMessages)) {
            for (int i = kept.size() - 1; i >= 0; i--) {
                if (kept.get(i).seq() == seq) {
                    return kept.get(i);
                }
            }
        }
        return null;
    }

    /// The partition that a request is about, the first of several.
    public @Nullable PartitionView partitionOf(Subject.OfMessage request) {
        Message message = message(request.seq());
        if (message == null || message.about().isEmpty()) {
            return null;
        }
        TopicPartition id = message.about().getFirst();
        return partition(id.topic(), id.partition());
    }

    /// Whether faults cut a node off from all other nodes.
    public boolean isCutOff(int node) {
        Obstacles obstacles = diagnostics.obstacles();
        return nodes.size() > 1
                && !obstacles.linkFaults().isEmpty()
                && nodes.stream()
                        .allMatch(other ->
                                other.id() == node
                                        || obstacles.isCut(
                                                LinkEnd.of(node), LinkEnd.of(other.id())));
    }

    /// The nodes whose link to this node is cut, excluding nodes that are cut off from all others.
    public List<Integer> cutPairsOf(int node) {
        return nodes.stream()
                .map(NodeView::id)
                .filter(other ->
                        other != node
                                && diagnostics
                                        .obstacles()
                                        .isCut(LinkEnd.of(node), LinkEnd.of(other))
                                && !isCutOff(other))
                .toList();
    }

    /// Whether a node is cut off from all others, or has a cut link to a node that is not.
    public boolean hasOwnCut(int node) {
        return node(node) != null && (isCutOff(node) || !cutPairsOf(node).isEmpty());
    }

    /// The partitions that a running client fetches without being a member of a group.
    public List<TopicPartition> manuallyAssignedPartitions(String client) {
        ClientActivity its = usage().clients().get(client);
        return its == null || !its.choosesPartitions()
                ? List.of()
                : its.current(atMs).stream().map(FetchPosition::id).toList();
    }

    /// The former leader that still receives a client's records for the partition, because it does
    /// not know that it was replaced; -1 for none.
    public int formerLeaderFor(ClientView client, PartitionView partition) {
        for (Link link : client.links()) {
            if (link.node() != partition.leader()
                    && link.connections() > 0
                    && atMs - link.lastAtMs() < SnapshotLimits.WRITING_MS
                    && RequestApi.of(link.lastApi()) == RequestApi.PRODUCE
                    && link.produced().contains(partition.id())
                    && isFormerLeader(link.node(), partition)) {
                return link.node();
            }
        }
        return -1;
    }

    /// Whether a running broker still considers itself the leader, although the controller has
    /// fenced it or elected another leader some time ago.
    public boolean isFormerLeader(int id, PartitionView partition) {
        NodeView node = node(id);
        PartitionPast.Election election = partition.past().election();
        return node != null
                && node.state() == NodeState.RUNNING
                && id != partition.leader()
                && partition.past().selfLeaders().contains(id)
                && (node.fenced()
                        || (election != null
                                && atMs - election.atMs() >= SnapshotLimits.WRITING_MS));
    }

    /// Whether a node exists, and its process runs.
    public boolean isUp(int id) {
        NodeView node = node(id);
        return node != null && node.isUp();
    }

    public boolean hasMembers(String name) {
        GroupView group = group(name);
        return group != null && !group.members().isEmpty();
    }

    /// Whether the cluster is only watched from outside. Then the snapshot has no clients, requests
    /// or causes.
    public boolean isWatched() {
        return diagnostics.observation() != null;
    }

    /// See [Observation#isInDoubt].
    public boolean isInDoubt() {
        Observation seen = diagnostics.observation();
        return seen != null && seen.isInDoubt();
    }

    /// The `host:port` at which clients reach a broker.
    public String addressOf(NodeView node) {
        return Stream.ofNullable(diagnostics.observation())
                        .flatMap(each -> each.poll().brokers().stream())
                        .filter(each -> each.id() == node.id())
                        .map(Event.SeenBroker::host)
                        .findFirst()
                        .orElse("127.0.0.1")
                + ":"
                + node.brokerPort();
    }

    public Usage usage() {
        return diagnostics.usage();
    }

    public Rights rights() {
        return diagnostics.rights();
    }

    public @Nullable NodeView node(int id) {
        return first(nodes, node -> node.id() == id);
    }

    public @Nullable TopicView topic(String name) {
        return first(topics, topic -> topic.name().equals(name));
    }

    public @Nullable PartitionView partition(TopicPartition id) {
        return partition(id.topic(), id.partition());
    }

    public @Nullable PartitionView partition(String topic, int partition) {
        TopicView found = topic(topic);
        if (found == null) {
            return null;
        }
        List<PartitionView> all = found.partitions();
        // A partition's number is its list index, unless earlier partitions are missing.
        if (partition >= 0
                && partition < all.size()
                && all.get(partition).id().partition() == partition) {
            return all.get(partition);
        }
        return first(all, view -> view.id().partition() == partition);
    }

    /// The log of a partition's leader; null if there is none.
    public @Nullable ReplicaView leaderLog(TopicPartition id) {
        PartitionView partition = partition(id);
        return partition == null ? null : partition.log(partition.leader());
    }

    public @Nullable ClientView client(String name) {
        return first(clients, client -> client.name().equals(name));
    }

    /// A client's cached metadata; null when it reported none.
    public @Nullable ClientMetadata metadataOf(String client) {
        return first(clientMetadata, metadata -> metadata.client().equals(client));
    }

    /// Whether a client of the app has paused its partitions in its group.
    public boolean isPaused(ClientView client) {
        GroupView group = group(client.group());
        if (group == null) {
            return false;
        }
        if (group.shares().paused().contains(client.name())) {
            return true;
        }
        for (GroupHistory.Hold hold : group.past().open()) {
            if (hold.ownership() == GroupHistory.Ownership.PAUSED
                    && group.members().stream()
                            .anyMatch(member ->
                                    member.clientId().equals(client.name())
                                            && member.memberId().equals(hold.memberId()))) {
                return true;
            }
        }
        return false;
    }

    public @Nullable GroupView group(String name) {
        return first(groups, group -> group.name().equals(name));
    }

    private static <T> @Nullable T first(List<T> among, Predicate<T> condition) {
        for (T each : among) {
            if (condition.test(each)) {
                return each;
            }
        }
        return null;
    }

    /// All partitions, by topic and number.
    public List<PartitionView> partitions() {
        List<PartitionView> all = new ArrayList<>();
        for (TopicView topic : topics) {
            all.addAll(topic.partitions());
        }
        return all;
    }

    /// The partitions of all topics that are not internal.
    public List<PartitionView> partitionsOfUsers() {
        return topics.stream()
                .filter(topic -> !topic.internal())
                .flatMap(topic -> topic.partitions().stream())
                .toList();
    }

    /// Broker nodes whose process does not run.
    public long brokersDown() {
        return nodes.stream().filter(node -> node.broker() && !node.isUp()).count();
    }

    /// Partitions whose in-sync set misses a replica, internal ones included, as Kafka's own metric
    /// UnderReplicatedPartitions counts them.
    public long underReplicated() {
        return partitions().stream().filter(PartitionView::isUnderReplicated).count();
    }

    /// Partitions that nobody leads.
    public long offline() {
        return partitions().stream().filter(PartitionView::isOffline).count();
    }
}
