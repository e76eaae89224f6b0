package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.stage.CardWords.Pill;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.List;

/// Says in a broker's header which address it advertises, and whose bootstrap server it is.
record AddressWords(CardWords words) {
    private static final double WIRE = 2;

    void draw() {
        StageContent content = words.content();
        if (content.options().explains(Term.ADVERTISED_ADDRESS)) {
            content.brokers().forEach(this::advertised);
        }
        for (ClientView client : content.left()) {
            Addresses addresses = new Addresses(content, client);
            addresses.bootstrap().ifPresent(broker -> bootstrap(addresses, broker));
        }
    }

    /// A dotted wire from each producer to its bootstrap server, while that runs.
    static void wires(DrawingBuilder drawing, StageContent content, LinkLines lines) {
        for (ClientView client : content.left()) {
            new Addresses(content, client)
                    .bootstrap()
                    .filter(NodeView::isUp)
                    .map(broker -> lines.toHeader(client.name(), broker.id(), true))
                    .map(wire -> wire.in(Tint.of(Ink.ACCENT), WIRE))
                    .ifPresent(drawing::add);
        }
    }

    private void advertised(NodeView broker) {
        StageOptions options = words.content().options();
        Subject subject = new Subject.OfNode(broker.id());
        String id = "advertised-" + broker.id();
        if (!broker.isAdvertised()) {
            String plain = say("tells clients a wrong address");
            String exact =
                    options.explains(Term.PORT)
                            ? say("tells clients a wrong address, port %s", broker.advertisedPort())
                            : say("listens at its own address, but tells clients a wrong address");
            SignMeaning wrong = SignMeaning.of(Sign.ADVERTISED_ADDRESS, Ink.DANGER_TEXT, subject);
            List<String> forms = List.of(exact, plain, say("wrong address"));
            words.inHeader(broker.id(), new Pill(id, wrong, true, forms));
        } else if (broker.isUp() && options.refersTo(Sign.ADVERTISED_ADDRESS, subject)) {
            SignMeaning right = SignMeaning.of(Sign.ADVERTISED_ADDRESS, Ink.GOOD_TEXT, subject);
            words.inHeader(
                    broker.id(), new Pill(id, right, true, say("tells clients its right address")));
        }
    }

    private void bootstrap(Addresses addresses, NodeView broker) {
        String client = addresses.producer().name();
        String name = TurnControl.nameOf(client);
        String brief = say("bootstrap server of %s", name);
        String whole = brief;
        if (!addresses.leaders().isEmpty()) {
            whole =
                    broker.isUp()
                            ? say("bootstrap server: told %s the addresses", name)
                            : say("bootstrap server: %s needed it only at the start", name);
        }
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.BOOTSTRAP_SERVER,
                        Ink.ACCENT,
                        new Subject.OfClient(client),
                        new Subject.OfNode(broker.id()));
        words.inHeader(
                broker.id(),
                new Pill(
                        "bootstrap-" + client,
                        meaning,
                        false,
                        whole,
                        brief,
                        say("bootstrap server")));
    }
}
