package dev.vitrine.engine.group;

import dev.vitrine.engine.env.Clock;

import org.apache.kafka.common.protocol.Errors;

import java.util.function.Consumer;
import java.util.function.Function;

/// The deadlines of requests whose write must be committed first (`offsets.commit.timeout.ms`).
///
/// A request that misses its deadline gets an error and is retried by its client. Its write stays
/// in the log and may still be committed, so the coordinator never treats it as undone. Only the
/// end of this broker's leadership ends the write. A classic group that waits too long for its
/// assignment to be committed begins another rebalance.
final class AnswerDeadlines {
    private final Clock clock;
    private final Timers timers;
    private final long timeoutMs;
    private long nextId;

    AnswerDeadlines(Clock clock, Timers timers, long timeoutMs) {
        this.clock = clock;
        this.timers = timers;
        this.timeoutMs = timeoutMs;
    }

    /// A request that gets exactly one answer.
    final class PendingAnswer {
        private final Timers.Key key;
        private boolean answered;

        private PendingAnswer(String group, Runnable onTimeout) {
            key = new Timers.Key(group, Timers.Kind.ANSWER, Long.toString(nextId++));
            timers.schedule(
                    key,
                    clock.nowMs(),
                    timeoutMs,
                    () -> {
                        if (complete()) {
                            onTimeout.run();
                        }
                    });
        }

        /// @return true for the first answer, the only one that is sent
        boolean complete() {
            boolean first = !answered;
            answered = true;
            timers.cancel(key);
            return first;
        }
    }

    /// Wraps `answer` so that it is called once: with COORDINATOR_NOT_AVAILABLE if nothing else
    /// comes before the deadline.
    Consumer<Errors> withTimeout(String group, Consumer<Errors> answer) {
        PendingAnswer pendingAnswer =
                register(group, () -> answer.accept(Errors.COORDINATOR_NOT_AVAILABLE));
        return error -> {
            if (pendingAnswer.complete()) {
                answer.accept(error);
            }
        };
    }

    /// Holds the answer to a request that may have written nothing, until the open writes of its
    /// partition have ended ([dev.vitrine.engine.coordinator.OpenWrites]).
    ///
    /// @param answer called once: with NONE, with NOT_COORDINATOR if this broker has lost the
    ///   partition, or with COORDINATOR_NOT_AVAILABLE at the deadline
    void afterWrites(Shard shard, String group, Consumer<Errors> answer) {
        if (shard.writes.isEmpty()) {
            answer.accept(Errors.NONE);
        } else {
            new HeldAnswer(shard, group, answer).hold();
        }
    }

    /// The same for a result that is ready.
    <T> void afterWrites(
            Shard shard, String group, T result, Function<Errors, T> rejected, Consumer<T> reply) {
        afterWrites(
                shard,
                group,
                error -> reply.accept(error == Errors.NONE ? result : rejected.apply(error)));
    }

    private final class HeldAnswer {
        private final Shard shard;
        private final Consumer<Errors> inTime;
        private long number;

        HeldAnswer(Shard shard, String group, Consumer<Errors> answer) {
            this.shard = shard;
            inTime =
                    withTimeout(
                            group,
                            error -> {
                                shard.writes.cancel(number);
                                answer.accept(error);
                            });
        }

        void hold() {
            number =
                    shard.writes.await(() ->
                            inTime.accept(shard.isClosed() ? Errors.NOT_COORDINATOR : Errors.NONE));
        }
    }

    /// @param onTimeout sends the answer if there is none before the deadline
    PendingAnswer register(String group, Runnable onTimeout) {
        return new PendingAnswer(group, onTimeout);
    }
}
