package dev.vitrine.engine.group;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.group.record.GroupRecord.OffsetCommitted;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;

/// A group's committed offsets, and its writes that are not committed yet.
final class GroupOffsets {
    private final NavigableMap<String, NavigableMap<Integer, CommittedOffset>> committed =
            new TreeMap<>();

    /// The number of uncommitted writes of each partition's offset, without zeros. A deletion needs
    /// tombstones for these too, because they come first in the log.
    private final NavigableMap<String, NavigableMap<Integer, Integer>> inFlight = new TreeMap<>();

    /// The number of uncommitted batches.
    private int writesInFlight;

    void beginWrite() {
        writesInFlight++;
    }

    /// A batch was committed or has failed.
    void endWrite() {
        writesInFlight--;
    }

    int writesInFlight() {
        return writesInFlight;
    }

    @Nullable CommittedOffset of(String topic, int partition) {
        NavigableMap<Integer, CommittedOffset> partitions = committed.get(topic);
        return partitions == null ? null : partitions.get(partition);
    }

    /// By topic and partition, both sorted.
    SortedMap<String, NavigableMap<Integer, CommittedOffset>> all() {
        return Collections.unmodifiableSortedMap(committed);
    }

    /// The number of partitions with a committed offset.
    int size() {
        return committed.values().stream().mapToInt(NavigableMap::size).sum();
    }

    /// Whether this object holds nothing and can be dropped.
    boolean isUnused() {
        return committed.isEmpty() && inFlight.isEmpty() && writesInFlight == 0;
    }

    void put(OffsetCommitted r) {
        committed
                .computeIfAbsent(r.topic(), _ -> new TreeMap<>())
                .put(
                        r.partition(),
                        new CommittedOffset(
                                r.offset(),
                                r.leaderEpoch(),
                                r.metadata(),
                                r.commitTimestampMs(),
                                r.expireTimestampMs(),
                                r.topicId()));
    }

    void forget(String topic, int partition) {
        NavigableMap<Integer, CommittedOffset> partitions = committed.get(topic);
        if (partitions != null) {
            partitions.remove(partition);
            if (partitions.isEmpty()) {
                committed.remove(topic);
            }
        }
    }

    void writeStarted(String topic, int partition) {
        inFlight.computeIfAbsent(topic, _ -> new TreeMap<>()).merge(partition, 1, Integer::sum);
    }

    void writeEnded(String topic, int partition) {
        NavigableMap<Integer, Integer> partitions = inFlight.get(topic);
        if (partitions != null) {
            partitions.computeIfPresent(partition, (_, count) -> count == 1 ? null : count - 1);
            if (partitions.isEmpty()) {
                inFlight.remove(topic);
            }
        }
    }

    /// The partitions with an offset that is committed or in flight; some may be there twice.
    List<TopicPartition> partitions() {
        List<TopicPartition> known = new ArrayList<>();
        committed.forEach(
                (topic, all) -> all.keySet().forEach(p -> known.add(new TopicPartition(topic, p))));
        inFlight.forEach(
                (topic, all) -> all.keySet().forEach(p -> known.add(new TopicPartition(topic, p))));
        return known;
    }
}
