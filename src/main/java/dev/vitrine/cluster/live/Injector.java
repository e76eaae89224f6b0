package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.time.DilatableClock;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.replica.PartitionFolders;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Applies faults to nodes, disks, links and held frames. The cluster calls it for one fault at a
/// time.
final class Injector {
    private final Cluster cluster;
    private final SortedMap<Integer, ManagedNode> members;
    private final Network network;
    private final DilatableClock clock;
    private final Consumer<Event> events;

    /// Completes when the newest fault of a link is reported. The next one waits for that, because
    /// the nodes may confirm them in another order.
    private CompletableFuture<Void> linksReported = CompletableFuture.completedFuture(null);

    /// @param cluster starts and ends nodes
    Injector(
            Cluster cluster,
            SortedMap<Integer, ManagedNode> members,
            Network network,
            DilatableClock clock,
            Consumer<Event> events) {
        this.cluster = cluster;
        this.members = members;
        this.network = network;
        this.clock = clock;
        this.events = events;
    }

    /// @return completes when the fault is in effect
    /// @throws ClusterException with one sentence when it cannot be applied
    CompletableFuture<Void> apply(Fault fault) {
        return switch (fault) {
            case Fault.Kill kill -> kill(kill);
            case Fault.Stop(int node) -> cluster.stop(node);
            case Fault.Restart(int node) -> {
                cluster.restart(node);
                yield CompletableFuture.completedFuture(null);
            }
            case Fault.Wipe(int node) -> {
                cluster.wipe(node);
                yield inEffect(List.of(), fault);
            }
            case Fault.Pause pause -> pause(pause);
            case Fault.Resume resume -> resume(resume);
            case Fault.Skew skew -> skew(skew);
            case Fault.SlowDisk slow -> slowDisk(slow);
            case Fault.FullDisk full -> fillDisk(full);
            case Fault.MendDisk mend -> mendDisk(mend);
            case Fault.Corrupt corrupt -> corrupt(corrupt);
            case Fault.Cut cut -> cut(cut);
            case Fault.Heal heal -> heal(heal);
            case Fault.Delay delay -> delay(delay);
            case Fault.Drop drop -> drop(drop);
            case Fault.Fail fail -> fail(fail);
            case Fault.Hold hold -> hold(hold);
            case Fault.Release release -> release(release);
            case Fault.Deliver deliver -> deliver(deliver);
            case Fault.Swallow swallow -> swallow(swallow);
            case Fault.DeliverFrame deliver -> deliver(deliver);
            case Fault.SwallowFrame swallow -> swallow(swallow);
            case Fault.DelayFrame delay -> delay(delay);
        };
    }

    /// The lasting faults that are in effect now.
    List<Fault> faults() {
        List<Fault> faults = new ArrayList<>(network.links().faults());
        for (ManagedNode member : members.values()) {
            if (member.state() == NodeStatus.State.PAUSED) {
                faults.add(new Fault.Pause(member.id));
            }
            faults.addAll(member.faults().lasting());
        }
        return faults;
    }

    ManagedNode member(int node) {
        ManagedNode member = members.get(node);
        if (member == null) {
            throw new ClusterException("there is no node " + node);
        }
        return member;
    }

    // ---- nodes ---------------------------------------------------------------------------------

    /// The answers of a node are held at the nodes that asked. They are lost when those have
    /// noticed its death; a release before that would still deliver them.
    private CompletableFuture<Void> kill(Fault.Kill fault) {
        cluster.kill(fault.node(), fault.powerLoss());
        return CompletableFuture.allOf(
                ManagedNode.running(members.values()).stream()
                        // A node that ends in the meantime has no sockets.
                        .map(run -> run.readSockets().exceptionally(_ -> false))
                        .toArray(CompletableFuture[]::new));
    }

    private CompletableFuture<Void> pause(Fault.Pause fault) {
        LiveNode run = member(fault.node()).running();
        if (run.state() != NodeStatus.State.RUNNING) {
            throw new ClusterException("node " + fault.node() + " is not running");
        }
        run.pause();
        return inEffect(List.of(run.linksChanged()), fault);
    }

    private CompletableFuture<Void> resume(Fault.Resume fault) {
        LiveNode run = member(fault.node()).running();
        if (run.state() != NodeStatus.State.PAUSED) {
            throw new ClusterException("node " + fault.node() + " is not paused");
        }
        run.resume();
        return inEffect(List.of(run.linksChanged()), fault);
    }

    private CompletableFuture<Void> skew(Fault.Skew fault) {
        ManagedNode member = member(fault.node());
        member.skewMs = fault.ms();
        LiveNode run = member.run;
        return inEffect(
                run == null ? List.of() : List.of(run.skew(fault.ms()).exceptionally(_ -> false)),
                fault);
    }

    // ---- disks ---------------------------------------------------------------------------------

    private CompletableFuture<Void> slowDisk(Fault.SlowDisk fault) {
        member(fault.node()).storage.slowDownTo(fault.ms());
        return inEffect(List.of(), fault);
    }

    private CompletableFuture<Void> fillDisk(Fault.FullDisk fault) {
        member(fault.node()).storage.fill(true);
        return inEffect(List.of(), fault);
    }

    private CompletableFuture<Void> mendDisk(Fault.MendDisk fault) {
        FileStorage storage = member(fault.node()).storage;
        storage.slowDownTo(0);
        storage.fill(false);
        return inEffect(List.of(), fault);
    }

    private CompletableFuture<Void> corrupt(Fault.Corrupt fault) {
        String partition = fault.topic() + "-" + fault.partition();
        FileStorage storage = member(fault.node()).storage;
        String folder = new PartitionFolders(storage).pathOf(partition);
        // The names of segments are their first offsets: the last one is the newest.
        String newest =
                storage.list(folder).stream()
                        .filter(name -> name.endsWith(".log"))
                        .reduce((_, later) -> later)
                        .orElseThrow(() ->
                                new ClusterException(
                                        "node " + fault.node() + " has no log of " + partition));
        if (!storage.corrupt(folder + "/" + newest)) {
            throw new ClusterException(
                    "the newest segment of "
                            + partition
                            + " on node "
                            + fault.node()
                            + " is empty");
        }
        return inEffect(List.of(), fault);
    }

    // ---- links ---------------------------------------------------------------------------------

    private CompletableFuture<Void> cut(Fault.Cut fault) {
        checkEnds(fault.from(), fault.to());
        return change(links -> links.with(fault), fault);
    }

    private CompletableFuture<Void> heal(Fault.Heal fault) {
        checkEnds(fault.from(), fault.to());
        checkEnded(network.links().outlasting(fault));
        return change(links -> links.with(fault), fault);
    }

    private static void checkEnded(Optional<Fault> left) {
        left.ifPresent(fault -> {
            throw new ClusterException(
                    "\"" + fault.text() + "\" also affects other links: end it as a whole");
        });
    }

    private CompletableFuture<Void> delay(Fault.Delay fault) {
        check(fault.route());
        return change(links -> links.with(fault), fault);
    }

    private CompletableFuture<Void> drop(Fault.Drop fault) {
        check(fault.route());
        return change(links -> links.with(fault), fault);
    }

    /// Its event must come before that of the first failed request, and before that of its end.
    private CompletableFuture<Void> fail(Fault.Fail fault) {
        check(fault.route());
        int node = fault.route().to().node();
        if (cluster.nodes().stream()
                .anyMatch(each -> each.node() == node && !each.role().isBroker())) {
            throw new ClusterException(
                    "node " + node + " is not a broker: clients send it no requests");
        }
        network.atOnce(() -> {
            changeLinks(links -> links.with(fault));
            report(fault);
        });
        return CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> hold(Fault.Hold fault) {
        check(fault.route());
        return change(links -> links.with(fault), fault);
    }

    private CompletableFuture<Void> release(Fault.Release fault) {
        check(fault.route());
        checkEnded(network.links().outlasting(fault));
        return change(links -> links.with(fault), fault);
    }

    private void changeLinks(UnaryOperator<Links> change) {
        try {
            network.change(change);
        } catch (IllegalStateException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    private CompletableFuture<Void> change(UnaryOperator<Links> change, Fault fault) {
        changeLinks(change);
        List<CompletableFuture<Boolean>> nodes = new ArrayList<>();
        for (LiveNode run : ManagedNode.running(members.values())) {
            // A node that ends in the meantime has no links.
            nodes.add(run.linksChanged().exceptionally(_ -> false));
        }
        nodes.add(linksReported.handle((_, _) -> true));
        linksReported = inEffect(nodes, fault);
        return linksReported;
    }

    private void check(Route route) {
        checkEnds(route.from(), route.to());
    }

    /// A client may connect later, so only nodes must exist.
    private void checkEnds(LinkEnd from, LinkEnd to) {
        for (LinkEnd end : List.of(from, to)) {
            if (!end.isClient() && !end.equals(LinkEnd.ANY)) {
                member(end.node());
            }
        }
    }

    // ---- held frames ---------------------------------------------------------------------------

    private CompletableFuture<Void> deliver(Fault.Deliver fault) {
        check(fault.route());
        long frame = firstOn(fault.route());
        return onFrame(frame, run -> run.free(frame, 0), fault);
    }

    private CompletableFuture<Void> swallow(Fault.Swallow fault) {
        check(fault.route());
        long frame = firstOn(fault.route());
        return onFrame(frame, run -> run.swallow(frame, fault.text()), fault);
    }

    private CompletableFuture<Void> deliver(Fault.DeliverFrame fault) {
        return onFrame(fault.frame(), run -> run.free(fault.frame(), 0), fault);
    }

    private CompletableFuture<Void> swallow(Fault.SwallowFrame fault) {
        return onFrame(fault.frame(), run -> run.swallow(fault.frame(), fault.text()), fault);
    }

    private CompletableFuture<Void> delay(Fault.DelayFrame fault) {
        return onFrame(fault.frame(), run -> run.free(fault.frame(), fault.ms()), fault);
    }

    private long firstOn(Route route) {
        long first = 0;
        for (LiveNode run : ManagedNode.running(members.values())) {
            long held = LiveNode.answer(run.heldOn(route).exceptionally(_ -> 0L));
            first = first == 0 || (held != 0 && held < first) ? held : first;
        }
        if (first == 0) {
            throw new ClusterException("no frame is held there");
        }
        return first;
    }

    private CompletableFuture<Void> onFrame(
            long frame, Function<LiveNode, CompletableFuture<Boolean>> change, Fault fault) {
        for (LiveNode run : ManagedNode.running(members.values())) {
            if (LiveNode.answer(change.apply(run))) {
                return inEffect(List.of(), fault);
            }
        }
        throw new ClusterException("frame #" + frame + " is not held");
    }

    private CompletableFuture<Void> inEffect(List<CompletableFuture<Boolean>> nodes, Fault fault) {
        if (fault instanceof Fault.OfMachine ofMachine) {
            member(ofMachine.node()).add(ofMachine);
        }
        return CompletableFuture.allOf(nodes.toArray(CompletableFuture[]::new))
                .thenRun(() -> report(fault));
    }

    private void report(Fault fault) {
        events.accept(new Event.FaultInjected(Event.OUTSIDE, clock.nowMs(), fault.text()));
    }
}
