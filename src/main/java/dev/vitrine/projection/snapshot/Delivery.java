package dev.vitrine.projection.snapshot;

import dev.vitrine.event.Event.SentRecord;
import dev.vitrine.event.TopicPartition;

import java.util.List;

/// What became of the newest send of a producer of the app. A send begins when the producer gets
/// records while none is pending. Its result stays until the next send.
///
/// @param attempts oldest first. For each broker there is at most one that ended without an answer,
///   and one other
/// @param records how many the send has. After a failure: those that were pending then, and all
///   later ones
/// @param first the first of these records, as many as are known
/// @param hasFailed whether the producer gave up a record of this send
public record Delivery(
        List<Attempt> attempts, long records, List<SentRecord> first, boolean hasFailed) {
    public static final Delivery NONE = new Delivery(List.of(), 0, List.of(), false);

    public enum Result {
        /// The broker has the request, and has not answered yet.
        WAITING,
        STORED,
        REFUSED,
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

        public boolean isFailure() {
            return this == REFUSED || isBroken();
        }
    }

    /// The newest Produce request to a broker.
    ///
    /// @param error Kafka's name of the error in the answer; empty for none
    /// @param number 1 for the first try, and 2 at the second broker; [#MANY] for a later try
    public record Attempt(
            int node, List<TopicPartition> partitions, Result result, String error, int number) {
        public static final int MANY = 3;

        /// Whether the producer has sent these records before.
        public boolean isRepeat() {
            return number > 1;
        }

        Attempt with(Result next, String itsError) {
            return new Attempt(node, partitions, next, itsError, number);
        }

        Attempt asTry(int other) {
            return new Attempt(node, partitions, result, error, other);
        }
    }
}
