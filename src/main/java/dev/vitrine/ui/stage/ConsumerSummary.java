package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ReceivedRecord;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Says in plain words what a consumer of a lesson reads, and what it has received.
///
/// @param group its group; null when it has none or when no coordinator knows it yet
record ConsumerSummary(StageContent content, ClientView consumer, @Nullable GroupView group) {
    /// Above the list of records.
    static final double LIST_AIR = 4;

    /// How much it has read, on lines of their own.
    List<CardPart> read(DrawingBuilder drawing, double width) {
        return CardPart.Line.wrapped(
                drawing, hasRead().getFirst(), TextStyle.BODY, Ink.MUTED, width);
    }

    /// Its partitions, or why it has none.
    List<CardPart> share(DrawingBuilder drawing, double width) {
        StageOptions options = content.options();
        MemberView member = member();
        if (!consumer.isHere() || group == null || member == null) {
            return List.of();
        }
        if (member.assignment().isEmpty()) {
            boolean isWaiting = group.state().isRebalancing();
            String words = say(isWaiting ? "waits for work" : "has nothing to do");
            Ink ink = isWaiting ? Ink.MUTED : Ink.WARNING_TEXT;
            return CardPart.Line.wrapped(drawing, words, TextStyle.STRONG, ink, width);
        }
        return options.explains(Term.PARTITION)
                ? CardPart.Partitions.wrapped(
                        drawing, content, member.assignment(), consumer.name(), width)
                : List.of();
    }

    /// The newest records that it received, as lines.
    List<CardPart> received(List<ReceivedRecord> records) {
        Ink ink = consumer.isHere() ? Ink.TEXT : Ink.MUTED;
        List<CardPart> lines = new ArrayList<>();
        if (!records.isEmpty()) {
            lines.add(new CardPart.Space(LIST_AIR));
        }
        for (ReceivedRecord record : records) {
            List<CardPart.Span> spans = new ArrayList<>();
            if (!record.key().isEmpty()) {
                spans.add(new CardPart.Span(record.key(), TextStyle.STRONG, ink));
            }
            String content = record.content() == null ? say("deleted") : record.content();
            if (!content.isEmpty()) {
                spans.add(new CardPart.Span(content, TextStyle.BODY, ink));
            }
            if (spans.isEmpty()) {
                String offset = NumberFormats.grouped(record.offset());
                String words = say("offset %s", offset);
                spans.add(new CardPart.Span(words, TextStyle.BODY, ink));
            }
            if (record.again()) {
                spans.add(
                        new CardPart.Span(
                                say("read twice"), TextStyle.SMALL_STRONG, Ink.WARNING_TEXT));
            }
            lines.add(new CardPart.Line(List.copyOf(spans), CardPart.Line.HEIGHT));
        }
        return lines;
    }

    private @Nullable MemberView member() {
        return group == null
                ? null
                : group.members().stream()
                        .filter(each -> each.clientId().equals(consumer.name()))
                        .findFirst()
                        .orElse(null);
    }

    /// How many records it has read, as a sentence and as numbers only. A consumer that reads alone
    /// also says of how many.
    List<String> hasRead() {
        Consumed consumed = consumer.consumed();
        long read = consumed == null ? 0 : consumed.consumed() - consumed.duplicates();
        boolean isAlone = group == null || group.members().size() <= 1;
        long stored = stored();
        String number = NumberFormats.grouped(read);
        if (isAlone && stored >= read) {
            String all = NumberFormats.grouped(stored);
            return List.of(say("has read %s of %s", number, all), say("%s of %s", number, all));
        }
        return List.of(say("has read %s", number), number);
    }

    /// The records that its topics' leaders have stored so far.
    private long stored() {
        long records = 0;
        for (TopicView topic : content.topics()) {
            if (reads(topic.name())) {
                for (PartitionView partition : topic.partitions()) {
                    ReplicaView log = partition.log(partition.leader());
                    records +=
                            log == null
                                    ? partition.highWatermark()
                                    : log.logEndOffset() - log.markersFrom(0);
                }
            }
        }
        return records;
    }

    private boolean reads(String topic) {
        return consumer.topics().contains(topic);
    }
}
