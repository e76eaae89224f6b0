package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.KeyNumber;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.KeyedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Shows on a producer's card how it computes the partition of each key that it has sent.
record RemainderNote(NoteOnCard note, Colour colour, RecordContents contents) {
    private static final int KEYS_MAX = 6;

    List<CardPart> parts() {
        TopicView topic = note.scene().snapshot().topic(note.client().topic());
        if (!note.shows(Sign.REMAINDER)
                || topic == null
                || topic.partitions().isEmpty()
                || !keysDecide(topic)) {
            return List.of();
        }
        int count = topic.partitions().size();
        List<CardPart> lines = new ArrayList<>();
        lines.addAll(
                note.wrappedLines(
                        say("hash of the key ÷ %s", count), TextStyle.STRONG, Colour.TEXT));
        lines.addAll(note.wrappedLines(say("remainder → partition"), TextStyle.BODY, Colour.TEXT));
        Map<String, Integer> firstPartitions = new LinkedHashMap<>();
        new KeyedRecords(note.scene(), contents)
                .of(note.client().name())
                .forEach(fate ->
                        firstPartitions.putIfAbsent(
                                Objects.requireNonNull(fate.key()), fate.partition()));
        List<Row> rows =
                firstPartitions.entrySet().stream()
                        .limit(KEYS_MAX)
                        .map(each ->
                                new Row(
                                        each.getKey(),
                                        each.getValue(),
                                        new TopicPartition(
                                                topic.name(), KeyNumber.of(each.getKey()) % count)))
                        .toList();
        lines.addAll(lines(rows));
        return note.of(Sign.REMAINDER, colour, lines);
    }

    /// Whether each record is in the partition that its key's hash selects, for a partition count
    /// that the topic has had.
    private boolean keysDecide(TopicView topic) {
        List<PartitionView> all = topic.partitions();
        long firstAppendMs =
                all.stream()
                        .mapToLong(each -> each.age().firstAppendAtMs())
                        .filter(ms -> ms > 0)
                        .min()
                        .orElse(Long.MAX_VALUE);
        int atFirst =
                (int)
                        all.stream()
                                .filter(each -> each.age().createdAtMs() <= firstAppendMs)
                                .count();
        return new KeyedRecords(note.scene(), contents)
                .of(note.client().name()).stream()
                        .allMatch(fate ->
                                IntStream.rangeClosed(Math.max(1, atFirst), all.size())
                                        .anyMatch(count ->
                                                KeyNumber.of(Objects.requireNonNull(fate.key()))
                                                                % count
                                                        == fate.partition()));
    }

    private record Row(String key, int former, TopicPartition id) {}

    /// The lines of all rows, in the first form that fits: with the key's hash, without it, or with
    /// only the key's last word.
    private List<CardPart.Line> lines(List<Row> rows) {
        UnaryOperator<String> lastWord = key -> key.replaceFirst("^.+[-_./](?=.)", "…");
        boolean differ =
                rows.stream().map(Row::key).map(lastWord).distinct().count() == rows.size();
        List<CardPart.Line> plain = rows.stream().map(row -> line(row, row.key, false)).toList();
        return Stream.of(
                        rows.stream().map(row -> line(row, row.key, true)).toList(),
                        plain,
                        differ
                                ? rows.stream()
                                        .map(row -> line(row, lastWord.apply(row.key), false))
                                        .toList()
                                : plain)
                .filter(lines ->
                        lines.stream()
                                .allMatch(line ->
                                        line.width(note.drawing()) <= CardNote.inner(note.width())))
                .findFirst()
                .orElse(plain);
    }

    /// `Ann 1234 → 0`, or `Ann → 0 (was 2)`.
    private CardPart.Line line(Row row, String name, boolean hasNumber) {
        List<CardPart.Span> spans = new ArrayList<>();
        spans.add(new CardPart.Span(name, TextStyle.STRONG, Colour.TEXT));
        if (hasNumber) {
            spans.add(
                    new CardPart.Span(
                            Integer.toString(KeyNumber.of(row.key)), TextStyle.BODY, Colour.MUTED));
        }
        spans.add(
                new CardPart.Span(
                        "→ " + row.id.partition(),
                        TextStyle.STRONG,
                        Colour.hueText(note.scene().hue(row.id))));
        if (!hasNumber && row.former != row.id.partition()) {
            spans.add(
                    new CardPart.Span(
                            say("(was %s)", row.former), TextStyle.BODY, Colour.WARNING_TEXT));
        }
        return new CardPart.Line(spans);
    }
}
