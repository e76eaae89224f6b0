package dev.vitrine.engine.replica;

/// How a leader treats a write that must be committed, while fewer than `min.insync.replicas`
/// replicas are in sync.
public enum BelowMinIsr {
    /// It appends nothing, and answers NOT_ENOUGH_REPLICAS. Kafka does so for acks=all, and for its
    /// transaction coordinator.
    REFUSE,
    /// It appends the records. They are committed when enough replicas are in sync again. Kafka
    /// does so for its group coordinator and its share coordinator.
    APPEND
}
