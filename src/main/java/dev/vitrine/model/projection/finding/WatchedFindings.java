package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Observation;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Computes the findings for a cluster that is watched from outside.
record WatchedFindings(Snapshot now, Observation seen) {
    List<Finding> find() {
        return Stream.of(
                        // A missing controller explains why a silent broker stays listed, so it
                        // comes first.
                        unseen(each -> each == Event.Unseen.NO_CONTROLLER),
                        silent(true),
                        silent(false),
                        unseen(each -> each != Event.Unseen.NO_CONTROLLER),
                        noTopics(),
                        partitions(
                                Kind.NO_LEADER,
                                PartitionView::isOffline,
                                (count, first) ->
                                        Message.of(
                                                "%s {partition has|partitions have} no leader, such"
                                                        + " as %s.",
                                                count, first)),
                        partitions(
                                Kind.SEEN_UNHEALTHY,
                                each -> !each.isOffline() && each.isUnderReplicated(),
                                (count, first) ->
                                        Message.of(
                                                "%s {partition has|partitions have} a replica"
                                                        + " outside the ISR, such as %s.",
                                                count, first)),
                        partitions(
                                Kind.SEEN_MOVING,
                                each -> !each.adding().isEmpty(),
                                (count, first) ->
                                        Message.of(
                                                "A reassignment is moving %s"
                                                        + " {partition|partitions}, such as %s.",
                                                count, first)),
                        now.groups().stream().flatMap(this::group))
                .flatMap(each -> each)
                .sorted(Comparator.comparing(Finding::kind))
                .toList();
    }

    private long secondsSince(long ms) {
        return (now.atMs() - ms) / 1_000;
    }

    private Stream<Finding> silent(boolean listed) {
        List<NodeView> nodes =
                now.nodes().stream()
                        .filter(each -> !each.isUp() && each.fenced() != listed)
                        .toList();
        if (nodes.isEmpty()) {
            return Stream.empty();
        }
        String ids =
                nodes.stream()
                        .map(each -> Integer.toString(each.id()))
                        .collect(Collectors.joining(", "));
        Finding finding =
                Finding.of(
                                Kind.NO_ANSWER,
                                nodes.stream().mapToLong(NodeView::sinceMs).max().orElseThrow(),
                                Message.of(
                                        nodes.size() == 1
                                                ? "Broker %s does not answer."
                                                : "The brokers %s do not answer.",
                                        ids))
                        .alsoAbout(nodes.stream().map(each -> new Subject.OfNode(each.id())));
        return Stream.of(
                listed
                        ? finding.decidedBy(
                                "",
                                Message.of(
                                        "The last metadata still lists %s, so leaders and ISRs may"
                                                + " be out of date.",
                                        nodes.stream()
                                                .map(now::addressOf)
                                                .collect(Collectors.joining(", "))))
                        : finding);
    }

    private Stream<Finding> unseen(Predicate<Event.Unseen> isWanted) {
        return seen.poll().unseen().stream().filter(isWanted).map(this::finding);
    }

    private Finding finding(Event.Unseen what) {
        Subject cluster = new Subject.OfCluster();
        return switch (what) {
            case METADATA ->
                    Finding.of(
                            Kind.NO_ANSWER,
                            seen.metadataAtMs(),
                            Message.of(
                                    "The leaders and ISRs are %s s old.",
                                    secondsSince(seen.metadataAtMs())),
                            cluster);
            case TOO_MUCH ->
                    Finding.of(
                                    Kind.NOT_WATCHED,
                                    0,
                                    Message.of(
                                            "The cluster has more than 10 000 partitions or 1000"
                                                    + " groups."),
                                    cluster)
                            .decidedBy(
                                    "",
                                    Message.of(
                                            "Watch a part of it: name topics or groups (--topic,"
                                                    + " --group)."));
            case NO_CONTROLLER ->
                    Finding.of(
                                    Kind.NO_ANSWER,
                                    0,
                                    Message.of("No active controller answers."),
                                    cluster)
                            .decidedBy(
                                    "",
                                    Message.of(
                                            "Without one, no leader or ISR can change. It needs a"
                                                    + " majority of the controllers."));
            case THROTTLED ->
                    Finding.of(
                                    Kind.NOT_VISIBLE,
                                    0,
                                    Message.of(
                                            "A quota slows Vitrine down, so the picture changes"
                                                    + " less often."),
                                    cluster)
                            .decidedBy(
                                    "",
                                    Message.of(
                                            "The quota request_percentage applies to your user and"
                                                    + " to the client id vitrine-watch."));
            case DENIED_TOPIC ->
                    Finding.of(
                            Kind.NOT_WATCHED,
                            0,
                            Message.of(
                                    "You lack the right Describe on a topic that you have named."),
                            cluster);
            case CONTROLLER ->
                    Finding.of(
                                    Kind.NOT_VISIBLE,
                                    0,
                                    Message.of("The cluster does not tell its active controller."),
                                    cluster)
                            .decidedBy(
                                    "",
                                    Message.of(
                                            "That needs KRaft, and the right Describe on the"
                                                    + " cluster."));
        };
    }

    private Stream<Finding> noTopics() {
        return now.topics().isEmpty() && !seen.poll().unseen().contains(Event.Unseen.METADATA)
                ? Stream.of(
                        Finding.of(
                                        Kind.MISSING_TOPIC,
                                        0,
                                        Message.of("No topic is visible."),
                                        new Subject.OfCluster())
                                .decidedBy(
                                        "",
                                        Message.of(
                                                "There is none, your filter chooses none, or you"
                                                        + " lack the right Describe on them.")))
                : Stream.empty();
    }

    private Stream<Finding> partitions(
            Kind kind,
            Predicate<PartitionView> isSo,
            BiFunction<Integer, TopicPartition, Message> text) {
        List<TopicPartition> ids =
                now.partitions().stream().filter(isSo).map(PartitionView::id).toList();
        return ids.isEmpty() || seen.isInDoubt()
                ? Stream.empty()
                : Stream.of(
                        Finding.of(kind, 0, text.apply(ids.size(), ids.getFirst()))
                                .alsoAbout(
                                        ids.stream()
                                                .map(id ->
                                                        new Subject.OfPartition(
                                                                id.topic(), id.partition()))));
    }

    private Stream<Finding> group(GroupView group) {
        Subject about = new Subject.OfGroup(group.name());
        Long atMs = seen.silentGroups().get(group.name());
        if (atMs != null) {
            return Stream.of(
                    Finding.of(
                            Kind.NO_ANSWER,
                            atMs,
                            Message.of(
                                    "The members and commits of the group %s are %s s old.",
                                    group.name(), secondsSince(atMs)),
                            about));
        }
        return Stream.concat(
                now.diagnostics().incidents().stream()
                        .filter(each ->
                                each.lasts()
                                        && each.kind() == Incident.Kind.GROWING_LAG
                                        && each.about().equals(about))
                        .map(each -> LagTroubles.of(now, group, each).finding(Kind.LAG_GROWS)),
                group.state().isRebalancing()
                        ? Stream.of(
                                Finding.of(
                                        Kind.REBALANCING,
                                        now.atMs(),
                                        Message.of("The group %s rebalances.", group.name()),
                                        about))
                        : Stream.empty());
    }
}
