package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.Event.PendingRecords;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.engine.event.TopicPartition;

import java.util.List;

/// The progress and result of the newest send of a producer of the app. A send begins when the
/// producer gets records while none is pending. Its result stays until the next send.
///
/// @param attempts attempts for the same partition or broker are oldest first; the others are in a
///   fixed order. Each broker has at most one attempt that ended without a response, and one other
///   attempt
/// @param records the number of records in the send. After a failure, it counts the records that
///   were pending then, and all later records
/// @param first the first of these records, as many as are known
/// @param newest the producer's last records, including records of earlier sends; oldest first
/// @param hasFailed whether the producer gave up on a record of this send
/// @param batching the batching of all the producer's sends
/// @param piles the producer's pending records by partition
public record Delivery(
        List<Attempt> attempts,
        long records,
        List<SentRecord> first,
        List<SentRecord> newest,
        boolean hasFailed,
        Batching batching,
        List<PendingRecords> piles,
        boolean isPaused) {
    public static final Delivery NONE =
            new Delivery(
                    List.of(), 0, List.of(), List.of(), false, Batching.NONE, List.of(), false);

    /// How long a record may wait for a response before it is overdue.
    public static final long NORMAL_WAY_MS = 500;

    /// Whether the records of a pile have waited for longer than usual.
    public static boolean isOverdue(PendingRecords pile, long nowMs) {
        return nowMs - pile.dueAtMs() >= NORMAL_WAY_MS;
    }

    public Delivery withPiles(List<PendingRecords> others) {
        return new Delivery(
                attempts, records, first, newest, hasFailed, batching, others, isPaused);
    }

    public enum Result {
        /// The broker has the request, and has not answered yet.
        WAITING,
        STORED,
        REFUSED,
        /// The answer has an error with an [UnknownOutcome].
        UNCONFIRMED,
        /// The connection ended before the request arrived.
        REQUEST_LOST,
        /// The connection ended while the broker had the request.
        UNANSWERED,
        /// The connection ended while the answer was on its way.
        ANSWER_LOST;

        /// Whether the producer got no answer, and never will.
        public boolean isBroken() {
            return this == REQUEST_LOST || this == UNANSWERED || this == ANSWER_LOST;
        }

        /// Whether the producer got an answer with an error.
        public boolean isError() {
            return this == REFUSED || this == UNCONFIRMED;
        }

        public boolean isFailure() {
            return isError() || isBroken();
        }
    }

    /// The newest Produce request to a broker.
    ///
    /// @param error Kafka's name of the error in the response; empty for none
    /// @param number 1 for the first try, and 2 at the second broker; [#MANY] for a later try
    /// @param leader the other broker that was the leader when this broker refused; [#UNKNOWN] for
    ///   none
    /// @param storedAt the offset at which the broker had already stored the batch; [#UNKNOWN] for
    ///   none
    /// @param injected whether a fault injected the error
    public record Attempt(
            int node,
            List<TopicPartition> partitions,
            Result result,
            String error,
            int number,
            int leader,
            long storedAt,
            boolean injected) {
        public static final int MANY = 3;
        public static final int UNKNOWN = -1;

        public Attempt(
                int node,
                List<TopicPartition> partitions,
                Result result,
                String error,
                int number) {
            this(node, partitions, result, error, number, UNKNOWN, UNKNOWN, false);
        }

        /// Whether the producer has sent these records before.
        public boolean isRepeat() {
            return number > 1;
        }

        public Attempt with(Result next, String itsError) {
            return new Attempt(
                    node,
                    partitions,
                    next,
                    itsError,
                    number,
                    leader,
                    storedAt,
                    injected && itsError.equals(error));
        }

        public Attempt withError(String itsError, boolean isInjected) {
            return new Attempt(
                    node, partitions, result, itsError, number, leader, storedAt, isInjected);
        }

        public Attempt asTry(int other) {
            return new Attempt(node, partitions, result, error, other, leader, storedAt, injected);
        }

        public Attempt ledBy(int other) {
            return new Attempt(node, partitions, result, error, number, other, storedAt, injected);
        }

        public Attempt knownAt(long offset) {
            return new Attempt(node, partitions, result, error, number, leader, offset, injected);
        }
    }
}
