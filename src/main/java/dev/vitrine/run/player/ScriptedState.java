package dev.vitrine.run.player;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.player.Difference.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/// Tracks which nodes and clients should run according to the lesson's script, and finds the user's
/// deviations from that state.
final class ScriptedState {
    private final Cluster cluster;
    private final Workload workload;

    /// The script's nodes have the ids 1 to this number. The user may have added more nodes.
    private int nodes;

    /// The last fault or repair of each node's process.
    private final Map<Integer, Fault> processes = new TreeMap<>();

    /// The running clients, with the actions that started them.
    private final Map<String, Action> clients = new LinkedHashMap<>();

    /// The clients that the script has stopped.
    private final Set<String> stopped = new HashSet<>();

    private final Set<String> paused = new HashSet<>();
    private Links links = Links.CLEAR;

    ScriptedState(Cluster cluster, Workload workload) {
        this.cluster = cluster;
        this.workload = workload;
        this.nodes = cluster.nodeIds().size();
    }

    /// Updates the expected state with an action that the script has run, or found already done.
    void add(Action action) {
        switch (action) {
            case Action.Break(FaultTemplate template) -> add(template.fault());
            case Action.OfClient it -> follow(it);
            case Action.AddBroker() -> nodes++;
            case Action.Configure set
                    when set.owner() instanceof Owner.Producer(String name)
                            && clients.get(name) instanceof Action.StartProducer(var plan) ->
                    clients.put(name, new Action.StartProducer(set.in(plan)));
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.Command _,
                    Action.Time _ -> {}
        }
    }

    private void follow(Action.OfClient action) {
        String client = action.client();
        switch (action.effect()) {
            case STARTS -> start(client, action);
            case STOPS, CRASHES -> stop(client);
            case PAUSES -> paused.add(client);
            case RESUMES -> paused.remove(client);
            case NONE -> {}
        }
    }

    private void start(String client, Action start) {
        clients.put(client, start);
        stopped.remove(client);
        paused.remove(client);
    }

    private void stop(String client) {
        clients.remove(client);
        stopped.add(client);
    }

    private void add(Fault fault) {
        switch (fault) {
            case Fault.OfProcess ofProcess -> processes.put(ofProcess.node(), fault);
            case Fault.OfMachine ofMachine when ofMachine.mayEndProcess() ->
                    processes.put(ofMachine.node(), fault);
            case Fault.OfLinks ofLinks -> links = links.with(ofLinks);
            case Fault.OfMachine _, Fault.OfFrame _ -> {}
        }
    }

    boolean isRunning(String client) {
        return clients.containsKey(client);
    }

    /// Finds the nodes and clients that should run but are gone or paused, and the faults of the
    /// user that block messages.
    List<Difference> missing(Snapshot now) {
        List<Difference> all = new ArrayList<>();
        for (NodeStatus node : cluster.nodes()) {
            if (node.node() <= nodes) {
                addMissing(all, node);
            }
        }
        List<String> running = workload.clients();
        clients.forEach((name, start) -> {
            if (!running.contains(name) && !hasGivenUp(now.client(name))) {
                List<Action> repairs =
                        paused.contains(name)
                                ? List.of(start, new Action.PauseClient(name))
                                : List.of(start);
                all.add(ofClient(Kind.GONE, name, repairs));
            } else if (workload.isPaused(name) && !paused.contains(name)) {
                all.add(ofClient(Kind.PAUSED, name, List.of(new Action.ResumeClient(name))));
            }
        });
        addStoppedMessages(all);
        return all;
    }

    private void addMissing(List<Difference> all, NodeStatus node) {
        Fault last = processes.get(node.node());
        boolean shouldRun =
                last == null
                        || last instanceof Fault.Restart
                        || last instanceof Fault.Resume
                        || last instanceof Fault.Pause;
        if (!shouldRun) {
            return;
        }
        if (node.state() == NodeStatus.State.DOWN || node.state() == NodeStatus.State.STOPPING) {
            List<Action> repairs = new ArrayList<>();
            for (Fault fault : cluster.faults()) {
                if (fault instanceof Fault.OfMachine cause
                        && cause.node() == node.node()
                        && cause.mayEndProcess()) {
                    repairs.add(Action.of(Objects.requireNonNull(cause.end())));
                }
            }
            repairs.add(Action.of(new Fault.Restart(node.node())));
            all.add(ofNode(Kind.GONE, node, repairs));
        } else if (node.state() == NodeStatus.State.PAUSED && !(last instanceof Fault.Pause)) {
            all.add(ofNode(Kind.PAUSED, node, List.of(Action.of(new Fault.Resume(node.node())))));
        }
    }

    /// Whether a client ended because of an error. A lesson may want to show that.
    private static boolean hasGivenUp(@Nullable ClientView client) {
        return client != null && !client.exception().isEmpty();
    }

    /// Adds one difference for all link faults that block messages and are not in the script. Slow
    /// links and disks do not count.
    private void addStoppedMessages(List<Difference> all) {
        List<Action> repairs = new ArrayList<>();
        for (Fault fault : cluster.faults()) {
            boolean isObstacle =
                    fault instanceof Fault.Cut
                            || fault instanceof Fault.Hold
                            || fault instanceof Fault.Drop
                            || fault instanceof Fault.Fail;
            Fault end = fault.end();
            if (isObstacle && end != null && !links.faults().contains(fault)) {
                repairs.add(Action.of(end));
            }
        }
        if (!repairs.isEmpty()) {
            all.add(new Difference(Kind.STOPPED_MESSAGES, new Subject.OfCluster(), false, repairs));
        }
    }

    /// Finds the nodes and clients that run although the script has stopped them.
    List<Difference> restarted() {
        List<Difference> all = new ArrayList<>();
        for (NodeStatus node : cluster.nodes()) {
            Fault last = processes.get(node.node());
            boolean shouldBeDown = last instanceof Fault.Kill || last instanceof Fault.Stop;
            if (shouldBeDown && node.state() != NodeStatus.State.DOWN) {
                Action kill = Action.of(new Fault.Kill(node.node(), false));
                all.add(ofNode(Kind.UNEXPECTED, node, List.of(kill)));
            }
        }
        workload.clients().stream()
                .filter(stopped::contains)
                .forEach(client -> all.add(unexpected(client)));
        return all;
    }

    /// Finds the running clients that the script has never started.
    List<Difference> added() {
        return workload.clients().stream()
                .filter(client -> !clients.containsKey(client) && !stopped.contains(client))
                .map(ScriptedState::unexpected)
                .toList();
    }

    private static Difference unexpected(String client) {
        return ofClient(Kind.UNEXPECTED, client, List.of(new Action.StopClient(client)));
    }

    private static Difference ofNode(Kind kind, NodeStatus node, List<Action> repairs) {
        return new Difference(
                kind, new Subject.OfNode(node.node()), !node.role().isBroker(), repairs);
    }

    private static Difference ofClient(Kind kind, String client, List<Action> repairs) {
        return new Difference(kind, new Subject.OfClient(client), false, repairs);
    }
}
