package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.List;
import java.util.Map;

/// The brokers' observations of a client that the app has not started.
///
/// @param clientId the id in its requests; other clients may have the same id
/// @param writes the topics that it has sent records to, sorted by name, at most
///   [SnapshotLimits#CLIENT_TOPICS_MAX]
/// @param reads the topics that it has fetched or was assigned, with the same order and limit
/// @param written the records that leaders have stored, including unacknowledged records
/// @param read the records that it has fetched, including aborted records. Its program may have
///   received fewer
/// @param acks of its newest Produce request: `0`, `1` or `all`; empty before the first
/// @param isIdempotent whether its batches have a producer id
/// @param transactionalId empty for none
/// @param sendsTo the broker that got its newest Produce request for each partition
/// @param fetchesFrom the broker that got its newest Fetch request for each partition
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
