package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartitionPicks;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/// A note on how a producer routes its records: the leader in its metadata, or the partitions that
/// it chose for its keys or for records without a key.
///
/// @param colour the producer's colour
/// @param width of the note
record ProducerNote(
        DrawingBuilder drawing,
        StageScene scene,
        RecordContents contents,
        ClientView producer,
        Colour colour,
        double width) {
    /// With more keys there is no note.
    private static final int KEYS_MAX = 8;

    /// The maximum number of lines for records without a key.
    private static final int STRETCHES_MAX = 4;

    /// This many records in a row show that a producer stays with a partition.
    private static final int STRETCH_MIN = 3;

    private static final String ARROW = "→";

    /// The note; empty if there is nothing to show.
    ///
    /// @param hasRoom whether the card has space for more than a warning
    List<CardPart> parts(boolean hasRoom) {
        TopicView topic = scene.snapshot().topic(producer.topic());
        if (topic == null || !producer.isHere()) {
            return List.of();
        }
        boolean hasOne = topic.partitions().size() == 1;
        ClientMetadata metadata = scene.snapshot().metadataOf(producer.name());
        if (metadata != null && scene.has(Feature.METADATA_WORDS) && scene.brokers().size() > 1) {
            for (ClientMetadata.Leader leader : metadata.leaders()) {
                boolean isOutdated =
                        metadata.stale().stream().anyMatch(each -> leader.id().equals(each.id()));
                if (leader.node() >= 0
                        && ((isOutdated
                                        && (scene.shows(Sign.NOTE)
                                                || scene.chapterRefersTo(Sign.METADATA)))
                                || (hasOne && hasRoom))) {
                    return believedLeaderNote(leader, hasOne, isOutdated);
                }
            }
        }
        return hasRoom
                        && !hasOne
                        && scene.has(Feature.KEY_WORDS)
                        && scene.has(Feature.PARTITION_NAMES)
                ? partitions()
                : List.of();
    }

    private List<CardPart> believedLeaderNote(
            ClientMetadata.Leader leader, boolean hasOne, boolean isOutdated) {
        String words =
                hasOne
                        ? say("broker %s leads", leader.node())
                        : say("broker %s leads %s", leader.node(), leader.id());
        List<CardPart> lines = heading(say("It believes:"));
        lines.addAll(
                CardPart.Line.wrapped(
                        drawing, words, TextStyle.NAME, Colour.TEXT, CardNote.inner(width)));
        return note(lines, isOutdated);
    }

    private List<CardPart> partitions() {
        PartitionPicks picks = new PartitionPicks(contents, producer);
        List<RecordFate> stored = picks.stored();
        if (stored.isEmpty()) {
            return List.of();
        }
        if (stored.getLast().key() != null) {
            return ignoresKeys(stored) ? List.of() : keys(stored);
        }
        boolean isSubject = scene.refersTo(Sign.NOTE, new Subject.OfClient(producer.name()));
        return isSubject && picks.recordBytes() > 0
                ? gauges(picks, stored)
                : stretches(stored, isSubject);
    }

    /// Whether the records went to the partitions round-robin, including records with the same key.
    private static boolean ignoresKeys(List<RecordFate> stored) {
        int partitions = stored.stream().mapToInt(RecordFate::partition).max().orElse(0) + 1;
        boolean takesTurns =
                IntStream.range(1, stored.size())
                        .allMatch(i ->
                                stored.get(i).partition()
                                        == (stored.get(i - 1).partition() + 1) % partitions);
        long keys = stored.stream().map(RecordFate::key).distinct().count();
        long places =
                stored.stream().map(each -> each.partition() + " " + each.key()).distinct().count();
        return takesTurns && places > keys;
    }

    /// A note with the bytes of each consecutive run of records to one partition, the newest last.
    private List<CardPart> gauges(PartitionPicks picks, List<RecordFate> stored) {
        long limit = picks.limit();
        List<PartitionGauge> gauges =
                picks.all().stream()
                        .map(it ->
                                new PartitionGauge(it.id(), scene.hue(it.id()), it.bytes(), limit))
                        .toList();
        // The number and its unit stay on one line.
        String amount = PartitionPicks.kilobytes(limit).replace(' ', '\u00a0');
        String rule = say("No key: it picks again at random after %s", amount);
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, rule, TextStyle.STRONG, Colour.TEXT, CardNote.inner(width));
        int earlier = gauges.size() > STRETCHES_MAX ? gauges.size() - STRETCHES_MAX + 1 : 0;
        if (earlier > 0 || stored.getFirst().id().number() <= producer.run().recordsBefore()) {
            lines.addAll(heading(say("its latest picks:")));
        }
        lines.addAll(gauges.subList(earlier, gauges.size()));
        return note(lines, false);
    }

    /// The keys of each partition. A key belongs to the partition of its newest record.
    private List<CardPart> keys(List<RecordFate> stored) {
        Map<String, Integer> newest = new LinkedHashMap<>();
        for (RecordFate fate : stored) {
            String key = fate.key();
            if (key != null) {
                newest.put(key, fate.partition());
            }
        }
        if (newest.size() > KEYS_MAX || isAsked(newest.keySet())) {
            return List.of();
        }
        Map<Integer, List<String>> keys = new TreeMap<>();
        newest.forEach((key, at) -> keys.computeIfAbsent(at, _ -> new ArrayList<>()).add(key));
        List<CardPart> lines = heading(say("key → partition"));
        keys.forEach((partition, its) -> {
            CardPart.Line all = line(String.join(", ", its), partition);
            if (all.width(drawing) <= CardNote.inner(width)) {
                lines.add(all);
            } else {
                its.forEach(key -> lines.add(line(fit(key, partition), partition)));
            }
        });
        return note(lines, false);
    }

    /// Whether the open question is about a record with one of these keys, and not about the note.
    private boolean isAsked(Set<String> keys) {
        return scene.answers().isOpen()
                && !scene.refersTo(Sign.NOTE, new Subject.OfClient(producer.name()))
                && scene.actions().stream()
                        .anyMatch(each ->
                                each instanceof Action.Send send
                                        && send.producer().equals(producer.name())
                                        && keys.contains(send.key()));
    }

    /// A note with the number of consecutive records that went to each partition, the newest last.
    private List<CardPart> stretches(List<RecordFate> stored, boolean isSubject) {
        List<CardPart> stretches = new ArrayList<>();
        int longest = 0;
        int count = 0;
        for (int i = 0; i < stored.size(); i++) {
            int partition = stored.get(i).partition();
            count++;
            if (i + 1 == stored.size() || stored.get(i + 1).partition() != partition) {
                // The oldest run may have begun before the first of the examined records.
                if (count <= i || stored.size() < PartitionPicks.RECORDS_MAX) {
                    stretches.add(line(fit(say("%s in a row", count), partition), partition));
                    longest = Math.max(longest, count);
                }
                count = 0;
            }
        }
        if (longest < STRETCH_MIN) {
            return isSubject ? oneByOne(stored) : List.of();
        }
        List<CardPart> lines = heading(say("without a key:"));
        lines.addAll(
                stretches.subList(Math.max(0, stretches.size() - STRETCHES_MAX), stretches.size()));
        return note(lines, false);
    }

    /// A note that lists the partition of each of the newest records.
    private List<CardPart> oneByOne(List<RecordFate> stored) {
        int first = Math.max(0, stored.size() - KEYS_MAX);
        List<String> numbers =
                stored.stream()
                        .skip(first)
                        .map(each -> Integer.toString(each.partition()))
                        .toList();
        String text = (first > 0 ? "… " : "") + String.join(", ", numbers);
        List<CardPart> lines = heading(say("no key, it chose the partitions:"));
        lines.addAll(
                CardPart.Line.wrapped(
                        drawing, text, TextStyle.NAME, Colour.TEXT, CardNote.inner(width)));
        return note(lines, false);
    }

    /// Truncates the text before the arrow, so that the partition's name stays whole.
    private String fit(String what, int partition) {
        double room = CardNote.inner(width) - line("", partition).width(drawing);
        return drawing.fit(what, room, TextStyle.BODY);
    }

    /// `Ann, Cem → orders-2`. In a narrow note the partition has only its number.
    private CardPart.Line line(String what, int partition) {
        TopicPartition id = new TopicPartition(producer.topic(), partition);
        boolean hasName =
                drawing.width(id.toString(), TextStyle.STRONG) < CardNote.inner(width) * 0.42;
        String name = hasName ? id.toString() : Integer.toString(partition);
        return new CardPart.Line(
                List.of(
                        new CardPart.Span(what, TextStyle.BODY, Colour.TEXT),
                        new CardPart.Span(ARROW, TextStyle.BODY, Colour.MUTED),
                        new CardPart.Span(name, TextStyle.STRONG, Colour.hueText(scene.hue(id)))));
    }

    private List<CardPart> heading(String words) {
        return CardPart.Line.wrapped(
                drawing, words, TextStyle.BODY, Colour.MUTED, CardNote.inner(width));
    }

    private List<CardPart> note(List<CardPart> lines, boolean isOutdated) {
        Subject subject = new Subject.OfClient(producer.name());
        SignMeaning meaning =
                SignMeaning.of(Sign.NOTE, isOutdated ? Colour.WARNING_TEXT : colour, subject);
        return List.of(new CardNote("note-" + producer.name(), lines, isOutdated, meaning));
    }
}
