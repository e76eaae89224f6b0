package dev.vitrine.ui.stage.client;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.stage.content.KeyedRecords;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.part.CardNote;
import dev.vitrine.ui.stage.part.CardPart;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.KeyNumber;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// Shows on a producer's card how it computes the partition of each key that it has sent.
record RemainderNote(NoteOnCard note, Ink ink, RecordContents contents) {
    private static final int KEYS_MAX = 6;

    List<CardPart> parts() {
        TopicView topic = note.content().snapshot().topic(note.client().topic());
        if (!note.isWanted(Sign.REMAINDER) || topic == null || topic.partitions().isEmpty()) {
            return List.of();
        }
        int count = topic.partitions().size();
        List<CardPart> lines = new ArrayList<>();
        lines.addAll(note.words(say("hash of the key ÷ %s", count), TextStyle.STRONG, Ink.TEXT));
        lines.addAll(note.words(say("remainder → partition"), TextStyle.BODY, Ink.TEXT));
        new KeyedRecords(note.content(), contents)
                .of(note.client().name()).stream()
                        .map(fate -> Objects.requireNonNull(fate.key()))
                        .distinct()
                        .limit(KEYS_MAX)
                        .forEach(key -> lines.add(line(key, topic.name(), count)));
        return note.of(Sign.REMAINDER, ink, lines);
    }

    /// `Ann 1234 → 0`. In a narrow note the number goes.
    private CardPart line(String key, String topic, int count) {
        int number = KeyNumber.of(key);
        TopicPartition id = new TopicPartition(topic, number % count);
        Ink hue = Ink.hueText(note.content().hue(id));
        CardPart.Span name = new CardPart.Span(key, TextStyle.STRONG, Ink.TEXT);
        CardPart.Span digits =
                new CardPart.Span(Integer.toString(number), TextStyle.BODY, Ink.MUTED);
        CardPart.Span result = new CardPart.Span("→ " + id.partition(), TextStyle.STRONG, hue);
        CardPart.Line whole = new CardPart.Line(List.of(name, digits, result));
        return whole.width(note.drawing()) <= CardNote.inner(note.width())
                ? whole
                : new CardPart.Line(List.of(name, result));
    }
}
