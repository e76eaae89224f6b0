package dev.vitrine.picture.frames.clients;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardNote;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.List;

/// A factory for the [CardNote]s on the card of one client.
///
/// @param width of the note
record NoteOnCard(DrawingBuilder drawing, StageScene scene, ClientView client, double width) {
    /// Whether a text of the step refers to this sign of the client.
    boolean isReferenced(Sign sign) {
        return scene.refersTo(sign, subject());
    }

    /// Whether this sign of the client is shown.
    boolean shows(Sign sign) {
        return scene.shows(sign, subject());
    }

    /// Wraps a text into lines of the note's inner width.
    List<CardPart> wrappedLines(String text, TextStyle style, Colour colour) {
        return CardPart.Line.wrapped(drawing, text, style, colour, CardNote.inner(width));
    }

    /// A note with one sentence in its colour.
    List<CardPart> of(Sign sign, Colour colour, String text) {
        return of(sign, colour, wrappedLines(text, TextStyle.STRONG, colour));
    }

    List<CardPart> of(Sign sign, Colour colour, List<CardPart> lines) {
        SignMeaning meaning = SignMeaning.of(sign, colour, subject());
        return List.of(new CardNote(sign.word() + "-" + client.name(), lines, false, meaning));
    }

    private Subject subject() {
        return new Subject.OfClient(client.name());
    }
}
