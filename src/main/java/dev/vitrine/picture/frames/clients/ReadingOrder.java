package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;

/// Shows on a consumer's card that it got records in another order than their producer sent them.
/// The note has both orders side by side, and says whether the records of each key stayed in order.
///
/// @param width of the note
record ReadingOrder(
        DrawingBuilder drawing,
        StageScene scene,
        RecordContents contents,
        StageClient consumer,
        double width) {
    /// With more records there is no note.
    private static final int RECORDS_MAX = 20;

    /// The maximum number of records in the note. Of more records it shows an excerpt.
    private static final int ROWS_MAX = 8;

    /// The note, or nothing if the order is the same or unknown.
    List<CardPart> parts(ReceivedRecords source) {
        ClientView view = consumer.view();
        Consumed consumed = view == null ? null : view.consumed();
        if (consumed == null
                || !consumer.isHere()
                || consumed.consumed() > RECORDS_MAX
                || consumed.duplicates() > 0
                || !scene.has(Feature.CLIENT_NOTES)
                || !scene.allows(Sign.ORDER)) {
            return List.of();
        }
        List<RecordFate> sent = sent();
        List<ReceivedRecord> received =
                source.newest(consumer.name(), consumed.consumed(), RECORDS_MAX);
        List<RecordFate> read = new ArrayList<>();
        for (ReceivedRecord record : received) {
            List<RecordFate> same =
                    sent.stream()
                            .filter(fate -> fate.offset() == record.offset())
                            .filter(fate -> record.key().equals(fate.key()))
                            .toList();
            if (same.size() != 1) {
                return List.of();
            }
            read.add(same.getFirst());
        }
        return isInOrder(read) ? List.of() : List.of(note(read));
    }

    /// The records sent to the consumer's topics; empty unless exactly one producer writes to them.
    private List<RecordFate> sent() {
        List<ClientView> producers =
                scene.left().stream()
                        .filter(each -> consumer.topics().contains(each.topic()))
                        .toList();
        Produced results = producers.size() == 1 ? producers.getFirst().produced() : null;
        List<RecordFate> sent = new ArrayList<>();
        for (long n = 1; results != null && n <= Math.min(results.sent(), RECORDS_MAX); n++) {
            RecordFate fate = contents.fate(new RecordId(producers.getFirst().name(), n));
            if (fate != null) {
                sent.add(fate);
            }
        }
        return sent;
    }

    private static boolean isInOrder(List<RecordFate> read) {
        return read.equals(asSent(read));
    }

    private static List<RecordFate> asSent(List<RecordFate> read) {
        return read.stream().sorted(Comparator.comparing(RecordFate::id)).toList();
    }

    private static List<RecordFate> withKeyOf(RecordFate one, List<RecordFate> all) {
        return all.stream().filter(each -> Objects.equals(each.key(), one.key())).toList();
    }

    private static boolean keepsKeysInOrder(List<RecordFate> read) {
        return read.stream().allMatch(each -> isInOrder(withKeyOf(each, read)));
    }

    /// An excerpt of consecutive records. If possible it is out of order, and keeps its keys in
    /// order exactly if the whole list does.
    private static List<RecordFate> shown(List<RecordFate> read) {
        for (int to = read.size(); to >= ROWS_MAX; to--) {
            List<RecordFate> part = read.subList(to - ROWS_MAX, to);
            if (!isInOrder(part) && keepsKeysInOrder(part) == keepsKeysInOrder(read)) {
                return part;
            }
        }
        return read.subList(Math.max(0, read.size() - ROWS_MAX), read.size());
    }

    private CardNote note(List<RecordFate> read) {
        List<RecordFate> shown = shown(read);
        List<OrderColumns.Entry> entries = new ArrayList<>();
        for (RecordFate fate : asSent(shown)) {
            List<RecordFate> same = asSent(withKeyOf(fate, read));
            String key = Objects.requireNonNullElse(fate.key(), "");
            entries.add(
                    new OrderColumns.Entry(
                            key,
                            same.size() == 1 ? "" : " " + (same.indexOf(fate) + 1),
                            scene.hue(new TopicPartition(fate.topic(), fate.partition())),
                            shown.indexOf(fate)));
        }
        boolean isKept = keepsKeysInOrder(read);
        List<CardPart> lines = new ArrayList<>(List.of(new OrderColumns(entries)));
        lines.addAll(
                CardPart.Line.wrapped(
                        drawing,
                        isKept ? say("each key in order") : say("a key is out of order"),
                        TextStyle.STRONG,
                        isKept ? Colour.GOOD_TEXT : Colour.WARNING_TEXT,
                        CardNote.inner(width)));
        Subject subject = new Subject.OfClient(consumer.name());
        SignMeaning meaning = SignMeaning.of(Sign.ORDER, ClientColours.colour(consumer), subject);
        return new CardNote("order-" + consumer.name(), lines, false, meaning);
    }
}
