package dev.vitrine.model.projection.outcome;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.outcome.ActionOutcome.Kind;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds the [ActionOutcome] of an action whose news would report only side effects. Other actions
/// need no outcome, because the news reports their intended result, such as the failover after a
/// kill.
record Purposes(LastAction action, Snapshot now) {
    /// Empty while the action has not reached its goal, and for actions without an outcome.
    Optional<ActionOutcome> find() {
        return switch (action.kind()) {
            case START -> stillDown().or(this::staticMemberReturned);
            case RESTART -> restarted();
            case CONFIGURE -> topicSettings();
            case CONFIGURE_AT_START ->
                    Optional.of(
                            outcome(
                                    Kind.SETTINGS,
                                    new Subject.OfCluster(),
                                    Message.of(
                                            "%s was changed. A broker must restart to read it, so"
                                                    + " Vitrine did that.",
                                            action.name())));
            case RESET ->
                    Optional.of(
                            outcome(
                                    Kind.OFFSETS,
                                    new Subject.OfGroup(action.name()),
                                    Message.of(
                                            "The offsets of the group %s were reset.",
                                            action.name())));
            case MOVE ->
                    now.partitions().stream()
                                    .allMatch(each ->
                                            each.adding().isEmpty() && each.removing().isEmpty())
                            ? replicationFactor().or(this::replicasOfBroker)
                            : Optional.empty();
            case SEND -> stored();
            case CONTINUE -> Optional.of(clusterBack());
            case KILL, STOP, PAUSE, RESUME, FAULT, REPAIR, OTHER -> Optional.empty();
        };
    }

    private ActionOutcome outcome(Kind kind, Subject about, Message text) {
        return new ActionOutcome(kind, text, Message.EMPTY, List.of(about), action.ended().atMs());
    }

    private static String listed(Stream<?> things) {
        return things.map(String::valueOf).collect(Collectors.joining(", "));
    }

    private Optional<ActionOutcome> stillDown() {
        NodeView started = now.node(action.ended().target());
        List<Integer> down =
                now.nodes().stream()
                        .filter(each -> each.broker() && !each.isUp())
                        .map(NodeView::id)
                        .toList();
        return started == null || !started.broker() || !started.isUp() || down.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new ActionOutcome(
                                Kind.STILL_DOWN,
                                Message.of(
                                        "Broker %s runs again. {3$Broker|Brokers} %s {3$is|are}"
                                                + " still down.",
                                        started.id(), NameLists.of(down), down.size()),
                                Message.EMPTY,
                                down.stream().<Subject>map(Subject.OfNode::new).toList(),
                                action.ended().atMs()));
    }

    private Optional<ActionOutcome> staticMemberReturned() {
        ClientView client = now.client(action.name());
        GroupView group =
                client == null || !client.settings().containsKey("group.instance.id")
                        ? null
                        : now.group(client.group());
        if (client == null || group == null || group.state().isRebalancing()) {
            return Optional.empty();
        }
        List<MemberView> earlier =
                action.before().groups().stream()
                        .filter(each ->
                                each.name().equals(group.name())
                                        && each.generation() == group.generation())
                        .flatMap(each -> each.members().stream())
                        .toList();
        boolean isBack =
                group.members().stream()
                        .filter(each ->
                                each.clientId().equals(client.name())
                                        && !each.assignment().isEmpty()
                                        && !now.usage().vanished().containsKey(each.memberId()))
                        .anyMatch(each ->
                                earlier.stream()
                                        .anyMatch(
                                                was -> was.assignment().equals(each.assignment())));
        return isBack
                ? Optional.of(
                        new ActionOutcome(
                                Kind.SAME_PLACE,
                                Message.of(
                                        "%s has its partitions again without a rebalance, because"
                                                + " it has a group.instance.id.",
                                        client.name()),
                                Message.EMPTY,
                                List.of(
                                        new Subject.OfClient(client.name()),
                                        new Subject.OfGroup(group.name())),
                                action.ended().atMs()))
                : Optional.empty();
    }

    private static Map<String, String> changed(
            Map<String, String> before, Map<String, String> after) {
        Map<String, String> changed = new TreeMap<>(after);
        changed.entrySet().removeAll(before.entrySet());
        return changed;
    }

    private Optional<ActionOutcome> restarted() {
        ClientView client = now.client(action.name());
        if (client == null || !client.isHere()) {
            return Optional.empty();
        }
        List<Message> settings =
                action.before().clients().stream()
                        .filter(each -> each.name().equals(client.name()))
                        .flatMap(then ->
                                changed(then.settings(), client.settings()).entrySet().stream())
                        .map(each ->
                                switch (each.getKey()) {
                                    case "rate" -> Message.plain(each.getValue());
                                    case "processing" ->
                                            Message.of("%s per record", each.getValue());
                                    default -> Message.plain(each.toString());
                                })
                        .toList();
        return Optional.of(
                outcome(
                        Kind.SETTINGS,
                        new Subject.OfClient(client.name()),
                        settings.isEmpty()
                                ? Message.of("%s runs again.", client.name())
                                : Message.of(
                                        "%s runs again, now with %s.",
                                        client.name(), Message.join(", ", settings))));
    }

    /// Empty unless several settings have changed, because a single change has its own sentence.
    private Optional<ActionOutcome> topicSettings() {
        TopicView topic = now.topic(action.name());
        return topic == null
                ? Optional.empty()
                : earlier(topic)
                        .map(then -> changed(then.configs(), topic.configs()))
                        .filter(settings -> settings.size() > 1)
                        .map(settings ->
                                outcome(
                                        Kind.SETTINGS,
                                        new Subject.OfTopic(topic.name()),
                                        Message.of(
                                                "The topic %s now has %s.",
                                                topic.name(),
                                                listed(settings.entrySet().stream()))));
    }

    private Optional<TopicView> earlier(TopicView topic) {
        return action.before().topics().stream()
                .filter(each -> each.name().equals(topic.name()))
                .findFirst();
    }

    private Optional<ActionOutcome> replicationFactor() {
        return now.topics().stream()
                .filter(topic ->
                        !topic.internal()
                                && sizes(topic).size() == 1
                                && earlier(topic)
                                        .filter(then -> !sizes(then).equals(sizes(topic)))
                                        .isPresent())
                .findFirst()
                .map(topic ->
                        outcome(
                                Kind.REPLICAS,
                                new Subject.OfTopic(topic.name()),
                                Message.of(
                                        "Each partition of %s now has %s {replica|replicas}.",
                                        topic.name(), sizes(topic).getFirst())));
    }

    private static List<Integer> sizes(TopicView topic) {
        return topic.partitions().stream().map(each -> each.replicas().size()).distinct().toList();
    }

    /// The outcome for a broker that has given up all its replicas, or has got its first replicas.
    private Optional<ActionOutcome> replicasOfBroker() {
        return now.nodes().stream()
                .map(NodeView::id)
                .filter(id -> {
                    long had = replicasOn(id, action.before().topics());
                    long has = replicasOn(id, now.topics());
                    return had + has > 1 && (had == 0 || has == 0);
                })
                .min(Comparator.comparingLong(id -> replicasOn(id, now.topics())))
                .map(id ->
                        outcome(
                                Kind.REPLICAS,
                                new Subject.OfNode(id),
                                Message.of(
                                        "Broker %s now has %s replicas, those of internal topics"
                                                + " included.",
                                        id, replicasOn(id, now.topics()))));
    }

    private static long replicasOn(int broker, List<TopicView> topics) {
        return topics.stream()
                .flatMap(each -> each.partitions().stream())
                .filter(each -> each.replicas().contains(broker))
                .count();
    }

    private Optional<ActionOutcome> stored() {
        ClientView producer = now.client(action.name());
        long records =
                now.diagnostics()
                        .totals()
                        .since(action.before().totals())
                        .of(RecordTotals.Kind.ACKNOWLEDGED, action.name());
        return producer == null || producer.asksForNoAnswer() || records == 0
                ? Optional.empty()
                : Optional.of(
                        outcome(
                                Kind.STORED,
                                new Subject.OfClient(producer.name()),
                                Message.of(
                                        "%s was asked to send, and has stored %s {record|records}"
                                                + " since then.",
                                        producer.name(), records)));
    }

    private ActionOutcome clusterBack() {
        Event.LastRun last = action.lastRun();
        List<Message> differences = new ArrayList<>();
        List<Integer> back = last.down().stream().filter(now::isUp).toList();
        if (!back.isEmpty()) {
            differences.add(
                    Message.of(
                            "{2$Broker|Brokers} %s {2$runs|run} again.",
                            listed(back.stream()), back.size()));
        }
        if (last.hadFaults()) {
            differences.add(Message.of("All faults have ended."));
        }
        long moved =
                now.partitionsOfUsers().stream()
                        .filter(each ->
                                !each.isOffline()
                                        && each.leader()
                                                != last.leaders()
                                                        .getOrDefault(
                                                                each.id().toString(),
                                                                each.leader()))
                        .count();
        if (moved > 0) {
            differences.add(
                    Message.of("%s {partition has|partitions have} another leader.", moved));
        }
        differences.add(Message.of("The time bar starts at zero."));
        return new ActionOutcome(
                Kind.CLUSTER_BACK,
                Message.of("Your cluster is back."),
                Message.join(" ", differences),
                List.of(new Subject.OfCluster()),
                action.ended().atMs());
    }
}
