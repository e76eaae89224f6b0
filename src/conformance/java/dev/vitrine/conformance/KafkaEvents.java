package dev.vitrine.conformance;

import dev.vitrine.cluster.watch.Connections;
import dev.vitrine.cluster.watch.Look;
import dev.vitrine.cluster.watch.LookEvents;
import dev.vitrine.cluster.watch.Target;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;

import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData;
import org.apache.kafka.common.message.ListPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.ListPartitionReassignmentsResponseData;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.apache.kafka.common.requests.DescribeTopicPartitionsRequest;
import org.apache.kafka.common.requests.DescribeTopicPartitionsResponse;
import org.apache.kafka.common.requests.ListPartitionReassignmentsRequest;
import org.apache.kafka.common.requests.ListPartitionReassignmentsResponse;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Consumer;

/// Completes the events of the observer with what only a test may know: the files of the brokers,
/// and the answers that need more rights.
final class KafkaEvents implements AutoCloseable {
    private final RelayedCluster cluster;
    private final Consumer<Event> events;
    private final LookEvents differences;
    private final Connections connections = new Connections(null);
    private final Map<Look.Replica, SegmentFiles> files = new HashMap<>();

    /// The last value that was published for each thing.
    private final Map<Object, Object> published = new HashMap<>();

    private final Map<String, Map<String, String>> settings = new HashMap<>();
    private final Map<
                    TopicPartition,
                    ListPartitionReassignmentsResponseData.OngoingPartitionReassignment>
            moves = new HashMap<>();
    private final Map<
                    TopicIdPartition,
                    DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition>
            described = new HashMap<>();
    private int sequence;
    private long atMs;

    KafkaEvents(RelayedCluster cluster, Target target, Consumer<Event> events) {
        this.cluster = cluster;
        this.events = events;
        differences = new LookEvents(target);
    }

    private boolean isNew(Object key, Object value) {
        return !value.equals(published.put(key, value));
    }

    void publish(Look look) {
        atMs = cluster.nowMs;
        sequence++;
        List<Event> seen = differences.of(look);
        for (Event each : seen) {
            if (each instanceof Event.TopicCreated topic) {
                cluster.topicNames.put(topic.topicId(), topic.topic());
                events.accept(each);
            }
            if (each instanceof Event.TopicDeleted topic) {
                files.keySet().removeIf(it -> it.id().topic().equals(topic.topic()));
                settings.remove(topic.topic());
                described.keySet().removeIf(it -> it.topic().equals(topic.topic()));
                events.accept(each);
            }
        }
        // A leader may need a new ISR to accept records. So the files are read before the ISR, and
        // published after it.
        files.values().forEach(each -> each.read(atMs));
        if (look.topics() != null && !look.topics().isEmpty()) {
            look.cluster().brokers().stream()
                    .filter(each -> each.answers() && each.listed())
                    .findFirst()
                    .ifPresent(each -> topics(look, new Node(each.id(), each.host(), each.port())));
        }
        if (look.topics() == null) {
            changesWithoutBrokers();
        }
        files.values().forEach(each -> each.publish(events));
        look.logs()
                .forEach((replica, log) -> {
                    if (files.containsKey(replica)
                            && isNew(replica, List.of(log, cluster.relays.get(replica.node())))) {
                        events.accept(
                                new Event.LogStartMoved(
                                        replica.node(),
                                        atMs,
                                        replica.id().topic(),
                                        replica.id().partition(),
                                        log.start()));
                        events.accept(
                                new Event.HighWatermarkMoved(
                                        replica.node(),
                                        atMs,
                                        replica.id().topic(),
                                        replica.id().partition(),
                                        log.committed()));
                    }
                });
        look.groups()
                .forEach((name, group) -> {
                    int generation =
                            group.epoch() < 0
                                    ? cluster.generations.getOrDefault(name, 0)
                                    : group.epoch();
                    if (isNew("group " + name, List.of(group, generation))) {
                        events.accept(
                                new Event.GroupChanged(
                                        group.coordinator(),
                                        atMs,
                                        name,
                                        group.protocol(),
                                        group.state(),
                                        generation,
                                        group.assignor(),
                                        "",
                                        group.members()));
                    }
                });
        for (Event each : seen) {
            switch (each) {
                case Event.OffsetCommitted _, Event.OffsetsForgotten _, Event.GroupDeleted _ ->
                        events.accept(each);
                case Event.ReplicaDeleted gone -> {
                    files.remove(
                            new Look.Replica(
                                    new TopicPartition(gone.topic(), gone.partition()),
                                    gone.node()));
                    events.accept(each);
                }
                default -> {}
            }
        }
        brokers(look.cluster());
    }

    /// A cluster of Vitrine is ready when each node has reported each broker.
    private void brokers(Event.ClusterObserved poll) {
        // A controller that runs, but no longer answers as the leader, has resigned.
        if (poll.controller() < 0 && published.remove("leader") instanceof Integer former) {
            events.accept(
                    new Event.QuorumRoleTaken(
                            former,
                            atMs,
                            poll.controllerEpoch(),
                            Event.QuorumRole.RESIGNED,
                            -1,
                            Reason.NONE));
            published.put("controller", -1);
        }
        if (poll.controller() >= 0 && isNew("controller", poll.controllerEpoch())) {
            published.put("leader", poll.controller());
            events.accept(
                    new Event.ControllerActivated(poll.controller(), atMs, poll.controllerEpoch()));
        }
        if (published.containsKey("controller") && isNew("brokers", poll.brokers())) {
            for (Event.SeenBroker node : poll.brokers()) {
                poll.brokers().stream()
                        .filter(each -> node.answers() && (each.answers() || !each.listed()))
                        .forEach(each ->
                                events.accept(
                                        new Event.BrokerFencingChanged(
                                                node.id(),
                                                atMs,
                                                each.id(),
                                                sequence,
                                                !each.listed(),
                                                false)));
            }
        }
    }

    /// While no broker answers, only the log of a separate controller has the leaders.
    private void changesWithoutBrokers() {
        cluster.relays.values().stream()
                .filter(each -> !each.config.broker() && each.isAlive())
                .findFirst()
                .ifPresent(controller ->
                        Map.copyOf(described)
                                .forEach((id, last) ->
                                        partition(
                                                new TopicPartition(id.topic(), id.partition()),
                                                id.topicId(),
                                                MetadataFile.newest(
                                                        KafkaProcess.dataOf(controller.config),
                                                        id,
                                                        last))));
    }

    private void topics(Look look, Node broker) {
        Set<String> names = look.topics().keySet();
        connections.connect(List.of(broker));
        if (look.cluster().controller() >= 0
                && cluster.relays.get(look.cluster().controller()).isAlive()) {
            connections.ask(
                    broker,
                    new ListPartitionReassignmentsRequest.Builder(
                            new ListPartitionReassignmentsRequestData()),
                    ListPartitionReassignmentsResponse.class,
                    answer -> {
                        moves.clear();
                        answer.data()
                                .topics()
                                .forEach(topic ->
                                        topic.partitions()
                                                .forEach(each ->
                                                        moves.put(
                                                                new TopicPartition(
                                                                        topic.name(),
                                                                        each.partitionIndex()),
                                                                each)));
                    });
        }
        connections.ask(
                broker,
                new DescribeConfigsRequest.Builder(
                        new DescribeConfigsRequestData()
                                .setResources(
                                        names.stream()
                                                .map(name ->
                                                        new DescribeConfigsRequestData
                                                                        .DescribeConfigsResource()
                                                                .setResourceType(
                                                                        ConfigResource.Type.TOPIC
                                                                                .id())
                                                                .setResourceName(name)
                                                                .setConfigurationKeys(null))
                                                .toList())),
                DescribeConfigsResponse.class,
                answer -> answer.data().results().forEach(this::settings));
        connections.ask(
                broker,
                new DescribeTopicPartitionsRequest.Builder(List.copyOf(names)),
                DescribeTopicPartitionsResponse.class,
                answer ->
                        answer.data()
                                .topics()
                                .forEach(topic ->
                                        topic.partitions()
                                                .forEach(each ->
                                                        partition(
                                                                new TopicPartition(
                                                                        topic.name(),
                                                                        each.partitionIndex()),
                                                                topic.topicId(),
                                                                each))));
        connections.await();
    }

    private void settings(DescribeConfigsResponseData.DescribeConfigsResult topic) {
        Map<String, String> known =
                settings.computeIfAbsent(topic.resourceName(), _ -> new HashMap<>());
        for (var each : topic.configs()) {
            String value =
                    each.configSource() == DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id()
                            ? each.value()
                            : null;
            if (!Objects.equals(value, known.put(each.name(), value))) {
                events.accept(
                        new Event.ConfigChanged(
                                Event.OUTSIDE,
                                atMs,
                                "topic " + topic.resourceName(),
                                each.name(),
                                value));
            }
        }
    }

    private void partition(
            TopicPartition id,
            Uuid topicId,
            DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition now) {
        var move =
                moves.getOrDefault(
                        id,
                        new ListPartitionReassignmentsResponseData.OngoingPartitionReassignment());
        described.put(new TopicIdPartition(topicId, id.partition(), id.topic()), now);
        if (isNew(id, List.of(topicId, now, move))) {
            // A follower has copied its records before it joins the ISR.
            now.isrNodes().stream()
                    .filter(node -> node != now.leaderId())
                    .map(node -> files.get(new Look.Replica(id, node)))
                    .filter(Objects::nonNull)
                    .forEach(each -> {
                        each.read(atMs);
                        each.publish(events);
                    });
            events.accept(
                    new Event.PartitionChanged(
                            Event.OUTSIDE,
                            atMs,
                            id.topic(),
                            id.partition(),
                            now.replicaNodes(),
                            move.addingReplicas(),
                            move.removingReplicas(),
                            now.isrNodes(),
                            Objects.requireNonNullElse(now.eligibleLeaderReplicas(), List.of()),
                            List.of(),
                            now.leaderId(),
                            now.leaderEpoch(),
                            sequence));
        }
        now.replicaNodes()
                .forEach(
                        node -> files.computeIfAbsent(new Look.Replica(id, node), this::firstRead));
    }

    private SegmentFiles firstRead(Look.Replica replica) {
        Path data = KafkaProcess.dataOf(cluster.relays.get(replica.node()).config);
        SegmentFiles segments = new SegmentFiles(replica, data.resolve(replica.id().toString()));
        segments.read(atMs);
        return segments;
    }

    @Override
    public void close() {
        connections.close();
    }
}
