package dev.vitrine.cluster.workload;

import dev.vitrine.engine.env.Clock;

import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TimeoutException;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Lets a slow consumer take its partitions in the same order in each run: the lowest offset first.
/// Otherwise the broker that answers first would decide where a lag is left.
///
/// It holds the next record of each partition. That needs `max.poll.records=1`, and commits that
/// leave these records out. Belongs to the consumer's thread.
final class PartitionTurns {
    /// How long the other brokers have for their answers. It is part of the time for the record.
    private static final long GATHER_MS_MAX = 300;

    private static final Duration POLL = Duration.ofMillis(50);

    private final Consumer<byte[], byte[]> kafka;
    private final Clock clock;
    private final long gatherMs;
    private final Map<TopicPartition, ConsumerRecord<byte[], byte[]>> held = new HashMap<>();
    private long beganAtMs;

    PartitionTurns(Consumer<byte[], byte[]> kafka, ConsumerPlan plan, Clock clock) {
        this.kafka = kafka;
        this.clock = clock;
        this.gatherMs = Math.min(GATHER_MS_MAX, plan.processingMs() / 2);
    }

    static boolean suits(ConsumerPlan plan) {
        return plan.processingMs() > 0
                && plan.commit() == ConsumerPlan.Commit.AFTER_PROCESSING
                && plan.output().topic().isEmpty()
                && "1".equals(plan.settings().get(ConsumerConfig.MAX_POLL_RECORDS_CONFIG));
    }

    /// At most one record.
    ConsumerRecords<byte[], byte[]> poll(Duration wait) {
        hold(held.isEmpty() ? wait : Duration.ZERO);
        beganAtMs = clock.nowMs();
        while (!held.isEmpty()
                && held.size() < kafka.assignment().size()
                && clock.nowMs() < beganAtMs + gatherMs) {
            hold(POLL);
        }
        ConsumerRecord<byte[], byte[]> next =
                held.values().stream()
                        .min(
                                Comparator.<ConsumerRecord<byte[], byte[]>>comparingLong(
                                                ConsumerRecord::offset)
                                        .thenComparing(ConsumerRecord::topic)
                                        .thenComparingInt(ConsumerRecord::partition))
                        .orElse(null);
        if (next == null) {
            return ConsumerRecords.empty();
        }
        held.remove(idOf(next));
        return new ConsumerRecords<>(Map.of(idOf(next), List.of(next)), Map.of());
    }

    /// When the time for the last record began.
    long beganAtMs() {
        return beganAtMs;
    }

    private void hold(Duration wait) {
        kafka.pause(held.keySet());
        kafka.poll(wait).forEach(each -> held.put(idOf(each), each));
    }

    private static TopicPartition idOf(ConsumerRecord<?, ?> record) {
        return new TopicPartition(record.topic(), record.partition());
    }

    /// What to commit; empty if Kafka's own positions are right.
    Map<TopicPartition, OffsetAndMetadata> processed() {
        Map<TopicPartition, OffsetAndMetadata> offsets = new HashMap<>();
        for (TopicPartition id : held.isEmpty() ? Set.<TopicPartition>of() : kafka.assignment()) {
            ConsumerRecord<byte[], byte[]> next = held.get(id);
            try {
                offsets.put(
                        id,
                        new OffsetAndMetadata(
                                next == null ? kafka.position(id, Duration.ZERO) : next.offset()));
            } catch (TimeoutException e) {
                // A partition without a position has nothing to commit.
            }
        }
        return offsets;
    }

    /// Lets Kafka's consumer fetch the held records again, or leave them to another member.
    void giveBack() {
        held.keySet().retainAll(kafka.assignment());
        held.forEach((id, record) -> kafka.seek(id, record.offset()));
        held.clear();
    }
}
