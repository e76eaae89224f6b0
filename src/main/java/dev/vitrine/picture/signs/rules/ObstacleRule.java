package dev.vitrine.picture.signs.rules;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Denial;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Exchange;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Note.Look;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Creates the notes on the outcome of a client's requests: their answer, a missing permission, or
/// a fault that blocks them.
final class ObstacleRule {
    private ObstacleRule() {}

    static void all(ClientView client, Notes notes) {
        StageScene scene = notes.scene();
        Subject subject = new Subject.OfClient(client.name());
        Denial denial = scene.snapshot().rights().denials().get(client.name());
        if (denial != null) {
            SignMeaning meaning = SignMeaning.of(Sign.REFUSED, Colour.DANGER_TEXT, subject);
            String whole = say(denial.message());
            List<String> forms = new ArrayList<>(briefly(denial));
            // In a lesson, the sentence gives the full message.
            if (!scene.has(Feature.PLAIN_WORDS)) {
                forms.addFirst(whole);
            }
            notes.add(
                    Note.of(
                                    "refused-" + client.name(),
                                    Look.FILLED_PILL,
                                    meaning,
                                    forms.toArray(String[]::new))
                            .withTip(whole));
        }
        List<Exchange> own =
                Exchange.of(scene).stream()
                        .filter(each -> each.producer().name().equals(client.name()))
                        .toList();
        if (own.isEmpty()) {
            UsualAnswer.of(scene, client).ifPresent(notes::add);
            held(client, notes);
        } else {
            exchange(own.getLast(), notes::add, notes);
            // Earlier tries, and the answers of other leaders.
            own.subList(0, own.size() - 1)
                    .forEach(each -> exchange(each, notes::addIfReferenced, notes));
        }
    }

    private static List<String> briefly(Denial denial) {
        return switch (denial) {
            case Denial.OfLogin _ -> List.of(say("login failed"), say("refused"));
            case Denial.OfRight right when right.resourceType().equals(AclRule.GROUP) ->
                    List.of(say("refused: no right on group"), say("refused"));
            case Denial.OfRight right when right.resourceType().equals(AclRule.TOPIC) ->
                    List.of(
                            say("refused: no right on topic"),
                            say("may not %s", right.right()),
                            say("refused"));
            case Denial.OfRight right -> List.of(say("may not %s", right.right()), say("refused"));
        };
    }

    /// @param add receives the notes that are shown even without a reference
    private static void exchange(Exchange last, Consumer<Note> add, Notes notes) {
        StageScene scene = notes.scene();
        Sign barrier = last.kind() == Exchange.Kind.THROTTLED ? Sign.THROTTLED : Sign.BARRIER;
        if (!last.barrier(scene).isEmpty()) {
            add.accept(
                    note(
                            last,
                            barrier,
                            last.barrierColour(),
                            Look.FILLED_PILL,
                            last.barrier(scene)));
        }
        // The producer never sees a blocked answer, so show it only if a text refers to it.
        if (!last.answer(scene).isEmpty()) {
            Note answer =
                    note(
                            last,
                            Sign.ANSWER,
                            last.answerColour(),
                            Look.FILLED_PILL,
                            last.answer(scene));
            if (last.kind().stopsAnswer()) {
                notes.addIfReferenced(answer);
            } else {
                add.accept(answer);
            }
        }
        if (!last.request().isEmpty()) {
            add.accept(
                    note(
                            last,
                            last.kind() == Exchange.Kind.METADATA ? Sign.METADATA : Sign.SENT_AGAIN,
                            Colour.TEXT,
                            Look.PILL,
                            last.request()));
        }
    }

    /// The note's short form is the text before the colon, without the reason.
    private static Note note(Exchange exchange, Sign sign, Colour colour, Look look, String text) {
        return Note.of(
                exchange.id(sign.word()),
                look,
                SignMeaning.of(sign, colour, exchange.subjects()),
                text,
                text.split(":", -1)[0]);
    }

    private static void held(ClientView client, Notes notes) {
        StageScene scene = notes.scene();
        Subject subject = new Subject.OfClient(client.name());
        List<Subject> about = new ArrayList<>(List.of(subject));
        String[] forms = {};
        for (NodeView node : scene.brokers()) {
            if (client.isHere() && Exchange.isCut(scene, client.name(), node.id())) {
                about.add(new Subject.OfNode(node.id()));
            }
        }
        int cuts = about.size() - 1;
        if (cuts > 0 && cuts == scene.brokers().size()) {
            forms = new String[] {say("no connection"), say("cut off")};
        } else if (cuts > 0) {
            // A broker that is cut off from all others has its own mark.
            about.removeIf(each ->
                    each instanceof Subject.OfNode(int id)
                            && scene.snapshot().isCutOff(id)
                            && !scene.refersTo(Sign.BARRIER));
            if (about.getLast() instanceof Subject.OfNode(int id)) {
                forms = new String[] {say("cannot reach broker %s", id), say("cut from %s", id)};
            }
        }
        for (Held frame : scene.snapshot().traffic().heldByFaults()) {
            if (frame.client().equals(client.name())) {
                about.add(
                        new Subject.OfNode(
                                frame.to() == Event.OUTSIDE ? frame.from() : frame.to()));
                boolean commits = RequestApi.of(frame.apiKey()) == RequestApi.OFFSET_COMMIT;
                forms = new String[] {say(commits ? "commit held" : "request held"), say("held")};
            }
        }
        if (forms.length > 0) {
            about.add(new Subject.OfGroup(client.group()));
            notes.add(
                    Note.of(
                            "barrier-requests-" + client.name(),
                            Look.FILLED_PILL,
                            SignMeaning.of(Sign.BARRIER, Colour.WARNING_TEXT, about),
                            forms));
        }
    }
}
