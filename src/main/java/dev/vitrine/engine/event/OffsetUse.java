package dev.vitrine.engine.event;

import java.util.List;
import java.util.Objects;

/// What an answer to a client says about the offsets of one partition.
///
/// @param from see [Kind], like `to`
/// @param records how many there are from `from` on, without markers
/// @param keys hashes of the first few keys that were stored; empty for a batch that was not
///   sampled. The lower half of each is the hash code of the key's `ByteBuffer`
/// @param keyNames the start of the text of each key in `keys`, with `?` for what is not printable;
///   empty in recordings up to version 20
public record OffsetUse(
        Kind kind,
        String topic,
        int partition,
        long from,
        long to,
        int records,
        List<Long> keys,
        List<String> keyNames) {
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

    public OffsetUse {
        keyNames = Objects.requireNonNullElse(keyNames, List.of());
    }

    /// Offsets without a sample of keys.
    public OffsetUse(Kind kind, String topic, int partition, long from, long to, int records) {
        this(kind, topic, partition, from, to, records, List.of(), List.of());
    }

    /// The text of the key with this index in `keys`; empty if it is not known.
    public String keyName(int index) {
        return index < keyNames.size() ? keyNames.get(index) : "";
    }

    /// One offset, without records.
    public static OffsetUse at(Kind kind, String topic, int partition, long offset) {
        return new OffsetUse(kind, topic, partition, offset, offset, 0);
    }
}
