package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;

/// One number of a [Score], in the order of the top bar.
public enum ScoreCount {
    SENT,
    STORED,
    READ,
    LOST,
    READ_TWICE;

    public long in(Score score) {
        return switch (this) {
            case SENT -> score.sent();
            case STORED -> score.stored();
            case READ -> score.read();
            case LOST -> score.lost();
            case READ_TWICE -> score.readTwice();
        };
    }

    /// Whether a count above zero means a problem.
    public boolean isTrouble() {
        return this == LOST || this == READ_TWICE;
    }

    /// The count with its label: `132 sent`.
    public String text(Score score) {
        return with(NumberFormats.grouped(in(score)));
    }

    /// The label without the count: `sent`.
    public String word() {
        return with("").strip();
    }

    private String with(String number) {
        return say(
                switch (this) {
                    case SENT -> "%s sent";
                    case STORED -> "%s stored";
                    case READ -> "%s read";
                    case LOST -> "%s lost";
                    case READ_TWICE -> "%s read twice";
                },
                number);
    }

    public String meaning() {
        return say(
                switch (this) {
                    case SENT -> "by Vitrine's producers";
                    case STORED -> "acknowledged, or with acks=0 found in a log";
                    case READ -> "by Vitrine's consumers, in all groups together";
                    case LOST -> "done for the producer, but not in the leader's log";
                    case READ_TWICE -> "a group got one of the sent records again";
                });
    }
}
