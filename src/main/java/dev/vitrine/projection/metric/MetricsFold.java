package dev.vitrine.projection.metric;

import dev.vitrine.event.Event;
import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.cause.CausesFold;
import dev.vitrine.projection.cause.ChangeKey;
import dev.vitrine.projection.cause.ChangeKey.Newest;
import dev.vitrine.projection.snapshot.ClientsFold;
import dev.vitrine.projection.snapshot.ClusterChange;
import dev.vitrine.projection.snapshot.Copyable;
import dev.vitrine.projection.snapshot.GroupsFold;
import dev.vitrine.projection.snapshot.Metrics;
import dev.vitrine.projection.snapshot.Metrics.Metric;
import dev.vitrine.projection.snapshot.Metrics.Second;
import dev.vitrine.projection.snapshot.OpenRequests;
import dev.vitrine.projection.snapshot.SettingsFold;
import dev.vitrine.projection.snapshot.Snapshot.Controller;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.Lag;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Severity;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.SnapshotLimits;
import dev.vitrine.projection.snapshot.TopicsFold;
import dev.vitrine.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Kafka's metrics, computed from the events.
///
/// Partitions are counted again after the metadata changed. Frequent events are counted when they
/// arrive.
public final class MetricsFold implements Copyable {
    private static final String REPLICA = "kafka.server:type=ReplicaManager,name=%s";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=%s";
    private static final String STATS = "kafka.controller:type=ControllerStats,name=%s";
    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=%s";
    private static final String NETWORK = "kafka.network:type=RequestMetrics,name=%s";
    private static final Message LAST_SECOND = Message.of("in the last whole second");
    private static final Message LAST_MINUTE = Message.of("per second, over the last minute");

    /// Kafka's metrics of partitions count these, too.

    private static final long MINUTE_MS = 60_000;

    /// How many changes of a kind are counted in a minute, at most.
    private static final int CHANGES_MAX = 10_000;

    private final TopicsFold topics;
    private final CausesFold causes;
    private final SettingsFold settings;
    private final GroupsFold groups;
    private final PerSecondMetricsFold seconds = new PerSecondMetricsFold();
    private final OpenRequests open = new OpenRequests();

    /// By the identity of the topic: one that was deleted and created again is another topic.
    private final Map<TopicPartition, Event.PartitionChanged> partitions = new HashMap<>();

    private final Deque<Long> shrinks = new ArrayDeque<>();
    private final Deque<Long> expands = new ArrayDeque<>();
    private final Deque<Long> elections = new ArrayDeque<>();
    private final Deque<Long> unclean = new ArrayDeque<>();
    private final Map<String, Double> before = new HashMap<>();
    private final Map<String, Long> changedBy = new HashMap<>();
    private long requests;
    private long requestsAtSecond;
    private long requestsPerSecond;
    private boolean recount = true;

    /// Whether settings were reported that [SettingsFold] gets with the next
    /// [Event.MetadataApplied].
    private boolean hasNewSettings;

    /// Whether partitions changed since [#note].
    private boolean hasChanges;

    /// Of all topics, as Kafka's metrics count them.
    private Counts counts = Counts.NONE;

    /// Without internal topics, as charts and incidents count them.
    private Counts ofUsers = Counts.NONE;

    private Metrics view = Metrics.EMPTY;

    private record Counts(
            int underReplicated,
            int underMinIsr,
            int offline,
            int imbalanced,
            int inSync,
            int replicas) {
        static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0);
    }

    public MetricsFold(
            TopicsFold topics, CausesFold causes, SettingsFold settings, GroupsFold groups) {
        this.topics = topics;
        this.causes = causes;
        this.settings = settings;
        this.groups = groups;
    }

    public void apply(Event event, Controller controller, long nowMs) {
        if (seconds.isDue(nowMs)) {
            pass(nowMs);
            note(controller, nowMs);
        }
        switch (event) {
            case Event.PartitionChanged e -> changed(e);
            case Event.TopicCreated _, Event.ConfigChanged _ -> hasNewSettings = true;
            // Now the causes and settings of the events just before it are known.
            case Event.MetadataApplied _ -> {
                recount |= hasNewSettings;
                hasNewSettings = false;
                if (hasChanges) {
                    note(controller, nowMs);
                }
            }
            case Event.TopicDeleted e -> {
                String identity = TopicsFold.identity(e.topic(), e.topicId());
                partitions.keySet().removeIf(id -> id.topic().equals(identity));
                recount = true;
            }
            case Event.RecordsAppended e -> {
                if (!TopicsFold.isInternal(e.topic())
                        && topics.leads(e.node(), e.topic(), e.partition())) {
                    seconds.appended(e);
                }
            }
            case Event.ClientStarted e -> seconds.started(e);
            case Event.ClientStopped e -> seconds.stopped(e);
            case Event.ConsumerProgressed e -> seconds.consumed(e);
            case Event.RequestReceived e -> {
                if (e.fromNode() == Event.OUTSIDE && !ClientsFold.isHidden(e.clientId())) {
                    requests++;
                    open.received(e);
                }
            }
            case Event.ClientDisconnected e -> open.disconnected(e);
            case Event.ResponseSent e -> {
                Event.RequestReceived request = open.answered(e);
                if (request != null) {
                    seconds.answered(request, e);
                }
            }
            default -> {}
        }
    }

    /// Ends the seconds that are over.
    void pass(long nowMs) {
        count();
        boolean hadEvents =
                seconds.pass(
                        nowMs,
                        new PerSecondMetricsFold.Gauges(
                                ofUsers.underReplicated,
                                ofUsers.offline,
                                ofUsers.inSync,
                                ofUsers.replicas,
                                groups.view()));
        requestsPerSecond = hadEvents ? requests - requestsAtSecond : 0;
        requestsAtSecond = requests;
    }

    /// Stores the values, and the changes that caused them.
    private void note(Controller controller, long nowMs) {
        hasChanges = false;
        count();
        for (Valued each : values(controller, nowMs)) {
            Double was = before.put(each.name, each.value);
            if (was != null && was != each.value) {
                changedBy.put(each.name, each.change);
            }
        }
    }

    private void changed(Event.PartitionChanged now) {
        TopicPartition id = new TopicPartition(topics.identity(now.topic()), now.partition());
        Event.PartitionChanged known = partitions.get(id);
        if (known != null && known.partitionEpoch() >= now.partitionEpoch()) {
            return;
        }
        partitions.put(id, now);
        recount = true;
        hasChanges = true;
        if (known == null) {
            return;
        }
        if (now.isr().size() < known.isr().size()) {
            mark(shrinks, now.atMs());
        } else if (now.isr().size() > known.isr().size()) {
            mark(expands, now.atMs());
        }
        if (now.leader() >= 0 && now.leader() != known.leader()) {
            mark(elections, now.atMs());
            boolean clean =
                    known.isr().contains(now.leader()) || known.elr().contains(now.leader());
            if (!clean) {
                mark(unclean, now.atMs());
            }
        }
    }

    private static void mark(Deque<Long> marks, long atMs) {
        marks.addLast(atMs);
        if (marks.size() > CHANGES_MAX) {
            marks.removeFirst();
        }
    }

    private static double perSecond(Deque<Long> marks, long nowMs) {
        while (!marks.isEmpty() && marks.getFirst() <= nowMs - MINUTE_MS) {
            marks.removeFirst();
        }
        return marks.size() * 1_000.0 / MINUTE_MS;
    }

    private void count() {
        if (!recount) {
            return;
        }
        recount = false;
        List<TopicView> all = topics.view();
        counts = count(all);
        ofUsers = count(all.stream().filter(topic -> !topic.internal()).toList());
    }

    private Counts count(List<TopicView> among) {
        int underReplicated = 0;
        int underMinIsr = 0;
        int offline = 0;
        int imbalanced = 0;
        int inSync = 0;
        int replicas = 0;
        for (TopicView topic : among) {
            for (PartitionView each : topic.partitions()) {
                int minIsr = settings.minInSync(topic.name(), each.replicas().size());
                underReplicated += each.isUnderReplicated() ? 1 : 0;
                underMinIsr += each.isr().size() < minIsr ? 1 : 0;
                offline += each.isOffline() ? 1 : 0;
                imbalanced += each.leader() != each.preferredLeader() ? 1 : 0;
                inSync += each.isr().size();
                replicas += each.replicas().size();
            }
        }
        return new Counts(underReplicated, underMinIsr, offline, imbalanced, inSync, replicas);
    }

    /// Without internal topics.
    public int underReplicated() {
        count();
        return ofUsers.underReplicated;
    }

    /// Without internal topics.
    public int offline() {
        count();
        return ofUsers.offline;
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public Metrics view(Controller controller, long nowMs) {
        count();
        List<Second> done = seconds.seconds();
        List<Metric> strip =
                values(controller, nowMs).stream().map(each -> each.metric(changedBy)).toList();
        if (!strip.equals(view.now()) || done != view.seconds()) {
            view = new Metrics(strip, done, seconds.spans());
        }
        return view;
    }

    /// A metric's current value, and the cause to use if the value has changed.
    private record Valued(
            String name,
            String mbean,
            Message says,
            double value,
            String unit,
            Severity severity,
            long change) {
        Metric metric(Map<String, Long> changedBy) {
            return new Metric(
                    name,
                    mbean,
                    says,
                    value,
                    unit,
                    severity,
                    changedBy.getOrDefault(name, ClusterChange.UNKNOWN));
        }
    }

    private List<Valued> values(Controller controller, long nowMs) {
        List<Second> done = seconds.seconds();
        long metadata = causes.newest(Newest.PARTITION);
        long elected = causes.newest(Newest.CONTROLLER);
        Second last = done.isEmpty() ? null : done.getLast();
        List<Valued> strip = new ArrayList<>();
        add(
                strip,
                "UnderReplicatedPartitions",
                REPLICA,
                Message.of(
                        "partitions with a replica that is not in sync, on all brokers, internal"
                                + " topics included"),
                counts.underReplicated,
                "",
                severity(counts.underReplicated, Severity.WARNING),
                metadata);
        add(
                strip,
                "UnderMinIsrPartitionCount",
                REPLICA,
                Message.of(
                        "partitions where acks=all fails: the ISR is smaller than"
                                + " min.insync.replicas, internal topics included"),
                counts.underMinIsr,
                "",
                severity(counts.underMinIsr, Severity.BAD),
                metadata);
        add(
                strip,
                "OfflinePartitionsCount",
                CONTROLLER,
                Message.of("partitions without a leader, internal topics included"),
                counts.offline,
                "",
                severity(counts.offline, Severity.BAD),
                metadata);
        add(
                strip,
                "ActiveControllerCount",
                CONTROLLER,
                Message.of("the number of active controllers, which should be 1"),
                controller.isKnown() ? 1 : 0,
                "",
                // While a cluster starts, nothing counts as missing.
                controller.isKnown() || elected == ClusterChange.UNKNOWN
                        ? Severity.PLAIN
                        : Severity.BAD,
                elected);
        rates(strip, nowMs);
        add(
                strip,
                "PreferredReplicaImbalanceCount",
                CONTROLLER,
                Message.of(
                        "partitions whose leader is not the preferred one, internal topics"
                                + " included"),
                counts.imbalanced,
                "",
                Severity.PLAIN,
                metadata);
        flow(strip, last);
        lag(strip);
        return List.copyOf(strip);
    }

    private void rates(List<Valued> strip, long nowMs) {
        add(
                strip,
                "IsrShrinksPerSec",
                REPLICA,
                Message.of("partitions that lost an in-sync replica %s", LAST_MINUTE),
                perSecond(shrinks, nowMs),
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.IN_SYNC_SET_SHRUNK));
        add(
                strip,
                "IsrExpandsPerSec",
                REPLICA,
                Message.of("partitions that gained an in-sync replica %s", LAST_MINUTE),
                perSecond(expands, nowMs),
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.IN_SYNC_SET_GREW));
        add(
                strip,
                "LeaderElectionRateAndTimeMs",
                STATS,
                Message.of("partitions that got another leader %s", LAST_MINUTE),
                perSecond(elections, nowMs),
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.PARTITION_LEADER));
        double uncleanly = perSecond(unclean, nowMs);
        add(
                strip,
                "UncleanLeaderElectionsPerSec",
                STATS,
                Message.of("unclean leader elections %s", LAST_MINUTE),
                uncleanly,
                "/s",
                uncleanly > 0 ? Severity.BAD : Severity.PLAIN,
                causes.newest(Newest.UNCLEAN_PARTITION_LEADER));
    }

    private void flow(List<Valued> strip, @Nullable Second last) {
        add(
                strip,
                "MessagesInPerSec",
                TOPICS,
                Message.of("records appended on leaders %s, without internal topics", LAST_SECOND),
                last == null ? Metric.UNKNOWN : last.recordsIn(),
                "/s",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
        add(
                strip,
                "BytesInPerSec",
                TOPICS,
                Message.of("bytes appended on leaders %s, without internal topics", LAST_SECOND),
                last == null ? Metric.UNKNOWN : last.bytesIn(),
                "B/s",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
        add(
                strip,
                "BytesOutPerSec",
                TOPICS,
                Message.of("bytes of the records that clients fetched %s", LAST_SECOND),
                last == null ? Metric.UNKNOWN : last.bytesOut(),
                "B/s",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
        add(
                strip,
                "RequestsPerSec",
                NETWORK,
                Message.of("requests of clients, of all kinds, %s", LAST_SECOND),
                last == null ? Metric.UNKNOWN : requestsPerSecond,
                "/s",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
        add(
                strip,
                "TotalTimeMs Produce",
                NETWORK.formatted("TotalTimeMs,request=Produce"),
                Message.of("time to answer a Produce request, 99th percentile %s", LAST_SECOND),
                last == null ? Metric.UNKNOWN : last.produce().p99(),
                "ms",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
        add(
                strip,
                "TotalTimeMs Fetch",
                NETWORK.formatted("TotalTimeMs,request=FetchConsumer"),
                Message.of(
                        "time to answer a client's Fetch request, including the wait"
                                + " for records, 99th percentile %s",
                        LAST_SECOND),
                last == null ? Metric.UNKNOWN : last.fetch().p99(),
                "ms",
                Severity.PLAIN,
                ClusterChange.UNKNOWN);
    }

    private void lag(List<Valued> strip) {
        int shown = 0;
        for (GroupView group : groups.view()) {
            if (shown++ == SnapshotLimits.CHARTED_GROUPS_MAX) {
                return;
            }
            long most = group.lags().stream().mapToLong(Lag::lag).max().orElse(-1);
            add(
                    strip,
                    "records-lag-max " + group.name(),
                    "kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*"
                            + " records-lag-max",
                    Message.of("the largest lag of group %s in one partition", group.name()),
                    (double) most,
                    "",
                    Severity.PLAIN,
                    causes.newest(new ChangeKey.GroupChanged(group.name())));
        }
    }

    private void add(
            List<Valued> strip,
            String name,
            String mbean,
            Message says,
            double value,
            String unit,
            Severity severity,
            long change) {
        strip.add(new Valued(name, mbean.formatted(name), says, value, unit, severity, change));
    }

    private static Severity severity(int count, Severity otherwise) {
        return count == 0 ? Severity.PLAIN : otherwise;
    }
}
