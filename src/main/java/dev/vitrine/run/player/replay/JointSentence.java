package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.FaultText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.support.text.Message;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Builds one sentence that describes all actions of one user request.
record JointSentence(List<Action> actions, Snapshot before) {
    /// The maximum number of partition names in a sentence. More partitions are only counted.
    private static final int NAMES_MAX = 3;

    /// Returns the joint sentence; empty if each action needs its own.
    Optional<String> find() {
        if (areAll(Action.Break.class)) {
            return before.nodes().stream().flatMap(node -> ofLinks(node.id()).stream()).findFirst();
        }
        if (areAll(Action.Reassign.class)) {
            return ofReplicaCount().or(this::ofMoves);
        }
        if (only(Action.Reassign.class).size() + only(Action.Elect.class).size()
                == actions.size()) {
            return Optional.of(ofElections());
        }
        if (actions.size() == 1) {
            return Optional.empty();
        }
        if (areAll(Action.SetOffsets.class)) {
            return ofOffsets();
        }
        return areAll(Action.Configure.class) ? Optional.of(ofConfigures()) : Optional.empty();
    }

    private boolean areAll(Class<? extends Action> kind) {
        return actions.stream().allMatch(kind::isInstance);
    }

    private <A extends Action> List<A> only(Class<A> kind) {
        return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private Optional<String> ofLinks(int node) {
        LinkEnd own = LinkEnd.of(node);
        Set<Action> cuts = new HashSet<>();
        Set<Action> heals = new HashSet<>();
        for (Snapshot.NodeView other : before.nodes()) {
            if (other.id() != node) {
                cuts.add(Action.of(new Fault.Cut(own, LinkEnd.of(other.id()), false)));
                heals.add(Action.of(new Fault.Heal(own, LinkEnd.of(other.id()))));
            }
        }
        Message name = FaultText.in(before).names().apply(node);
        Set<Action> all = new HashSet<>(actions);
        if (all.equals(cuts)) {
            return Optional.of(say("We cut %s off from the other brokers.", name));
        }
        return all.equals(heals) ? Optional.of(say("We reconnect %s.", name)) : Optional.empty();
    }

    private List<Integer> replicasBefore(TopicPartition id) {
        PartitionView partition = before.partition(id);
        return partition == null
                ? List.of()
                : partition.replicas().stream()
                        .filter(each -> !partition.removing().contains(each))
                        .toList();
    }

    private List<Integer> replicasAfter(List<Action> done, TopicPartition id) {
        for (Action each : done.reversed()) {
            if (each instanceof Action.Reassign move && move.partition().equals(id)) {
                return move.replicas();
            }
        }
        return replicasBefore(id);
    }

    private Optional<String> ofReplicaCount() {
        List<Action.Reassign> moves = only(Action.Reassign.class);
        Snapshot.TopicView topic = before.topic(moves.getFirst().partition().topic());
        int count = moves.getFirst().replicas().size();
        return topic != null
                        && moves.stream()
                                .map(Action.Reassign::partition)
                                .allMatch(id ->
                                        id.topic().equals(topic.name())
                                                && replicasBefore(id).size() != count)
                        && topic.partitions().stream()
                                .allMatch(each -> replicasAfter(actions, each.id()).size() == count)
                ? Optional.of(say("%s gets %s {replica|replicas}.", topic.name(), count))
                : Optional.empty();
    }

    private Optional<String> ofMoves() {
        List<Action.Reassign> moves = only(Action.Reassign.class);
        if (moves.size() == 1) {
            return Optional.empty();
        }
        Optional<Integer> emptied =
                replicasBefore(moves.getFirst().partition()).stream()
                        .filter(node ->
                                moves.stream()
                                        .allMatch(each ->
                                                replicasBefore(each.partition()).contains(node)))
                        .filter(node ->
                                before.partitions().stream()
                                        .noneMatch(each ->
                                                replicasAfter(actions, each.id()).contains(node)))
                        .findFirst();
        Optional<Integer> filled =
                moves.getFirst().replicas().stream()
                        .filter(node ->
                                moves.stream()
                                        .allMatch(each ->
                                                each.replicas().contains(node)
                                                        && !replicasBefore(each.partition())
                                                                .contains(node)))
                        .findFirst();
        return emptied.map(node -> say("We move all replicas off broker %s.", node))
                .or(() -> filled.map(node -> say("We move replicas to broker %s.", node)))
                .or(() -> Optional.of(say("We move the replicas of %s partitions.", moves.size())));
    }

    /// The sentence for elections. It omits a reassignment before an election, which only chooses
    /// the preferred leader.
    private String ofElections() {
        List<Action.Elect> elections = only(Action.Elect.class);
        List<Integer> leaders =
                elections.stream()
                        .flatMap(each ->
                                replicasAfter(
                                                actions.subList(0, actions.indexOf(each)),
                                                each.partition())
                                        .stream()
                                        .limit(1))
                        .distinct()
                        .toList();
        if (leaders.size() != 1 || elections.stream().anyMatch(Action.Elect::unclean)) {
            return elections.size() == 1
                    ? elections.getFirst().sentence(before)
                    : say("We ask for other leaders for %s partitions.", elections.size());
        }
        return elections.size() > NAMES_MAX
                ? say("We let broker %s lead %s partitions.", leaders.getFirst(), elections.size())
                : say(
                        "We let broker %s lead %s.",
                        leaders.getFirst(),
                        elections.stream()
                                .map(each -> each.partition().toString())
                                .collect(Collectors.joining(", ")));
    }

    /// The joint sentence for resets of one group to explicit offsets. Empty for other positions:
    /// their sentences name no partition, so they are equal anyway.
    private Optional<String> ofOffsets() {
        List<NewOffsets> all =
                only(Action.SetOffsets.class).stream().map(Action.SetOffsets::offsets).toList();
        NewOffsets first = all.getFirst();
        if (!(first.position() instanceof Position.At(long offset))
                || !all.stream().allMatch(each -> each.group().equals(first.group()))) {
            return Optional.empty();
        }
        return Optional.of(
                all.stream().allMatch(each -> each.position().equals(first.position()))
                        ? say("%s goes on at offset %s.", first.group(), offset)
                        : say("We reset the offsets of the group %s.", first.group()));
    }

    /// The sentence for several changed settings. It names their owner only if all have the same
    /// one.
    private String ofConfigures() {
        List<Action.Configure> all = only(Action.Configure.class);
        Map<String, String> values = new HashMap<>();
        all.forEach(each -> values.compute(each.setting(), (_, _) -> each.value()));
        boolean hasOneOwner = all.stream().map(Action.Configure::owner).distinct().count() == 1;
        return ofSettings(
                hasOneOwner ? all.getFirst().ownerName() : "",
                all.stream().map(Action.Configure::setting).distinct().toList(),
                values);
    }

    /// @param owner the name of the settings' owner; empty to omit it
    /// @param values the new values by name; a setting without an entry returns to its default
    static String ofSettings(String owner, List<String> names, Map<String, String> values) {
        String list =
                names.stream()
                        .map(name ->
                                values.containsKey(name)
                                        ? name + "=" + values.get(name)
                                        : say("%s not set", name))
                        .collect(Collectors.joining(", "));
        return owner.isEmpty()
                ? say("We change these settings: %s.", list)
                : say("%s gets these settings: %s.", owner, list);
    }
}
