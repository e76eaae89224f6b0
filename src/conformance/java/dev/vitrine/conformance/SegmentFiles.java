package dev.vitrine.conformance;

import dev.vitrine.cluster.watch.Look;
import dev.vitrine.engine.event.Event;

import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.MutableRecordBatch;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Reads the batches of one replica from Kafka's files, also while its broker is down.
final class SegmentFiles {
    private final int node;
    private final String topic;
    private final int partition;
    private final Path folder;

    /// By their last offsets.
    private final NavigableMap<Long, MutableRecordBatch> known = new TreeMap<>();

    /// By producer id, where its open transaction begins.
    private final Map<Long, Long> open = new HashMap<>();

    private final List<Event> unpublished = new ArrayList<>();
    private boolean isOpened;
    private long end;

    SegmentFiles(Look.Replica replica, Path folder) {
        node = replica.node();
        topic = replica.id().topic();
        partition = replica.id().partition();
        this.folder = folder;
    }

    /// Passes on the changes that [#read] has found.
    void publish(Consumer<Event> events) {
        unpublished.forEach(events);
        unpublished.clear();
    }

    void read(long atMs) {
        NavigableMap<Long, MutableRecordBatch> now = new TreeMap<>();
        long reached = 0;
        try (Stream<Path> files = Files.list(folder)) {
            for (Path each : files.filter(it -> it.toString().endsWith(".log")).toList()) {
                reached =
                        Math.max(
                                reached,
                                Long.parseLong(each.getFileName().toString().replace(".log", "")));
                MemoryRecords.readableRecords(ByteBuffer.wrap(Files.readAllBytes(each)))
                        .batches()
                        .forEach(batch -> now.put(batch.lastOffset(), batch));
            }
        } catch (IOException _) {
            // The disk is wiped, or Kafka has just renamed a segment.
            isOpened &= Files.exists(folder);
            return;
        }
        if (!isOpened) {
            isOpened = true;
            end = 0;
            known.clear();
            unpublished.add(
                    new Event.ReplicaOpened(
                            node, atMs, topic, partition, 0, 0, 0, List.of(), List.of()));
        }
        long same =
                now.values().stream()
                        .filter(this::replacesAnother)
                        .mapToLong(MutableRecordBatch::baseOffset)
                        .findFirst()
                        .orElse(Math.max(reached, now.isEmpty() ? 0 : now.lastKey() + 1));
        if (same < end) {
            unpublished.add(new Event.LogTruncated(node, atMs, topic, partition, same, end));
            known.tailMap(same).clear();
            end = same;
        }
        for (MutableRecordBatch batch : now.tailMap(end).values()) {
            known.put(batch.lastOffset(), batch);
            end = batch.nextOffset();
            unpublished.add(
                    new Event.RecordsAppended(
                            node,
                            atMs,
                            topic,
                            partition,
                            batch.baseOffset(),
                            batch.lastOffset(),
                            batch.partitionLeaderEpoch(),
                            1,
                            batch.sizeInBytes()));
            if (batch.isTransactional()) {
                unpublished.add(
                        new Event.LogTransactionChanged(
                                node, atMs, topic, partition, transaction(batch)));
            }
        }
    }

    private boolean replacesAnother(MutableRecordBatch batch) {
        var before = known.ceilingEntry(batch.baseOffset());
        return before != null
                && before.getValue().partitionLeaderEpoch() != batch.partitionLeaderEpoch();
    }

    private Event.LogTransaction transaction(MutableRecordBatch batch) {
        long first = open.computeIfAbsent(batch.producerId(), _ -> batch.baseOffset());
        if (!batch.isControlBatch()) {
            return new Event.LogTransaction(batch.producerId(), first, -1, false);
        }
        open.remove(batch.producerId());
        return new Event.LogTransaction(
                batch.producerId(),
                first,
                batch.baseOffset(),
                ControlRecordType.parse(batch.iterator().next().key()) == ControlRecordType.COMMIT);
    }
}
