package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.UnknownOutcome;
import dev.vitrine.picture.shapes.Colour;

/// How the stage shows an answer with an error to a producer.
public enum ErrorLook {
    /// The broker has not stored the records.
    REFUSED(english("refused"), Colour.DANGER, Colour.DANGER_TEXT),
    /// The broker may have stored the records.
    UNCONFIRMED(english("not confirmed"), Colour.WARNING, Colour.WARNING_TEXT);

    private final String word;
    private final Colour line;
    private final Colour text;

    ErrorLook(String word, Colour line, Colour text) {
        this.word = word;
        this.line = line;
        this.text = text;
    }

    /// @param error Kafka's name of the error
    public static ErrorLook of(String error) {
        return UnknownOutcome.isUnknownAfter(error) ? UNCONFIRMED : REFUSED;
    }

    public String word() {
        return say(word);
    }

    public Colour lineColour() {
        return line;
    }

    public Colour textColour() {
        return text;
    }
}
