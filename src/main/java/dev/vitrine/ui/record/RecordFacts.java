package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordPlace;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Formats the metadata of a record as text: everything except its key, its value and its headers.
///
/// @param zone the time zone for the timestamp
record RecordFacts(RecordPlace place, LoggedRecord record, ZoneId zone) {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT);

    /// The time and the size.
    String summary() {
        return time() + " · " + bytes(record.size());
    }

    private String time() {
        return record.timestampMs() < 0
                ? say("no timestamp")
                : TIME.format(Instant.ofEpochMilli(record.timestampMs()).atZone(zone));
    }

    private static String bytes(int count) {
        return say("%s {byte|bytes}", NumberFormats.grouped(count));
    }

    /// One line for each item of metadata.
    ///
    /// @param part the record's role in a transaction at the moment of the snapshot
    String lines(Snapshot snapshot, TransactionPart part) {
        LoggedRecord.Batch batch = record.batch();
        List<String> lines = new ArrayList<>();
        lines.add(say("Log: broker %s, leader epoch %s", place.node(), record.leaderEpoch()));
        lines.add(
                say(
                        batch.hasAppendTime()
                                ? "Timestamp: %s, set by the broker"
                                : "Timestamp: %s, set by the producer",
                        Long.toString(record.timestampMs())));
        lines.add(
                batch.firstOffset() == batch.lastOffset()
                        ? say("Batch: only this record, %s", bytes(batch.size()))
                        : say(
                                "Batch: %s {record|records} at offsets %s to %s, %s",
                                NumberFormats.grouped(batch.records()),
                                NumberFormats.grouped(batch.firstOffset()),
                                NumberFormats.grouped(batch.lastOffset()),
                                bytes(batch.size())));
        lines.add(say("Compression: %s", batch.compression()));
        lines.add(producer());
        lines.add(transaction(part));
        if (batch.isTransactional()) {
            snapshot.transactions().stream()
                    .filter(each -> each.producerId() == record.producerId())
                    .map(TransactionView::transactionalId)
                    .forEach(id -> lines.add(say("Transactional ID: %s", id)));
        }
        return String.join("\n", lines);
    }

    private String producer() {
        long id = record.producerId();
        int epoch = record.batch().producerEpoch();
        if (id < 0) {
            return say("Producer: no id, not idempotent");
        }
        return record.sequence() < 0
                ? say("Producer: id %s, epoch %s", id, epoch)
                : say("Producer: id %s, epoch %s, sequence %s", id, epoch, record.sequence());
    }

    private String transaction(TransactionPart part) {
        if (!record.batch().isTransactional()) {
            return say("Transaction: none");
        }
        return part == TransactionPart.NONE
                ? say("Transaction: its outcome is not known at this moment")
                : say("Transaction: %s", part.word());
    }
}
