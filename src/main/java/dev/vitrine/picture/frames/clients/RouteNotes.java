package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Leader;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.Addresses;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.PartitionUse;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// The notes on a client's card about where it connects: the addresses and the topic of a producer,
/// and the rack and the replica of a consumer. Each is empty if there is nothing to show.
///
/// @param width of a note
record RouteNotes(DrawingBuilder drawing, StageScene scene, ClientView client, double width) {
    private static final String CLIENT_RACK = "client.rack";

    /// The maximum number of partitions for which a note lists the leaders.
    private static final int LEADERS_MAX = 4;

    List<CardPart> ofProducer() {
        if (scene.shows(Sign.TOPIC_NAME, subject())) {
            return topic();
        }
        Addresses addresses = new Addresses(scene, client);
        return addresses.bootstrap().map(first -> addresses(addresses, first)).orElse(List.of());
    }

    private List<CardPart> topic() {
        boolean exists = scene.snapshot().topic(client.topic()) != null;
        List<CardPart> lines = plain(say("sends to the topic"));
        lines.addAll(lines(client.topic(), TextStyle.NAME, Colour.TEXT));
        if (!exists) {
            lines.addAll(lines(say("no such topic"), TextStyle.STRONG, Colour.DANGER_TEXT));
        }
        return note(Sign.TOPIC_NAME, exists ? Colour.ACCENT : Colour.DANGER_TEXT, lines);
    }

    private List<CardPart> addresses(Addresses addresses, NodeView first) {
        List<String> texts =
                List.of(
                        say("first address: broker %s", first.id()),
                        say("first: broker %s", first.id()));
        List<CardPart> lines = new ArrayList<>();
        lines.add(CardPart.Line.firstThatFits(drawing, texts, Colour.TEXT, CardNote.inner(width)));
        List<CardPart> learnt = new ArrayList<>();
        for (NodeView broker : scene.brokers()) {
            if (!addresses.unreachable(broker.id()).isEmpty()) {
                for (String text :
                        List.of(
                                say("broker %s", broker.id()) + " →",
                                Addresses.of(broker.advertisedPort()))) {
                    learnt.addAll(lines(text, TextStyle.STRONG, Colour.DANGER_TEXT));
                }
            }
        }
        if (learnt.isEmpty() && addresses.leaders().size() <= LEADERS_MAX) {
            for (Leader leader : addresses.leaders()) {
                String text = leader.id() + " → " + say("broker %s", leader.node());
                learnt.addAll(
                        lines(text, TextStyle.STRONG, Colour.hueText(scene.hue(leader.id()))));
                NodeView broker = scene.snapshot().node(leader.node());
                if (broker != null && addresses.showsAddressOf(broker)) {
                    learnt.addAll(plain(Addresses.of(broker.advertisedPort())));
                }
            }
        }
        if (!learnt.isEmpty()) {
            boolean hasTerm = scene.has(Feature.METADATA_WORDS);
            lines.addAll(plain(hasTerm ? say("its metadata:") : say("learnt there:")));
            lines.addAll(learnt);
        }
        return note(Sign.ADDRESSES, Colour.ACCENT, lines);
    }

    /// The note on the consumer's rack and the replica that it reads from. Only for a consumer of
    /// one partition, in a cluster with racks.
    List<CardPart> ofConsumer() {
        List<PartitionView> read =
                scene.partitions().stream()
                        .filter(each -> client.topics().contains(each.id().topic()))
                        .toList();
        boolean isShown =
                scene.has(Feature.CLIENT_NOTES)
                        && scene.allows(Sign.READS_FROM)
                        && client.isHere()
                        && read.size() == 1
                        && (client.settings().containsKey(CLIENT_RACK)
                                || scene.shows(Sign.READS_FROM, subject()));
        return isShown ? source(read.getFirst()) : List.of();
    }

    private List<CardPart> source(PartitionView partition) {
        String rack = client.settings().getOrDefault(CLIENT_RACK, "");
        List<CardPart> lines =
                lines(
                        rack.isEmpty() ? say("names no rack") : say("names its rack: %s", rack),
                        TextStyle.STRONG,
                        Colour.TEXT);
        NodeView from = scene.snapshot().node(PartitionUse.source(scene, client, partition.id()));
        boolean isNear = from != null && !rack.isEmpty() && from.rack().equals(rack);
        Colour colour = isNear ? Colour.GOOD_TEXT : Colour.ACCENT;
        if (from != null) {
            lines.addAll(lines(say("reads from broker %s", from.id()), TextStyle.NAME, colour));
            if (isNear) {
                lines.addAll(plain(say("the replica in its rack")));
            } else if (from.id() == partition.leader()) {
                lines.addAll(plain(say("the leader")));
            }
        }
        return note(Sign.READS_FROM, colour, lines);
    }

    private List<CardPart> plain(String text) {
        return lines(text, TextStyle.BODY, Colour.TEXT);
    }

    private List<CardPart> lines(String text, TextStyle style, Colour colour) {
        return new ArrayList<>(
                CardPart.Line.wrapped(drawing, text, style, colour, CardNote.inner(width)));
    }

    private List<CardPart> note(Sign sign, Colour colour, List<CardPart> lines) {
        SignMeaning meaning = SignMeaning.of(sign, colour, subject());
        return List.of(new CardNote(sign.word() + "-" + client.name(), lines, false, meaning));
    }

    private Subject subject() {
        return new Subject.OfClient(client.name());
    }
}
