package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import java.util.Locale;

/// The levels of detail of the stage, least detailed first.
public enum ZoomLevel {
    /// A dot for each replica.
    MATRIX(english("Matrix"), english("one symbol per replica")),
    /// The end of each log.
    ROWS(english("Rows"), english("the end of each log")),
    /// A cell for each record.
    LANES(english("Logs"), english("one cell per record")),
    /// A wide cell for each record, with its key or its first word, and its offset.
    RECORDS(english("Records"), english("one wide cell per record, with its key"));

    private final String word;
    private final String purpose;

    ZoomLevel(String word, String purpose) {
        this.word = word;
        this.purpose = purpose;
    }

    /// The translated name that the window shows.
    public String word() {
        return say(word);
    }

    /// The name in lesson files.
    public String id() {
        return word.toLowerCase(Locale.ROOT);
    }

    /// A translated description of the level.
    public String purpose() {
        return say(purpose);
    }

    /// The level `step` levels away, clamped to the first and last level. A positive step gives
    /// more detail.
    @SuppressWarnings("EnumOrdinal") // The levels are in the order of their detail.
    public ZoomLevel next(int step) {
        return values()[Math.clamp(ordinal() + step, 0, values().length - 1)];
    }
}
