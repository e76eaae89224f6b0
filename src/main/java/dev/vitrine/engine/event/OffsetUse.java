package dev.vitrine.engine.event;

import java.util.List;

/// What an answer to a client says about the offsets of one partition.
///
/// @param from see [Kind], like `to`
/// @param records how many there are from `from` on, without markers
/// @param keys hashes of the first few keys that were stored; empty for a batch that was not
///   sampled. The lower half of each is the hash code of the key's `ByteBuffer`

public record OffsetUse(
        Kind kind, String topic, int partition, long from, long to, int records, List<Long> keys) {
    /// The partitions of one answer that an event has.
    public static final int PARTITIONS_MAX = 1_024;

    public enum Kind {
        /// A consumer fetched at `from`, and got all offsets below `to`.
        FETCHED,
        /// The same with `read_committed`.
        FETCHED_COMMITTED,
        /// A consumer fetched at `from`, which the log does not have.
        OUT_OF_RANGE,
        /// A client asked for the end of the log, which is `to`.
        LISTED_END,
        /// The leader acknowledged the offsets from `from` to below `to`.
        ACKNOWLEDGED
    }

    /// One offset, without records.
    public static OffsetUse at(Kind kind, String topic, int partition, long offset) {
        return new OffsetUse(kind, topic, partition, offset, offset, 0, List.of());
    }
}
