package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.picture.shapes.NumberFormats;

import java.util.ArrayList;
import java.util.List;

/// Finds the partitions that a producer chose for its newest records.
public record PartitionPicks(RecordContents contents, ClientView producer) {

    /// The number of newest records that are examined.
    public static final int RECORDS_MAX = 64;

    private static final double BYTES_PER_KB = 1_000;

    /// Records without a key that went to one partition, until the producer picked again.
    ///
    /// @param to exclusive
    public record Pick(TopicPartition id, long from, long to, long bytes) {}

    public static String kilobytes(long bytes) {
        return say("%s kB", NumberFormats.grouped(Math.round(bytes / BYTES_PER_KB)));
    }

    /// The acknowledged records among the newest, oldest first.
    public List<RecordFate> stored() {
        Produced results = producer.produced();
        long answered = results == null ? 0 : results.acknowledged() + results.failed();
        List<RecordFate> stored = new ArrayList<>();
        for (long n = Math.max(1, answered - RECORDS_MAX + 1); n <= answered; n++) {
            RecordFate fate = contents.fate(new RecordId(producer.name(), n));
            if (fate != null
                    && fate.isAcknowledged()
                    && fate.partition() >= 0
                    && fate.topic().equals(producer.topic())) {
                stored.add(fate);
            }
        }
        return stored;
    }

    /// The size of a record; 0 if it is unknown.
    public long recordBytes() {
        String value = producer.settings().getOrDefault("bytes", "");
        return value.matches("\\d{1,10}") ? Long.parseLong(value) : 0;
    }

    /// The number of bytes after which the producer picks another partition: its batch size.
    public long limit() {
        return Math.max(1, new BatchSettings(producer.settings()).size());
    }

    /// The picks, newest last. Only records since the producer's newest start count, because the
    /// size of earlier ones is unknown.
    public List<Pick> all() {
        List<Pick> picks = new ArrayList<>();
        long size = recordBytes();
        for (RecordFate fate : stored()) {
            if (size > 0
                    && fate.key() == null
                    && fate.id().number() > producer.run().recordsBefore()) {
                TopicPartition id = new TopicPartition(fate.topic(), fate.partition());
                boolean stays =
                        !picks.isEmpty()
                                && picks.getLast().id.equals(id)
                                && picks.getLast().bytes < limit();
                Pick before =
                        stays ? picks.removeLast() : new Pick(id, fate.offset(), fate.offset(), 0);
                picks.add(new Pick(id, before.from, fate.offset() + 1, before.bytes + size));
            }
        }
        return picks;
    }
}
