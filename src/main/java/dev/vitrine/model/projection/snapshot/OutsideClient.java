package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;

/// What the brokers have seen of a client that the app has not started.
///
/// @param clientId as its requests have it; other clients may have the same
/// @param writes the topics that it has sent records for, by name, at most
///   [SnapshotLimits#CLIENT_TOPICS_MAX]
/// @param reads the topics that it has fetched or was assigned, likewise
/// @param written the records that leaders have stored, also without an answer
/// @param read the records that it has fetched, also aborted ones. Its program may have got fewer
/// @param acks of its newest Produce request: `0`, `1` or `all`; empty before the first
/// @param isIdempotent whether its batches have a producer id
/// @param transactionalId empty for none
/// @param sendsTo the broker that got its newest Produce request for each partition
/// @param fetchesFrom the same for Fetch
public record OutsideClient(
        String clientId,
        List<String> writes,
        List<String> reads,
        long written,
        long read,
        String acks,
        boolean isIdempotent,
        String transactionalId,
        Map<TopicPartition, Integer> sendsTo,
        Map<TopicPartition, Integer> fetchesFrom) {}
