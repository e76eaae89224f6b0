package dev.vitrine.cluster.workload;

import dev.vitrine.engine.event.Event.LingeringBatch;
import dev.vitrine.engine.event.Event.PendingRecords;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.internals.ProducerBatch;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Looks at the batches in the memory of Kafka's producer, and measures how long its records wait.
/// Kafka has no API for its batches, so they are read by reflection. Thread-safe.
final class ProducerBatches {
    private final Map<?, ?> topics;

    /// The batches without an answer, also those that were sent. Guards itself.
    private final Set<?> incomplete;

    private final String topic;
    private final int lingerMs;
    private long waitedMs;
    private long acknowledged;

    ProducerBatches(Producer<?, ?> kafka, String topic) {
        Object memory = ClockedClients.field(KafkaProducer.class, "accumulator", kafka);
        this.topics =
                (Map<?, ?>) ClockedClients.field(RecordAccumulator.class, "topicInfoMap", memory);
        this.lingerMs = (int) ClockedClients.field(RecordAccumulator.class, "lingerMs", memory);
        this.topic = topic;
        Object unanswered = ClockedClients.field(RecordAccumulator.class, "incomplete", memory);
        this.incomplete =
                (Set<?>) ClockedClients.field(unanswered.getClass(), "incomplete", unanswered);
    }

    /// The batches that only wait for more records, the oldest first. A batch that is full, due or
    /// repeated waits for a broker instead.
    List<LingeringBatch> lingering(long nowMs) {
        Object info = topics.get(topic);
        if (info == null) {
            return List.of();
        }
        List<LingeringBatch> found = new ArrayList<>();
        ((Map<?, ?>) ClockedClients.field(info.getClass(), "batches", info))
                .forEach((partition, queue) -> {
                    LingeringBatch last = last((Integer) partition, (Deque<?>) queue);
                    if (last != null && nowMs < last.leavesAtMs()) {
                        found.add(last);
                    }
                });
        found.sort(
                Comparator.comparingLong(LingeringBatch::beganAtMs)
                        .thenComparingInt(LingeringBatch::partition));
        return List.copyOf(found);
    }

    private @Nullable LingeringBatch last(int partition, Deque<?> queue) {
        // Kafka's producer guards each queue and its batches in this way.
        synchronized (queue) {
            if (!(queue.peekLast() instanceof ProducerBatch batch)
                    || batch.isFull()
                    || batch.inRetry()) {
                return null;
            }
            long beganAtMs = (long) ClockedClients.field(ProducerBatch.class, "createdMs", batch);
            return new LingeringBatch(
                    partition,
                    (int) ClockedClients.field(ProducerBatch.class, "recordCount", batch),
                    batch.estimatedSizeInBytes(),
                    beganAtMs,
                    beganAtMs + lingerMs);
        }
    }

    /// The records without an answer, in the order of their partitions.
    List<PendingRecords> pending() {
        Map<TopicPartition, PendingRecords> piles =
                new TreeMap<>(
                        Comparator.comparing(TopicPartition::topic)
                                .thenComparingInt(TopicPartition::partition));
        List<?> all;
        synchronized (incomplete) {
            all = List.copyOf(incomplete);
        }
        for (Object each : all) {
            if (each instanceof ProducerBatch batch && !batch.isDone()) {
                TopicPartition id =
                        (TopicPartition)
                                ClockedClients.field(ProducerBatch.class, "topicPartition", batch);
                int records = (int) ClockedClients.field(ProducerBatch.class, "recordCount", batch);
                long dueAtMs =
                        (long) ClockedClients.field(ProducerBatch.class, "createdMs", batch)
                                + lingerMs;
                PendingRecords others = piles.get(id);
                piles.put(
                        id,
                        new PendingRecords(
                                id.topic(),
                                id.partition(),
                                others == null ? records : records + others.records(),
                                others == null ? dueAtMs : Math.min(dueAtMs, others.dueAtMs())));
            }
        }
        return List.copyOf(piles.values());
    }

    /// A record was acknowledged so long after it was sent.
    synchronized void acknowledgedAfter(long ms) {
        waitedMs += ms;
        acknowledged++;
    }

    /// The mean of all acknowledged records; 0 without any.
    synchronized long waitMs() {
        return acknowledged == 0 ? 0 : Math.round((double) waitedMs / acknowledged);
    }
}
