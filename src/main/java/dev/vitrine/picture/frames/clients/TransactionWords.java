package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.TransactionView;
import dev.vitrine.picture.frames.parts.CardBadge;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.IsolationLevel;

import java.util.List;

/// The parts of a client's card about transactions: for a producer the state of its last
/// transaction, for a consumer its isolation level.
///
/// @param width of the parts
record TransactionWords(DrawingBuilder drawing, StageScene scene, ClientView client, double width) {
    /// The pill with the transaction's state. Empty for a producer that a newer one has fenced,
    /// because the transactions are no longer its own.
    List<CardPart> ofProducer() {
        String id = client.settings().get(ProducerConfig.TRANSACTIONAL_ID_CONFIG);
        for (TransactionView each : scene.snapshot().transactions()) {
            if (each.transactionalId().equals(id)
                    && each.producerEpoch() == client.run().producerEpoch()
                    && scene.shows(Sign.TRANSACTION)) {
                return switch (each.state()) {
                    case EMPTY -> List.of();
                    case ONGOING -> pill(say("open transaction"), say("open"), Colour.ACCENT);
                    case PREPARE_COMMIT, COMPLETE_COMMIT ->
                            pill(say("transaction succeeded"), say("succeeded"), Colour.GOOD_TEXT);
                    case PREPARE_ABORT, COMPLETE_ABORT ->
                            pill(say("transaction aborted"), say("aborted"), Colour.MUTED);
                };
            }
        }
        return List.of();
    }

    private List<CardPart> pill(String whole, String brief, Colour colour) {
        String text = drawing.pillWidth(whole) <= width ? whole : brief;
        SignMeaning meaning =
                SignMeaning.of(Sign.TRANSACTION, colour, new Subject.OfClient(client.name()));
        return List.of(
                new CardPart.Pill(
                        CardBadge.pill("transaction-" + client.name(), text, true, meaning)));
    }

    /// The note on the isolation level. A consumer without that setting has the note only if the
    /// chapter compares groups or a text refers to it.
    List<CardPart> ofConsumer(Colour colour) {
        String level = client.settings().get(ConsumerConfig.ISOLATION_LEVEL_CONFIG);
        boolean isDefaultWanted =
                client.inApp()
                        && (scene.chapterNeeds().comparesGroups()
                                || scene.refersTo(
                                        Sign.ISOLATION, new Subject.OfClient(client.name())));
        if ((level == null && !isDefaultWanted) || !scene.allows(Sign.ISOLATION)) {
            return List.of();
        }
        String text =
                IsolationLevel.READ_COMMITTED.toString().equals(level)
                        ? IsolationLevel.READ_COMMITTED.toString()
                        : say("reads everything");
        List<CardPart> lines =
                CardPart.Line.wrapped(
                        drawing, text, TextStyle.STRONG, Colour.TEXT, CardNote.inner(width));
        SignMeaning meaning =
                SignMeaning.of(Sign.ISOLATION, colour, new Subject.OfClient(client.name()));
        return List.of(new CardNote("isolation-" + client.name(), lines, false, meaning));
    }
}
