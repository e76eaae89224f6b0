package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A note on a producer's card that lists the in-sync replicas, and whether the acknowledgement
/// waits for each. It is shown while a text refers to it. A topic with several partitions has a
/// line per partition.
///
/// @param colour the producer's colour
/// @param width of the note
record AwaitedCopies(
        DrawingBuilder drawing,
        StageScene scene,
        ClientView producer,
        Colour colour,
        double width) {
    private static final int PARTITIONS_MAX = 6;

    List<CardPart> parts() {
        SignMeaning meaning =
                SignMeaning.of(Sign.ACKS, colour, new Subject.OfClient(producer.name()));
        TopicView topic = scene.snapshot().topic(producer.topic());
        String acks = producer.settings().get("acks");
        if (!scene.shows(meaning)
                || acks == null
                || producer.asksForNoAnswer()
                || topic == null
                || topic.partitions().isEmpty()) {
            return List.of();
        }
        List<PartitionView> partitions = topic.partitions();
        List<CardPart> lines = new ArrayList<>();
        lines.add(CardPart.Line.of(say("acks=%s waits for:", acks), TextStyle.STRONG, Colour.TEXT));
        if (partitions.size() == 1) {
            lines.addAll(replicas(partitions.getFirst(), acks));
        } else {
            partitions.stream()
                    .limit(PARTITIONS_MAX)
                    .forEach(each -> lines.add(brokers(each, acks)));
        }
        if (partitions.size() > PARTITIONS_MAX) {
            lines.add(CardPart.Line.of("…", TextStyle.BODY, Colour.MUTED));
        }
        return List.of(new CardNote("acks-" + producer.name(), lines, false, meaning));
    }

    private CardPart brokers(PartitionView partition, String acks) {
        List<Integer> nodes = acks.equals("1") ? List.of(partition.leader()) : partition.isr();
        String ids = nodes.stream().sorted().map(String::valueOf).collect(Collectors.joining(", "));
        String text =
                partition.isOffline()
                        ? say("no leader")
                        : say(nodes.size() == 1 ? "broker %s" : "brokers %s", ids);
        return CardPart.Line.of(
                partition.id().partition() + ": " + text,
                TextStyle.BODY,
                Colour.hueText(scene.hue(partition.id())));
    }

    private static List<CardPart> replicas(PartitionView partition, String acks) {
        List<CardPart> lines = new ArrayList<>();
        for (int node : partition.isr().stream().sorted().toList()) {
            CardPart.Span name =
                    new CardPart.Span(say("Broker %s", node), TextStyle.BODY, Colour.TEXT);
            lines.add(new CardPart.Line(List.of(name, state(partition, node, acks))));
        }
        return lines;
    }

    private static CardPart.Span state(PartitionView partition, int node, String acks) {
        if (acks.equals("1") && node != partition.leader()) {
            return new CardPart.Span(say("not needed"), TextStyle.BODY, Colour.MUTED);
        }
        ReplicaView log = partition.log(node);
        long missing = partition.logEnd() - (log == null ? 0 : log.logEndOffset());
        return missing > 0
                ? new CardPart.Span(
                        say("lacks %s", NumberFormats.grouped(missing)),
                        TextStyle.STRONG,
                        Colour.WARNING_TEXT)
                : new CardPart.Span(say("has all"), TextStyle.STRONG, Colour.GOOD_TEXT);
    }
}
