package dev.vitrine.engine.wire;

import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.OffsetUse.Kind;

import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.ListOffsetsRequest;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.jspecify.annotations.Nullable;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;

/// Reads the [OffsetUse]s of the answers on one connection.
public final class OffsetUses {
    /// Keys are a sample, because a batch may have to be decompressed for them.
    private static final int SAMPLED_BATCHES_PER_SECOND_MAX = 32;

    private static final int KEYS_PER_BATCH_MAX = 8;
    private static final int KEY_NAME_BYTES_MAX = 40;
    private static final Pattern UNPRINTABLE = Pattern.compile("[\\p{C}\\x{FFFD}]");

    private long second;
    private int sampled;

    /// Empty for all APIs but Produce and ListOffsets. A fetch needs its session: see [#fetched].
    public List<OffsetUse> of(
            ApiMessage request,
            @Nullable ApiMessage response,
            Function<Uuid, String> nameOf,
            long nowMs) {
        if (request instanceof ProduceRequestData asked
                && response instanceof ProduceResponseData answer) {
            sampled = second == nowMs / 1_000 ? sampled : 0;
            second = nowMs / 1_000;
            return acknowledged(asked, answer, nameOf);
        }
        return request instanceof ListOffsetsRequestData asked
                        && response instanceof ListOffsetsResponseData answer
                ? listed(asked, answer)
                : List.of();
    }

    /// A broker sends whole batches. The consumer drops the records below its offset and those of
    /// aborted transactions, so these do not count.
    ///
    /// @return empty after an error that says nothing about the offset
    public static Optional<OffsetUse> fetched(
            String topic, long from, boolean isReadCommitted, PartitionData answer) {
        int partition = answer.partitionIndex();
        if (answer.errorCode() != Errors.NONE.code()) {
            return answer.errorCode() == Errors.OFFSET_OUT_OF_RANGE.code()
                    ? Optional.of(OffsetUse.at(Kind.OUT_OF_RANGE, topic, partition, from))
                    : Optional.empty();
        }
        long to = from;
        int count = 0;
        if (answer.records() instanceof Records records) {
            AbortedBatches aborted = new AbortedBatches(answer);
            for (RecordBatch batch : records.batches()) {
                to = Math.max(to, batch.nextOffset());
                if (!aborted.next(batch)) {
                    count += Math.clamp(batch.nextOffset() - from, 0, count(batch));
                }
            }
        }
        Kind kind = isReadCommitted ? Kind.FETCHED_COMMITTED : Kind.FETCHED;
        return Optional.of(new OffsetUse(kind, topic, partition, from, to, count));
    }

    private static int count(RecordBatch batch) {
        Integer count = batch.countOrNull();
        return count == null || batch.isControlBatch() ? 0 : Math.max(0, count);
    }

    private static List<OffsetUse> listed(
            ListOffsetsRequestData asked, ListOffsetsResponseData answer) {
        Set<String> latest = new TreeSet<>();
        for (var topic : asked.topics()) {
            topic.partitions().stream()
                    .filter(each -> each.timestamp() == ListOffsetsRequest.LATEST_TIMESTAMP)
                    .forEach(each -> latest.add(topic.name() + "-" + each.partitionIndex()));
        }
        List<OffsetUse> uses = new ArrayList<>();
        for (var topic : answer.topics()) {
            for (var each : topic.partitions()) {
                if (each.errorCode() == Errors.NONE.code()
                        && uses.size() < OffsetUse.PARTITIONS_MAX
                        && latest.contains(topic.name() + "-" + each.partitionIndex())) {
                    uses.add(
                            OffsetUse.at(
                                    Kind.LISTED_END,
                                    topic.name(),
                                    each.partitionIndex(),
                                    each.offset()));
                }
            }
        }
        return uses;
    }

    private List<OffsetUse> acknowledged(
            ProduceRequestData asked, ProduceResponseData answer, Function<Uuid, String> nameOf) {
        Map<String, BaseRecords> sent = new TreeMap<>();
        for (var topic : asked.topicData()) {
            String name = topic.name().isEmpty() ? nameOf.apply(topic.topicId()) : topic.name();
            for (var each : topic.partitionData()) {
                // Of a partition that is named twice, it is not known which batch was checked.
                String id = name + "-" + each.index();
                sent.put(id, sent.containsKey(id) ? MemoryRecords.EMPTY : each.records());
            }
        }
        List<OffsetUse> uses = new ArrayList<>();
        for (var topic : answer.responses()) {
            String name = topic.name().isEmpty() ? nameOf.apply(topic.topicId()) : topic.name();
            for (var each : topic.partitionResponses()) {
                if (each.errorCode() == Errors.NONE.code()
                        && uses.size() < OffsetUse.PARTITIONS_MAX
                        && sent.get(name + "-" + each.index()) instanceof MemoryRecords records
                        && records.firstBatch() != null) {
                    RecordBatch batch = records.firstBatch();
                    long from = each.baseOffset();
                    List<byte[]> keys = keys(batch);
                    uses.add(
                            new OffsetUse(
                                    Kind.ACKNOWLEDGED,
                                    name,
                                    each.index(),
                                    from,
                                    from + count(batch),
                                    count(batch),
                                    keys.stream().map(OffsetUses::hashOf).toList(),
                                    keys.stream().map(OffsetUses::nameOf).toList()));
                }
            }
        }
        return uses;
    }

    private static long hashOf(byte[] key) {
        return (long) Utils.murmur2(key) << Integer.SIZE
                | Integer.toUnsignedLong(ByteBuffer.wrap(key).hashCode());
    }

    private static String nameOf(byte[] key) {
        String start =
                new String(
                        key, 0, Math.min(key.length, KEY_NAME_BYTES_MAX), StandardCharsets.UTF_8);
        return UNPRINTABLE.matcher(start).replaceAll("?")
                + (key.length > KEY_NAME_BYTES_MAX ? "…" : "");
    }

    private List<byte[]> keys(RecordBatch stored) {
        if (sampled++ >= SAMPLED_BATCHES_PER_SECOND_MAX) {
            return List.of();
        }
        List<byte[]> keys = new ArrayList<>();
        try (var records = stored.streamingIterator(BufferSupplier.NO_CACHING)) {
            for (int i = 0; i < KEYS_PER_BATCH_MAX && records.hasNext(); i++) {
                ByteBuffer key = records.next().key();
                // Some libraries treat an empty key like none.
                if (key != null && key.hasRemaining()) {
                    keys.add(Utils.toArray(key));
                }
            }
        } catch (KafkaException e) {
            // A broker checks less of a record than a consumer does. Such a batch gives no sample.
            return List.of();
        }
        return keys;
    }
}
