package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Finds the acknowledged records of a topic that have a key.
public record KeyedRecords(StageScene scene, RecordContents contents) {
    /// The number of each producer's newest records that are searched.
    private static final int RECORDS_MAX = 64;

    /// The producer's keyed records, in the order in which it sent them.
    public List<RecordFate> of(String producer) {
        ClientView view = scene.snapshot().client(producer);
        Produced results = view == null ? null : view.produced();
        long sent = results == null ? 0 : results.sent();
        List<RecordFate> fates = new ArrayList<>();
        for (long n = Math.max(1, sent - RECORDS_MAX + 1); n <= sent; n++) {
            RecordFate fate = contents.fate(new RecordId(producer, n));
            if (fate != null && fate.isAcknowledged() && fate.key() != null) {
                fates.add(fate);
            }
        }
        return fates;
    }

    /// The record of a cell; null if it is unknown.
    public @Nullable RecordFate in(Cell cell) {
        RecordRow row = cell.record();
        RecordId id = row == null ? null : row.id();
        return id == null ? null : contents.fate(id);
    }

    /// The records whose order is compared with this record's, itself included. Usually these are
    /// the records with its key. If those are all in one partition, they are the records that the
    /// step's texts name by offset.
    public List<RecordFate> comparedWith(RecordFate record) {
        List<RecordFate> ofKey = withKeyOf(record);
        StageOptions options = scene.options();
        if (ofKey.stream().anyMatch(each -> each.partition() != record.partition())
                || options.references().stream()
                        .anyMatch(
                                each -> each.sign() == Sign.KEY_ORDER && each.offsets() == null)) {
            return ofKey;
        }
        return of(record.id().producer()).stream()
                .filter(each ->
                        scene.refersTo(
                                Sign.KEY_ORDER,
                                new TopicPartition(each.topic(), each.partition()),
                                each.offset()))
                .toList();
    }

    /// The records that a record's producer sent with the same key, itself included.
    public List<RecordFate> withKeyOf(RecordFate record) {
        return of(record.id().producer()).stream()
                .filter(each -> Objects.equals(each.key(), record.key()))
                .filter(each -> each.topic().equals(record.topic()))
                .toList();
    }
}
