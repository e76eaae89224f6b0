package dev.vitrine.engine.broker;

import dev.vitrine.engine.broker.api.AlterReplicaLogDirsApi;
import dev.vitrine.engine.broker.api.ApiSupport;
import dev.vitrine.engine.broker.api.ApiVersionsApi;
import dev.vitrine.engine.broker.api.DeleteRecordsApi;
import dev.vitrine.engine.broker.api.DescribeClientQuotasApi;
import dev.vitrine.engine.broker.api.DescribeClusterApi;
import dev.vitrine.engine.broker.api.DescribeConfigsApi;
import dev.vitrine.engine.broker.api.DescribeLogDirsApi;
import dev.vitrine.engine.broker.api.DescribeProducersApi;
import dev.vitrine.engine.broker.api.DescribeQuorumApi;
import dev.vitrine.engine.broker.api.DescribeTopicPartitionsApi;
import dev.vitrine.engine.broker.api.FetchApi;
import dev.vitrine.engine.broker.api.FindCoordinatorApi;
import dev.vitrine.engine.broker.api.GetTelemetrySubscriptionsApi;
import dev.vitrine.engine.broker.api.Handler;
import dev.vitrine.engine.broker.api.ListConfigResourcesApi;
import dev.vitrine.engine.broker.api.ListOffsetsApi;
import dev.vitrine.engine.broker.api.MetadataApi;
import dev.vitrine.engine.broker.api.MetadataView;
import dev.vitrine.engine.broker.api.OffsetForLeaderEpochApi;
import dev.vitrine.engine.broker.api.ProduceApi;
import dev.vitrine.engine.broker.api.PushTelemetryApi;
import dev.vitrine.engine.broker.api.Throttles;
import dev.vitrine.engine.broker.api.TopicCreation;
import dev.vitrine.engine.broker.api.controller.ControllerApis;
import dev.vitrine.engine.broker.api.controller.ForwardApi;
import dev.vitrine.engine.broker.api.group.GroupApis;
import dev.vitrine.engine.broker.api.security.SecurityApis;
import dev.vitrine.engine.broker.api.transaction.MarkerAppends;
import dev.vitrine.engine.broker.api.transaction.ProducerIdBlocks;
import dev.vitrine.engine.broker.api.transaction.TransactionApis;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.controller.BrokerRegistration;
import dev.vitrine.engine.controller.ClusterImage;
import dev.vitrine.engine.controller.Controller;
import dev.vitrine.engine.controller.Feature;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.group.GroupConfig;
import dev.vitrine.engine.group.GroupCoordinator;
import dev.vitrine.engine.log.LogConfig;
import dev.vitrine.engine.quorum.Quorum;
import dev.vitrine.engine.replica.Assignment;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.IsrPort;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.Replicas;
import dev.vitrine.engine.transaction.Markers;
import dev.vitrine.engine.transaction.TransactionConfig;
import dev.vitrine.engine.transaction.TransactionCoordinator;
import dev.vitrine.engine.transaction.TransactionEvents;

import org.apache.kafka.common.Uuid;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The parts that only a broker has: its partitions and groups, its registration with the
/// controller, and the APIs for its clients. It acts on what the metadata log says.
final class BrokerRole implements IsrPort {
    private final NodeConfig config;
    private final Environment env;
    private final MetadataView metadata;
    private final ClusterImage image;
    private final MetadataReplay replay;
    private final boolean metadataWasCut;
    private final Replicas replicas;
    private final ReplicaBacklog backlog;
    private final Registration registration;
    private final IsrProposals proposals;
    private final Fetcher fetcher;
    private final Throttles throttles;
    private final Forwarding forwarding;
    private final TopicCreation creation;
    private final ShareRole share;
    private final GroupCoordinator groups;
    private final ProducerIdBlocks producerIds;
    private final MarkerAppends markerAppends;
    private final MarkerSender markers;
    private final TransactionCoordinator transactions;
    private final VerificationSender verification;

    /// The partitions of the groups' topic and of the transactions' topic.
    private final List<CoordinatorPartitions> coordinated;

    /// Connections that were opened before the controller unfenced this broker.
    private final List<Long> waitingConnections = new ArrayList<>();

    private boolean caughtUp;
    private boolean serving;

    /// The next offset of the metadata log when the backlog last had no assignments.
    private long offsetBeforeBacklog;

    /// @param metadataWasCut whether the metadata log was damaged when it was opened and was
    ///   truncated, so that topics may be missing
    BrokerRole(
            NodeConfig config,
            Environment env,
            Consumer<Event> events,
            ClusterImage image,
            MetadataReplay replay,
            Rpc rpc,
            ControllerChannel channel,
            boolean metadataWasCut) {
        this.config = config;
        this.env = env;
        this.image = image;
        this.metadata =
                new MetadataView(
                        config.nodeId(), config.clusterId(), config.started(), image, env.random());
        this.replay = replay;
        this.metadataWasCut = metadataWasCut;
        int nodeId = config.nodeId();
        replicas =
                new Replicas(
                        nodeId,
                        env,
                        events,
                        metadata::settings,
                        this::logConfig,
                        metadata::minInSyncReplicas,
                        this);
        backlog = new ReplicaBacklog(nodeId, replicas, this::apply, this::removeIfStray);
        registration = new Registration(config, env, channel, this::appliedOffset);
        proposals = new IsrProposals(nodeId, env, channel, registration::epoch, this::epochOf);
        throttles =
                new Throttles(metadata, env.clock(), id -> env.host().usesMachineTime(id), events);
        fetcher =
                new Fetcher(
                        nodeId,
                        env,
                        config.settings(),
                        rpc,
                        registration::epoch,
                        throttles.follower());
        forwarding = new Forwarding(env, channel);
        creation = new TopicCreation(metadata, config.brokers(), forwarding, env.clock(), events);
        share = new ShareRole(metadata, env, replicas, rpc, creation, events);
        CoordinatorPartitions offsets =
                new CoordinatorPartitions(
                        MetadataView.OFFSETS_TOPIC, BelowMinIsr.APPEND, env, replicas);
        groups =
                new GroupCoordinator(
                        GroupConfig.of(nodeId, config.settings(), metadata::groupSettings),
                        env,
                        new TopicsOfImage(image),
                        events,
                        (partition, producer, records, done) ->
                                offsets.append(
                                        partition,
                                        producer,
                                        records.stream()
                                                .map(each ->
                                                        new StoredRecord(each.key(), each.value()))
                                                .toList(),
                                        done),
                        share.store());
        offsets.coordinate(groups);
        producerIds = new ProducerIdBlocks(nodeId, registration::epoch, forwarding);
        markerAppends = new MarkerAppends(metadata, replicas, env.clock(), this::onMarker);
        markers = new MarkerSender(nodeId, env, rpc, image, markerAppends);
        CoordinatorPartitions states =
                new CoordinatorPartitions(
                        MetadataView.TRANSACTIONS_TOPIC, BelowMinIsr.REFUSE, env, replicas);
        transactions =
                new TransactionCoordinator(
                        TransactionConfig.of(config.settings(), config.firstProducerEpoch()),
                        () -> image.featureLevel(Feature.TRANSACTION_VERSION),
                        env.clock(),
                        (partition, record, done) ->
                                states.append(partition, null, List.of(record), done),
                        producerIds,
                        markers,
                        new TransactionEvents(nodeId, env.clock(), events));
        states.coordinate(transactions);
        verification =
                new VerificationSender(nodeId, config.settings(), env, rpc, image, transactions);
        coordinated = List.of(offsets, states);
    }

    /// The APIs for clients.
    ///
    /// @param served returns the supported versions of all of them, once they are served
    List<Handler> handlers(
            Controller controller, Quorum quorum, Supplier<List<ApiSupport>> served) {
        List<Handler> handlers = new ArrayList<>();
        handlers.add(new ProduceApi(metadata, replicas, env.storage(), throttles, verification));
        handlers.add(new FetchApi(metadata, replicas, throttles, env));
        handlers.add(new ListOffsetsApi(metadata, replicas));
        handlers.add(new OffsetForLeaderEpochApi(metadata, replicas));
        handlers.add(new DeleteRecordsApi(metadata, replicas));
        handlers.add(new DescribeLogDirsApi(replicas, env.storage()));
        handlers.add(new AlterReplicaLogDirsApi(metadata, replicas, env.storage()));
        handlers.add(new MetadataApi(metadata, creation));
        handlers.add(new DescribeTopicPartitionsApi(metadata));
        handlers.add(DescribeClusterApi.ofBrokers(metadata));
        handlers.add(new DescribeConfigsApi(metadata));
        handlers.add(new ListConfigResourcesApi(metadata));
        handlers.add(new FindCoordinatorApi(metadata, creation));
        handlers.add(new GetTelemetrySubscriptionsApi(env.random()));
        handlers.add(new PushTelemetryApi());
        handlers.add(new DescribeProducersApi(metadata, replicas));
        handlers.addAll(SecurityApis.all(metadata));
        handlers.add(new DescribeClientQuotasApi(image.quotas()));
        handlers.addAll(
                TransactionApis.all(
                        transactions,
                        groups,
                        producerIds,
                        markerAppends,
                        verification,
                        metadata,
                        replicas,
                        creation,
                        env.clock()));
        handlers.addAll(GroupApis.all(groups, metadata));
        handlers.addAll(share.handlers(groups.shareGroups(), throttles));
        handlers.addAll(ControllerApis.forwarded(controller, metadata, forwarding));
        handlers.add(
                new ForwardApi(
                        new DescribeQuorumApi(quorum, config.voters(), env.clock()).support(),
                        forwarding));
        handlers.add(ApiVersionsApi.ofBroker(metadata, served));
        return handlers;
    }

    private LogConfig logConfig(String topic) {
        return LogConfig.ofTopic(metadata.topicSettings(topic));
    }

    private long epochOf(int broker) {
        return image.broker(broker).map(BrokerRegistration::epoch).orElse(-1L);
    }

    // ---- what leaders need ----------------------------------------------------------------------

    @Override
    public void propose(Assignment current, List<Integer> isr, Runnable rejected) {
        proposals.propose(current, isr, rejected);
    }

    @Override
    public boolean isEligible(int nodeId, long brokerEpoch) {
        return image.active(nodeId) && (brokerEpoch < 0 || brokerEpoch == epochOf(nodeId));
    }

    @Override
    public boolean isAlive(int broker) {
        return image.broker(broker).filter(each -> !each.fenced()).isPresent();
    }

    // ---- changes in the metadata log
    // -------------------------------------------------------------

    /// Applies the changes in the metadata log since the last call. It applies nothing before the
    /// log contains this broker's own registration: older decisions were made for an earlier
    /// process. Of a large change, the [ReplicaBacklog] keeps a part for the next calls.
    private void applyMetadata() {
        if (!caughtUp) {
            if (registration.epoch() < 0 || epochOf(config.nodeId()) != registration.epoch()) {
                return;
            }
            caughtUp = true;
            backlog.checkAllFolders();
            replay.markAllChanged();
        }
        replicas.budget().renew();
        MetadataReplay.Changes changes = replay.takeChanges();
        if (changes.settings()) {
            metadata.onSettingsChanged();
            replicas.onSettingsChanged();
            throttles.onSettingsChanged();
            env.transport().acceptAtMost(metadata.settings().intOf(BrokerSettings.CONNECTIONS_MAX));
        }
        changes.deletedTopics().forEach(this::deleteTopic);
        changes.partitions().forEach(backlog::add);
        backlog.work();
        offsetBeforeBacklog = appliedOffset();
        updateGroups(changes);
        coordinated.forEach(each -> each.onPartitionCount(image.partitionCount(each.topic())));
    }

    /// Groups of the consumer protocol react to changes of the topics that they read.
    private void updateGroups(MetadataReplay.Changes changes) {
        TreeSet<String> topics = new TreeSet<>();
        changes.deletedTopics().forEach(topic -> topics.add(topic.name()));
        boolean created = false;
        for (Assignment assignment : changes.partitions()) {
            topics.add(assignment.topic());
            created |= assignment.partitionEpoch() == 0;
        }
        if (!topics.isEmpty()) {
            groups.onTopicsChanged(topics, created);
        }
    }

    private void apply(Assignment assignment) {
        Partition partition = replicas.apply(assignment);
        proposals.onAssigned(assignment);
        if (partition != null) {
            fetcher.onAssigned(partition);
            coordinated(assignment.topic()).forEach(each -> each.onAssigned(partition));
        } else {
            fetcher.forget(assignment.topicId(), assignment.partition());
            coordinated(assignment.topic()).forEach(each -> each.onDeleted(assignment.partition()));
        }
    }

    /// Offsets that were committed in a transaction count when its marker says so.
    private void onMarker(Markers.Marker marker, TopicPartition at) {
        coordinated(at.topic())
                .forEach(each ->
                        each.onMarker(at.partition(), marker.producerId(), marker.commit()));
    }

    private Stream<CoordinatorPartitions> coordinated(String topic) {
        if (topic.equals(MetadataView.SHARE_STATE_TOPIC)) {
            return Stream.of(share.stateTopic());
        }
        return coordinated.stream().filter(each -> each.topic().equals(topic));
    }

    private void deleteTopic(MetadataReplay.DeletedTopic topic) {
        backlog.onTopicDeleted(topic.name(), topic.id());
        for (int index : replicas.partitionsOf(topic.name(), topic.id())) {
            fetcher.forget(topic.id(), index);
            replicas.delete(topic.name(), index);
            coordinated(topic.name()).forEach(each -> each.onDeleted(index));
        }
        groups.onTopicDeleted(topic.name());
        share.onTopicDeleted();
    }

    private void removeIfStray(String name) {
        replicas.removeIfStray(name, this::isAssigned, metadataWasCut);
    }

    /// @param topicId 22 characters of Base64
    /// @param partition the end of a folder's name, which need not be a number
    private boolean isAssigned(String topicId, String partition) {
        return partition.matches("0|[1-9]\\d{0,8}")
                && image.topicName(Uuid.fromString(topicId))
                        .flatMap(topic -> image.partition(topic, Integer.parseInt(partition)))
                        .filter(each -> each.topicId().toString().equals(topicId))
                        .filter(each -> each.replicas().contains(config.nodeId()))
                        .isPresent();
    }

    /// The offset for the controller. It unfences a broker, or lets another one stop, by this
    /// offset, so all assignments below it have taken effect.
    private long appliedOffset() {
        return backlog.hasAssignments() ? offsetBeforeBacklog : image.nextOffset();
    }

    /// Whether this broker serves clients, and has replicas still to open or to lead.
    boolean hasBacklog() {
        return serving && backlog.hasAssignments();
    }

    // ---- inputs ---------------------------------------------------------------------------------

    /// A connection waits until the controller has unfenced this broker.
    void onOpened(long connection) {
        if (!serving) {
            waitingConnections.add(connection);
            env.transport().mute(connection);
        }
    }

    void onClosed(long connection) {
        waitingConnections.remove(connection);
        share.onClosed(connection);
    }

    private void startServing() {
        if (!serving && registration.state() == Registration.State.RUNNING) {
            serving = true;
            waitingConnections.forEach(env.transport()::unmute);
            waitingConnections.clear();
        }
    }

    long onTime() {
        applyMetadata();
        long next = replicas.onTime();
        next = Math.min(next, share.onTime());
        for (CoordinatorPartitions each : coordinated) {
            next = Math.min(next, each.onTime());
        }
        next = Math.min(next, markers.onTime());
        next = Math.min(next, verification.onTime());
        next = Math.min(next, proposals.onTime());
        if (!replicas.isFlushing()) {
            // Otherwise the last step of the flush would find all logs changed again.
            next = Math.min(next, fetcher.onTime());
        }
        next = Math.min(next, forwarding.onTime());
        next = Math.min(next, registration.onTime());
        next = Math.min(next, share.nextMs());
        startServing();
        return backlog.hasWork() ? Math.min(next, env.clock().nowMs()) : next;
    }

    /// Starts to hand over this broker's leaderships.
    void beginHandOver() {
        registration.beginHandOver();
    }

    /// Whether the controller has allowed this broker to stop, or the broker no longer waits for
    /// that.
    boolean mayStop() {
        return registration.state() == Registration.State.GONE;
    }

    /// Flushes some logs. After the last, it leaves the mark of a clean shutdown for the next
    /// process.
    ///
    /// @return whether all are flushed
    boolean flush() {
        if (!replicas.flush()) {
            return false;
        }
        registration.markCleanShutdown();
        return true;
    }

    Replicas replicas() {
        return replicas;
    }
}
