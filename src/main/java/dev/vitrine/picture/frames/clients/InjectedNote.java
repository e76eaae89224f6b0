package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientDetail;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// A note that a client has just received an error that a fault injected.
record InjectedNote(NoteOnCard note) {
    List<CardPart> parts(ClientDetail detail) {
        Event.ResponseSent answer =
                note.scene()
                        .snapshot()
                        .diagnostics()
                        .obstacles()
                        .injected()
                        .get(note.client().name());
        if (answer == null
                || (detail.compareTo(ClientDetail.SHORT) > 0
                        && !note.isReferenced(Sign.INJECTED))) {
            return List.of();
        }
        List<CardPart> lines =
                new ArrayList<>(
                        note.wrappedLines(
                                say("got an injected error"),
                                TextStyle.STRONG,
                                Colour.DANGER_TEXT));
        // A long name breaks after an underscore.
        String line = "";
        for (String word : answer.error().split("(?<=_)", -1)) {
            if (!line.isEmpty()
                    && note.drawing().width(line + word, TextStyle.SMALL)
                            > CardNote.inner(note.width())) {
                lines.add(CardPart.Line.of(line, TextStyle.SMALL, Colour.TEXT));
                line = "";
            }
            line += word;
        }
        lines.add(CardPart.Line.of(line, TextStyle.SMALL, Colour.TEXT));
        return note.of(Sign.INJECTED, Colour.DANGER_TEXT, lines);
    }
}
