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

/// The leaders that a cluster had when its last run ended. Its brokers stop one after the other, so
/// after the next start the last of them leads all partitions.
///
/// @param byPartition by the name of the partition
public record StoredLeaders(Map<String, Integer> byPartition) {
    private static final Logger LOG = LoggerFactory.getLogger(StoredLeaders.class);

    /// How long a broker may need to get in sync, and to learn of a change.
    private static final Duration WAIT_MAX = Duration.ofSeconds(10);

    /// Gives them their partitions back, in a cluster that is ready. If that fails, the cluster
    /// works with other leaders, and the sentence below the stage counts them.
    public void restoreIn(LiveRun run) throws InterruptedException {
        Cluster cluster = run.cluster();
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
