package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BufferPool;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.PartitionInfo;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;

/// Keeps the batches of a topic in Kafka's producer until all records of one `send` are in them.
/// Otherwise the speed of the sending thread would decide how many requests the records need.
///
/// Kafka's network thread takes no batch of a *muted* partition. Only that thread may change the
/// muted partitions, so [ObservedMetadata] lets it mute those of the held topic before it takes a
/// batch. Only the sending thread may call this class.
final class BatchHold {
    /// More than the key, the headers and the framing of a record need.
    private static final int RECORD_OVERHEAD_BYTES_MAX = 4_096;

    private final Sender sender;
    private final BufferPool buffer;
    private final int batchBytes;
    private final Set<TopicPartition> muted;

    /// With one request in flight at most, Kafka itself mutes a partition until its answer comes.
    private final boolean mutesInFlight;

    /// The partitions that this class has muted. Only the network thread uses it.
    private final Set<TopicPartition> held = new HashSet<>();

    private volatile @Nullable String topic;

    /// Call it before the producer's first record.
    @SuppressWarnings("unchecked")
    BatchHold(Producer<?, ?> kafka) {
        Object memory = ClockedClients.field(KafkaProducer.class, "accumulator", kafka);
        this.sender = (Sender) ClockedClients.field(KafkaProducer.class, "sender", kafka);
        this.buffer = (BufferPool) ClockedClients.field(RecordAccumulator.class, "free", memory);
        this.batchBytes = (int) ClockedClients.field(RecordAccumulator.class, "batchSize", memory);
        this.muted =
                (Set<TopicPartition>)
                        ClockedClients.field(RecordAccumulator.class, "muted", memory);
        this.mutesInFlight =
                (boolean) ClockedClients.field(Sender.class, "guaranteeMessageOrder", sender);
        ((ObservedMetadata) ClockedClients.field(KafkaProducer.class, "metadata", kafka))
                .beforeEachRead(this::muteHeldTopic);
    }

    /// Call it before each record. If the producer's buffer may be too full for the record, the
    /// batches leave, because the record would wait for their memory.
    ///
    /// @param hasNext whether the same `send` has further records
    void before(ProducerRecord<?, byte[]> record, boolean hasNext) {
        int valueBytes = record.value() == null ? 0 : record.value().length;
        if (buffer.availableMemory()
                < Math.max(batchBytes, valueBytes + RECORD_OVERHEAD_BYTES_MAX)) {
            release();
        } else if (hasNext) {
            topic = record.topic();
        }
    }

    void release() {
        if (topic != null) {
            topic = null;
            sender.wakeup();
        }
    }

    private void muteHeldTopic(Cluster cluster) {
        String wanted = topic;
        for (Iterator<TopicPartition> each = held.iterator(); each.hasNext(); ) {
            TopicPartition partition = each.next();
            if (!partition.topic().equals(wanted)) {
                each.remove();
                if (!mutesInFlight || sender.inFlightBatches(partition).isEmpty()) {
                    muted.remove(partition);
                }
            }
        }
        if (wanted != null) {
            for (PartitionInfo each : cluster.partitionsForTopic(wanted)) {
                TopicPartition partition = new TopicPartition(wanted, each.partition());
                if (muted.add(partition)) {
                    held.add(partition);
                }
            }
        }
    }
}
