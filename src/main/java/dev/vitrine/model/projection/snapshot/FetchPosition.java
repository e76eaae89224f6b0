package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import org.jspecify.annotations.Nullable;

/// A consumer's fetch position in one partition. A broker does not see which records the program
/// has processed.
///
/// @param start the offset of its first fetch
/// @param position the next offset that it has not taken. For an outside consumer, only its next
///   fetch shows that
/// @param sent the offset after the last record that a broker has sent to it
/// @param records the number of records that brokers have sent to it
/// @param logStart the log start offset at its first fetch
/// @param sinceMs the time of its first fetch
/// @param movedAtMs when its position last changed
/// @param fetchedAtMs the time of the newest response
/// @param jump null unless its offset was out of range
public record FetchPosition(
        TopicPartition id,
        Origin origin,
        long start,
        long position,
        long sent,
        long records,
        long logStart,
        long sinceMs,
        long movedAtMs,
        long fetchedAtMs,
        @Nullable Jump jump) {
    /// Where the consumer's first offset came from.
    public enum Origin {
        /// The consumer asked for the end of the log, and its group had no committed offset.
        END,
        COMMIT,
        OTHER
    }

    public record Jump(long from, long to, long atMs) {}
}
