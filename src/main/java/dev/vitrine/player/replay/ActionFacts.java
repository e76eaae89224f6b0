package dev.vitrine.player.replay;

import static dev.vitrine.lesson.expression.Conditions.atLeast;
import static dev.vitrine.lesson.expression.Conditions.call;
import static dev.vitrine.lesson.expression.Conditions.equal;
import static dev.vitrine.lesson.expression.Conditions.ofName;
import static dev.vitrine.lesson.expression.Conditions.ofPartition;
import static dev.vitrine.player.StateComparison.holdsFrames;
import static dev.vitrine.player.StateComparison.topicsFromOutside;
import static dev.vitrine.player.StateComparison.upOrDown;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.workload.NewOffsets;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// What each action of a session has done, as facts that hold again when the actions are repeated:
/// a topic's partitions, a new leader, the records of a producer, the lag of a group.
final class ActionFacts {
    /// The most facts of one kind for one action. A broker can lead hundreds of partitions.
    private static final int SAME_KIND_MAX = 5;

    /// The groups of the consumers that the session has started.
    private final Set<String> groups = new HashSet<>();

    /// The consumers that are paused or have crashed.
    private final Set<String> idle = new HashSet<>();

    /// How many records each producer was asked to send.
    private final Map<String, Long> requested = new TreeMap<>();

    /// Whether a producer has sent records by itself. Their number is chance.
    private boolean hasRate;

    /// The groups that will have committed the same offsets when the actions are repeated.
    private final Set<String> repeatable = new HashSet<>();

    /// @param text a sentence
    record Fact(String text, Expression condition) {}

    /// The facts of the next action.
    ///
    /// @param before the state just before the action
    /// @param after the state just before the action after it
    List<Fact> next(Action action, Snapshot before, Snapshot after) {
        follow(action);
        List<Fact> facts = new ArrayList<>();
        addNodes(facts, before, after);
        addTopics(facts, before, after);
        addPartitions(facts, before, after);
        addClient(facts, action, after);
        addGroups(facts, action, before, after);
        if (before.traffic().held() == 0 && holdsFrames(after)) {
            facts.add(new Fact("Messages are held.", atLeast(call(Function.HELD), 1)));
        }
        return facts;
    }

    private void follow(Action action) {
        switch (action) {
            case Action.StartConsumer(var plan) -> {
                groups.add(plan.group());
                idle.remove(plan.name());
            }
            case Action.StartProducer(var plan) -> hasRate |= plan.recordsPerSecond() > 0;
            case Action.Send send ->
                    requested.merge(send.producer(), (long) send.records(), Long::sum);
            case Action.DeleteKey deletion -> requested.merge(deletion.producer(), 1L, Long::sum);
            case Action.PauseClient(String client) -> idle.add(client);
            case Action.CrashClient(String client) -> idle.add(client);
            case Action.ResumeClient(String client) -> idle.remove(client);
            case Action.SetOffsets(NewOffsets offsets) when offsets.isOfAllPartitions() ->
                    repeatable.add(offsets.group());
            default -> {}
        }
    }

    private static void addNodes(List<Fact> facts, Snapshot before, Snapshot after) {
        for (NodeView node : after.nodes()) {
            NodeView was = before.node(node.id());
            if (was == null || was.isUp() != node.isUp()) {
                String name = (node.broker() ? "Broker " : "Controller ") + node.id();
                facts.add(new Fact(name + (node.isUp() ? " runs." : " is down."), upOrDown(node)));
            }
        }
    }

    private static void addTopics(List<Fact> facts, Snapshot before, Snapshot after) {
        for (TopicView topic : after.topics()) {
            TopicView was = before.topic(topic.name());
            int partitions = topic.partitions().size();
            if (!topic.internal() && (was == null || was.partitions().size() != partitions)) {
                facts.add(
                        new Fact(
                                "Topic "
                                        + topic.name()
                                        + " has "
                                        + Quantity.of(partitions, "partition")
                                        + ".",
                                partitions(topic, partitions)));
            }
        }
        for (TopicView topic : before.topics()) {
            if (!topic.internal() && after.topic(topic.name()) == null) {
                facts.add(
                        new Fact(
                                "Topic " + topic.name() + " does not exist any more.",
                                partitions(topic, 0)));
            }
        }
    }

    private static Expression partitions(TopicView topic, int partitions) {
        return equal(ofName(Function.PARTITIONS, topic.name()), partitions);
    }

    private static void addPartitions(List<Fact> facts, Snapshot before, Snapshot after) {
        List<Fact> leaders = new ArrayList<>();
        List<Fact> moved = new ArrayList<>();
        List<Fact> inSync = new ArrayList<>();
        for (PartitionView is : after.partitionsOfUsers()) {
            TopicPartition id = is.id();
            PartitionView was = before.partition(id.topic(), id.partition());
            if (was == null) {
                continue;
            }
            if (was.leader() != is.leader()) {
                leaders.add(
                        new Fact(
                                is.isOffline()
                                        ? id + " has no leader."
                                        : "Broker " + is.leader() + " is the leader of " + id + ".",
                                equal(ofPartition(Function.LEADER, id), is.leader())));
            }
            boolean isMoving = !is.adding().isEmpty() || !is.removing().isEmpty();
            if (!isMoving && !was.replicas().equals(is.replicas())) {
                moved.add(
                        new Fact(
                                "The replicas of "
                                        + id
                                        + " are on these brokers: "
                                        + is.replicas().stream()
                                                .map(String::valueOf)
                                                .collect(Collectors.joining(", "))
                                        + ".",
                                equal(ofPartition(Function.REPLICAS, id), is.replicas())));
            }
            if (was.isUnderReplicated() && !is.isUnderReplicated()) {
                inSync.add(
                        new Fact(
                                "All replicas of " + id + " are in sync.",
                                equal(ofPartition(Function.ISR, id), is.isr())));
            }
        }
        for (List<Fact> kind : List.of(leaders, moved, inSync)) {
            kind.stream().limit(SAME_KIND_MAX).forEach(facts::add);
        }
    }

    // ---- clients -------------------------------------------------------------------------------

    private static void addClient(List<Fact> facts, Action action, Snapshot after) {
        String name =
                switch (action) {
                    case Action.StartProducer(var plan) -> plan.name();
                    case Action.StartConsumer(var plan) -> plan.name();
                    case Action.ResumeClient(String client) -> client;
                    case Action.Send send -> send.producer();
                    case Action.DeleteKey deletion -> deletion.producer();
                    default -> "";
                };
        ClientView client = after.client(name);
        if (client == null || !Conditions.canName(name)) {
            return;
        }
        if (client.produced() != null && client.produced().acknowledged() > 0) {
            long stored = client.produced().acknowledged();
            facts.add(
                    new Fact(
                            "At least "
                                    + Quantity.of(stored, "record")
                                    + " of "
                                    + name
                                    + (stored == 1 ? " is" : " are")
                                    + " stored.",
                            atLeast(ofName(Function.ACKNOWLEDGED, name), stored)));
        }
        boolean isAlone = Collections.disjoint(topicsFromOutside(after), client.topics());
        if (client.consumed() != null
                && client.consumed().consumed() > 0
                && isAlone
                && !holdsFrames(after)) {
            long read = client.consumed().consumed();
            facts.add(
                    new Fact(
                            name + " has read at least " + Quantity.of(read, "record") + ".",
                            atLeast(ofName(Function.CONSUMED, name), read)));
        }
    }

    // ---- groups --------------------------------------------------------------------------------

    /// Where a group is in a partition.
    private record Progress(long committed, long end) {
        long lag() {
            return Math.max(0, end - committed);
        }
    }

    /// Whether all records are stored that the session has asked for, and no others.
    private boolean isStored(Snapshot after) {
        return !hasRate
                && requested.entrySet().stream()
                        .allMatch(each -> {
                            ClientView producer = after.client(each.getKey());
                            Produced produced = producer == null ? null : producer.produced();
                            return produced != null
                                    && produced.sent() >= each.getValue()
                                    && produced.pending() == 0;
                        });
    }

    private void addGroups(List<Fact> facts, Action action, Snapshot before, Snapshot after) {
        for (GroupView group : after.groups()) {
            if (groups.contains(group.name()) && Conditions.canName(group.name())) {
                addGroup(facts, action, group, before.group(group.name()), after);
            }
        }
    }

    /// When the actions are repeated, a running consumer may have read more or less at this moment.
    /// So its lag is a fact only if it is 0, which it will be again. The lag of a group that reads
    /// nothing is a fact if it had read everything before. It can be larger, because a producer may
    /// send a batch again.
    private void addGroup(
            List<Fact> facts,
            Action action,
            GroupView group,
            @Nullable GroupView earlier,
            Snapshot after) {
        String name = group.name();
        Map<TopicPartition, Progress> now = progress(group);
        Map<TopicPartition, Progress> was = earlier == null ? Map.of() : progress(earlier);
        Set<String> fromOutside = topicsFromOutside(after);
        boolean isKnown =
                !now.isEmpty()
                        && !holdsFrames(after)
                        && now.keySet().stream().noneMatch(id -> fromOutside.contains(id.topic()))
                        && now.values().stream().noneMatch(each -> each.committed < 0);
        long lag = now.values().stream().mapToLong(Progress::lag).sum();
        boolean isIdle =
                group.members().stream().allMatch(member -> idle.contains(member.clientId()))
                        && (action instanceof Action.SetOffsets || hasSameCommits(was, now));
        boolean isChanged = !now.equals(was);
        if (isKnown && lag == 0) {
            repeatable.add(name);
        } else if (!isKnown || !isIdle || !repeatable.contains(name)) {
            repeatable.remove(name);
            return;
        }
        Expression value = ofName(Function.LAG, name);
        if (isChanged && lag == 0) {
            facts.add(new Fact("The lag of group " + name + " is 0.", equal(value, 0)));
        } else if (isChanged && isStored(after)) {
            facts.add(
                    new Fact(
                            "The lag of group " + name + " is at least " + lag + ".",
                            atLeast(value, lag)));
        }
    }

    private static boolean hasSameCommits(
            Map<TopicPartition, Progress> was, Map<TopicPartition, Progress> now) {
        return now.entrySet().stream()
                .allMatch(each -> {
                    Progress before = was.get(each.getKey());
                    return before != null && before.committed == each.getValue().committed;
                });
    }

    private static Map<TopicPartition, Progress> progress(GroupView group) {
        Map<TopicPartition, Progress> progress = new TreeMap<>();
        group.lags()
                .forEach(lag ->
                        progress.put(lag.id(), new Progress(lag.committed(), lag.highWatermark())));
        return progress;
    }
}
