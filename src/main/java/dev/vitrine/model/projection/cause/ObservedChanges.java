package dev.vitrine.model.projection.cause;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.ActivityLog;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.ClusterChange.Kind;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Logs the differences between two polls of a watched cluster, without causes. It reports nothing
/// for the first poll. After a gap between polls, it reports only the brokers and the controller
/// that answer again.
final class ObservedChanges implements Copyable {
    private final ChangeLog changes;
    private final Map<TopicPartition, Event.PartitionChanged> partitions = new HashMap<>();
    private final Map<String, Event.GroupChanged> groups = new HashMap<>();
    private Event.@Nullable ClusterObserved poll;
    private Event.@Nullable ClusterObserved pollBefore;
    private int controller = -1;
    private boolean lacksController;
    private final PassedCommits passed = new PassedCommits();

    /// The topics that have appeared in this poll.
    private final Set<String> newTopics = new HashSet<>();

    private record Line(Kind kind, Severity severity, Subject about, String key, Message text) {
        /// Whether the line says that a broker or the controller answers again. Such a line is
        /// reported even after a gap between polls, because the user was told of the outage.
        boolean endsSilence() {
            return severity == Severity.GOOD && (kind == Kind.NODE || kind == Kind.CONTROLLER);
        }
    }

    ObservedChanges(ChangeLog changes) {
        this.changes = changes;
    }

    void apply(Event event, ActivityLog activity) {
        List<Line> lines = new ArrayList<>();
        passed.apply(event);
        switch (event) {
            case Event.ClusterObserved e -> {
                endPoll(lines);
                cluster(e, lines);
                controller(e, lines);
            }
            case Event.ReplicaOpened e -> log(e);
            case Event.PartitionChanged e -> partition(e, lines);
            case Event.GroupChanged e -> group(e, lines);
            case Event.TopicCreated e -> {
                newTopics.add(e.topic());
                lines.add(
                        new Line(
                                Kind.TOPIC,
                                Severity.PLAIN,
                                new Subject.OfTopic(e.topic()),
                                "",
                                Message.of("The topic %s appeared", e.topic())));
            }
            case Event.TopicDeleted e -> {
                partitions.keySet().removeIf(id -> id.topic().equals(e.topic()));
                lines.add(
                        new Line(
                                Kind.TOPIC,
                                Severity.WARNING,
                                new Subject.OfTopic(e.topic()),
                                "",
                                Message.of("The topic %s disappeared", e.topic())));
            }
            case Event.GroupDeleted e -> {
                groups.remove(e.group());
                lines.add(
                        new Line(
                                Kind.GROUP,
                                Severity.WARNING,
                                new Subject.OfGroup(e.group()),
                                "",
                                Message.of("The group %s disappeared", e.group())));
            }
            default -> {}
        }
        for (Line each : lines) {
            if (each.endsSilence() || (poll != null && poll.continues())) {
                activity.observed(event.atMs(), each.severity, each.about, each.text);
                changes.add(
                        event.atMs(),
                        each.kind,
                        each.about,
                        each.text,
                        Reason.NONE,
                        ClusterChange.UNKNOWN);
                changes.effect(
                        new ChangeEffect.Observed(
                                each.key.isEmpty() ? each.text.toString() : each.key));
            }
        }
    }

    private void endPoll(List<Line> lines) {
        newTopics.clear();
        if (poll == null) {
            return;
        }
        for (PassedCommits.Passed each : passed.after(poll)) {
            lines.add(
                    new Line(
                            Kind.PARTITION,
                            Severity.WARNING,
                            new Subject.OfPartition(each.id().topic(), each.id().partition()),
                            "passed " + each.group(),
                            Message.of(
                                    "Records of %s were deleted before the group %s had committed"
                                            + " them",
                                    each.id(), each.group())));
        }
    }

    private void log(Event.ReplicaOpened log) {
        TopicPartition id = new TopicPartition(log.topic(), log.partition());
        Event.PartitionChanged partition = partitions.get(id);
        if (partition != null && partition.leader() == log.node()) {
            passed.onLeaderStart(id, log.logStartOffset());
        }
    }

    private void cluster(Event.ClusterObserved now, List<Line> lines) {
        pollBefore = poll;
        poll = now;
        for (Event.SeenBroker each : now.brokers()) {
            Subject about = new Subject.OfNode(each.id());
            Event.SeenBroker before =
                    Stream.ofNullable(pollBefore)
                            .flatMap(it -> it.brokers().stream())
                            .filter(it -> it.id() == each.id())
                            .findFirst()
                            .orElse(null);
            if (before != null && before.answers() != each.answers()) {
                lines.add(
                        new Line(
                                Kind.NODE,
                                each.answers() ? Severity.GOOD : Severity.BAD,
                                about,
                                "",
                                Message.of(
                                        each.answers()
                                                ? "Broker %s answered again"
                                                : "Broker %s stopped answering",
                                        each.id())));
            }
            if ((before != null && before.listed()) != each.listed()) {
                lines.add(
                        new Line(
                                Kind.FENCING,
                                each.listed() ? Severity.GOOD : Severity.WARNING,
                                about,
                                "",
                                Message.of(
                                        each.listed()
                                                ? "Kafka added broker %s to its active brokers"
                                                : "Kafka removed broker %s from its active brokers",
                                        each.id())));
            }
        }
    }

    private void controller(Event.ClusterObserved now, List<Line> lines) {
        lacksController |= now.unseen().contains(Event.Unseen.NO_CONTROLLER);
        if (now.controller() >= 0) {
            if (lacksController) {
                lines.add(
                        new Line(
                                Kind.CONTROLLER,
                                Severity.GOOD,
                                new Subject.OfCluster(),
                                "",
                                Message.of(
                                        "An active controller answered again: node %s",
                                        now.controller())));
            } else if (controller >= 0 && controller != now.controller()) {
                lines.add(
                        new Line(
                                Kind.CONTROLLER,
                                Severity.PLAIN,
                                new Subject.OfCluster(),
                                "",
                                Message.of(
                                        "Node %s became the active controller", now.controller())));
            }
            controller = now.controller();
            lacksController = false;
        }
    }

    private void partition(Event.PartitionChanged now, List<Line> lines) {
        TopicPartition id = new TopicPartition(now.topic(), now.partition());
        Event.PartitionChanged before = partitions.put(id, now);
        Subject about = new Subject.OfPartition(now.topic(), now.partition());
        if (before == null) {
            if (!newTopics.contains(now.topic())) {
                lines.add(
                        new Line(
                                Kind.PARTITION,
                                Severity.PLAIN,
                                about,
                                "added " + now.topic(),
                                Message.of("The partition %s was added", id)));
            }
            return;
        }
        List<Integer> arriving =
                now.addingReplicas().stream()
                        .filter(node -> !before.replicas().contains(node))
                        .toList();
        for (int node : arriving) {
            lines.add(
                    new Line(
                            Kind.PARTITION,
                            Severity.PLAIN,
                            about,
                            "arriving " + node,
                            Message.of("A reassignment began to copy %s to broker %s", id, node)));
        }
        if (arriving.isEmpty() && !before.replicas().equals(now.replicas())) {
            lines.add(
                    new Line(
                            Kind.PARTITION,
                            Severity.PLAIN,
                            about,
                            "replicas " + now.replicas(),
                            Message.of(
                                    "The replicas of %s changed to %s",
                                    id,
                                    now.replicas().stream()
                                            .map(String::valueOf)
                                            .collect(Collectors.joining(", ")))));
        }
        for (int node : now.replicas()) {
            boolean isIn = now.isr().contains(node);
            if (isIn != before.isr().contains(node)) {
                lines.add(
                        new Line(
                                Kind.IN_SYNC,
                                isIn ? Severity.GOOD : Severity.WARNING,
                                about,
                                node + " " + isIn,
                                Message.of(
                                        isIn
                                                ? "Broker %s joined the ISR of %s"
                                                : "Broker %s left the ISR of %s",
                                        node,
                                        id)));
            }
        }
        if (before.leader() != now.leader()) {
            lines.add(
                    new Line(
                            Kind.LEADER,
                            now.leader() < 0 ? Severity.BAD : Severity.GOOD,
                            about,
                            "leader " + now.leader(),
                            now.leader() < 0
                                    ? Message.of("%s lost its leader", id)
                                    : Message.of(
                                            "Broker %s became the leader of %s",
                                            now.leader(), id)));
        }
    }

    private void group(Event.GroupChanged now, List<Line> lines) {
        Event.GroupChanged before = groups.put(now.group(), now);
        if (pollBefore == null || pollBefore.silentGroups().contains(now.group())) {
            return;
        }
        Subject about = new Subject.OfGroup(now.group());
        if (before == null) {
            // The group may be old if its coordinator could not be asked before.
            if (pollBefore.brokers().stream()
                    .anyMatch(each -> each.id() == now.node() && each.answers() && each.listed())) {
                lines.add(
                        new Line(
                                Kind.GROUP,
                                Severity.PLAIN,
                                about,
                                "",
                                Message.of("The group %s appeared", now.group())));
            }
            return;
        }
        onlyIn(before, now)
                .forEach(name ->
                        lines.add(
                                new Line(
                                        Kind.MEMBER,
                                        Severity.WARNING,
                                        about,
                                        "",
                                        Message.of(
                                                "The group %s lost its member %s",
                                                now.group(), name))));
        onlyIn(now, before)
                .forEach(name ->
                        lines.add(
                                new Line(
                                        Kind.MEMBER,
                                        Severity.GOOD,
                                        about,
                                        "",
                                        Message.of(
                                                "The group %s got the member %s",
                                                now.group(), name))));
    }

    private static Stream<String> onlyIn(Event.GroupChanged one, Event.GroupChanged other) {
        Set<String> others =
                other.members().stream()
                        .map(Event.GroupMember::memberId)
                        .collect(Collectors.toSet());
        return one.members().stream()
                .filter(each -> !others.contains(each.memberId()))
                .map(each -> each.clientId().isEmpty() ? each.memberId() : each.clientId());
    }
}
