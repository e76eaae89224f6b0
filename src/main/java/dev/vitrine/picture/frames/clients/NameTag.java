package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientRun;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Membership;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.ArrayList;
import java.util.List;

/// The fixed name by which a coordinator knows a client: its `group.instance.id`, or its
/// `transactional.id` with its producer epoch.
///
/// @param width of the tag
record NameTag(DrawingBuilder drawing, StageScene scene, StageClient client, double width) {
    /// The tag, if the client has one.
    List<CardPart> parts() {
        ClientView view = client.view();
        if (view == null) {
            return List.of();
        }
        String id = transactionalId(view);
        if (!id.isEmpty() && scene.has(Feature.TRANSACTION_WORDS)) {
            return ofProducer(view, id);
        }
        String instance = new Membership(client).instanceId();
        return instance.isEmpty() || !scene.has(Feature.INSTANCE_IDS)
                ? List.of()
                : ofStaticMember(instance);
    }

    private List<CardPart> ofStaticMember(String instance) {
        List<CardPart> lines = setting(Membership.INSTANCE_ID, instance);
        if (scene.refersTo(Sign.NAME_TAG, new Subject.OfClient(client.name()))) {
            lines.addFirst(
                    CardPart.Line.of(
                            say("fixed name"), TextStyle.STRONG, ClientColours.colour(client)));
        }
        return tag(lines, false);
    }

    private static String transactionalId(ClientView view) {
        return view.settings().getOrDefault(ProducerConfig.TRANSACTIONAL_ID_CONFIG, "");
    }

    /// The tag of a transactional producer. It shows the epoch once a second producer has the same
    /// id, or fencing is explained.
    private List<CardPart> ofProducer(ClientView view, String id) {
        List<CardPart> lines = setting(ProducerConfig.TRANSACTIONAL_ID_CONFIG, id);
        List<Integer> epochs =
                scene.left().stream()
                        .filter(each -> transactionalId(each).equals(id))
                        .map(each -> each.run().producerEpoch())
                        .toList();
        int epoch = view.run().producerEpoch();
        if (epoch != ClientRun.UNKNOWN
                && (epochs.size() > 1 || scene.has(Feature.PRODUCER_EPOCHS))) {
            String words = say("producer epoch %s", epoch);
            lines.addAll(
                    CardPart.Line.wrapped(
                            drawing, words, TextStyle.STRONG, Colour.TEXT, CardNote.inner(width)));
        }
        boolean isOutdated =
                epoch != ClientRun.UNKNOWN && epochs.stream().anyMatch(each -> each > epoch);
        return tag(lines, isOutdated);
    }

    /// A setting's name and value: in one line if they fit, otherwise in two.
    private List<CardPart> setting(String name, String value) {
        CardPart.Span first = new CardPart.Span(name, TextStyle.BODY, Colour.MUTED);
        CardPart.Span second = new CardPart.Span(value, TextStyle.STRONG, Colour.TEXT);
        CardPart.Line both = new CardPart.Line(List.of(first, second));
        return new ArrayList<>(
                both.width(drawing) <= CardNote.inner(width)
                        ? List.of(both)
                        : List.of(
                                new CardPart.Line(List.of(first)),
                                new CardPart.Line(List.of(second))));
    }

    private List<CardPart> tag(List<CardPart> lines, boolean isOutdated) {
        Colour colour = isOutdated ? Colour.WARNING_TEXT : ClientColours.colour(client);
        Subject subject = new Subject.OfClient(client.name());
        SignMeaning meaning = SignMeaning.of(Sign.NAME_TAG, colour, subject);
        return List.of(new CardNote("name-tag-" + client.name(), lines, isOutdated, meaning));
    }
}
