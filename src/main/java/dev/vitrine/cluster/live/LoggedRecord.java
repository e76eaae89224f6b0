package dev.vitrine.cluster.live;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A record in a node's log.
///
/// @param key null when it has none
/// @param value null for a tombstone
/// @param headers as many as an [Extent] keeps
/// @param producerId -1 when its producer is not idempotent
/// @param sequence the producer's sequence number in this partition, or -1
/// @param size of the record in its batch, before compression
/// @param control whether it is a control record, which consumers do not get
/// @param outcome of its transaction, as a fetch told it; null where events tell that
public record LoggedRecord(
        long offset,
        int leaderEpoch,
        long timestampMs,
        @Nullable Payload key,
        @Nullable Payload value,
        List<Header> headers,
        long producerId,
        int sequence,
        int size,
        Batch batch,
        boolean control,
        @Nullable TransactionOutcome outcome) {

    /// Whether a transaction is still open, or how it ended.
    public enum TransactionOutcome {
        OPEN,
        COMMITTED,
        ABORTED,
        UNKNOWN
    }

    public LoggedRecord with(TransactionOutcome told) {
        return new LoggedRecord(
                offset,
                leaderEpoch,
                timestampMs,
                key,
                value,
                headers,
                producerId,
                sequence,
                size,
                batch,
                control,
                told);
    }

    /// How much of a record is kept.
    ///
    /// @param bytesMax of its key, its value and each header
    public record Extent(int bytesMax, int headersMax) {
        /// Enough for a cell and for a line of a table.
        public static final Extent BEGINNING = new Extent(512, 16);

        /// Everything, unless compression or a raised `message.max.bytes` let in a huge record.
        public static final Extent WHOLE = new Extent(16 << 20, Integer.MAX_VALUE);
    }

    /// The batch that holds a record.
    ///
    /// @param records how many it has; compaction may have removed some between its offsets
    /// @param size in the log, after compression
    /// @param compression as in `compression.type`
    /// @param hasAppendTime whether the broker set the times of the records, and not the producer
    public record Batch(
            long firstOffset,
            long lastOffset,
            int records,
            int size,
            String compression,
            int producerEpoch,
            boolean isTransactional,
            boolean hasAppendTime) {
        static Batch of(MutableRecordBatch batch) {
            return new Batch(
                    batch.baseOffset(),
                    batch.lastOffset(),
                    Objects.requireNonNullElse(batch.countOrNull(), 1),
                    batch.sizeInBytes(),
                    batch.compressionType().name,
                    batch.producerEpoch(),
                    batch.isTransactional(),
                    batch.timestampType() == TimestampType.LOG_APPEND_TIME);
        }
    }

    /// @param value null when it has none
    public record Header(String key, @Nullable Payload value) {}

    /// The value of the first header with this name; null when there is none.
    public byte @Nullable [] header(String name) {
        for (Header header : headers) {
            if (header.key().equals(name)) {
                Payload found = header.value();
                return found == null ? null : found.bytes();
            }
        }
        return null;
    }

    /// The records in complete batches.
    ///
    /// @throws KafkaException when the bytes are not valid batches
    public static List<LoggedRecord> unpack(byte[] batches, Extent extent) {
        List<LoggedRecord> found = new ArrayList<>();
        for (MutableRecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(batches)).batches()) {
            batch.ensureValid();
            try (CloseableIterator<Record> records =
                    batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                records.forEachRemaining(record -> found.add(of(batch, record, extent)));
            }
        }
        return found;
    }

    static LoggedRecord of(MutableRecordBatch batch, Record record, Extent extent) {
        List<Header> headers = new ArrayList<>();
        for (org.apache.kafka.common.header.Header header : record.headers()) {
            if (headers.size() < extent.headersMax) {
                byte[] value = header.value();
                headers.add(
                        new Header(
                                header.key(),
                                value == null ? null : Payload.of(ByteBuffer.wrap(value), extent)));
            }
        }
        return new LoggedRecord(
                record.offset(),
                batch.partitionLeaderEpoch(),
                record.timestamp(),
                payload(record.hasKey() ? record.key() : null, extent),
                payload(record.hasValue() ? record.value() : null, extent),
                List.copyOf(headers),
                batch.producerId(),
                batch.hasProducerId() ? record.sequence() : -1,
                record.sizeInBytes(),
                Batch.of(batch),
                batch.isControlBatch(),
                null);
    }

    private static @Nullable Payload payload(@Nullable ByteBuffer bytes, Extent extent) {
        return bytes == null ? null : Payload.of(bytes, extent);
    }
}
