package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Says what a consumer's `auto.offset.reset` is, and whether it decided where the consumer began.
/// A consumer asks a broker for the ends of a log only when it has no valid committed offset.
record StartNote(NoteOnCard note, StageClient consumer) {
    private static final String OUT_OF_RANGE = "OFFSET_OUT_OF_RANGE";

    private static final Map<String, String> PLACES =
            Map.of(
                    "earliest", english("it began at the oldest record"),
                    "latest", english("it began at the end"),
                    "none", english("it stopped with an error"));

    List<CardPart> parts(ClientDetail detail) {
        if (!note.shows(Sign.START)) {
            return List.of();
        }
        String reset = new ShownConsumer(note.client().settings()).reset();

        boolean hasFailed =
                note.client().errors().containsKey(OUT_OF_RANGE)
                        && !note.client().exception().isEmpty();
        if (!consumer.isHere() && !hasFailed && startsAgain()) {
            return List.of();
        }
        Colour colour = hasFailed ? Colour.DANGER_TEXT : ClientColours.colour(consumer);
        CardPart.Span name = new CardPart.Span(ShownConsumer.RESET, TextStyle.BODY, Colour.TEXT);
        CardPart.Span value = new CardPart.Span(reset, TextStyle.NAME, colour);
        CardPart.Line both = new CardPart.Line(List.of(name, value));
        List<CardPart> lines = new ArrayList<>();
        if (both.width(note.drawing()) <= CardNote.inner(note.width())) {
            lines.add(both);
        } else {
            lines.add(new CardPart.Line(List.of(name)));
            lines.add(new CardPart.Line(List.of(value)));
        }
        String outcome = outcome(PLACES.get(reset), detail == ClientDetail.FULL);
        if (!outcome.isEmpty() && detail.compareTo(ClientDetail.LOW) < 0) {
            lines.addAll(note.wrappedLines(outcome, TextStyle.STRONG, Colour.TEXT));
        }
        return note.of(Sign.START, colour, lines);
    }

    /// Whether the step is about to restart the consumer. The step's text is then about the next
    /// start.
    private boolean startsAgain() {
        StageScene scene = note.scene();
        return scene.stepReferences().stream()
                        .noneMatch(each -> each.sign() == Sign.START && !each.isResult())
                && scene.actions().stream()
                        .anyMatch(action ->
                                action instanceof Action.StartConsumer(var plan)
                                        && plan.name().equals(consumer.name()));
    }

    /// The sentence on where the consumer began to read.
    ///
    /// @param place the phrase for the value of `auto.offset.reset`; null for an unknown value
    /// @return empty until the consumer has begun
    private String outcome(@Nullable String place, boolean withReason) {
        GroupView group = consumer.group();
        if (place == null || group == null) {
            return "";
        }
        if (note.client().errors().containsKey(OUT_OF_RANGE)) {
            return withReason
                    ? say("the record at its offset was gone, so %s", say(place))
                    : say(place);
        }
        if (hasSent(RequestApi.LIST_OFFSETS)) {
            return group.lags().size() > 1
                    ? say("where it found no offset at first, %s", say(place))
                    : say("at its start nothing was committed, so %s", say(place));
        }
        return hasSent(RequestApi.FETCH) ? say("not used: it went on at its committed offset") : "";
    }

    private boolean hasSent(RequestApi api) {
        return note.client().requests().keySet().stream()
                .anyMatch(each -> RequestApi.of(each) == api);
    }
}
