package dev.vitrine.cluster.recording;

import dev.vitrine.cluster.live.CapturedBytes;

import java.util.Arrays;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// What a sheet of the [PayloadStore] may contain. A long run has thousands of sheets, each with up
/// to thousands of partitions. So the index has only arrays, and no object for a partition.
final class SheetIndex {
    /// The sorted hashes of the frames' numbers.
    private final int[] frames;

    /// The sorted hashes of the partitions. The next fields have their offsets at the same index.
    private final int[] logs;

    private final long[] firstOffsets;
    private final long[] lastOffsets;

    SheetIndex(List<CapturedBytes> bodies) {
        IntStream.Builder hashes = IntStream.builder();
        Map<Integer, LongSummaryStatistics> offsets = new TreeMap<>();
        for (CapturedBytes body : bodies) {
            switch (body) {
                case CapturedBytes.Frame frame ->
                        hashes.add(
                                Objects.hash(
                                        frame.node(), frame.connection(), frame.correlationId()));
                case CapturedBytes.Batches batches -> {
                    LongSummaryStatistics range =
                            offsets.computeIfAbsent(
                                    Objects.hash(batches.topicId(), batches.partition()),
                                    _ -> new LongSummaryStatistics());
                    range.accept(batches.firstOffset());
                    range.accept(batches.lastOffset());
                }
            }
        }
        frames = hashes.build().sorted().toArray();
        logs = offsets.keySet().stream().mapToInt(each -> each).toArray();
        firstOffsets = offsets.values().stream().mapToLong(LongSummaryStatistics::getMin).toArray();
        lastOffsets = offsets.values().stream().mapToLong(LongSummaryStatistics::getMax).toArray();
    }

    boolean mayHold(int node, long connection, int correlationId) {
        return Arrays.binarySearch(frames, Objects.hash(node, connection, correlationId)) >= 0;
    }

    /// @param to the offset after the last wanted one
    boolean mayHold(String topicId, int partition, long from, long to) {
        int at = Arrays.binarySearch(logs, Objects.hash(topicId, partition));
        return at >= 0 && firstOffsets[at] < to && from <= lastOffsets[at];
    }
}
