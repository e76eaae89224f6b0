package dev.vitrine.live;

import dev.vitrine.env.Node;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/// The conditions on a node that other threads wait for, one for each thread. The node's thread
/// checks them before it waits for more work.
final class Conditions {
    private final Map<CompletableFuture<Boolean>, Predicate<Node>> awaited =
            new ConcurrentHashMap<>();

    /// @return completes when the condition holds; cancel it to stop waiting
    CompletableFuture<Boolean> add(Predicate<Node> condition) {
        CompletableFuture<Boolean> holds = new CompletableFuture<>();
        awaited.put(holds, condition);
        return holds;
    }

    void check(Node node) {
        if (!awaited.isEmpty()) {
            awaited.forEach((holds, condition) -> {
                if (holds.isDone() || condition.test(node)) {
                    awaited.remove(holds);
                    holds.complete(true);
                }
            });
        }
    }
}
