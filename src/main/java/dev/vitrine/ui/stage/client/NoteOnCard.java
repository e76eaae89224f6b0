package dev.vitrine.ui.stage.client;

import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.stage.content.StageContent;
import dev.vitrine.ui.stage.part.CardNote;
import dev.vitrine.ui.stage.part.CardPart;
import dev.vitrine.ui.theme.Ink;

import java.util.List;

/// The means to write a [CardNote] on the card of one client.
///
/// @param width of the note
record NoteOnCard(DrawingBuilder drawing, StageContent content, ClientView client, double width) {
    /// Whether a text of the step refers to this sign of the client, or the step implies it.
    boolean isWanted(Sign sign) {
        return content.options().refersTo(sign, subject()) || content.implies(sign);
    }

    /// As many lines as the text needs.
    List<CardPart> words(String text, TextStyle style, Ink ink) {
        return CardPart.Line.wrapped(drawing, text, style, ink, CardNote.inner(width));
    }

    /// A note with one sentence in its colour.
    List<CardPart> of(Sign sign, Ink ink, String text) {
        return of(sign, ink, words(text, TextStyle.STRONG, ink));
    }

    List<CardPart> of(Sign sign, Ink ink, List<CardPart> lines) {
        SignMeaning meaning = SignMeaning.of(sign, ink, subject());
        return List.of(new CardNote(sign.word() + "-" + client.name(), lines, false, meaning));
    }

    private Subject subject() {
        return new Subject.OfClient(client.name());
    }
}
