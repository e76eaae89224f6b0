package dev.vitrine.cluster.workload;

import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.internals.BufferPool;
import org.apache.kafka.clients.producer.internals.RecordAccumulator;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

import java.util.AbstractSet;
import java.util.Iterator;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Keeps the batches of a topic in Kafka's producer until all records of one `send` are in them.
/// Otherwise the speed of the sending thread would decide how many requests the records need.
///
/// Kafka's network thread takes no batch of a *muted* partition. This class replaces the producer's
/// set of muted partitions with one that also contains those of the held topic. Only the sending
/// thread may call it.
final class BatchHold {
    /// More than the key, the headers and the framing of a record need.
    private static final int RECORD_OVERHEAD_BYTES_MAX = 4_096;

    private final Sender sender;
    private final BufferPool buffer;
    private final int batchBytes;
    private volatile @Nullable String topic;

    /// Call it before the producer's first record.
    BatchHold(Producer<?, ?> kafka) {
        Object memory = ClockedClients.field(KafkaProducer.class, "accumulator", kafka);
        this.sender = (Sender) ClockedClients.field(KafkaProducer.class, "sender", kafka);
        this.buffer = (BufferPool) ClockedClients.field(RecordAccumulator.class, "free", memory);
        this.batchBytes = (int) ClockedClients.field(RecordAccumulator.class, "batchSize", memory);
        ClockedClients.setField(RecordAccumulator.class, "muted", memory, new MutedPartitions());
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

    private final class MutedPartitions extends AbstractSet<TopicPartition> {
        private final Set<TopicPartition> byKafka = ConcurrentHashMap.newKeySet();

        @Override
        public boolean contains(Object partition) {
            return byKafka.contains(partition)
                    || (partition instanceof TopicPartition id && id.topic().equals(topic));
        }

        @Override
        public boolean add(TopicPartition partition) {
            return byKafka.add(partition);
        }

        @Override
        public Iterator<TopicPartition> iterator() {
            return byKafka.iterator();
        }

        @Override
        public int size() {
            return byKafka.size();
        }
    }
}
