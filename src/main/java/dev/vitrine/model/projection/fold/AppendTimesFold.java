package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.Copyable;

import java.util.Arrays;
import java.util.LinkedHashMap;

/// Tracks when the leaders appended each offset. It merges old appends, so the age of a record can
/// be up to an eighth too low.
final class AppendTimesFold implements Copyable {
    /// Beyond this number of partitions, the one that was written first is dropped.
    private static final int PARTITIONS_MAX = 2_000;

    /// The maximum number of separate appends that are kept per partition.
    private static final int APPENDS_MAX = 256;

    /// Appends are merged if their age is this many times the time between them.
    private static final int AGE_PER_SPAN = 8;

    private final LinkedHashMap<TopicPartition, Appends> partitions = new LinkedHashMap<>();

    /// @param e an append on the partition's leader
    void appended(Event.RecordsAppended e) {
        partitions
                .computeIfAbsent(new TopicPartition(e.topic(), e.partition()), _ -> new Appends())
                .add(e.baseOffset(), e.atMs());
        if (partitions.size() > PARTITIONS_MAX) {
            partitions.pollFirstEntry();
        }
    }

    /// When the leader appended the offset; [ClientActivity#NEVER] if that is not known.
    long appendedAtMs(TopicPartition id, long offset) {
        Appends its = partitions.get(id);
        return its == null ? ClientActivity.NEVER : its.atMs(offset);
    }

    /// Ranges of offsets, oldest first. Each one ends where the next begins.
    private static final class Appends implements Copyable {
        private long[] firstOffsets = new long[2];

        /// The time of the last append in each range.
        private long[] timesMs = new long[2];

        private int size;

        void add(long firstOffset, long atMs) {
            // The log was truncated, or its topic was created again.
            while (size > 0 && firstOffsets[size - 1] >= firstOffset) {
                size--;
            }
            if (size > 0 && timesMs[size - 1] == atMs) {
                return;
            }
            if (size == APPENDS_MAX) {
                joinOld(atMs);
            } else if (size == timesMs.length) {
                firstOffsets = Arrays.copyOf(firstOffsets, 2 * size);
                timesMs = Arrays.copyOf(timesMs, 2 * size);
            }
            firstOffsets[size] = firstOffset;
            timesMs[size++] = atMs;
        }

        /// Merges old ranges to free at least a quarter of the arrays. If merging frees less, the
        /// oldest ranges are dropped.
        private void joinOld(long nowMs) {
            int kept = 2;
            for (int i = kept; i < size; i++) {
                if ((timesMs[i] - timesMs[kept - 2]) * AGE_PER_SPAN > nowMs - timesMs[i]) {
                    firstOffsets[kept++] = firstOffsets[i];
                }
                timesMs[kept - 1] = timesMs[i];
            }
            size = Math.min(kept, APPENDS_MAX - APPENDS_MAX / 4);
            System.arraycopy(firstOffsets, kept - size, firstOffsets, 0, size);
            System.arraycopy(timesMs, kept - size, timesMs, 0, size);
        }

        long atMs(long offset) {
            int found = Arrays.binarySearch(firstOffsets, 0, size, offset);
            int range = found >= 0 ? found : -found - 2;
            return range < 0 ? ClientActivity.NEVER : timesMs[range];
        }
    }
}
