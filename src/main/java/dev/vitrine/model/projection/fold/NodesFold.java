package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Snapshot.Controller;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeline.LifeChange;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Tracks the nodes, their quorum roles and the active controller.
///
/// A starting node replays the whole metadata log, and so repeats old events. An event without an
/// epoch therefore counts only if its node has applied as many records as any other node.
public final class NodesFold implements Copyable {
    private static final long NOTHING_APPLIED = -1;

    private final ActivityLog activity;
    private final Map<Integer, NodeView> nodes = new TreeMap<>();
    private final Map<Integer, Long> brokerEpochs = new TreeMap<>();

    /// The epoch of each broker's last removed registration.
    private final Map<Integer, Long> unregisteredEpochs = new TreeMap<>();

    private final Map<String, Integer> featureLevels = new TreeMap<>();
    private final Map<Integer, Long> appliedOffsets = new TreeMap<>();
    private long furthestApplied = NOTHING_APPLIED;
    private Message lastQuotaLine = Message.EMPTY;
    private Controller controller = new Controller(Controller.NOBODY, 0);
    private final RingBuffer<LifeChange> lives = new RingBuffer<>(SnapshotLimits.LIVES_MAX);
    private List<NodeView> view = List.of();
    private boolean changed;

    /// The time of the last poll; 0 unless the cluster is watched.
    private long polledAtMs;

    public NodesFold(ActivityLog activity) {
        this.activity = activity;
    }

    public void started(Event.NodeStarted event) {
        NodeView before = nodes.get(event.node());
        put(
                new NodeView(
                        event.node(),
                        NodeState.RUNNING,
                        event.atMs(),
                        event.broker(),
                        event.controller(),
                        event.brokerPort(),
                        event.brokerPort(),
                        event.controllerPort(),
                        event.rack(),
                        before != null && before.fenced(),
                        QuorumRole.UNATTACHED,
                        0,
                        "",
                        before == null ? NodeFaults.NONE : before.faults().afterStart()));
        addLifeChange(event.node(), event.atMs(), NodeState.RUNNING);
        appliedOffsets.put(event.node(), NOTHING_APPLIED);
        activity.emit(
                event.atMs(),
                Severity.GOOD,
                new Subject.OfNode(event.node()),
                Message.of(before == null ? "%s started" : "%s is back", text(event.node())));
    }

    /// Updates the nodes from a poll of a watched cluster. A broker that stops answering counts as
    /// unreachable since the previous poll.
    public void observed(Event.ClusterObserved poll) {
        changed |=
                nodes.keySet()
                        .retainAll(poll.brokers().stream().map(Event.SeenBroker::id).toList());
        for (Event.SeenBroker each : poll.brokers()) {
            NodeView before = nodes.get(each.id());
            NodeState state = each.answers() ? NodeState.RUNNING : NodeState.UNREACHABLE;
            long sinceMs =
                    before == null
                            ? poll.atMs()
                            : before.state() == state ? before.sinceMs() : polledAtMs;
            NodeView now =
                    new NodeView(
                            each.id(),
                            state,
                            sinceMs,
                            true,
                            false,
                            each.port(),
                            each.port(),
                            0,
                            each.rack(),
                            !each.listed(),
                            QuorumRole.UNATTACHED,
                            0,
                            "",
                            NodeFaults.NONE);
            if (!now.equals(before)) {
                put(now);
            }
        }
        controller = new Controller(poll.controller(), poll.controllerEpoch());
        polledAtMs = poll.atMs();
    }

    boolean isWatched() {
        return polledAtMs != 0;
    }

    public void paused(Event.NodePaused event) {
        NodeState state = event.paused() ? NodeState.PAUSED : NodeState.RUNNING;
        addLifeChange(event.node(), event.atMs(), state);
        NodeView node = nodes.get(event.node());
        if (node != null) {
            put(node.withState(state, event.atMs(), ""));
        }
        Fault fault =
                event.paused() ? new Fault.Pause(event.node()) : new Fault.Resume(event.node());
        activity.emit(
                event.atMs(),
                event.paused() ? Severity.WARNING : Severity.GOOD,
                new Subject.OfNode(event.node()),
                new FaultText(this::text).of(fault));
    }

    /// @param fault null for a fault that this release does not know
    public void faultInjected(Event.FaultInjected event, @Nullable Fault fault) {
        if (fault == null) {
            activity.emit(
                    event.atMs(),
                    Severity.WARNING,
                    new Subject.OfCluster(),
                    Message.plain(event.words()));
            return;
        }
        if (fault instanceof Fault.OfMachine ofMachine) {
            NodeView node = nodes.get(ofMachine.node());
            if (node != null) {
                put(node.withFaults(node.faults().after(ofMachine)));
            }
        }
        FaultText text = new FaultText(this::text);
        if (!text.hasOwnEvent(fault)) {
            activity.emit(
                    event.atMs(), text.severity(fault), FaultText.about(fault), text.of(fault));
        }
    }

    public List<LifeChange> lives() {
        return lives.view();
    }

    private void addLifeChange(int node, long atMs, NodeState state) {
        lives.add(new LifeChange(node, atMs, state));
    }

    public void stopping(Event.NodeStopping event) {
        addLifeChange(event.node(), event.atMs(), NodeState.STOPPING);
        become(event.node(), NodeState.STOPPING, event.atMs(), "");
        activity.emit(
                event.atMs(),
                Severity.WARNING,
                new Subject.OfNode(event.node()),
                Message.of("%s hands over and stops", text(event.node())));
    }

    public void ended(Event.NodeEnded event) {
        NodeState state =
                switch (event.ending()) {
                    case STOPPED -> NodeState.STOPPED;
                    case KILLED -> NodeState.KILLED;
                    case POWER_LOST -> NodeState.POWER_LOST;
                    case DISK_FAILED -> NodeState.DISK_FAILED;
                    case FAILED -> NodeState.FAILED;
                };
        Message how =
                switch (event.ending()) {
                    case STOPPED -> Message.of("%s stopped", text(event.node()));
                    case KILLED -> Message.of("%s was killed", text(event.node()));
                    case POWER_LOST ->
                            Message.of(
                                    "%s lost power: what was not flushed is gone",
                                    text(event.node()));
                    case DISK_FAILED ->
                            Message.of(
                                    "%s stopped because its disk failed: %s",
                                    text(event.node()), event.detail());
                    case FAILED -> Message.of("%s failed: %s", text(event.node()), event.detail());
                };
        addLifeChange(event.node(), event.atMs(), state);
        become(event.node(), state, event.atMs(), event.detail());
        if (controller.node() == event.node()) {
            controller = new Controller(Controller.NOBODY, controller.epoch());
        }
        activity.emit(
                event.atMs(),
                event.ending() == Event.Ending.STOPPED ? Severity.WARNING : Severity.BAD,
                new Subject.OfNode(event.node()),
                how);
    }

    public void quorumRoleTaken(Event.QuorumRoleTaken event) {
        NodeView node = nodes.get(event.node());
        if (node == null) {
            return;
        }
        put(node.withRole(event.role(), event.term()));
        if (controller.node() == event.node() && event.role() != QuorumRole.LEADER) {
            controller = new Controller(Controller.NOBODY, controller.epoch());
        }
        if (event.role() == QuorumRole.CANDIDATE) {
            activity.emit(
                    event.atMs(),
                    Severity.PLAIN,
                    new Subject.OfNode(event.node()),
                    Message.of(
                            "%s is a candidate for controller in epoch %s",
                            text(event.node()), event.term()));
        }
    }

    public void controllerActivated(Event.ControllerActivated event) {
        if (event.term() < controller.epoch()) {
            return;
        }
        controller = new Controller(event.node(), event.term());
        activity.emit(
                event.atMs(),
                Severity.GOOD,
                new Subject.OfNode(event.node()),
                Message.of("%s is the controller, epoch %s", text(event.node()), event.term()));
    }

    public void metadataApplied(Event.MetadataApplied event) {
        appliedOffsets.put(event.node(), event.offset());
        furthestApplied = Math.max(furthestApplied, event.offset());
    }

    /// Whether the records that this node applies now are new. It allows one record of difference,
    /// because a node may emit a record's events before or after it reports the record as applied.
    boolean isUpToDate(int node) {
        return appliedOffsets.getOrDefault(node, NOTHING_APPLIED) >= furthestApplied - 1;
    }

    /// Logs a quota change only for the first node that applies it. Two nodes may be first at once,
    /// so a repeated message is skipped.
    public void quotaChanged(Event.QuotaChanged event) {
        if (appliedOffsets.getOrDefault(event.node(), NOTHING_APPLIED) >= furthestApplied
                && !event.message().equals(lastQuotaLine)) {
            lastQuotaLine = event.message();
            activity.emit(event.atMs(), Severity.PLAIN, new Subject.OfCluster(), lastQuotaLine);
        }
    }

    /// A newly registered broker is fenced, so the activity log reports its unfencing instead of
    /// its registration.
    public void registered(Event.BrokerRegistered event) {
        long before = brokerEpochs.getOrDefault(event.broker(), 0L);
        NodeView node = nodes.get(event.broker());
        if (event.brokerEpoch() > before && node != null) {
            put(node.registered(event.port()));
        }
        brokerEpochs.put(event.broker(), Math.max(before, event.brokerEpoch()));
    }

    public void fencingChanged(Event.BrokerFencingChanged event) {
        NodeView node = nodes.get(event.broker());
        if (node == null
                || event.brokerEpoch() < brokerEpochs.getOrDefault(event.broker(), 0L)
                || node.fenced() == event.fenced()
                || !isUpToDate(event.node())) {
            return;
        }
        put(node.withFenced(event.fenced()));
        activity.emit(
                event.atMs(),
                event.fenced() ? Severity.WARNING : Severity.GOOD,
                new Subject.OfNode(event.broker()),
                event.fenced()
                        ? Message.of("the controller fences %s", text(event.broker()))
                        : Message.of("%s joined the cluster", text(event.broker())));
    }

    public void unregistered(Event.BrokerUnregistered event) {
        long epoch = brokerEpochs.getOrDefault(event.broker(), 0L);
        if (epoch <= unregisteredEpochs.getOrDefault(event.broker(), 0L)
                || !isUpToDate(event.node())) {
            return;
        }
        unregisteredEpochs.put(event.broker(), epoch);
        NodeView node = nodes.get(event.broker());
        if (node != null && !node.isUp() && !node.controller() && node.faults().wiped()) {
            // The broker has no process, data or registration any more.
            nodes.remove(node.id());
            changed = true;
        } else if (node != null) {
            put(node.withFenced(true));
        }
        activity.emit(
                event.atMs(),
                Severity.WARNING,
                new Subject.OfNode(event.broker()),
                Message.of("%s is no longer registered", text(event.broker())));
    }

    /// A cluster's initial levels get no activity line.
    public void featureLevelChanged(Event.FeatureLevelChanged event) {
        if (!isUpToDate(event.node())) {
            return;
        }
        Integer before = featureLevels.put(event.feature(), event.level());
        if (before != null && before != event.level()) {
            activity.emit(
                    event.atMs(),
                    Severity.PLAIN,
                    new Subject.OfCluster(),
                    event.level() == 0
                            ? Message.of("%s is off", event.feature())
                            : Message.of("%s = %s", event.feature(), event.level()));
        }
    }

    public Controller controller() {
        return controller;
    }

    public Message text(int node) {
        NodeView view = nodes.get(node);
        return Message.of(view == null || view.broker() ? "broker %s" : "controller %s", node);
    }

    @Nullable NodeView node(int id) {
        return nodes.get(id);
    }

    public List<NodeView> view() {
        if (changed) {
            view = List.copyOf(nodes.values());
            changed = false;
        }
        return view;
    }

    private void become(int id, NodeState state, long atMs, String detail) {
        NodeView node = nodes.get(id);
        if (node == null) {
            return;
        }
        boolean up = state == NodeState.STOPPING;
        QuorumRole role = up ? node.quorumRole() : QuorumRole.UNATTACHED;
        put(node.withRole(role, node.epoch()).withState(state, atMs, detail));
    }

    private void put(NodeView node) {
        nodes.put(node.id(), node);
        changed = true;
    }
}
