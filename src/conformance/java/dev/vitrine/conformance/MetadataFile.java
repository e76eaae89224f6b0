package dev.vitrine.conformance;

import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.DescribeTopicPartitionsResponseData.DescribeTopicPartitionsResponsePartition;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Reads each `PartitionChangeRecord` in the metadata log of Kafka. Only the server's jars have
/// that class.
final class MetadataFile {
    private static final String SEGMENT = "__cluster_metadata-0/00000000000000000000.log";
    private static final int PARTITION_CHANGE = 5;
    private static final int TAG_ISR = 0;
    private static final int TAG_LEADER = 1;
    private static final int TAG_ELIGIBLE = 6;

    private MetadataFile() {}

    /// A copy of `last` with the newest leader, ISR and eligible replicas.
    static DescribeTopicPartitionsResponsePartition newest(
            Path data, TopicIdPartition id, DescribeTopicPartitionsResponsePartition last) {
        var now = last.duplicate().setLeaderEpoch(0);
        try {
            for (var batch :
                    MemoryRecords.readableRecords(
                                    ByteBuffer.wrap(Files.readAllBytes(data.resolve(SEGMENT))))
                            .batches()) {
                if (!batch.isControlBatch()) {
                    batch.forEach(each -> apply(new ByteBufferAccessor(each.value()), id, now));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return now;
    }

    private static void apply(
            ByteBufferAccessor in,
            TopicIdPartition id,
            DescribeTopicPartitionsResponsePartition now) {
        // The type stands between two versions.
        in.readUnsignedVarint();
        int type = in.readUnsignedVarint();
        in.readUnsignedVarint();
        if (type != PARTITION_CHANGE
                || in.readInt() != id.partition()
                || !in.readUuid().equals(id.topicId())) {
            return;
        }
        for (int left = in.readUnsignedVarint(); left > 0; left--) {
            int tag = in.readUnsignedVarint();
            var field = new ByteBufferAccessor(in.readByteBuffer(in.readUnsignedVarint()));
            switch (tag) {
                case TAG_ISR -> now.setIsrNodes(nodes(field));
                case TAG_LEADER ->
                        now.setLeaderId(field.readInt()).setLeaderEpoch(now.leaderEpoch() + 1);
                case TAG_ELIGIBLE -> now.setEligibleLeaderReplicas(nodes(field));
                default -> {}
            }
        }
    }

    private static List<Integer> nodes(ByteBufferAccessor in) {
        return Stream.generate(in::readInt).limit(in.readUnsignedVarint() - 1L).toList();
    }
}
