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
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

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
        Map<String, Integer> firstPartitions = new LinkedHashMap<>();
        new KeyedRecords(note.content(), contents)
                .of(note.client().name())
                .forEach(fate ->
                        firstPartitions.putIfAbsent(
                                Objects.requireNonNull(fate.key()), fate.partition()));
        firstPartitions.entrySet().stream()
                .limit(KEYS_MAX)
                .forEach(each ->
                        lines.add(
                                line(
                                        each.getKey(),
                                        List.copyOf(firstPartitions.keySet()),
                                        new TopicPartition(topic.name(), each.getValue()),
                                        count)));
        return note.of(Sign.REMAINDER, ink, lines);
    }

    /// `Ann 1234 → 0`. A key that has moved has its former partition, too. In a narrow note the
    /// number goes first.
    private CardPart line(String key, List<String> keys, TopicPartition former, int count) {
        int number = KeyNumber.of(key);
        TopicPartition id = new TopicPartition(former.topic(), number % count);
        Ink hue = Ink.hueText(note.content().hue(id));
        CardPart.Span name = new CardPart.Span(key, TextStyle.STRONG, Ink.TEXT);
        CardPart.Span digits =
                new CardPart.Span(Integer.toString(number), TextStyle.BODY, Ink.MUTED);
        CardPart.Span result = new CardPart.Span("→ " + id.partition(), TextStyle.STRONG, hue);
        List<CardPart.Span> was =
                id.equals(former)
                        ? List.of()
                        : List.of(
                                new CardPart.Span(
                                        say("(was %s)", former.partition()),
                                        TextStyle.BODY,
                                        Ink.WARNING_TEXT));
        double room = CardNote.inner(note.width());
        CardPart.Line whole = line(List.of(name, digits, result), was);
        if (whole.width(note.drawing()) <= room) {
            return whole;
        }
        // All keys are cut at the same letter, so digits count as wide ones.
        double left = room - note.drawing().width(" → 4 " + say("(was %s)", 4), TextStyle.STRONG);
        String fitted =
                line(List.of(name, result), was).width(note.drawing()) <= room
                        ? key
                        : note.drawing().fitName(key, keys, left, TextStyle.STRONG);
        return line(List.of(new CardPart.Span(fitted, TextStyle.STRONG, Ink.TEXT), result), was);
    }

    private static CardPart.Line line(List<CardPart.Span> first, List<CardPart.Span> last) {
        return new CardPart.Line(Stream.concat(first.stream(), last.stream()).toList());
    }
}
