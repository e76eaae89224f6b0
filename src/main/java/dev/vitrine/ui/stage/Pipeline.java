package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;
import static dev.vitrine.ui.draw.NumberFormats.grouped;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.workload.ConsumerPlan;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/// A program that reads and writes: a consumer of the app and one of its own producers. A lesson
/// draws it as one card, that of the consumer.
record Pipeline(ClientView reader, ClientView writer) {
    /// None with the internals, where each client has its card.
    static List<Pipeline> of(Snapshot snapshot, StageOptions options) {
        List<Pipeline> all = new ArrayList<>();
        for (ClientView reader :
                options.showsInternals() ? List.<ClientView>of() : snapshot.clients()) {
            if (reader.inApp() && reader.consumes() && !reader.produces()) {
                for (String name : ConsumerPlan.producersOf(reader.name())) {
                    ClientView writer = snapshot.client(name);
                    if (writer != null && writer.inApp()) {
                        all.add(new Pipeline(reader, writer));
                    }
                }
            }
        }
        return all;
    }

    /// What the card says about the writing. A text that refers to the producer means these words.
    List<CardPart> parts(DrawingBuilder drawing, StageContent content, Ink ink, double width) {
        Produced totals = Objects.requireNonNullElse(writer.produced(), Produced.NOTHING);
        String text = say("has written %s to %s", grouped(totals.acknowledged()), writer.topic());
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, text, TextStyle.STRONG, Ink.TEXT, CardNote.inner(width));
        lines.addAll(
                new TransactionWords(drawing, content, writer, CardNote.inner(width)).ofProducer());
        Subject subject = new Subject.OfClient(writer.name());
        List<CardPart> parts = new ArrayList<>();
        parts.add(
                new CardNote(
                        "writes-" + writer.name(),
                        lines,
                        false,
                        new SignMeaning(null, List.of(subject), null, ink)));
        if (content.options().refersTo(Sign.NAME_TAG, subject)) {
            StageClient client =
                    new StageClient(writer.name(), StageClient.Kind.PRODUCER, writer, null, null);
            parts.addAll(new NameTag(drawing, content, client, width).parts());
        }
        return parts;
    }
}
