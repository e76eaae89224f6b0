package dev.vitrine.engine.wire;

import dev.vitrine.engine.event.Event.Sender;

import org.apache.kafka.common.message.AddOffsetsToTxnRequestData;
import org.apache.kafka.common.message.AddPartitionsToTxnRequestData;
import org.apache.kafka.common.message.ConsumerGroupHeartbeatRequestData;
import org.apache.kafka.common.message.EndTxnRequestData;
import org.apache.kafka.common.message.HeartbeatRequestData;
import org.apache.kafka.common.message.InitProducerIdRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.message.ShareAcknowledgeRequestData;
import org.apache.kafka.common.message.ShareFetchRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.message.SyncGroupRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What requests tell about the client that sent them. The batches of a request are not checked
/// yet, so only fixed places of their headers are read.
public final class Senders {
    private static final int PRODUCER_ID_OFFSET = 43;
    private static final int BASE_TIMESTAMP_OFFSET = 27;
    private static final int ATTRIBUTES_OFFSET = 21;
    private static final int COMPRESSION_MASK = 7;

    /// By their numbers in a batch.
    private static final List<String> COMPRESSIONS = List.of("", "gzip", "snappy", "lz4", "zstd");

    private Senders() {}

    /// @return null for a request that tells nothing
    public static @Nullable Sender of(ApiMessage request) {
        return switch (request) {
            case ProduceRequestData r ->
                    producer(
                            r.transactionalId(),
                            producerId(r),
                            r.acks() == -1 ? "all" : Short.toString(r.acks()));
            case InitProducerIdRequestData r -> producer(r.transactionalId(), r.producerId(), "");
            case AddPartitionsToTxnRequestData r ->
                    producer(r.v3AndBelowTransactionalId(), r.v3AndBelowProducerId(), "");
            case AddOffsetsToTxnRequestData r -> producer(r.transactionalId(), r.producerId(), "");
            case TxnOffsetCommitRequestData r -> producer(r.transactionalId(), r.producerId(), "");
            case EndTxnRequestData r -> producer(r.transactionalId(), r.producerId(), "");
            case JoinGroupRequestData r ->
                    new Sender(r.memberId(), "", Sender.NO_PRODUCER_ID, "", r.sessionTimeoutMs());
            case SyncGroupRequestData r -> Sender.member(r.memberId());
            case HeartbeatRequestData r -> Sender.member(r.memberId());
            case OffsetCommitRequestData r -> Sender.member(r.memberId());
            case ConsumerGroupHeartbeatRequestData r -> Sender.member(r.memberId());
            case ShareGroupHeartbeatRequestData r -> Sender.member(r.memberId());
            case ShareFetchRequestData r ->
                    Sender.member(Objects.requireNonNullElse(r.memberId(), ""));
            case ShareAcknowledgeRequestData r ->
                    Sender.member(Objects.requireNonNullElse(r.memberId(), ""));
            default -> null;
        };
    }

    /// The same, with the age of the records at a date.
    public static @Nullable Sender of(ApiMessage request, long dateMs) {
        Sender sender = of(request);
        long oldestMs = Long.MAX_VALUE;
        if (request instanceof ProduceRequestData produce) {
            for (TopicProduceData topic : produce.topicData()) {
                for (PartitionProduceData partition : topic.partitionData()) {
                    ByteBuffer batch = batch(partition);
                    oldestMs =
                            batch == null
                                    ? oldestMs
                                    : Math.min(oldestMs, batch.getLong(BASE_TIMESTAMP_OFFSET));
                }
            }
        }
        return sender == null || oldestMs < 0 || oldestMs == Long.MAX_VALUE
                ? sender
                : sender.withAge(dateMs - oldestMs);
    }

    private static Sender producer(@Nullable String transactionalId, long id, String acks) {
        return new Sender("", Objects.requireNonNullElse(transactionalId, ""), id, acks);
    }

    /// Of its first compressed batch; empty for none.
    static String compression(ProduceRequestData request) {
        return request.topicData().stream()
                .flatMap(topic -> topic.partitionData().stream())
                .flatMap(partition -> Stream.ofNullable(batch(partition)))
                .map(batch -> batch.getShort(ATTRIBUTES_OFFSET) & COMPRESSION_MASK)
                .filter(number -> number > 0 && number < COMPRESSIONS.size())
                .findFirst()
                .map(COMPRESSIONS::get)
                .orElse("");
    }

    private static long producerId(ProduceRequestData request) {
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer batch = batch(partition);
                if (batch != null) {
                    return batch.getLong(PRODUCER_ID_OFFSET);
                }
            }
        }
        return Sender.NO_PRODUCER_ID;
    }

    /// How many records of a request its response acknowledges.
    ///
    /// @param response null with acks=0; then all records count
    public static int acknowledged(ProduceRequestData request, @Nullable ApiMessage response) {
        boolean hasError = response != null && ErrorCodes.first(response) != Errors.NONE;
        int sum = 0;
        for (TopicProduceData topic : request.topicData()) {
            for (PartitionProduceData partition : topic.partitionData()) {
                ByteBuffer batch = batch(partition);
                if (batch != null && (!hasError || isStored(topic, partition.index(), response))) {
                    sum += Math.max(0, batch.getInt(DefaultRecordBatch.RECORDS_COUNT_OFFSET));
                }
            }
        }
        return Math.max(0, sum);
    }

    private static boolean isStored(TopicProduceData topic, int index, @Nullable ApiMessage body) {
        return body instanceof ProduceResponseData response
                && response.responses().stream()
                        .filter(each ->
                                topic.name().isEmpty()
                                        ? each.topicId().equals(topic.topicId())
                                        : each.name().equals(topic.name()))
                        .flatMap(each -> each.partitionResponses().stream())
                        .anyMatch(each ->
                                each.index() == index && each.errorCode() == Errors.NONE.code());
    }

    /// A request has one batch for each partition.
    ///
    /// @return null unless it has a whole header of today's format
    private static @Nullable ByteBuffer batch(PartitionProduceData partition) {
        if (!(partition.records() instanceof MemoryRecords records)) {
            return null;
        }
        ByteBuffer bytes = records.buffer().slice();
        boolean hasHeader =
                bytes.remaining() >= DefaultRecordBatch.RECORD_BATCH_OVERHEAD
                        && bytes.get(Records.MAGIC_OFFSET) == RecordBatch.MAGIC_VALUE_V2;
        return hasHeader ? bytes : null;
    }
}
