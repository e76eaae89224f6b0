package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.ActivityLog;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Obstacles;

import java.util.List;

/// Links each change to the one that led to it.
///
/// The node that decides a change gives the reason in its event, and [Reasons] finds the earlier
/// change that the reason means. Nothing is guessed: without a reason the cause is unknown. A chain
/// of causes begins with a fault or with what a person did.
public final class CausesFold implements Copyable {
    private final SettingsFold settings;
    private final ChangeLog changes = new ChangeLog();
    private final NodeCauses nodes = new NodeCauses(changes);
    private final QuorumCauses quorum = new QuorumCauses(changes, nodes);
    private final ThrottlingFold throttling = new ThrottlingFold(changes);
    private final MetadataCauses metadata;
    private final ReplicaCauses replicas = new ReplicaCauses(changes, nodes);
    private final GroupCauses groups = new GroupCauses(changes);
    private final TransactionCauses transactions = new TransactionCauses(changes);
    private final ObservedChanges observed = new ObservedChanges(changes);
    private final ErrorCauses errors;
    private final ObstaclesFold obstacles;
    private final TimeoutsFold timeouts;

    public CausesFold(SettingsFold settings) {
        this.settings = settings;
        this.metadata = new MetadataCauses(changes, settings, throttling);
        this.errors = new ErrorCauses(changes, settings, metadata);
        this.obstacles = new ObstaclesFold(settings);
        this.timeouts = new TimeoutsFold(settings);
    }

    public List<ClusterChange> view() {
        return changes.view();
    }

    /// The changes from this sequence number on, oldest first.
    public List<ClusterChange> since(long seq) {
        return changes.since(seq);
    }

    public Obstacles obstacles() {
        return obstacles.view(timeouts.view(), throttling.view());
    }

    /// The sequence number of the key's newest change; [ClusterChange#UNKNOWN] when there is none.
    public long newest(ChangeKey key) {
        return changes.newest(key);
    }

    /// Applies an event of a watched cluster. Call it instead of [#apply].
    public void observed(Event event, ActivityLog activity) {
        observed.apply(event, activity);
    }

    public void apply(Event event) {
        timeouts.apply(event);
        throttling.timePassed(event.atMs());
        switch (event) {
            case Event.NodeStarted e -> nodes.started(e);
            case Event.NodeConfigured e -> settings.configured(e);
            case Event.NodeStopping e -> nodes.stopping(e);
            case Event.NodePaused e -> nodes.paused(e);
            case Event.NodeEnded e -> {
                nodes.ended(e);
                metadata.nodeEnded(e.node());
                obstacles.nodeEnded(e.node());
                throttling.nodeEnded(e.node());
            }
            case Event.FaultInjected e -> {
                obstacles.fault(e, changes.nextSeq());
                nodes.fault(e);
            }
            case Event.ClientStarted e -> {
                nodes.clientStarted(e);
                transactions.started(e);
            }
            case Event.UserActed e -> {
                ActionAnswers.add(e, changes);
                transactions.acted(e);
            }
            case Event.ClusterContinued _ -> groups.continued();
            case Event.ConsumerStopping e -> nodes.consumerStopping(e);
            case Event.ClientStopped e -> nodes.clientStopped(e);
            case Event.QuorumRoleTaken e -> quorum.roleTaken(e);
            case Event.ControllerActivated e -> quorum.controllerActivated(e);
            case Event.BrokerRegistered e -> metadata.pending(e);
            case Event.BrokerFencingChanged e -> metadata.pending(e);
            case Event.BrokerUnregistered e -> metadata.pending(e);
            case Event.TopicCreated e -> metadata.pending(e);
            case Event.TopicDeleted e -> {
                metadata.pending(e);
                replicas.topicDeleted(e.topic());
            }
            case Event.PartitionChanged e -> metadata.pending(e);
            case Event.ConfigChanged e -> metadata.pending(e);
            case Event.MetadataApplied e -> metadata.applied(e);
            case Event.IsrProposed e -> replicas.proposed(e);
            case Event.LogTruncated e -> replicas.truncated(e);
            case Event.SegmentDeleted e -> replicas.segmentDeleted(e);
            case Event.LogStartMoved e -> replicas.startMoved(e);
            case Event.LogCompacted e -> replicas.compacted(e);
            case Event.RecordsLost e -> replicas.lost(e);
            case Event.RecordsRestored e -> replicas.restored(e);
            case Event.QuotaChanged e -> metadata.pending(e);
            case Event.ClientThrottled e -> throttling.throttled(e);
            case Event.ReplicationThrottled e -> throttling.throttled(e);
            case Event.TransactionChanged e -> transactions.changed(e);
            case Event.GroupMemberJoined e -> groups.joined(e);
            case Event.GroupMemberLeft e -> groups.left(e);
            case Event.GroupMemberRejoined e -> groups.rejoined(e);
            case Event.GroupTopicChanged e -> groups.topicChanged(e);
            case Event.GroupChanged e -> {
                groups.changed(e);
                obstacles.groupChanged(e);
            }
            case Event.GroupDeleted e -> groups.deleted(e);
            case Event.RequestReceived e -> {
                errors.received(e);
                obstacles.received(e);
                throttling.received(e);
            }
            case Event.ClientDisconnected e -> {
                errors.disconnected(e);
                throttling.disconnected(e);
            }
            case Event.ResponseSent e -> {
                errors.answered(e);
                obstacles.answered(e);
            }
            default -> {}
        }
    }
}
