package dev.vitrine.model.projection.metric;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.cause.CausesFold;
import dev.vitrine.model.projection.cause.ChangeKey;
import dev.vitrine.model.projection.cause.ChangeKey.Newest;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.GroupsFold;
import dev.vitrine.model.projection.fold.OpenRequests;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.metric.PartitionCounts.Counts;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Metrics;
import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Metrics.Second;
import dev.vitrine.model.projection.snapshot.Snapshot.Controller;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Computes Kafka's metrics from the events.
///
/// Partitions are recounted after a metadata change. Frequent events are counted when they arrive.
public final class MetricsFold implements Copyable {
    private static final String REPLICA = "kafka.server:type=ReplicaManager,name=%s";
    private static final String CONTROLLER = "kafka.controller:type=KafkaController,name=%s";
    private static final String STATS = "kafka.controller:type=ControllerStats,name=%s";
    private static final String TOPICS = "kafka.server:type=BrokerTopicMetrics,name=%s";
    private static final String NETWORK = "kafka.network:type=RequestMetrics,name=%s";
    private static final Message LAST_SECOND = Message.of("in the last whole second");
    private static final Message LAST_MINUTE = Message.of("per second, over the last minute");

    private static final long MINUTE_MS = 60_000;

    /// The maximum number of changes of one kind that are counted per minute.
    private static final int CHANGES_MAX = 10_000;

    private final TopicsFold topics;
    private final CausesFold causes;
    private final GroupsFold groups;
    private final PerSecondMetricsFold seconds = new PerSecondMetricsFold();
    private final OpenRequests open = new OpenRequests();

    /// The newest change of each partition. The key uses the topic's identity, so a recreated topic
    /// is another topic.
    private final Map<TopicPartition, Event.PartitionChanged> partitions = new HashMap<>();

    private final Deque<Long> shrinks = new ArrayDeque<>();
    private final Deque<Long> expands = new ArrayDeque<>();
    private final Deque<Long> elections = new ArrayDeque<>();
    private final Deque<Long> unclean = new ArrayDeque<>();
    private final Map<String, Double> before = new HashMap<>();
    private final Map<String, Long> changedBy = new HashMap<>();

    /// Whether the cluster is watched. Polls cannot see the brokers' metrics, so the metrics strip
    /// is then empty.
    private boolean isWatched;

    private long requests;
    private long requestsAtSecond;
    private long requestsPerSecond;

    /// Topics with reported settings that [SettingsFold] gets with the next
    /// [Event.MetadataApplied].
    private final Set<String> withNewSettings = new TreeSet<>();

    /// Whether partitions changed since [#note].
    private boolean hasChanges;

    private final PartitionCounts health;

    /// The values that [#view] was made from; null after [#changedBy] has changed.
    private @Nullable Inputs viewed;

    private Metrics view = Metrics.EMPTY;

    /// All inputs that the values of the metrics strip depend on.
    private record Inputs(
            Counts counts,
            boolean hasController,
            long elected,
            Rates rates,
            @Nullable Second last,
            long requestsPerSecond,
            Map<String, Long> lags) {}

    private record Rates(double shrinks, double expands, double elections, double unclean) {}

    public MetricsFold(
            TopicsFold topics, CausesFold causes, SettingsFold settings, GroupsFold groups) {
        this.topics = topics;
        this.causes = causes;
        this.health = new PartitionCounts(topics, settings);
        this.groups = groups;
    }

    public void apply(Event event, Controller controller, long nowMs) {
        if (seconds.isDue(nowMs)) {
            pass(nowMs);
            note(inputs(controller, nowMs, largestLags()));
        }
        switch (event) {
            case Event.ClusterObserved _ -> isWatched = true;
            case Event.PartitionChanged e -> changed(e);
            case Event.TopicCreated e -> withNewSettings.add(e.topic());
            case Event.ConfigChanged _, Event.NodeConfigured _ ->
                    withNewSettings.addAll(health.topics());
            // The causes and settings of the preceding events are known only now.
            case Event.MetadataApplied _ -> {
                withNewSettings.forEach(health::recount);
                withNewSettings.clear();
                if (hasChanges) {
                    // Omit the lags: computing them visits every partition, and they have other
                    // causes.
                    note(inputs(controller, nowMs, Map.of()));
                }
            }
            case Event.TopicDeleted e -> {
                String identity = TopicsFold.identity(e.topic(), e.topicId());
                partitions.keySet().removeIf(id -> id.topic().equals(identity));
                health.recount(e.topic());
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

    /// Completes the statistics of the seconds that have elapsed.
    void pass(long nowMs) {
        Counts ofUsers = health.ofUsers();
        boolean hadEvents =
                seconds.completeSeconds(
                        nowMs,
                        new PerSecondMetricsFold.Gauges(
                                ofUsers.underReplicated(),
                                ofUsers.offline(),
                                ofUsers.inSync(),
                                ofUsers.replicas(),
                                groups.view()));
        requestsPerSecond = hadEvents ? requests - requestsAtSecond : 0;
        requestsAtSecond = requests;
    }

    /// Stores the metric values. For each value that has changed, also stores the cluster change
    /// that caused it.
    private void note(Inputs now) {
        hasChanges = false;
        for (Valued each : values(now)) {
            Double was = before.put(each.name, each.value);
            if (was != null && was != each.value) {
                changedBy.put(each.name, each.change);
                viewed = null;
            }
        }
    }

    private void changed(Event.PartitionChanged now) {
        health.recount(now.topic(), now.partition());
        TopicPartition id = new TopicPartition(topics.identity(now.topic()), now.partition());
        Event.PartitionChanged known = partitions.get(id);
        if (known != null && known.partitionEpoch() >= now.partitionEpoch()) {
            return;
        }
        partitions.put(id, now);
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

    /// The number of under-replicated partitions, excluding internal topics.
    public int underReplicated() {
        return health.ofUsers().underReplicated();
    }

    /// The number of partitions without a leader, excluding internal topics.
    public int offline() {
        return health.ofUsers().offline();
    }

    public Metrics view(Controller controller, long nowMs) {
        Inputs now = inputs(controller, nowMs, largestLags());
        if (!now.equals(viewed)) {
            viewed = now;
            List<Metric> strip =
                    isWatched
                            ? List.of()
                            : values(now).stream().map(each -> each.metric(changedBy)).toList();
            Metrics next = new Metrics(strip, seconds.seconds(), seconds.spans());
            view = next.equals(view) ? view : next;
        }
        return view;
    }

    private Map<String, Long> largestLags() {
        return groups.largestLags(SnapshotLimits.CHARTED_GROUPS_MAX);
    }

    private Inputs inputs(Controller controller, long nowMs, Map<String, Long> lags) {
        List<Second> done = seconds.seconds();
        return new Inputs(
                health.all(),
                controller.isKnown(),
                causes.newest(Newest.CONTROLLER),
                new Rates(
                        perSecond(shrinks, nowMs),
                        perSecond(expands, nowMs),
                        perSecond(elections, nowMs),
                        perSecond(unclean, nowMs)),
                done.isEmpty() ? null : done.getLast(),
                requestsPerSecond,
                lags);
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
                    mbean.replace("%s", name),
                    says,
                    value,
                    unit,
                    severity,
                    changedBy.getOrDefault(name, ClusterChange.UNKNOWN));
        }
    }

    private List<Valued> values(Inputs now) {
        Counts counts = now.counts;
        long metadata = causes.newest(Newest.PARTITION);
        long elected = now.elected;
        List<Valued> strip = new ArrayList<>();
        add(
                strip,
                "UnderReplicatedPartitions",
                REPLICA,
                Message.of(
                        "partitions with a replica that is not in sync, on all brokers, internal"
                                + " topics included"),
                counts.underReplicated(),
                "",
                severity(counts.underReplicated(), Severity.WARNING),
                metadata);
        add(
                strip,
                "UnderMinIsrPartitionCount",
                REPLICA,
                Message.of(
                        "partitions where acks=all fails: the ISR is smaller than"
                                + " min.insync.replicas, internal topics included"),
                counts.underMinIsr(),
                "",
                severity(counts.underMinIsr(), Severity.BAD),
                metadata);
        add(
                strip,
                "OfflinePartitionsCount",
                CONTROLLER,
                Message.of("partitions without a leader, internal topics included"),
                counts.offline(),
                "",
                severity(counts.offline(), Severity.BAD),
                metadata);
        add(
                strip,
                "ActiveControllerCount",
                CONTROLLER,
                Message.of("the number of active controllers, which should be 1"),
                now.hasController ? 1 : 0,
                "",
                // A missing controller is not an error before the first election.
                now.hasController || elected == ClusterChange.UNKNOWN
                        ? Severity.PLAIN
                        : Severity.BAD,
                elected);
        rates(strip, now.rates);
        add(
                strip,
                "PreferredReplicaImbalanceCount",
                CONTROLLER,
                Message.of(
                        "partitions whose leader is not the preferred one, internal topics"
                                + " included"),
                counts.imbalanced(),
                "",
                Severity.PLAIN,
                metadata);
        flow(strip, now.last);
        lag(strip, now.lags);
        return List.copyOf(strip);
    }

    private void rates(List<Valued> strip, Rates rates) {
        add(
                strip,
                "IsrShrinksPerSec",
                REPLICA,
                Message.of("partitions that lost an in-sync replica %s", LAST_MINUTE),
                rates.shrinks,
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.IN_SYNC_SET_SHRUNK));
        add(
                strip,
                "IsrExpandsPerSec",
                REPLICA,
                Message.of("partitions that gained an in-sync replica %s", LAST_MINUTE),
                rates.expands,
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.IN_SYNC_SET_GREW));
        add(
                strip,
                "LeaderElectionRateAndTimeMs",
                STATS,
                Message.of("partitions that got another leader %s", LAST_MINUTE),
                rates.elections,
                "/s",
                Severity.PLAIN,
                causes.newest(Newest.PARTITION_LEADER));
        double uncleanly = rates.unclean;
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

    private void lag(List<Valued> strip, Map<String, Long> lags) {
        for (Map.Entry<String, Long> most : lags.entrySet()) {
            String group = most.getKey();
            add(
                    strip,
                    "records-lag-max " + group,
                    "kafka.consumer:type=consumer-fetch-manager-metrics,client-id=*"
                            + " records-lag-max",
                    Message.of("the largest lag of group %s in one partition", group),
                    (double) most.getValue(),
                    "",
                    Severity.PLAIN,
                    causes.newest(new ChangeKey.GroupChanged(group)));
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
        strip.add(new Valued(name, mbean, says, value, unit, severity, change));
    }

    private static Severity severity(int count, Severity otherwise) {
        return count == 0 ? Severity.PLAIN : otherwise;
    }
}
