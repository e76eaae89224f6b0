package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;

/// What the sentence of a phase needs besides the phase's actors, moves and arrows.
public sealed interface PhaseDetail {
    PhaseDetail NONE = new None();

    record None() implements PhaseDetail {}

    /// A follower has failed, while these partitions have no leader that works.
    record Leaderless(List<TopicPartition> partitions) implements PhaseDetail {}

    /// The missed member has a `group.instance.id`.
    record StaticMember() implements PhaseDetail {}

    /// In a rebalance, nobody has read some partitions.
    ///
    /// @param ms the longest time from the end of one owner to the first fetch of the next
    record Standstill(int partitions, long ms) implements PhaseDetail {}

    /// The replication limit that has held back a new replica.
    record Throttle(long bytesPerSecond) implements PhaseDetail {}

    /// The record that an episode follows.
    ///
    /// @param key as text; empty if the record has none, or if it is not known
    /// @param partitions of the topic, when the record was written
    /// @param acks of its request; empty if not known
    record OfRecord(
            TopicPartition id, long offset, String key, KeyFit keyFit, int partitions, String acks)
            implements PhaseDetail {}

    /// Whether the hash of a record's key gives its partition, as the Java producer computes it.
    enum KeyFit {
        FITS,
        DIFFERS,
        NO_KEY,
        UNKNOWN
    }
}
