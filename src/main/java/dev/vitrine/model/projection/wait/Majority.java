package dev.vitrine.model.projection.wait;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;

import java.util.List;

/// How many of the controllers run. A paused one does not count, because it stores no decision.
public record Majority(long running, long all) {
    public static Majority of(Snapshot snapshot) {
        List<NodeView> voters = snapshot.nodes().stream().filter(NodeView::controller).toList();
        long running =
                voters.stream()
                        .filter(node -> node.isUp() && node.state() != NodeState.PAUSED)
                        .count();
        return new Majority(running, voters.size());
    }

    /// Whether each node is a broker and a controller. Then texts for beginners can say "broker".
    public static boolean isOfBrokers(Snapshot snapshot) {
        return !snapshot.isWatched()
                && snapshot.nodes().stream().allMatch(node -> node.broker() && node.controller());
    }

    public boolean isLost() {
        return all > 0 && 2 * running <= all;
    }
}
