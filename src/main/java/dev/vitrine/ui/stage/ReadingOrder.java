package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ReceivedRecord;
import dev.vitrine.workload.RecordFate;
import dev.vitrine.workload.RecordId;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Shows on a consumer's card that it got records in another order than their producer sent them.
/// It lists their keys in the order of reading, each with its number in the order of sending and in
/// the colour of its partition.
///
/// @param width of the note
record ReadingOrder(
        DrawingBuilder drawing,
        StageContent content,
        RecordContents contents,
        StageClient consumer,
        double width) {
    /// With more records there is no note.
    private static final int RECORDS_MAX = 20;

    /// The note, or nothing if the order is the same or unknown.
    List<CardPart> parts(ReceivedRecords source) {
        ClientView view = consumer.view();
        Consumed consumed = view == null ? null : view.consumed();
        StageOptions options = content.options();
        if (consumed == null
                || !consumer.isHere()
                || consumed.consumed() > RECORDS_MAX
                || consumed.duplicates() > 0
                || options.showsInternals()
                || !options.explains(Term.KEY)
                || !options.explains(Term.PARTITION)) {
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
        boolean isInOrder =
                read.equals(read.stream().sorted(Comparator.comparing(RecordFate::id)).toList());
        return isInOrder ? List.of() : List.of(note(read));
    }

    /// The records of the only producer that writes what the consumer reads.
    private List<RecordFate> sent() {
        List<ClientView> producers =
                content.left().stream()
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

    /// A line ends where the partition changes, or where it is full.
    private CardNote note(List<RecordFate> read) {
        double room = CardNote.inner(width);
        List<CardPart> lines = words(say("read in this order:"), room);
        List<CardPart.Span> line = new ArrayList<>();
        int partition = read.getFirst().partition();
        for (RecordFate fate : read) {
            Ink ink = Ink.hueText(content.hue(new TopicPartition(fate.topic(), fate.partition())));
            List<CardPart.Span> own =
                    List.of(
                            new CardPart.Span("#" + fate.id().number(), TextStyle.STRONG, Ink.TEXT),
                            new CardPart.Span(fate.key() + " ", TextStyle.STRONG, ink));
            List<CardPart.Span> longer = new ArrayList<>(line);
            longer.addAll(own);
            boolean fits = new CardPart.Line(longer).width(drawing) <= room;
            if (!line.isEmpty() && (!fits || fate.partition() != partition)) {
                lines.add(new CardPart.Line(line));
                longer = own;
            }
            line = longer;
            partition = fate.partition();
        }
        lines.add(new CardPart.Line(line));
        lines.addAll(words(say("#1 was sent first"), room));
        Subject subject = new Subject.OfClient(consumer.name());
        SignMeaning meaning = SignMeaning.of(Sign.ORDER, ClientColours.ink(consumer), subject);
        return new CardNote("order-" + consumer.name(), lines, false, meaning);
    }

    private List<CardPart> words(String text, double room) {
        return CardPart.Line.wrapped(drawing, text, TextStyle.BODY, Ink.MUTED, room);
    }
}
