package dev.vitrine.model.projection;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.finding.PresentCauses;
import dev.vitrine.model.projection.fold.AbortedRecordsFold;
import dev.vitrine.model.projection.fold.AccountsFold;
import dev.vitrine.model.projection.fold.ActivityLog;
import dev.vitrine.model.projection.fold.ClientMetadataFold;
import dev.vitrine.model.projection.fold.ClientNames;
import dev.vitrine.model.projection.fold.ClientRunsFold;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.DeliveriesFold;
import dev.vitrine.model.projection.fold.FrameTrafficFold;
import dev.vitrine.model.projection.fold.GroupsFold;
import dev.vitrine.model.projection.fold.HarmCauses;
import dev.vitrine.model.projection.fold.LastActionFold;
import dev.vitrine.model.projection.fold.MessagesFold;
import dev.vitrine.model.projection.fold.NodesFold;
import dev.vitrine.model.projection.fold.RecordTotalsFold;
import dev.vitrine.model.projection.fold.ReportedRecordsFold;
import dev.vitrine.model.projection.fold.RightsFold;
import dev.vitrine.model.projection.fold.TopicUsesFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.fold.TransactionsFold;
import dev.vitrine.model.projection.fold.UsageFold;
import dev.vitrine.model.projection.refusal.Refusal;
import dev.vitrine.model.projection.refusal.RefusalsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Counters;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/// Folds events into snapshots. The same events in the same order give equal snapshots, so the live
/// view and the past use the same code.
///
/// Owned by one thread. [#apply] costs a look-up or two. [#snapshot] rebuilds only what changed
/// since the last call, and is meant to be called once for each frame.
public final class Projector implements Copyable {
    /// [#forFindings] skips the traffic between nodes for at most this long, because its folds must
    /// see time pass.
    private static final long SKIPPED_MS_MAX = 100;

    /// The shortest time between two activity lines that say that events are missing.
    private static final long GAP_LINE_MS_MIN = 10_000;

    private final ActivityLog activity = new ActivityLog();
    private final NodesFold nodes = new NodesFold(activity);
    private final TopicsFold topics = new TopicsFold(activity, nodes);
    private final ClientRunsFold runs = new ClientRunsFold();
    private final ClientsFold clients = new ClientsFold(activity, runs);
    private final GroupsFold groups = new GroupsFold(activity, topics, runs);
    private final AbortedRecordsFold aborted = new AbortedRecordsFold();
    private final AccountsFold accounts = new AccountsFold(topics, groups, aborted);
    private final ClientNames names = new ClientNames(clients, accounts);
    private final RightsFold rights = new RightsFold(activity, names, clients);
    private final DeliveriesFold deliveries = new DeliveriesFold(topics);
    private final TopicUsesFold uses = new TopicUsesFold(clients, accounts);
    private final MessagesFold messages = new MessagesFold();
    private final FrameTrafficFold traffic = new FrameTrafficFold();
    private final TransactionsFold transactions = new TransactionsFold(activity);
    private final UsageFold usage = new UsageFold(clients, topics, groups, accounts);
    private final ClientMetadataFold clientMetadata = new ClientMetadataFold(topics, groups);
    private final DiagnosticsFold diagnostics =
            new DiagnosticsFold(nodes, topics, groups, clients, clientMetadata, usage, activity);
    private final RecordTotalsFold totals =
            new RecordTotalsFold(topics, groups, usage, accounts, aborted);
    private final ReportedRecordsFold sent = new ReportedRecordsFold();
    private final ReportedRecordsFold read = new ReportedRecordsFold();
    private final LastActionFold actions = new LastActionFold();
    private final RefusalsFold refusals = new RefusalsFold();
    private @Nullable Refusal newestRefusal;
    private long atMs;
    private long foldedAtMs;
    private long events;
    private long nextGapLineMs;
    private boolean isInOrder = true;
    private boolean isForPictures = true;

    /// Creates a projector whose snapshots have only the data that findings need. It keeps no
    /// requests, and checks no invariants.
    public static Projector forFindings() {
        Projector projector = new Projector();
        projector.isForPictures = false;
        projector.usage.withoutAudit();
        return projector;
    }

    public void apply(Event event) {
        apply(event, _ -> {});
    }

    /// @param onRefusal callback for each refusal that is added to the activity list
    public void apply(Event emitted, Consumer<Refusal> onRefusal) {
        events++;
        atMs = Math.max(atMs, emitted.atMs());
        if (!isForPictures
                && (Event.isBetweenNodes(emitted) || emitted instanceof Event.FollowerAdvanced)
                && atMs - foldedAtMs < SKIPPED_MS_MAX) {
            return;
        }
        foldedAtMs = atMs;
        if (emitted instanceof Event.ClientConnected e) {
            rights.beforeConnection();
            accounts.connected(e);
        }
        Event event = emitted;
        HarmCauses causes = new PresentCauses(this::snapshot);
        if (!groups.isOutdated(emitted)) {
            aborted.apply(emitted);
            event = names.named(emitted, this::known);
            accounts.apply(event);
            usage.apply(event);
            totals.apply(event, causes);
            fold(event);
            accounts.updateCommits(event);
            rights.apply(event);
        }
        names.timePassed(atMs);
        refusals.apply(
                event,
                refusal -> {
                    refused(refusal);
                    onRefusal.accept(refusal);
                });
        groups.timePassed(atMs);
        clients.timePassed(atMs);
        uses.timePassed(atMs);
        usage.timePassed(atMs, isInOrder);
        usage.explainLosses(causes);
        diagnostics.apply(event, nodes.controller(), events, atMs);
        messages.timePassed(atMs);
        if (isForPictures) {
            diagnostics.check(event);
        }
        if (!isInOrder) {
            messages.someAreMissing(atMs);
            diagnostics.markGap();
            tellOfGap();
        }
    }

    private void tellOfGap() {
        if (atMs >= nextGapLineMs) {
            nextGapLineMs = atMs + GAP_LINE_MS_MIN;
            activity.emit(
                    atMs,
                    Severity.WARNING,
                    new Subject.OfCluster(),
                    Message.of(
                            "too many events: Vitrine leaves out requests, and checks no"
                                    + " invariants"));
        }
    }

    private void fold(Event event) {
        switch (event) {
            case Event.ClusterObserved e -> {
                activity.takeOnlyObserved();
                nodes.observed(e);
            }
            case Event.TimeChanged e -> traffic.timeChanged(e);
            case Event.DateChanged e -> traffic.dateChanged(e);
            case Event.NodeStarted e -> {
                nodes.started(e);
                topics.nodeStarted(e.node());
                deliveries.nodeStarted(e.node());
            }
            case Event.NodePaused e -> {
                nodes.paused(e);
                deliveries.nodePaused(e);
            }
            case Event.NodeConfigured e -> {}
            case Event.NodeStopping e -> nodes.stopping(e);
            case Event.NodeEnded e -> {
                nodes.ended(e);
                topics.nodeEnded(e.node());
                groups.nodeEnded(e.node());
                clients.nodeEnded(e.node(), e.atMs());
                messages.nodeEnded(e.node(), e.atMs());
                traffic.nodeEnded(e.node()).forEach(deliveries::lost);
                deliveries.nodeEnded(e.node());
            }
            case Event.FaultInjected e -> {
                Fault fault = FaultText.read(e.words());
                nodes.faultInjected(e, fault);
                traffic.faultInjected(fault);
                if (fault instanceof Fault.Wipe(int node)) {
                    topics.diskWiped(node);
                }
            }
            case Event.QuorumRoleTaken e -> nodes.quorumRoleTaken(e);
            case Event.VoteCast e -> {}
            case Event.ControllerActivated e -> nodes.controllerActivated(e);
            case Event.MetadataLogMoved e -> {}
            case Event.MetadataFollowerAdvanced e -> {}
            case Event.MetadataApplied e -> nodes.metadataApplied(e);
            case Event.BrokerRegistered e -> nodes.registered(e);
            case Event.BrokerFencingChanged e -> nodes.fencingChanged(e);
            case Event.BrokerUnregistered e -> nodes.unregistered(e);
            case Event.TopicCreated e -> topics.topicCreated(e);
            case Event.TopicCreationFailed e -> topics.creationFailed(e);
            case Event.TopicDeleted e -> {
                topics.topicDeleted(e);
                uses.topicDeleted(e.topic());
                groups.topicDeleted(e.topic(), e.atMs());
            }
            case Event.PartitionChanged e -> {
                topics.partitionChanged(e);
                groups.partitionChanged(e);
                clientMetadata.onLeaderChanged(
                        new TopicPartition(e.topic(), e.partition()), e.atMs());
            }
            case Event.FeatureLevelChanged e -> nodes.featureLevelChanged(e);
            case Event.ConfigChanged e -> topics.configChanged(e);
            case Event.ReplicaOpened e -> topics.replicaOpened(e);
            case Event.ReplicaRoleTaken e -> topics.roleTaken(e);
            case Event.RecordsAppended e -> topics.appended(e, accounts.writer());
            case Event.LogTransactionChanged e -> topics.transactionChanged(e);
            case Event.DuplicateBatchReceived e -> {
                topics.duplicateReceived(e);

                deliveries.duplicateReceived(e);
            }
            case Event.HighWatermarkMoved e -> topics.highWatermarkMoved(e);
            case Event.LogStartMoved e -> topics.logStartMoved(e);
            case Event.SegmentsChanged e -> topics.segmentsChanged(e);
            case Event.SegmentDeleted e -> topics.segmentDeleted(e);
            case Event.LogCompacted e -> topics.compacted(e);
            case Event.LogCut e ->
                    activity.emit(
                            e.atMs(),
                            e.tail() ? Severity.WARNING : Severity.BAD,
                            new Subject.OfNode(e.node()),
                            Message.of("%s: %s", nodes.text(e.node()), e.message()));
            case Event.LogTruncated e -> topics.truncated(e);
            case Event.FollowerAdvanced e -> {}
            case Event.IsrProposed e -> topics.isrProposed(e);
            case Event.ReplicaDeleted e -> topics.replicaDeleted(e);
            case Event.GroupChanged e -> {
                groups.changed(e);
                clients.onGroupChanged(e.group(), e.members());
                clientMetadata.onGroupChanged(e.group(), e.atMs());
            }
            case Event.GroupMemberJoined e -> groups.joined(e, clients.isOfApp(e.clientId()));
            case Event.GroupMemberLeft e -> groups.left(e);
            case Event.GroupMemberRejoined e -> {}
            case Event.GroupTopicChanged e -> {}
            case Event.GroupEpochBumped e -> groups.bumped(e);
            case Event.TargetAssignmentComputed e -> groups.targeted(e);
            case Event.MemberReconciled e -> groups.reconciled(e);
            case Event.OffsetCommitted e -> groups.committed(e);
            case Event.OffsetsForgotten e -> groups.forgotten(e);
            case Event.GroupDeleted e -> groups.deleted(e);
            case Event.SharePartitionLoaded e -> groups.shareLoaded(e);
            case Event.ShareRecordsChanged e -> groups.shareChanged(e);
            case Event.ShareStateReset e -> groups.shareReset(e);
            case Event.TransactionChanged e -> {
                transactions.changed(e);
                runs.transactionChanged(e);
            }
            case Event.TransactionalIdExpired e -> transactions.expired(e);
            case Event.QuotaChanged e -> nodes.quotaChanged(e);
            case Event.ClientThrottled _, Event.ReplicationThrottled _ -> {}
            case Event.ReadReplicaNamed e -> clients.sentToReplica(e);
            case Event.ClientConnected e -> {
                if (!names.follows(e.node(), e.connection())) {
                    clients.connected(e);
                    accounts.attach(e.node(), e.connection(), e.clientId());
                }
            }
            case Event.ClientDisconnected e -> {
                String client = clients.nameOf(e.node(), e.connection());
                clients.disconnected(e.node(), e.connection(), e.atMs());
                usage.disconnected(
                        client,
                        e,
                        diagnostics.hasLinkFaults()
                                || nodes.view().stream()
                                        .anyMatch(node ->
                                                node.isUp()
                                                        && node.state()
                                                                != Snapshot.NodeState.RUNNING));
                messages.disconnected(e.node(), e.connection(), e.atMs());
                deliveries.disconnected(e.node(), e.connection());
            }
            case Event.ClientHungUp e -> clients.hungUp(e, nodes.text(e.node()), traffic.isStill());
            case Event.RequestReceived e -> {
                List<TopicPartition> about = known(e.partitions());
                if (!names.isUndecided(e.node(), e.connection())) {
                    clients.requested(e, about);
                }
                if (RequestApi.of(e.api()) == RequestApi.PRODUCE && clients.isFromOutside(e)) {
                    topics.fedFromOutside(about);
                }
                if (isForPictures && clients.isFromOutside(e)) {
                    uses.requested(e, about);
                }
                groups.requested(e);
                if (isForPictures) {
                    messages.requested(e, about);
                    deliveries.requested(e, about);
                }
            }
            case Event.ResponseSent e -> {
                clients.answered(e);
                groups.answered(e);
                messages.answered(e);
                deliveries.answered(e);
            }
            case Event.FrameParked e -> traffic.parked(e, names.nameOf(e.node(), e.connection()));
            case Event.FrameMovedOn e -> {
                if (e.way() == Event.Way.SWALLOWED) {
                    activity.emit(
                            e.atMs(),
                            Severity.WARNING,
                            new Subject.OfNode(e.node()),
                            Message.of(
                                    FaultText.isByHand(e.why())
                                            ? "the user dropped %s, and its connection with it"
                                            : "a fault of this link dropped %s, and its connection"
                                                    + " with it",
                                    traffic.text(e.frame())));
                }
                traffic.movedOn(e).ifPresent(deliveries::lost);
            }
            case Event.FrameRefused e -> {}
            case Event.ClientDeclared e -> {}
            case Event.ClientLoggedIn e -> {}
            case Event.LoginFailed e -> {}
            case Event.AccessDenied e -> {}
            case Event.AclChanged e -> {}
            case Event.ClientStarted e -> {
                clients.started(e);
                deliveries.started(e);
                uses.started(e);
                clientMetadata.started(e);
            }
            case Event.UserActed e -> {}
            case Event.ActionBegan e -> actions.began(snapshot());
            case Event.ActionEnded e -> actions.ended(e);
            case Event.ClusterContinued e -> actions.continued(e, snapshot());
            case Event.OrdinalsRestored e -> {
                topics.restoreOrdinals(e.topics());
                runs.restoreOrdinals(e.groups());
            }
            case Event.ConsumerStopping e -> runs.stopping(e);
            case Event.ClientRemoved e -> clients.removed(e.client());
            case Event.ClientStopped e -> {
                clients.stopped(e);
                groups.clientStopped(e);
                clientMetadata.stopped(e.client());
            }
            case Event.ProducerProgressed e -> {
                clients.produced(e);
                sent.reported(e.client(), e.sent());
                runs.progressed(e.client(), e.sent());
                deliveries.progressed(e);
            }
            case Event.ConsumerProgressed e -> {
                clients.consumed(e);
                read.reported(e.client(), e.consumed());
                runs.progressed(e.client(), e.consumed());
            }
            case Event.ConsumerRebalanced e -> groups.rebalanced(e);
            case Event.TableChanged e -> {}
            case Event.CountsChanged e -> runs.counted(e);
            case Event.ConsumerPaused e -> groups.paused(e);
            case Event.ClientBelieved e -> clientMetadata.onClientBelieved(e);
            case Event.RecordsLost e -> {
                topics.recordsLost(e);
                clients.addLost(e.client(), e.lastOffset() - e.baseOffset() + 1);
            }
            case Event.RecordsRestored e -> {
                topics.recordsRestored(e);
                clients.addLost(e.client(), -e.count());
            }
        }
    }

    private void refused(Refusal refusal) {
        newestRefusal = refusal;
        String connected = names.nameOf(refusal.node(), refusal.connection());
        String card = connected.isEmpty() ? refusal.client() : connected;
        activity.emit(
                refusal.atMs(),
                Severity.WARNING,
                card.isEmpty() ? new Subject.OfNode(refusal.node()) : new Subject.OfClient(card),
                refusal.text());
    }

    /// The last refusal that was added to the activity list; null before the first.
    public @Nullable Refusal newestRefusal() {
        return newestRefusal;
    }

    /// An invariant that was violated; null while all hold. Cheap enough to ask after each event.
    public @Nullable InvariantResult violated() {
        return diagnostics.violated();
    }

    /// Sets whether the next events are complete and in their true order. Only then are invariants
    /// checked.
    public void inOrder(boolean now) {
        isInOrder = now;
        diagnostics.inOrder(now);
    }

    public Snapshot snapshot() {
        return new Snapshot(
                atMs,
                nodes.controller(),
                nodes.view(),
                topics.view(),
                topics.missing(),
                clients.view(atMs, deliveries, accounts),
                clientMetadata.view(),
                uses.view(),
                groups.view(),
                transactions.view(),
                messages.ofClients(),
                messages.ofNodes(),
                activity.lines(),
                new Counters(
                        events,
                        topics.recordsAppended(),
                        topics.recordsPerSecond(atMs),
                        topics.recordsLost(),
                        topics.leaderChanges(),
                        sent.total(),
                        read.total()),
                messages.isSampled(atMs),
                messages.timeline(nodes.lives()),
                traffic.view(),
                diagnostics.view(
                        nodes.controller(),
                        rights.view(),
                        refusals.view(atMs),
                        totals.view(),
                        actions.view(),
                        atMs));
    }

    /// Returns those of the named partitions that exist.
    private List<TopicPartition> known(Map<String, List<Integer>> named) {
        List<TopicPartition> known = new ArrayList<>();
        named.forEach((topic, numbers) -> {
            for (int number : numbers) {
                TopicPartition id = new TopicPartition(topic, number);
                if (topics.knows(id)) {
                    known.add(id);
                }
            }
        });
        return List.copyOf(known);
    }
}
