package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.NameLists;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.stream.Stream;

/// Describes the present state of the cluster, a node, a topic or a group. This is the answer to
/// "why?" where nothing is wrong.
record Descriptions(Snapshot now) {
    /// The maximum number of topics, and of groups, in the description of the cluster.
    private static final int SUBJECTS_MAX = 10;

    /// Describes a subject. Empty for a client, which its account describes.
    Stream<Finding> of(Subject subject) {
        return switch (subject) {
            case Subject.OfCluster _ ->
                    Stream.of(
                                    Stream.of(state(cluster(), subject)),
                                    now.topics().stream()
                                            .filter(each -> !each.internal())
                                            .limit(SUBJECTS_MAX)
                                            .flatMap(each -> of(new Subject.OfTopic(each.name()))),
                                    now.groups().stream()
                                            .limit(SUBJECTS_MAX)
                                            .flatMap(each -> of(new Subject.OfGroup(each.name()))))
                            .flatMap(each -> each);
            case Subject.OfNode(int id) ->
                    Stream.ofNullable(now.node(id)).map(each -> state(node(each), subject));
            case Subject.OfTopic(String name) ->
                    Stream.ofNullable(now.topic(name)).flatMap(each -> topic(each, subject));
            case Subject.OfGroup(String name) ->
                    Stream.ofNullable(now.group(name))
                            .filter(GroupView::hasConsumers)
                            .flatMap(each -> group(each, subject));
            default -> Stream.empty();
        };
    }

    private static Finding state(Message text, Subject about) {
        return Finding.of(Kind.STATE, 0, text, about);
    }

    private Message cluster() {
        List<NodeView> brokers = now.nodes().stream().filter(NodeView::broker).toList();
        long running =
                brokers.stream()
                        .filter(each -> each.isUp() && each.state() != Snapshot.NodeState.PAUSED)
                        .count();
        return Message.of("Brokers that run: %s of %s.", running, brokers.size());
    }

    private Message node(NodeView node) {
        if (!node.isUp() || node.state() == Snapshot.NodeState.PAUSED) {
            return Message.of(node.isUp() ? "Node %s is paused." : "Node %s is down.", node.id());
        }
        if (!node.broker()) {
            return Message.of(
                    now.controller().node() == node.id()
                            ? "Node %s is the active controller."
                            : "Node %s is a controller, but not the active one.",
                    node.id());
        }
        List<PartitionView> held =
                now.partitionsOfUsers().stream()
                        .filter(each -> each.replicas().contains(node.id()))
                        .toList();
        return Message.of(
                "Broker %s has %s {replica|replicas} of your topics, and leads %s.",
                node.id(),
                held.size(),
                held.stream().filter(each -> each.leader() == node.id()).count());
    }

    private Stream<Finding> topic(Snapshot.TopicView topic, Subject about) {
        List<ClientView> present =
                now.clients().stream()
                        .filter(each -> each.isHere() || now.usage().mayRun(each.name()))
                        .toList();
        List<String> writers =
                present.stream()
                        .filter(each -> each.writes().contains(topic.name()))
                        .map(ClientView::name)
                        .toList();
        List<String> readers =
                present.stream()
                        .filter(each -> reads(each, topic.name()))
                        .map(each -> each.group().isEmpty() ? each.name() : each.group())
                        .distinct()
                        .toList();
        Message none = Message.of("none");
        return Stream.of(
                state(
                        Message.of(
                                "The topic %s has %s {partition|partitions}, and {2$its log ends at"
                                        + " offset|their logs end at the offsets} %s.",
                                topic.name(),
                                topic.partitions().size(),
                                NameLists.of(
                                        topic.partitions().stream()
                                                .map(PartitionView::logEnd)
                                                .toList())),
                        about),
                state(
                        Message.of(
                                "Producers of %s: %s. Its readers: %s.",
                                topic.name(),
                                writers.isEmpty() ? none : NameLists.of(writers),
                                readers.isEmpty() ? none : NameLists.of(readers)),
                        about));
    }

    private boolean reads(ClientView client, String topic) {
        ClientAccount account = now.usage().accounts().all().get(client.name());
        return (client.inApp() || account == null)
                ? client.reads().contains(topic)
                : account.reads(topic);
    }

    private Stream<Finding> group(GroupView group, Subject about) {
        List<String> members = group.members().stream().map(MemberView::clientId).toList();
        List<PartitionView> behind =
                group.lags().stream()
                        .filter(each -> each.lag() > 0)
                        .flatMap(each -> Stream.ofNullable(now.partition(each.id())))
                        .toList();
        Message who =
                members.isEmpty()
                        ? Message.of("The group %s has no members.", group.name())
                        : Message.of(
                                "The group %s has the {3$member|members} %s.",
                                group.name(), NameLists.of(members), members.size());
        Message lag =
                Message.of(
                        "The group %s has not committed the last %s {offset|offsets} of %s.",
                        group.name(), group.totalLag(), NameLists.ofPartitions(now, behind));
        return (behind.isEmpty() ? Stream.of(who) : Stream.of(who, lag))
                .map(text -> state(text, about));
    }
}
