package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Addresses;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.Optional;

/// Creates the notes on a broker's listening and advertised addresses, and on the clients that use
/// the broker as their bootstrap server.
final class AddressRule implements SignRule {
    @Override
    public void ofBroker(NodeView broker, Notes notes) {
        Subject subject = new Subject.OfNode(broker.id());
        String id = "advertised-" + broker.id();
        if (!broker.isAdvertised()) {
            String address = Addresses.of(broker.advertisedPort());
            SignMeaning wrong =
                    SignMeaning.of(Sign.ADVERTISED_ADDRESS, Colour.DANGER_TEXT, subject);
            notes.add(
                    Note.of(
                            id,
                            Look.FILLED_PILL,
                            wrong,
                            say("advertises %s: nobody listens there", address),
                            say("advertises %s", address),
                            say("wrong address")));
        } else if (notes.scene().allows(Sign.ADVERTISED_ADDRESS) && broker.isUp()) {
            SignMeaning right = SignMeaning.of(Sign.ADVERTISED_ADDRESS, Colour.GOOD_TEXT, subject);
            notes.addIfReferenced(
                    Note.of(
                            id,
                            Look.FILLED_PILL,
                            right,
                            // A reproducible picture has no port numbers.
                            broker.advertisedPort() > 0
                                    ? say("advertises %s", Addresses.of(broker.advertisedPort()))
                                    : say("tells clients its right address")));
        }
        for (ClientView client : notes.scene().left()) {
            Addresses addresses = new Addresses(notes.scene(), client);
            if (addresses.bootstrap().equals(Optional.of(broker))) {
                String brief = say("bootstrap server of %s", notes.scene().nameOf(client.name()));
                String whole =
                        addresses.leaders().isEmpty()
                                ? brief
                                : say(
                                        broker.isUp()
                                                ? "bootstrap server: told %s the addresses"
                                                : "bootstrap server: %s knows other"
                                                        + " brokers now",
                                        notes.scene().nameOf(client.name()));
                SignMeaning meaning =
                        SignMeaning.of(
                                Sign.BOOTSTRAP_SERVER,
                                Colour.ACCENT,
                                new Subject.OfClient(client.name()),
                                subject);
                notes.addAnyway(
                        Note.of(
                                "bootstrap-" + client.name(),
                                Look.PILL,
                                meaning,
                                whole,
                                brief,
                                say("bootstrap server")));
            }
        }
        if (broker.brokerPort() > 0) {
            notes.addIfReferenced(
                    Note.of(
                            "listens-" + broker.id(),
                            Look.PILL,
                            SignMeaning.of(Sign.PORT, Colour.ACCENT, subject),
                            say("listens at %s", Addresses.of(broker.brokerPort())),
                            say("port %s", broker.brokerPort())));
        }
    }
}
