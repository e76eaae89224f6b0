package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.cluster.workload.ledger.RecordId;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.RecordStrip;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Notes on a producer's card about its records: the offset of the last record, the number of its
/// requests, and the records that it keeps in memory. Each note is shown only while a text refers
/// to it.
///
/// @param width of the notes
record ProducerMemory(
        DrawingBuilder drawing,
        StageScene scene,
        RecordContents contents,
        ClientView producer,
        Colour colour,
        double width) {
    List<CardPart> parts() {
        Produced totals = producer.produced();
        List<CardPart> parts = new ArrayList<>();
        if (totals == null || totals.sent() == 0) {
            return parts;
        }
        if (shows(Sign.REQUESTS)) {
            parts.add(note(Sign.REQUESTS, strong(say("in %s {request|requests}", requests()))));
        }
        RecordFate last = fate(totals.acknowledged() + totals.failed());
        if (shows(Sign.TOLD_OFFSET) && last != null && last.isAcknowledged()) {
            List<CardPart> lines = plain(say("offset of its last record:"));
            lines.addAll(strong(last.offset() < 0 ? say("unknown (-1)") : grouped(last.offset())));
            parts.add(note(Sign.TOLD_OFFSET, lines));
        }
        if (shows(Sign.KEPT)) {
            parts.add(note(Sign.KEPT, kept(totals)));
        }
        return parts;
    }

    private boolean shows(Sign sign) {
        return scene.shows(sign, new Subject.OfClient(producer.name()));
    }

    private long requests() {
        return producer.requests().entrySet().stream()
                .filter(each -> RequestApi.of(each.getKey()) == RequestApi.PRODUCE)
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private @Nullable RecordFate fate(long number) {
        return contents.fate(new RecordId(producer.name(), number));
    }

    private boolean isPending(SentRecord record) {
        RecordFate fate = fate(record.number());
        return fate == null || fate.state() == RecordFate.State.SENT;
    }

    private List<CardPart> kept(Produced totals) {
        if (totals.pending() > 0) {
            List<CardPart> lines = strong(say("keeps in memory:"));
            List<SentRecord> open =
                    producer.delivery().newest().stream().filter(this::isPending).toList();
            lines.addAll(cells(open));
            return lines;
        }
        List<CardPart> lines = strong(say("keeps nothing"));
        List<SentRecord> missing = producer.asksForNoAnswer() ? recordsMissingFromLog() : List.of();
        if (!missing.isEmpty()) {
            lines.addAll(plain(say("sent, but not in the log:")));
            String names = String.join(", ", missing.stream().map(RecordText::onCell).toList());
            lines.add(CardPart.Line.of(names, TextStyle.STRONG, Colour.DANGER_TEXT));
        }
        return lines;
    }

    /// The records that the producer sent after the last record in the log. Empty unless the topic
    /// has one partition and that last record is from this producer.
    private List<SentRecord> recordsMissingFromLog() {
        TopicView topic = scene.snapshot().topic(producer.topic());
        if (topic == null || topic.partitions().size() != 1) {
            return List.of();
        }
        PartitionView partition = topic.partitions().getFirst();
        ReplicaView log = partition.log(partition.leader());
        RecordRow row = log == null ? null : contents.row(log, log.logEndOffset() - 1);
        RecordId last = row == null ? null : row.id();
        return last == null || !last.producer().equals(producer.name())
                ? List.of()
                : producer.delivery().newest().stream()
                        .filter(each -> each.number() > last.number())
                        .toList();
    }

    private List<CardPart> cells(List<SentRecord> records) {
        double room = CardNote.inner(width);
        List<String> names = records.stream().map(RecordText::onCell).toList();
        return names.isEmpty()
                ? List.of()
                : List.of(new Cells(RecordStrip.of(drawing, names, names.size(), room), colour));
    }

    /// Outlined cells for the records that the producer keeps in memory.
    private record Cells(RecordStrip strip, Colour colour) implements CardPart {
        private static final double SPACING = 3;

        @Override
        public double height() {
            return RecordStrip.HEIGHT + 2 * SPACING;
        }

        @Override
        public String text() {
            return String.join(", ", strip.texts());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            strip.drawOutlines(drawing, area.x(), area.centreY(), colour, colour);
        }
    }

    private List<CardPart> plain(String text) {
        return CardPart.Line.wrapped(
                drawing, text, TextStyle.BODY, Colour.TEXT, CardNote.inner(width));
    }

    private List<CardPart> strong(String text) {
        return CardPart.Line.wrapped(
                drawing, text, TextStyle.NAME, Colour.TEXT, CardNote.inner(width));
    }

    private CardPart note(Sign sign, List<CardPart> lines) {
        SignMeaning meaning = SignMeaning.of(sign, colour, new Subject.OfClient(producer.name()));
        return new CardNote(sign.word() + "-" + producer.name(), lines, false, meaning);
    }
}
