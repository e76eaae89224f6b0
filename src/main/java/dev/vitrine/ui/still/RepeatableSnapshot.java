package dev.vitrine.ui.still;

import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.picture.scene.ReceivedRecords;

import java.util.List;

/// Removes the values that differ between runs from a snapshot, so that the stage of free play
/// always looks the same.
public final class RepeatableSnapshot {
    private RepeatableSnapshot() {}

    public static Snapshot of(Snapshot now) {
        return new Snapshot(
                now.atMs(),
                now.controller(),
                now.nodes().stream().map(RepeatableSnapshot::withoutPorts).toList(),
                now.topics(),
                now.missingTopics(),
                now.clients().stream().map(RepeatableSnapshot::withoutRequests).toList(),
                now.clientMetadata(),
                now.topicUses(),
                now.groups().stream().map(RepeatableSnapshot::withoutLagCurve).toList(),
                now.transactions(),
                now.messages(),
                now.nodeMessages(),
                now.activity(),
                now.counters(),
                now.sampled(),
                now.timeline(),
                withoutFrames(now.traffic()),
                now.diagnostics());
    }

    /// Removes the frames: their numbers are random, and so is whether a fault holds a request or
    /// its response.
    private static FrameTraffic withoutFrames(FrameTraffic traffic) {
        return new FrameTraffic(
                traffic.paused(),
                traffic.slowdown(),
                List.of(),
                0,
                List.of(),
                traffic.dates(),
                traffic.faults());
    }

    private static GroupView withoutLagCurve(GroupView group) {
        return new GroupView(
                group.name(),
                group.ordinal(),
                group.coordinator(),
                group.protocol(),
                group.state(),
                group.generation(),
                group.assignor(),
                group.leader(),
                group.members(),
                group.lags(),
                List.of(),
                group.past(),
                group.shares());
    }

    /// Sets the ports to 0. A wrong advertised port stays, because the lesson has chosen it.
    private static NodeView withoutPorts(NodeView node) {
        return new NodeView(
                node.id(),
                node.state(),
                node.sinceMs(),
                node.broker(),
                node.controller(),
                0,
                node.advertisedPort() == node.brokerPort() ? 0 : node.advertisedPort(),
                0,
                node.rack(),
                node.fenced(),
                node.quorumRole(),
                node.epoch(),
                node.detail(),
                node.faults());
    }

    /// Keeps only the links that carried records, without rates, because a client may ask any
    /// broker for metadata.
    private static ClientView withoutRequests(ClientView client) {
        List<Link> links =
                client.links().stream()
                        .filter(link -> !link.produced().isEmpty() || !link.fetched().isEmpty())
                        .map(link ->
                                new Link(
                                        link.node(),
                                        link.connections(),
                                        link.produced(),
                                        link.fetched(),
                                        0,
                                        "",
                                        link.lastAtMs()))
                        .toList();
        return new ClientView(
                client.name(),
                client.inApp(),
                client.produces(),
                client.consumes(),
                client.administers(),
                client.topics(),
                client.group(),
                client.settings(),
                client.software(),
                client.goneAtMs(),
                client.gone(),
                client.exception(),
                links,
                client.produced(),
                client.consumed(),
                client.readReplicas(),
                client.requests(),
                client.requestBytes(),
                client.responseBytes(),
                client.errors(),
                client.delivery(),
                client.run(),
                client.outside());
    }

    /// The records that consumers have received, without those whose order differs from run to run.
    ///
    /// @param varies whether the whole picture differs, so that nothing has to be left out
    static ReceivedRecords received(ReceivedRecords all, Snapshot snapshot, boolean varies) {
        return (consumer, count, recordsMax) ->
                varies || readsOnePartition(consumer, snapshot)
                        ? all.newest(consumer, count, recordsMax)
                        : List.of();
    }

    /// Only with one partition is the order of received records repeatable.
    private static boolean readsOnePartition(String consumer, Snapshot snapshot) {
        ClientView client = snapshot.client(consumer);
        return client != null
                && snapshot.partitions().stream()
                                .filter(partition ->
                                        client.topics().contains(partition.id().topic()))
                                .count()
                        == 1;
    }
}
