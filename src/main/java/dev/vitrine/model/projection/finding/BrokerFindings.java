package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Causes;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds faults of the network and of machines, and running brokers that have no work.
///
/// @param troubles the present troubles; a fault that causes one of them gets no finding of its own
record BrokerFindings(Snapshot now, List<Trouble> troubles) {
    Stream<Finding> find() {
        List<PartitionView> partitions = now.partitionsOfUsers();
        return Stream.concat(
                now.nodes().stream()
                        .filter(node ->
                                node.broker()
                                        && (node.state() == NodeState.RUNNING
                                                || node.state() == NodeState.PAUSED))
                        .flatMap(node -> of(node, partitions).stream()),
                Causes.inEffect(now)
                        .filter(cause ->
                                troubles.stream()
                                        .flatMap(each -> Stream.ofNullable(each.cause()))
                                        .noneMatch(each -> each.includes(cause)))
                        .map(BrokerFindings::of));
    }

    private static Finding of(Cause fault) {
        boolean isOfMachine = fault.kind() == Cause.Kind.MACHINE_FAULT;
        Finding found =
                Finding.of(
                                isOfMachine ? Kind.MACHINE_FAULT : Kind.LINK_FAULT,
                                fault.sinceMs(),
                                Message.of(
                                        isOfMachine
                                                ? "A machine has a fault: %s."
                                                : "The network has a fault: %s.",
                                        fault.text()))
                        .alsoAbout(fault.subjects().stream())
                        .alsoAbout(Stream.of(new Subject.OfCluster()));
        return fault.repairs().isEmpty() ? found : found.advising(Advice.REPAIR);
    }

    private Optional<Finding> of(NodeView node, List<PartitionView> partitions) {
        int id = node.id();
        Subject about = new Subject.OfNode(id);
        if (node.state() == NodeState.PAUSED) {
            return paused(node);
        }
        if (node.fenced() || partitions.isEmpty()) {
            return Optional.empty();
        }
        if (partitions.stream().noneMatch(each -> each.replicas().contains(id))) {
            return Optional.of(
                    Finding.of(
                                    Kind.NO_REPLICAS,
                                    node.sinceMs(),
                                    Message.of("Broker %s has no replica of your topics.", id),
                                    about)
                            .decidedBy(
                                    "kafka-reassign-partitions",
                                    Message.of("Kafka does not move replicas by itself."))
                            .advising(Advice.REASSIGN));
        }
        List<PartitionView> preferred =
                partitions.stream()
                        .filter(each ->
                                each.preferredLeader() == id
                                        && each.leader() != id
                                        && each.isr().contains(id))
                        .toList();
        return preferred.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                        Kind.NOT_LEADING,
                                        node.sinceMs(),
                                        Message.of(
                                                "Broker %s is in sync, but does not lead %s, which"
                                                        + " prefers it.",
                                                id, preferred.getFirst().id()),
                                        about)
                                .decidedBy(
                                        "leader.imbalance.check.interval.seconds",
                                        Message.of(
                                                "It leads after a preferred election."
                                                        + " kafka-leader-election starts one at"
                                                        + " once."))
                                .advising(Advice.LEAD_AGAIN));
    }

    /// Reports the outside programs that are connected to a paused broker. The broker reads no
    /// request, so nothing else shows that they wait.
    private Optional<Finding> paused(NodeView node) {
        List<Subject.OfClient> programs =
                now.clients().stream()
                        .filter(each ->
                                !each.inApp()
                                        && each.links().stream()
                                                .anyMatch(link ->
                                                        link.node() == node.id()
                                                                && link.connections() > 0))
                        .map(each -> new Subject.OfClient(each.name()))
                        .toList();
        return programs.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        Finding.of(
                                        Kind.CONNECTED_TO_PAUSED,
                                        node.sinceMs(),
                                        Message.of(
                                                "Broker %s is paused, and answers nothing on its"
                                                        + " open connections.",
                                                node.id()),
                                        new Subject.OfNode(node.id()))
                                .alsoAbout(programs.stream())
                                .decidedBy(
                                        "request.timeout.ms",
                                        Message.of(
                                                "A client that has sent it a request waits for"
                                                        + " request.timeout.ms.")));
    }
}
