package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeSet;

/// Logs faults, and the changes of nodes and clients. Most chains of causes begin here.
final class NodeCauses implements Copyable {
    private final ChangeLog changes;
    private final TreeSet<Integer> brokers = new TreeSet<>();

    /// The cuts in force, each with the number of its change; at most [Links#FAULTS_MAX].
    private final Map<Fault.Cut, Long> cuts = new LinkedHashMap<>();

    NodeCauses(ChangeLog changes) {
        this.changes = changes;
    }

    /// `broker 1`, or `controller 100` for a node that is no broker.
    Message name(int node) {
        return Message.of(brokers.contains(node) ? "broker %s" : "controller %s", node);
    }

    /// The node's name with a capital letter, for the start of a sentence.
    private Message title(int node) {
        return Message.of(brokers.contains(node) ? "Broker %s" : "Controller %s", node);
    }

    void started(Event.NodeStarted e) {
        if (e.broker()) {
            brokers.add(e.node());
        }
        node(
                Kind.START,
                e.atMs(),
                e.node(),
                Message.of("%s starts", name(e.node())),
                new ChangeKey.NodeStarted(e.node()));
        // The first start of the cluster does not count as an action.
        if (brokers.stream()
                .anyMatch(each -> changes.newest(new ChangeKey.BrokerUnfenced(each)) >= 0)) {
            changes.done(Message.of("%s was started.", title(e.node())));
        }
    }

    void stopping(Event.NodeStopping e) {
        node(
                Kind.NODE,
                e.atMs(),
                e.node(),
                Message.of("%s is stopping", name(e.node())),
                new ChangeKey.NodeStopping(e.node()));
        changes.done(Message.of("%s was asked to stop.", title(e.node())));
    }

    void paused(Event.NodePaused e) {
        if (e.paused()) {
            node(
                    Kind.NODE,
                    e.atMs(),
                    e.node(),
                    Message.of("%s is paused", name(e.node())),
                    new ChangeKey.NodePaused(e.node()));
        } else {
            node(
                    Kind.NODE,
                    e.atMs(),
                    e.node(),
                    Message.of("%s goes on", name(e.node())),
                    new ChangeKey.NodeResumed(e.node()));
        }
        changes.done(
                Message.of(e.paused() ? "%s was paused." : "%s was resumed.", title(e.node())));
    }

    private void node(Kind kind, long atMs, int node, Message text, ChangeKey key) {
        changes.root(atMs, kind, new Subject.OfNode(node), text, key);
    }

    void ended(Event.NodeEnded e) {
        Message text =
                switch (e.ending()) {
                    case STOPPED -> Message.of("%s has stopped", name(e.node()));
                    case KILLED -> Message.of("%s is killed", name(e.node()));
                    case POWER_LOST -> Message.of("%s loses power", name(e.node()));
                    case DISK_FAILED ->
                            Message.of(
                                    "%s stops because its disk failed: %s",
                                    name(e.node()), e.detail());
                    case FAILED -> Message.of("%s fails: %s", name(e.node()), e.detail());
                };
        long cause =
                switch (e.ending()) {
                    case STOPPED -> changes.newest(new ChangeKey.NodeStopping(e.node()));
                    case DISK_FAILED -> changes.newest(new ChangeKey.DiskFilled(e.node()));
                    case KILLED, POWER_LOST -> ClusterChange.ROOT;
                    case FAILED -> ClusterChange.UNKNOWN;
                };
        changes.add(
                e.atMs(),
                Kind.NODE,
                new Subject.OfNode(e.node()),
                text,
                Reason.NONE,
                cause,
                new ChangeKey.NodeEnded(e.node()));
        if (cause == ClusterChange.ROOT) {
            changes.done(
                    Message.of(
                            e.ending() == Event.Ending.POWER_LOST
                                    ? "%s lost power."
                                    : "%s was killed.",
                            title(e.node())));
        }
    }

    /// Logs a fault or repair. Skips pause and resume, which have their own events.
    void fault(Event.FaultInjected e) {
        Fault fault = FaultText.read(e.words());
        if (fault instanceof Fault.Pause || fault instanceof Fault.Resume) {
            return;
        }
        Subject about = fault == null ? new Subject.OfCluster() : FaultText.about(fault);
        Message text =
                fault == null ? Message.plain(e.words()) : new FaultText(this::name).of(fault);
        changes.root(e.atMs(), Kind.FAULT, about, text);
        if (fault != null && !new FaultText(this::name).hasOwnEvent(fault)) {
            changes.done(Message.of("The last action: %s.", text));
        }
        switch (fault) {
            case Fault.FullDisk(int node) -> changes.mark(new ChangeKey.DiskFilled(node));
            case Fault.MendDisk(int node) -> changes.forget(new ChangeKey.DiskFilled(node));
            case Fault.Fail(Route route, String error, int times) when times != 0 ->
                    changes.mark(new ChangeKey.ErrorChosen(route, error));
            case Fault.Cut cut -> cuts.put(cut, changes.nextSeq() - 1);
            case Fault.Heal heal ->
                    cuts.keySet()
                            .removeIf(cut -> Links.CLEAR.with(cut).with(heal).equals(Links.CLEAR));
            case null, default -> {}
        }
    }

    /// The sequence number of the newest unhealed cut between two nodes, from the change `since`
    /// on; [ClusterChange#UNKNOWN] when there is none.
    long cut(long since, int one, int other) {
        LinkEnd here = LinkEnd.of(one);
        LinkEnd there = LinkEnd.of(other);
        long newest = ClusterChange.UNKNOWN;
        for (Map.Entry<Fault.Cut, Long> each : cuts.entrySet()) {
            Links links = Links.CLEAR.with(each.getKey());
            if (each.getValue() >= since
                    && (links.isCut(here, there) || links.isCut(there, here))) {
                newest = Math.max(newest, each.getValue());
            }
        }
        return newest;
    }

    void clientStarted(Event.ClientStarted e) {
        changes.forget(new ChangeKey.ClientStopped(e.client()));
        client(
                e.atMs(),
                e.client(),
                Message.of("%s starts", e.client()),
                ClusterChange.ROOT,
                new ChangeKey.ClientStarted(e.client()));
        changes.done(Message.of("%s was started.", e.client()));
    }

    void consumerStopping(Event.ConsumerStopping e) {
        client(
                e.atMs(),
                e.client(),
                Message.of("%s is stopping", e.client()),
                ClusterChange.ROOT,
                new ChangeKey.ClientStopped(e.client()));
        changes.done(Message.of("%s was asked to stop.", e.client()));
    }

    /// Logs the end of a client. An end with an error is never a root cause, because nobody asked
    /// for it.
    void clientStopped(Event.ClientStopped e) {
        ChangeKey key = new ChangeKey.ClientStopped(e.client());
        long asked = changes.newest(key);
        boolean fails = !(e.why() instanceof Reason.None);
        client(
                e.atMs(),
                e.client(),
                fails
                        ? Message.of("%s stops: %s", e.client(), ReasonText.message(e.why()))
                        : Message.of("%s stops", e.client()),
                fails || asked != ClusterChange.UNKNOWN ? asked : ClusterChange.ROOT,
                key);
        if (fails) {
            changes.done(
                    Message.of(
                            "%s ended with an error: %s", e.client(), ReasonText.message(e.why())));
        } else if (asked == ClusterChange.UNKNOWN) {
            changes.done(
                    Message.of(e.crashed() ? "%s was killed." : "%s was stopped.", e.client()));
        }
    }

    private void client(long atMs, String client, Message text, long cause, ChangeKey key) {
        changes.add(atMs, Kind.CLIENT, new Subject.OfClient(client), text, Reason.NONE, cause, key);
    }
}
