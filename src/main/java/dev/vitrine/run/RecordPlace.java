package dev.vitrine.run;

import dev.vitrine.engine.event.TopicPartition;

/// Where a record is or was in a node's log.
///
/// @param leaderEpoch distinguishes the record from another that has its offset after a truncation;
///   -1 if unknown
public record RecordPlace(TopicPartition id, int node, long offset, int leaderEpoch) {
    /// Whether a record with this leader epoch is the record meant. An unknown epoch always
    /// matches.
    public boolean isOfEpoch(int epoch) {
        return leaderEpoch < 0 || epoch < 0 || epoch == leaderEpoch;
    }

    /// The record that the leader has at an offset last.
    public static RecordPlace of(TopicPartition id, long offset) {
        return new RecordPlace(id, -1, offset, -1);
    }
}
