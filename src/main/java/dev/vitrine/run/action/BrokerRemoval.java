package dev.vitrine.run.action;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.live.time.TimeLimit;
import dev.vitrine.cluster.workload.Administrator;
import dev.vitrine.cluster.workload.Administrator.Replicas;
import dev.vitrine.model.fault.Fault;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

/// Takes a broker out of a cluster as an operator does: its replicas move to other brokers, then it
/// stops and is unregistered. No record is lost.
record BrokerRemoval(Cluster cluster, Administrator administrator, int broker) {
    /// How long the broker may need to stop.
    private static final long STOP_MS_MAX = 20_000;

    /// Returns when the broker is gone.
    ///
    /// @throws ClusterException with one sentence if that is not possible; the broker stays then
    void run() {
        cluster.checkRemovable(broker);
        List<Replicas> moves = moves(administrator.replicas());
        moves.forEach(
                move -> administrator.reassign(move.topic(), move.partition(), move.brokers()));
        administrator.awaitMovesFrom(broker);
        try {
            for (NodeStatus node : cluster.nodes()) {
                if (node.node() == broker && node.state() != NodeStatus.State.DOWN) {
                    TimeLimit.get(
                            cluster.apply(
                                    node.state() == NodeStatus.State.RUNNING
                                            ? new Fault.Stop(broker)
                                            : new Fault.Kill(broker, false)),
                            STOP_MS_MAX);
                }
            }
            TimeLimit.get(cluster.apply(new Fault.Wipe(broker)), STOP_MS_MAX);
        } catch (ExecutionException | TimeoutException e) {
            throw new ClusterException("broker " + broker + " did not stop", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while broker " + broker + " stopped", e);
        }
        administrator.unregister(broker);
        cluster.removeBroker(broker);
    }

    private List<Replicas> moves(List<Replicas> all) {
        ReplicaMoves plan =
                new ReplicaMoves(
                        all,
                        cluster.nodes().stream()
                                .filter(node ->
                                        node.role().isBroker()
                                                && node.state() == NodeStatus.State.RUNNING)
                                .map(NodeStatus::node)
                                .toList());
        plan.stuckOn(broker)
                .ifPresent(stuck -> {
                    String name = stuck.topic() + "-" + stuck.partition();
                    throw new ClusterException(
                            stuck.hasLeader()
                                    ? "no other running broker can take the replica of "
                                            + name
                                            + " from broker "
                                            + broker
                                    : "broker "
                                            + broker
                                            + " cannot be removed while "
                                            + name
                                            + " has no leader");
                });
        return plan.planMovesOff(broker);
    }
}
