package dev.vitrine.run.saved;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.workload.LeaderMoves;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.run.LiveRun;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.util.Map;
import java.util.Set;

/// Restores the leaders that a cluster had when its last run ended. Brokers stop one after the
/// other, so without this the last of them would lead all partitions after the next start.
///
/// @param byPartition the leader's id by partition name
public record StoredLeaders(Map<String, Integer> byPartition) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredLeaders.class);

    /// How long a broker may need to get in sync, and to learn of a change.
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /// Moves the leadership back to the stored leaders. The cluster must be ready. If the move
    /// fails, the cluster works with other leaders, and the sentence below the stage counts them.
    public void restoreIn(LiveRun run) throws InterruptedException {
        Cluster cluster = run.cluster();
        // A broker knows that it lags only when it knows the partition's leader.
        var _ = cluster.awaitPropagation(WAIT_MAX);
        for (int node : cluster.nodeIds()) {
            cluster.laggingReplicas().awaitInSync(node, Set.of(), WAIT_MAX);
        }
        var _ = cluster.awaitPropagation(WAIT_MAX);
        try {
            new LeaderMoves(run.workload().administrator()).moveTo(byPartition);
            var _ = cluster.awaitPropagation(WAIT_MAX);
        } catch (WorkloadException e) {
            if (!Thread.currentThread().isInterrupted()) {
                LOG.warn("The stored leaders did not return: {}", e.getMessage());
            }
        }
        if (Thread.interrupted()) {
            throw new InterruptedException("the cluster was closed");
        }
    }
}
