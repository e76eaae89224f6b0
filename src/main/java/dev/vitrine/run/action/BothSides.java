package dev.vitrine.run.action;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Function;

/// Begins an action on two clusters at the same time.
///
/// @param holdRightRate holds back the next producer with a name in the right cluster
record BothSides(
        Function<Action, CompletableFuture<Void>> left,
        Function<Action, CompletableFuture<Void>> right,
        Consumer<String> holdRightRate) {
    /// @return completes when the action has taken effect on both clusters
    /// @throws RuntimeException the exception of the left cluster, or else a [ClusterException] for
    ///   the right cluster. The other cluster has received the action nevertheless
    CompletableFuture<Void> begin(Action action) {
        if (isOnlyLeft(action)) {
            return left.apply(action);
        }
        FutureTask<CompletableFuture<Void>> onRight = new FutureTask<>(() -> right.apply(action));
        Thread thread = Thread.ofPlatform().daemon().name("right-action").start(onRight);
        try {
            CompletableFuture<Void> onLeft;
            try {
                onLeft = left.apply(action);
            } finally {
                thread.join();
            }
            return CompletableFuture.allOf(onLeft, onRight.get());
        } catch (ExecutionException e) {
            Throwable cause = e.getCause() == null ? e : e.getCause();
            throw new ClusterException("in the right cluster: " + cause.getMessage(), cause);
        } catch (InterruptedException e) {
            thread.interrupt();
            Thread.currentThread().interrupt();
            throw new ClusterException("interrupted while waiting for the right cluster", e);
        }
    }

    /// Time commands and actions on one frame reach only the left cluster. Both clusters share one
    /// clock, and a frame number is valid in only one cluster.
    private static boolean isOnlyLeft(Action action) {
        if (action instanceof Action.Break(var template)) {
            Fault fault = template.fault();
            return fault instanceof Fault.DeliverFrame
                    || fault instanceof Fault.SwallowFrame
                    || fault instanceof Fault.DelayFrame;
        }
        return action instanceof Action.Time;
    }
}
