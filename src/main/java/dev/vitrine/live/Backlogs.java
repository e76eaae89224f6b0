package dev.vitrine.live;

import dev.vitrine.broker.Broker;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Waits for brokers that open the replicas of a large change in several steps.
final class Backlogs {
    /// The pause between two questions to a broker.
    private static final long PAUSE_MS = 10;

    private Backlogs() {}

    /// Paused nodes do not count.
    ///
    /// @return false when the time is up
    static boolean awaitEmpty(List<LiveNode> nodes, TimeLimit limit) throws InterruptedException {
        for (LiveNode node : nodes) {
            while (node.state() == NodeStatus.State.RUNNING && mayHaveBacklog(node, limit)) {
                if (limit.isOver()) {
                    return false;
                }
                Thread.sleep(PAUSE_MS);
            }
        }
        return true;
    }

    private static boolean mayHaveBacklog(LiveNode node, TimeLimit limit)
            throws InterruptedException {
        CompletableFuture<Boolean> answer =
                node.ask(asked -> asked instanceof Broker broker && broker.hasBacklog());
        try {
            return answer.get(limit.waitMs(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException stillInAStep) {
            return true;
        } catch (ExecutionException isDown) {
            return false;
        }
    }
}
