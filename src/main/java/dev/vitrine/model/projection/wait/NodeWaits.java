package dev.vitrine.model.projection.wait;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.InjectedErrors;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Obstacles.LinkFault;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/// Why nodes, links and the controllers do not work at one moment. Each method returns an empty
/// list for something that works.
public final class NodeWaits {
    /// The minimum disk delay that is named as a cause.
    private static final int SLOW_MS_MIN = 100;

    /// A node acts on the jump of its clock within this time.
    private static final long JUMP_MS = 2_000;

    private static final Subject CLUSTER = new Subject.OfCluster();

    private final Snapshot snapshot;

    /// Caches the results of [#stalled], because many partitions ask about the same node.
    private final Map<Integer, List<Wait>> stalled = new HashMap<>();

    NodeWaits(Snapshot snapshot) {
        this.snapshot = snapshot;
    }

    /// The newest change of this kind about the subject, as a list of at most one element.
    List<Wait> last(Kind kind, Subject about) {
        return snapshot.diagnostics().changes().reversed().stream()
                .filter(change -> change.kind() == kind && change.about().equals(about))
                .limit(1)
                .<Wait>map(Wait.Change::new)
                .toList();
    }

    public boolean works(int id) {
        NodeView node = snapshot.node(id);
        return node != null && node.isUp() && node.state() != NodeState.PAUSED;
    }

    boolean isPaused(int id) {
        NodeView node = snapshot.node(id);
        return node != null && node.state() == NodeState.PAUSED;
    }

    /// Why a node is down or paused.
    public List<Wait> stalled(int id) {
        return works(id) ? List.of() : stalled.computeIfAbsent(id, this::whyStalled);
    }

    private List<Wait> whyStalled(int id) {
        Subject about = new Subject.OfNode(id);
        NodeView node = snapshot.node(id);
        Cause root = node == null ? null : Causes.ofStalled(snapshot, node);
        Message text =
                Message.of(isPaused(id) ? "node %s is paused" : "node %s is not running", id);
        return List.of(
                last(Kind.NODE, about).stream().findFirst().orElse(null)
                                instanceof Wait.Change known
                        ? new Wait.Change(known.change(), root)
                        : Wait.State.of(text, about, List.of()).rootedIn(root));
    }

    /// The faults that stop requests to a broker, or their answers.
    public List<Wait> blocked(LinkEnd asker, int broker, RequestApi... apis) {
        return blocked(asker, LinkEnd.of(broker), false, apis);
    }

    /// The faults that keep a follower from copying a partition.
    List<Wait> notCopying(int follower, int leader, TopicPartition id) {
        List<Wait> found = new ArrayList<>(blocked(LinkEnd.of(follower), leader, RequestApi.FETCH));
        found.addAll(
                faults(
                        new RequestApi[] {RequestApi.FETCH},
                        (links, _) ->
                                links.holdsPartition(
                                        id.topic(), id.partition(), follower, leader)));
        return found;
    }

    private List<Wait> blocked(
            LinkEnd asker, LinkEnd asked, boolean atController, RequestApi... apis) {
        return faults(
                apis,
                (links, key) ->
                        links.isCut(asker, asked)
                                || links.isCut(asked, asker)
                                || links.isHeld(key, asker, asked, atController, true)
                                || links.drop(key, asker, asked, atController) != null
                                || links.drop(key, asked, asker, atController) != null);
    }

    /// The faults that inject errors into the kind of request that has just failed for a client.
    public List<Wait> failing(String client) {
        Obstacles obstacles = snapshot.diagnostics().obstacles();
        Event.ResponseSent answer = obstacles.injected().get(client);
        if (answer == null) {
            return List.of();
        }
        List<Route> routes =
                Route.ofRequest(answer.api(), NumberedName.endOf(client), answer.node());
        List<Wait> causes =
                obstacles.linkFaults().stream()
                        .filter(each ->
                                each.fault() instanceof Fault.Fail fail
                                        && routes.contains(fail.route()))
                        .map(this::cause)
                        .toList();
        Message text =
                Message.of(
                        "broker %s answers %s's %s: %s",
                        answer.node(),
                        client,
                        answer.api(),
                        InjectedErrors.name(answer.error(), true));
        return causes.isEmpty()
                ? causes
                : List.of(Wait.State.of(text, new Subject.OfClient(client), causes));
    }

    /// Whether a fault stops requests on their way to a broker. Other faults stop only the answers.
    public boolean stopsRequests(LinkEnd asker, int broker, RequestApi api) {
        LinkEnd asked = LinkEnd.of(broker);
        return !faults(
                        new RequestApi[] {api},
                        (links, key) ->
                                links.isCut(asker, asked)
                                        || links.isHeld(key, asker, asked, false, false)
                                        || links.drop(key, asker, asked, false) != null)
                .isEmpty();
    }

    /// The machine faults that delay a running node: a slow disk, or a clock whose time stands
    /// still.
    public List<Wait> slowed(int id) {
        return ofMachine(
                id,
                each ->
                        each.stopsTime(snapshot.atMs())
                                || (each.fault() instanceof Fault.SlowDisk(int _, int ms)
                                        && ms >= SLOW_MS_MIN));
    }

    /// The fault that has just made a node's clock jump ahead. The jump expires the sessions and
    /// timeouts that the node monitors.
    public List<Wait> jumped(int id) {
        return ofMachine(
                id, each -> each.jumpMs() > 0 && snapshot.atMs() - each.sinceMs() < JUMP_MS);
    }

    /// The fault that has corrupted a batch in a node's log.
    List<Wait> damaged(int id, TopicPartition log) {
        return ofMachine(
                id,
                each -> each.fault().equals(new Fault.Corrupt(id, log.topic(), log.partition())));
    }

    private List<Wait> ofMachine(int id, Predicate<Obstacles.MachineFault> doesHarm) {
        return snapshot.diagnostics().obstacles().machineFaults().stream()
                .filter(each -> each.fault().node() == id && doesHarm.test(each))
                .map(each -> cause(each.fault(), each.change(), Causes.ofFault(snapshot, each)))
                .toList();
    }

    /// The faults that delay requests to a broker, or their answers.
    public List<Wait> delayed(LinkEnd asker, int broker, RequestApi... apis) {
        LinkEnd asked = LinkEnd.of(broker);
        return faults(
                apis,
                (links, key) ->
                        links.delay(key, asker, asked, false) != null
                                || links.delay(key, asked, asker, false) != null);
    }

    private List<Wait> faults(RequestApi[] apis, Effect effect) {
        List<Wait> found = new ArrayList<>();
        for (LinkFault each : snapshot.diagnostics().obstacles().linkFaults()) {
            Links alone = Links.CLEAR.with(each.fault());
            if (Arrays.stream(apis)
                    .anyMatch(api -> effect.isOn(alone, Fault.apiNames().indexOf(api.name())))) {
                found.add(cause(each));
            }
        }
        return found;
    }

    private interface Effect {
        boolean isOn(Links links, int apiKey);
    }

    private Wait cause(LinkFault link) {
        return cause(link.fault(), link.change(), Causes.ofFault(snapshot, link));
    }

    private Wait cause(Fault fault, long number, Cause root) {
        ClusterChange change = CauseChain.find(snapshot.diagnostics().changes(), number);
        return change != null
                ? new Wait.Change(change, root)
                : Wait.State.of(FaultText.in(snapshot).of(fault), CLUSTER, List.of())
                        .rootedIn(root);
    }

    /// Why there is no working active controller.
    public List<Wait> noController() {
        List<Wait> none = noMajority();
        if (!none.isEmpty() || voters().isEmpty() || works(snapshot.controller().node())) {
            return none;
        }
        // The election needs none of the voters that do not work, so they are not its root cause.
        return List.of(
                Wait.State.of(
                        Message.of("the controllers have not elected an active one yet"),
                        CLUSTER,
                        voters().stream()
                                .flatMap(voter -> stalled(voter).stream())
                                .map(NodeWaits::withoutRoot)
                                .toList()));
    }

    private static Wait withoutRoot(Wait wait) {
        return switch (wait) {
            case Wait.State state -> state.rootedIn(null);
            case Wait.Change known -> new Wait.Change(known.change());
        };
    }

    private List<Integer> voters() {
        return snapshot.nodes().stream().filter(NodeView::controller).map(NodeView::id).toList();
    }

    /// Why the controllers cannot elect an active one.
    public List<Wait> noMajority() {
        List<Integer> voters = voters();
        List<Integer> working = voters.stream().filter(this::works).toList();
        int majority = voters.size() / 2 + 1;
        List<Wait> causes = new ArrayList<>();
        voters.forEach(voter -> causes.addAll(stalled(voter)));
        Message text;
        if (voters.isEmpty()) {
            return List.of();
        } else if (working.size() < majority) {
            text =
                    Message.of(
                            "a majority of the controllers is missing: %s of %s work, and %s are"
                                    + " needed",
                            working.size(), voters.size(), majority);
        } else if (working.stream().noneMatch(voter -> followers(voter, working) >= majority)) {
            text = Message.of("no controller reaches a majority of the controllers");
            working.forEach(one -> working.forEach(other -> causes.addAll(between(one, other))));
        } else {
            return List.of();
        }
        return List.of(Wait.State.of(text, CLUSTER, causes.stream().distinct().toList()));
    }

    /// How many voters could follow a leader, itself included.
    private long followers(int leader, List<Integer> working) {
        return working.stream().filter(voter -> between(voter, leader).isEmpty()).count();
    }

    private List<Wait> between(int follower, int leader) {
        return blocked(LinkEnd.of(follower), LinkEnd.of(leader), true, RequestApi.FETCH);
    }

    /// Why a broker cannot get decisions from the active controller.
    public List<Wait> noControllerFor(int broker) {
        List<Wait> none = noController();
        return none.isEmpty() && snapshot.controller().isKnown()
                ? blocked(
                        LinkEnd.of(broker),
                        LinkEnd.of(snapshot.controller().node()),
                        true,
                        RequestApi.ALTER_PARTITION,
                        RequestApi.BROKER_HEARTBEAT)
                : none;
    }
}
