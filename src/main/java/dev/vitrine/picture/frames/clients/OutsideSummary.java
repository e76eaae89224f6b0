package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.OutsideClientText;

import java.util.ArrayList;
import java.util.List;

/// Builds the card lines for an outside client from the brokers' observations: its library, its
/// topics and its records.
///
/// @param width of the lines
record OutsideSummary(
        DrawingBuilder drawing,
        StageScene scene,
        StageClient client,
        OutsideClientText text,
        double width) {
    /// More topics are only counted.
    private static final int TOPICS_MAX = 3;

    /// The number of records that a consumer has read comes from [ConsumerSummary].
    List<CardPart> parts(ClientDetail detail) {
        OutsideClient seen = text.seen();
        boolean writes = client.kind() == StageClient.Kind.PRODUCER;
        List<CardPart> parts = new ArrayList<>();
        if (detail == ClientDetail.FULL) {
            if (!text.library().isEmpty()) {
                parts.addAll(library());
            }
            if (writes) {
                parts.addAll(topics(english("writes %s"), seen.writes()));
            }
            // A member has its partitions and the frame of its group instead.
            if (client.member() == null) {
                parts.addAll(topics(english("reads %s"), seen.reads()));
            }
            if (client.kind() == StageClient.Kind.CONSUMER && client.group() == null) {
                parts.addAll(group());
            }
        }
        if (writes && text.hasWritten() && detail.compareTo(ClientDetail.SHORT) <= 0) {
            parts.addAll(written(detail));
        }
        boolean isKnown = text.hasWritten() || !seen.transactionalId().isEmpty();
        if (writes && isKnown && detail == ClientDetail.FULL) {
            parts.addAll(lines(text.transaction(scene.snapshot())));
        }
        return parts;
    }

    private List<CardPart> library() {
        return lines(
                text.library().stream()
                        .filter(this::fits)
                        .findFirst()
                        .orElse(text.library().getLast()));
    }

    private List<CardPart> topics(String template, List<String> topics) {
        if (topics.size() > TOPICS_MAX) {
            return lines(say(template, say("%s {topic|topics}", topics.size())));
        }
        return topics.stream().map(topic -> named(template, topic)).toList();
    }

    /// The line with the consumer's group, or "no group". Empty before its first fetch, because it
    /// may still join a group.
    private List<CardPart> group() {
        if (!client.groupName().isEmpty()) {
            return List.of(named(english("group %s"), client.groupName()));
        }
        return text.hasRead() ? lines(say("no group")) : List.of();
    }

    private List<CardPart> written(ClientDetail detail) {
        String acks = "acks=" + text.seen().acks();
        String both = text.written() + " · " + acks;
        Colour colour = client.isHere() ? Colour.TEXT : Colour.MUTED;
        List<CardPart> parts = new ArrayList<>();
        parts.add(CardPart.Line.of(fits(both) ? both : text.written(), TextStyle.BODY, colour));
        if (!fits(both) && detail == ClientDetail.FULL) {
            parts.addAll(lines(acks));
        }
        return parts;
    }

    private CardPart named(String template, String name) {
        double room = width - drawing.width(say(template, ""), TextStyle.BODY) - 1;
        String line = say(template, drawing.fitName(name, room, TextStyle.BODY));
        return CardPart.Line.of(line, TextStyle.BODY, Colour.MUTED);
    }

    private List<CardPart> lines(String words) {
        return CardPart.Line.wrapped(drawing, words, TextStyle.BODY, Colour.MUTED, width);
    }

    private boolean fits(String words) {
        return drawing.width(words, TextStyle.BODY) <= width;
    }
}
