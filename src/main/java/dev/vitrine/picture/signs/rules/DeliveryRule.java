package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note.Look;
import dev.vitrine.run.RecordRow;

/// Marks the record that a producer had to send again.
final class DeliveryRule implements SignRule {
    @Override
    public void ofReplica(ShownReplica replica, Notes notes) {
        if (notes.scene().refersTo(Sign.SENT_AGAIN) && replica.isUp()) {
            notes.scene().left().stream()
                    .filter(ClientView::isHere)
                    .forEach(producer -> retry(replica, producer, notes));
        }
    }

    /// Marks only the first record, because later records of the same send may have needed only one
    /// attempt.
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
                        Colour.GOOD_TEXT,
                        replica.subject(),
                        new Subject.OfClient(producer.name()));
        for (Cell cell : replica.cells()) {
            RecordRow record = cell.record();
            if (record != null && first.equals(record.id())) {
                notes.addIfReferenced(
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
