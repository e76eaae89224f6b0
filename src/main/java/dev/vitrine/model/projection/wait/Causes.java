package dev.vitrine.model.projection.wait;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultCause;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Cause.Kind;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Creates the [Cause]s of faults and of clients that have ended, and finds the root cause in a
/// tree of reasons. Each [Fault] declares its own phrases.
public final class Causes {
    private Causes() {}

    /// The first of the deepest causes in a tree. Nodes in the same state are named together.
    public static Optional<Cause> in(Snapshot now, List<? extends Wait> tree) {
        List<Cause> all = roots(tree);
        if (all.isEmpty()) {
            return Optional.empty();
        }
        Cause first = all.getFirst();
        List<Integer> alike =
                all.stream()
                        .filter(each -> each.kind().state() == first.kind().state())
                        .flatMap(each -> each.nodes().stream())
                        .distinct()
                        .toList();
        return Optional.of(
                first.kind().isOfNodes() && alike.size() > 1
                        ? ofNodes(now, first.kind().state(), alike)
                        : first);
    }

    private static List<Cause> roots(List<? extends Wait> tree) {
        List<Cause> all = new ArrayList<>();
        for (Wait each : tree) {
            List<Cause> deeper =
                    each instanceof Wait.State state ? roots(state.causes()) : List.of();
            all.addAll(deeper);
            if (deeper.isEmpty() && each.root() != null) {
                all.add(each.root());
            }
        }
        return all;
    }

    /// The cause for a node that is down or paused.
    static Cause ofStalled(Snapshot now, NodeView node) {
        int id = node.id();
        if (node.state() == Snapshot.NodeState.DISK_FAILED && node.faults().diskFull()) {
            return new Cause(
                    Kind.DISK_FULL,
                    FaultText.in(now).asCause(new Fault.FullDisk(id)),
                    List.of(new Subject.OfNode(id)),
                    repairs(Kind.NODE_DOWN, node).toList(),
                    "",
                    node.sinceMs());
        }
        return ofNodes(now, node.isUp() ? Kind.NODE_PAUSED : Kind.NODE_DOWN, List.of(id));
    }

    /// The lasting faults of links and machines. An injected error may be used up, so its answers
    /// count as refusals instead.
    public static Stream<Cause> inEffect(Snapshot now) {
        Obstacles obstacles = now.diagnostics().obstacles();
        return Stream.concat(
                        obstacles.linkFaults().stream()
                                .filter(each -> !(each.fault() instanceof Fault.Fail))
                                .map(each -> ofFault(now, each)),
                        obstacles.machineFaults().stream()
                                .filter(each ->
                                        now.isUp(each.fault().node())
                                                && (each.fault().end() != null
                                                        || each.stopsTime(now.atMs())))
                                .map(each -> ofFault(now, each)))
                .distinct();
    }

    /// The cause for a link fault. The cuts that isolate a node together form one cause.
    static Cause ofFault(Snapshot now, Obstacles.LinkFault link) {
        Fault.OfLinks fault = link.fault();
        List<Integer> cutOff =
                now.nodes().stream()
                        .map(NodeView::id)
                        .filter(id ->
                                fault instanceof Fault.Cut cut
                                        && List.of(cut.from(), cut.to()).contains(LinkEnd.of(id))
                                        && now.isCutOff(id))
                        .toList();
        return cutOff.isEmpty()
                ? new Cause(
                        Kind.LINK_FAULT,
                        FaultText.in(now).asCause(fault),
                        List.of(),
                        Stream.ofNullable(fault.end()).toList(),
                        "",
                        link.sinceMs())
                : ofNodes(now, Kind.CUT_OFF, cutOff);
    }

    /// The cause for a disk or clock fault. Setting a clock back stops the time of its process, and
    /// only a restart ends that stop. So a clock that is ahead gets no repair.
    static Cause ofFault(Snapshot now, Obstacles.MachineFault machine) {
        Fault.OfMachine fault = machine.fault();
        int id = fault.node();
        FaultText texts = FaultText.in(now);
        FaultCause words = texts.asCause(fault);
        List<Fault> repairs = Stream.ofNullable(fault.end()).toList();
        if (fault instanceof Fault.Skew(int _, long ms)
                && machine.jumpMs() < Math.min(0, ms)
                && machine.stopsTime(now.atMs())) {
            Message name = texts.names().apply(id);
            Message setBack = Message.of("the clock of %s was set back", name);
            words = new FaultCause(setBack, setBack, Message.of("Restart %s", name));
            repairs = List.of(new Fault.Kill(id, false), new Fault.Restart(id));
        } else if (fault instanceof Fault.Skew(int _, long ms) && ms > 0) {
            repairs = List.of();
        }
        return new Cause(
                Kind.MACHINE_FAULT,
                words,
                List.of(new Subject.OfNode(id)),
                repairs,
                "",
                machine.sinceMs());
    }

    private static Cause ofNodes(Snapshot now, Kind kind, List<Integer> ids) {
        List<NodeView> nodes =
                now.nodes().stream().filter(each -> ids.contains(each.id())).toList();
        Message names = NameLists.ofNodes(nodes);
        FaultCause words =
                switch (kind) {
                    case NODE_PAUSED -> FaultText.in(now).asCause(new Fault.Pause(ids.getFirst()));
                    case CUT_OFF -> FaultCause.ofCutOff(names);
                    default -> FaultText.in(now).asCause(new Fault.Kill(ids.getFirst(), false));
                };
        long sinceMs =
                kind == Kind.CUT_OFF
                        ? now.diagnostics().obstacles().linkFaults().stream()
                                .filter(each ->
                                        each.fault() instanceof Fault.Cut cut
                                                && ids.stream()
                                                        .map(LinkEnd::of)
                                                        .anyMatch(
                                                                List.of(cut.from(), cut.to())
                                                                        ::contains))
                                .mapToLong(Obstacles.LinkFault::sinceMs)
                                .max()
                                .orElse(0)
                        : nodes.stream().mapToLong(NodeView::sinceMs).max().orElse(0);
        return new Cause(
                kind,
                words.ofAll(names, nodes.size()),
                nodes.stream().<Subject>map(each -> new Subject.OfNode(each.id())).toList(),
                nodes.stream().flatMap(each -> repairs(kind, each)).toList(),
                "",
                sinceMs);
    }

    /// The repairs for a node's state. A full disk is repaired before the restart, because the node
    /// would otherwise fail again.
    private static Stream<Fault> repairs(Kind kind, NodeView node) {
        int id = node.id();
        return switch (kind) {
            case NODE_PAUSED -> Stream.of(new Fault.Resume(id));
            case CUT_OFF -> Stream.of(new Fault.Heal(LinkEnd.of(id), LinkEnd.ANY));
            default ->
                    node.faults().diskFull()
                            ? Stream.of(new Fault.MendDisk(id), new Fault.Restart(id))
                            : Stream.of(new Fault.Restart(id));
        };
    }

    /// The cause for a client that has ended. A broker does not see how an outside program ended,
    /// so such a client is just "gone".
    static Cause ofGone(Snapshot now, String name, long sinceMs) {
        ClientView client = now.client(name);
        Subject about = new Subject.OfClient(name);
        if (client == null || !client.inApp() || client.isHere()) {
            return Cause.of(Kind.CLIENT_GONE, Message.of("%s is gone", name), "", sinceMs, about)
                    .withPastText(Message.of("%s was gone", name));
        }
        boolean hasCrashed = client.run().hasCrashed();
        boolean hasFailed = !client.exception().isEmpty();
        return Cause.of(
                        Kind.CLIENT_GONE,
                        Message.of(
                                hasCrashed
                                        ? "%s has crashed"
                                        : hasFailed ? "%s has failed" : "%s was stopped",
                                name),
                        "",
                        sinceMs,
                        about)
                .withPastText(
                        Message.of(
                                hasCrashed
                                        ? "%s had crashed"
                                        : hasFailed ? "%s had failed" : "%s was stopped",
                                name));
    }
}
