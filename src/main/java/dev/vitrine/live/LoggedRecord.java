package dev.vitrine.live;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.CloseableIterator;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/// A record in a node's log.
///
/// @param key null when it has none
/// @param value null for a tombstone
/// @param headers at most [#HEADERS_MAX]
/// @param producerId -1 when its producer is not idempotent
/// @param sequence the producer's sequence number in this partition, or -1
/// @param batchOffset the first offset of its batch
/// @param control whether it is a control record, which consumers do not get
public record LoggedRecord(
        long offset,
        int leaderEpoch,
        long timestampMs,
        @Nullable Payload key,
        @Nullable Payload value,
        List<Header> headers,
        long producerId,
        int sequence,
        long batchOffset,
        boolean control) {

    /// How many headers of a record are kept.
    static final int HEADERS_MAX = 16;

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
    public static List<LoggedRecord> unpack(byte[] batches) {
        List<LoggedRecord> found = new ArrayList<>();
        for (MutableRecordBatch batch :
                MemoryRecords.readableRecords(ByteBuffer.wrap(batches)).batches()) {
            batch.ensureValid();
            try (CloseableIterator<Record> records =
                    batch.streamingIterator(BufferSupplier.NO_CACHING)) {
                records.forEachRemaining(record -> found.add(of(batch, record)));
            }
        }
        return found;
    }

    static LoggedRecord of(MutableRecordBatch batch, Record record) {
        List<Header> headers = new ArrayList<>();
        for (org.apache.kafka.common.header.Header header : record.headers()) {
            if (headers.size() < HEADERS_MAX) {
                byte[] value = header.value();
                headers.add(
                        new Header(
                                header.key(),
                                value == null ? null : Payload.of(ByteBuffer.wrap(value))));
            }
        }
        return new LoggedRecord(
                record.offset(),
                batch.partitionLeaderEpoch(),
                record.timestamp(),
                payload(record.hasKey() ? record.key() : null),
                payload(record.hasValue() ? record.value() : null),
                List.copyOf(headers),
                batch.producerId(),
                batch.hasProducerId() ? record.sequence() : -1,
                batch.baseOffset(),
                batch.isControlBatch());
    }

    private static @Nullable Payload payload(@Nullable ByteBuffer bytes) {
        return bytes == null ? null : Payload.of(bytes);
    }
}
