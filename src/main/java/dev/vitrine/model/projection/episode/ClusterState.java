package dev.vitrine.model.projection.episode;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.cause.CausesFold;
import dev.vitrine.model.projection.fold.ClientMetadataFold;
import dev.vitrine.model.projection.fold.ClientsFold;
import dev.vitrine.model.projection.fold.GroupsFold;
import dev.vitrine.model.projection.fold.NodesFold;
import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;

import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The queries with which episodes read the cluster's state from the other folds.
record ClusterState(
        NodesFold nodes,
        TopicsFold topics,
        GroupsFold groups,
        ClientsFold clients,
        ClientMetadataFold metadata,
        CausesFold causes,
        Exchanges exchanges)
        implements Copyable {

    /// The id of the active controller; -1 for none.
    int controller() {
        return nodes.controller().node();
    }

    /// Whether a node runs, and is not paused.
    boolean works(int node) {
        return nodes.view().stream().anyMatch(each -> each.id() == node && works(each));
    }

    private static boolean works(NodeView node) {
        return node.isUp() && node.state() != Snapshot.NodeState.PAUSED;
    }

    boolean isBroker(int node) {
        return nodes.view().stream().anyMatch(each -> each.id() == node && each.broker());
    }

    boolean isFenced(int node) {
        return nodes.view().stream().anyMatch(each -> each.id() == node && each.fenced());
    }

    boolean lacksMajority() {
        List<NodeView> voters = voters();
        return new Majority(voters.stream().filter(ClusterState::works).count(), voters.size())
                .isLost();
    }

    private List<NodeView> voters() {
        return nodes.view().stream().filter(NodeView::controller).toList();
    }

    /// Whether cuts keep the heartbeats of a broker from each controller that could decide.
    boolean isCutOff(int broker) {
        return !reachesMajority(broker)
                || (controller() >= 0
                        && reachesMajority(controller())
                        && isCut(broker, controller()));
    }

    private boolean reachesMajority(int node) {
        List<NodeView> voters = voters();
        return 2 * voters.stream().filter(each -> !isCut(node, each.id())).count() > voters.size();
    }

    private boolean isCut(int one, int other) {
        return one != other && causes.obstacles().isCut(LinkEnd.of(one), LinkEnd.of(other));
    }

    long brokerSessionMs() {
        return causes.obstacles().timeouts().brokerSessionMs();
    }

    /// The partitions of all topics except Kafka's internal ones.
    Stream<PartitionView> partitions() {
        return topics.view().stream()
                .filter(each -> !each.internal())
                .flatMap(each -> each.partitions().stream());
    }

    /// The clients of the app that have an outdated leader for one of these partitions.
    Stream<Subject> clientsNotTold(Predicate<TopicPartition> partitions) {
        return metadata.view().stream()
                .filter(client ->
                        client.stale().stream()
                                .flatMap(each -> Stream.ofNullable(each.id()))
                                .anyMatch(partitions))
                .map(client -> new Subject.OfClient(client.client()));
    }

    /// The partitions for which a group has committed an offset.
    Set<TopicPartition> committed(String group) {
        return groups.view().stream()
                .filter(each -> each.name().equals(group) && !each.isShared())
                .flatMap(each -> each.lags().stream())
                .filter(lag -> lag.committed() >= 0)
                .map(Snapshot.Lag::id)
                .collect(Collectors.toSet());
    }

    /// Which partitions a client may use: those that it owns, or all if it is no member of a group.
    Predicate<TopicPartition> usedBy(String client) {
        List<Snapshot.MemberView> members =
                groups.view().stream()
                        .flatMap(each -> each.members().stream())
                        .filter(each -> each.clientId().equals(client))
                        .toList();
        Set<TopicPartition> owned =
                members.stream()
                        .flatMap(each -> each.assignment().stream())
                        .collect(Collectors.toSet());
        return id -> members.isEmpty() || owned.contains(id);
    }
}
