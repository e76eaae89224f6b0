package dev.vitrine.engine.broker;

import dev.vitrine.engine.broker.api.Handler;
import dev.vitrine.engine.broker.api.MetadataView;
import dev.vitrine.engine.broker.api.Throttles;
import dev.vitrine.engine.broker.api.TopicCreation;
import dev.vitrine.engine.broker.api.share.EndOffsets;
import dev.vitrine.engine.broker.api.share.ShareApis;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.coordinator.StoredRecord;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Node;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.group.ShareGroups;
import dev.vitrine.engine.replica.BelowMinIsr;
import dev.vitrine.engine.replica.Partition;
import dev.vitrine.engine.replica.Replicas;
import dev.vitrine.engine.share.ShareConfig;
import dev.vitrine.engine.share.SharePartitions;
import dev.vitrine.engine.share.state.ShareCoordinator;
import dev.vitrine.engine.share.state.StateLog;
import dev.vitrine.engine.share.state.StateStore;

import org.apache.kafka.common.protocol.Errors;

import java.util.List;
import java.util.function.Consumer;

/// A broker's parts for share groups: the share partitions that it leads, its share coordinator
/// with the log of that, and the sender between them.
final class ShareRole implements StateLog {
    private final MetadataView metadata;
    private final Replicas replicas;
    private final EndOffsets endOffsets;
    private final CoordinatorPartitions stateTopic;
    private final ShareCoordinator coordinator;
    private final ShareStateSender sender;
    private final SharePartitions partitions;

    /// Whether this broker ever had a replica of the state topic.
    private boolean coordinates;

    ShareRole(
            MetadataView metadata,
            Environment env,
            Replicas replicas,
            Rpc rpc,
            TopicCreation creation,
            Consumer<Event> events) {
        this.metadata = metadata;
        this.replicas = replicas;
        endOffsets = new EndOffsetLookup(metadata, replicas, rpc);
        stateTopic =
                new CoordinatorPartitions(
                        MetadataView.SHARE_STATE_TOPIC, BelowMinIsr.APPEND, env, replicas);
        coordinator =
                new ShareCoordinator(
                        metadata.nodeId(),
                        metadata.started(),
                        env.clock(),
                        this,
                        metadata::topicOf,
                        events);
        stateTopic.coordinate(coordinator);
        sender = new ShareStateSender(metadata, env.clock(), rpc, creation, coordinator);
        partitions =
                new SharePartitions(
                        metadata.nodeId(),
                        env.clock(),
                        sender,
                        group -> new ShareConfig(metadata.groupSettings(group), metadata.started()),
                        metadata.started().intOf(BrokerSettings.GROUP_SHARE_MAX_SHARE_SESSIONS),
                        events);
    }

    List<Handler> handlers(ShareGroups groups, Throttles throttles) {
        return ShareApis.all(
                groups, partitions, coordinator, metadata, replicas, throttles, endOffsets);
    }

    StateStore store() {
        return sender;
    }

    /// The partitions of the state topic, for a caller that reports a change of one.
    CoordinatorPartitions stateTopic() {
        coordinates = true;
        stateTopic.onPartitionCount(metadata.image().partitionCount(stateTopic.topic()));
        return stateTopic;
    }

    void onTopicDeleted() {
        coordinator.onTopicDeleted();
    }

    void onClosed(long connection) {
        partitions.sessions().onConnectionClosed(connection);
    }

    /// @return the next deadline of the coordinator; [#nextMs] has the others
    long onTime() {
        if (nextMs() != Node.NEVER) {
            partitions.onTime();
            sender.onTime();
        }
        return coordinates ? stateTopic.onTime() : Node.NEVER;
    }

    /// Ask this after the other parts of the broker have run, which may add requests and locks.
    long nextMs() {
        return Math.min(partitions.nextMs(), sender.nextMs());
    }

    @Override
    public void append(int partition, StoredRecord record, Consumer<Errors> done) {
        stateTopic.append(partition, null, List.of(record), done);
    }

    @Override
    public long highWatermark(int partition) {
        Partition here = replicas.find(stateTopic.topic(), partition);
        return here == null ? 0 : here.highWatermark();
    }

    @Override
    public void deleteBefore(int partition, long offset) {
        Partition here = replicas.find(stateTopic.topic(), partition);
        if (here != null) {
            here.deleteRecords(offset);
        }
    }
}
