package dev.vitrine.picture.signs.rules;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.projection.snapshot.Delivery;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.run.RecordRow;
import dev.vitrine.workload.ledger.RecordId;

import java.util.List;

/// What a producer's records needed until they were stored: the copies for acks=all, and a retry.
/// The cards show both on the producer and its lane, so this is for the grid.
final class DeliveryRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        StageContent content = notes.content();
        if (!content.isGrid() || replica.row() == null || !replica.isUp()) {
            return;
        }
        List<ClientView> producers =
                content.left().stream()
                        .filter(each -> each.isHere() && each.topic().equals(replica.id().topic()))
                        .toList();
        if ((content.names(Sign.ACKS) || content.implies(Sign.ACKS))
                && !content.options().answers().isOpen()
                && !content.joinsBrokers()
                && !producers.isEmpty()
                && producers.stream().allMatch(each -> "all".equals(each.settings().get("acks")))) {
            copies(replica, notes);
        }
        producers.forEach(producer -> retry(replica, producer, notes));
    }

    private static void copies(ShownReplica replica, Notes notes) {
        PartitionView partition = replica.partition();
        int copies = partition.isr().size();
        if (copies < 2
                || replica.replication().hasTooFew()
                || partition.highWatermark() < partition.logEnd()
                || !partition.isr().stream().allMatch(notes.content()::isUp)
                || !partition.isr().contains(replica.node())
                || !notes.content().isFirstWithRecords(replica.id())) {
            return;
        }
        notes.addIfRoom(
                replica.isLeader()
                        ? replica.note(
                                "confirms",
                                SignMeaning.of(Sign.NOTE, Ink.GOOD_TEXT, replica.subject()),
                                Look.FILLED_PILL,
                                say("confirms after %s copies", copies),
                                say("%s copies → OK", copies))
                        : replica.note(
                                "has-copy",
                                SignMeaning.of(Sign.NOTE, Ink.GOOD_TEXT, replica.subject()),
                                Look.STRONG,
                                "✓ " + say("has its copy"),
                                "✓"));
    }

    /// Later records of the same send may have needed only one try.
    private static void retry(ShownReplica replica, ClientView producer, Notes notes) {
        Delivery delivery = producer.delivery();
        boolean isRetried =
                delivery.attempts().stream()
                        .anyMatch(each ->
                                each.isRepeat()
                                        && each.result() == Delivery.Result.STORED
                                        && each.partitions().contains(replica.id()));
        if (!isRetried || delivery.first().isEmpty()) {
            return;
        }
        RecordId first = new RecordId(producer.name(), delivery.first().getFirst().number());
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.SENT_AGAIN,
                        Ink.GOOD_TEXT,
                        replica.subject(),
                        new Subject.OfClient(producer.name()));
        for (Cell cell : replica.cells()) {
            RecordRow record = cell.record();
            if (record != null && first.equals(record.id())) {
                notes.addIfNamed(
                        replica.note(
                                        "retried",
                                        meaning,
                                        Look.FRAME,
                                        say("stored on retry"),
                                        say("retry"))
                                .over(cell.offset(), cell.offset() + 1));
            }
        }
    }
}
