package dev.vitrine.watch;

import org.apache.kafka.clients.ClientResponse;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumRequest;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Optional;

/// Asks for the active controller. Without a majority the answer does not come, so the request has
/// a connection of its own, and a poll waits only briefly for it.
final class QuorumPoll {
    private static final long WAIT_MS = 200;

    private final Connections connections;
    private @Nullable Node through;
    private boolean isAsking;
    private boolean isRefused;
    private int leader = -1;
    private int epoch;

    QuorumPoll(Connections connections) {
        this.connections = connections;
    }

    void poll(Optional<Node> broker) {
        if (broker.isEmpty()) {
            leader = -1;
        }
        // Each refused request would be a line in the authorizer's log.
        if (isAsking || isRefused || broker.isEmpty()) {
            return;
        }
        Node second = new Node(Integer.MAX_VALUE, broker.get().host(), broker.get().port());
        if (!second.equals(through)) {
            connections.disconnect(second);
            connections.connect(List.of(second));
            through = second;
        }
        isAsking = true;
        if (!connections.send(
                second,
                new DescribeQuorumRequest.Builder(
                        DescribeQuorumRequest.singletonRequest(
                                Topic.CLUSTER_METADATA_TOPIC_PARTITION)),
                this::take)) {
            isAsking = false;
            leader = -1;
        }
        connections.workUntil(() -> !isAsking, WAIT_MS);
    }

    private void take(ClientResponse response) {
        isAsking = false;
        leader = -1;
        isRefused = response.versionMismatch() != null;
        if (response.responseBody() instanceof DescribeQuorumResponse answer) {
            isRefused = answer.data().errorCode() == Errors.CLUSTER_AUTHORIZATION_FAILED.code();
            answer.data().topics().stream()
                    .flatMap(each -> each.partitions().stream())
                    .filter(each -> each.errorCode() == 0 && each.leaderEpoch() >= epoch)
                    .forEach(each -> {
                        leader = each.leaderId();
                        epoch = each.leaderEpoch();
                    });
        }
    }

    /// -1 if it is not known.
    int leader() {
        return leader;
    }

    int epoch() {
        return epoch;
    }

    boolean isRefused() {
        return isRefused;
    }
}
