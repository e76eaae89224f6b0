package dev.vitrine.run.player;

import static dev.vitrine.lesson.expression.Conditions.atLeast;
import static dev.vitrine.lesson.expression.Conditions.call;
import static dev.vitrine.lesson.expression.Conditions.computed;
import static dev.vitrine.lesson.expression.Conditions.equal;
import static dev.vitrine.lesson.expression.Conditions.ofName;
import static dev.vitrine.lesson.expression.Conditions.ofPartition;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Expression;
import dev.vitrine.lesson.expression.Expression.Argument;
import dev.vitrine.lesson.expression.ExpressionPrinter;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Compares two snapshots of a cluster. The result is either facts that a lesson can wait for, or
/// sentences about the differences.
public final class StateComparison {
    private static final String TEXT = "The cluster is in the state that was recorded.";

    private StateComparison() {}

    // ---- facts ---------------------------------------------------------------------------------

    /// Builds the facts that hold when a cluster matches a recorded snapshot: which nodes run and
    /// lead, which replicas are in sync, and how far logs, producers and consumers are. Returns one
    /// fact, or several if one would be too long for a lesson file.
    ///
    /// @param step the step number that begins the ids of the facts: `1.3`
    /// @param isHolding whether frames are held; then the consumers' progress is random, and is not
    ///   compared
    /// @param withinMs the time limit of each fact
    public static List<Expectation> facts(
            String step, Snapshot then, boolean isHolding, long withinMs) {
        List<Expectation> facts = new ArrayList<>();
        List<Expression> some = new ArrayList<>();
        int chars = 0;
        for (Expression each : conditions(then, isHolding)) {
            int more = ExpressionPrinter.of(each).length() + " and ".length();
            if (chars + more > Json.TEXT_CHARS_MAX) {
                facts.add(fact(step + "." + (facts.size() + 1), some, withinMs));
                some.clear();
                chars = 0;
            }
            some.add(each);
            chars += more;
        }
        facts.add(fact(step + "." + (facts.size() + 1), some, withinMs));
        return facts;
    }

    private static Expectation fact(String id, List<Expression> all, long withinMs) {
        Expression condition =
                all.size() == 1 ? all.getFirst() : new Expression.And(List.copyOf(all));
        return new Expectation(
                id, TEXT, When.EVENTUALLY, new ParsedExpression(condition), withinMs);
    }

    private static List<Expression> conditions(Snapshot then, boolean isHolding) {
        List<Expression> all = new ArrayList<>();
        then.nodes().forEach(node -> all.add(upOrDown(node)));
        // A replay lacks the records of outside clients, so nobody can read them.
        Set<String> fromOutside = topicsFromOutside(then);
        for (PartitionView view : then.partitionsOfUsers()) {
            all.add(equal(ofPartition(Function.LEADER, view.id()), view.leader()));
            all.add(equal(ofPartition(Function.ISR, view.id()), view.isr()));
            for (ReplicaView log : view.logs()) {
                if (!fromOutside.contains(view.id().topic())
                        && log.logEndOffset() > 0
                        && isUp(then, log.node())) {
                    all.add(
                            atLeast(
                                    call(
                                            Function.LOG_END_AT,
                                            new Argument.OfPartition(view.id()),
                                            computed(log.node())),
                                    log.logEndOffset()));
                }
            }
        }
        for (ClientView client : then.clients()) {
            if (!Conditions.canName(client.name())) {
                continue;
            }
            if (client.produced() != null) {
                Expression acknowledged = ofName(Function.ACKNOWLEDGED, client.name());
                all.add(atLeast(acknowledged, client.produced().acknowledged()));
            }
            boolean isAlone = Collections.disjoint(fromOutside, client.topics());
            if (client.consumed() != null && isAlone && !isHolding) {
                all.add(
                        atLeast(
                                ofName(Function.CONSUMED, client.name()),
                                client.consumed().consumed()));
            }
        }
        if (holdsFrames(then)) {
            all.add(atLeast(call(Function.HELD), 1));
        }
        return all;
    }

    /// The condition that a node is up or down, as it is in a snapshot.
    public static Expression upOrDown(NodeView node) {
        Expression up = call(Function.UP, computed(node.id()));
        return node.isUp() ? up : new Expression.Not(up);
    }

    /// Whether a fault holds at least one frame. The exact number depends on retries, so it is not
    /// compared. False while time is paused, because then all frames wait.
    public static boolean holdsFrames(Snapshot snapshot) {
        return snapshot.traffic().held() > 0 && !snapshot.traffic().paused();
    }

    /// Only the logs of running nodes are compared: the log of a node that is down may differ by a
    /// record.
    private static boolean isUp(Snapshot snapshot, int node) {
        NodeView view = snapshot.node(node);
        return view != null && view.isUp();
    }

    /// Topics with records from outside clients, even if those clients are gone.
    public static Set<String> topicsFromOutside(Snapshot snapshot) {
        return snapshot.topics().stream()
                .filter(TopicView::isFedFromOutside)
                .map(TopicView::name)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    // ---- sentences -----------------------------------------------------------------------------

    /// One sentence for each difference, the most important first.
    public static List<String> differences(Snapshot then, Snapshot now) {
        List<String> all = new ArrayList<>();
        for (NodeView node : then.nodes()) {
            NodeView here = now.node(node.id());
            if (here == null || here.isUp() != node.isUp()) {
                all.add("Node " + node.id() + (node.isUp() ? " is down." : " runs."));
            }
        }
        for (TopicView topic : then.topics()) {
            if (!topic.internal() && now.topic(topic.name()) == null) {
                all.add("Topic " + topic.name() + " is missing.");
            }
        }
        Set<String> fromOutside = topicsFromOutside(then);
        for (String topic : fromOutside) {
            all.add("The records that outside clients wrote to " + topic + " are missing.");
        }
        for (PartitionView was : then.partitionsOfUsers()) {
            PartitionView is = now.partition(was.id().topic(), was.id().partition());
            if (is != null) {
                addPartition(all, was, is, fromOutside.contains(was.id().topic()));
            }
        }
        for (ClientView client : then.clients()) {
            if (!client.inApp() && client.isHere()) {
                all.add(client.name() + " is an outside client and was not started again.");
            }
        }
        for (GroupView group : then.groups()) {
            GroupView here = now.group(group.name());
            if (here != null && here.coordinator() != group.coordinator()) {
                all.add(
                        difference(
                                "Group " + group.name() + " is coordinated by",
                                node(here.coordinator()),
                                node(group.coordinator())));
            }
        }
        if (then.controller().node() != now.controller().node()) {
            all.add(
                    difference(
                            "The active controller is",
                            node(now.controller().node()),
                            node(then.controller().node())));
        }
        return all;
    }

    /// @param isFromOutside whether outside clients wrote to the partition, so that its log must
    ///   differ
    private static void addPartition(
            List<String> all, PartitionView was, PartitionView is, boolean isFromOutside) {
        TopicPartition id = was.id();
        if (was.leader() != is.leader()) {
            all.add(difference(id + " is led by", node(is.leader()), node(was.leader())));
        }
        if (!List.copyOf(was.isr()).containsAll(is.isr()) || was.isr().size() != is.isr().size()) {
            all.add(
                    difference(
                            "The in-sync replicas of " + id + " are",
                            listed(is.isr()),
                            listed(was.isr())));
        }
        if (!isFromOutside && was.logEnd() != is.logEnd()) {
            all.add(
                    difference(
                            "The log of " + id + " ends at",
                            Long.toString(is.logEnd()),
                            Long.toString(was.logEnd())));
        }
        if (was.leaderEpoch() != is.leaderEpoch()) {
            all.add(
                    difference(
                            "The leader epoch of " + id + " is",
                            Integer.toString(is.leaderEpoch()),
                            Integer.toString(was.leaderEpoch())));
        }
    }

    private static String difference(String what, String now, String then) {
        return what + " " + now + ", not " + then + ".";
    }

    private static String node(int id) {
        return id < 0 ? "no node" : "node " + id;
    }

    private static String listed(Collection<Integer> nodes) {
        return nodes.isEmpty()
                ? "none"
                : nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
