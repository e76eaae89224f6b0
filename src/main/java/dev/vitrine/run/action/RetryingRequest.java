package dev.vitrine.run.action;

import dev.vitrine.cluster.workload.WorkloadException;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;

/// A request to the cluster that does not block the lesson. It is repeated until there is an
/// answer.
///
/// ```text
/// begin ──► asking ──► done
///           ▲    │ └─► rejected, or the lesson is closed, or no answer for hours
///           └────┘ no answer
/// ```
///
/// A rejected request may still have succeeded: a client on the way repeated it, and the first
/// attempt worked. The facts of the lesson show the result.
final class RetryingRequest implements Runnable {
    /// Longer than anybody plays a lesson.
    private static final Duration DURATION_MAX = Duration.ofHours(12);

    private static final Duration PAUSE = Duration.ofMillis(200);

    private final Runnable attempt;
    private final CompletableFuture<Void> effect = new CompletableFuture<>();

    private RetryingRequest(Runnable attempt) {
        this.attempt = attempt;
    }

    /// Starts the request on its own thread.
    ///
    /// @param attempt sends the request; returns when it succeeded and throws a [WorkloadException]
    ///   when it did not
    /// @return completes when the request succeeded, and with an exception when it was rejected
    static CompletableFuture<Void> begin(String text, Runnable attempt) {
        RetryingRequest request = new RetryingRequest(attempt);
        Thread.ofPlatform().daemon().name("request: " + text).start(request);
        return request.effect;
    }

    @Override
    public void run() {
        long beganNanos = System.nanoTime();
        try {
            while (!isAnswered()) {
                if (System.nanoTime() - beganNanos > DURATION_MAX.toNanos()) {
                    throw new WorkloadException(
                            "there was no answer for " + DURATION_MAX.toHours() + " hours");
                }
                Thread.sleep(PAUSE);
            }
            effect.complete(null);
        } catch (RuntimeException | InterruptedException e) {
            effect.completeExceptionally(e);
        }
    }

    /// Sends the request once. Returns whether there was an answer.
    ///
    /// @throws WorkloadException when the request is rejected
    private boolean isAnswered() {
        try {
            attempt.run();
            return true;
        } catch (WorkloadException e) {
            if (e.getCause() instanceof TimeoutException
                    || e.getCause() instanceof org.apache.kafka.common.errors.TimeoutException) {
                return false;
            }
            throw e;
        }
    }
}
