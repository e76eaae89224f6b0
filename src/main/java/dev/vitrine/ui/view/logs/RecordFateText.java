package dev.vitrine.ui.view.logs;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.run.RecordRow;
import dev.vitrine.workload.RecordFate;

import org.jspecify.annotations.Nullable;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/// Describes what happened to a record.
public final class RecordFateText {
    private final LogPort port;
    private final DateTimeFormatter time;

    /// @param zone of the times shown
    RecordFateText(LogPort port, ZoneId zone) {
        this.port = port;
        this.time = DateTimeFormatter.ofPattern("HH:mm:ss.SSS", Locale.ROOT).withZone(zone);
    }

    private @Nullable RecordFate fate(RecordRow row) {
        return row.id() == null ? null : port.fate(row.id());
    }

    /// `acknowledged, consumed ×2`; empty for a record that no producer here sent.
    String inShort(RecordRow row) {
        RecordFate fate = fate(row);
        return fate == null ? "" : inShort(fate);
    }

    /// Only the last step: `consumed ×2` after it was consumed.
    String inBrief(RecordRow row) {
        RecordFate fate = fate(row);
        if (fate == null || fate.consumed() == 0) {
            return fate == null ? "" : inShort(fate);
        }
        String words = fate.consumed() > 1 ? say("consumed ×%s", fate.consumed()) : say("consumed");
        return fate.copies() > 1 ? say("%s, in the log ×%s", words, fate.copies()) : words;
    }

    public static String inShort(RecordFate fate) {
        StringBuilder words =
                new StringBuilder(
                        switch (fate.state()) {
                            case SENT ->
                                    switch (fate.standing()) {
                                        case IN_LOG -> say("in the log, not acknowledged yet");
                                        case TRUNCATED -> say("truncated, not acknowledged");
                                        default -> say("not acknowledged yet");
                                    };
                            case ACKNOWLEDGED ->
                                    say(
                                            fate.isUnconfirmed()
                                                    ? "sent with acks=0, not confirmed"
                                                    : "acknowledged");
                            case FAILED ->
                                    say(
                                            switch (fate.standing()) {
                                                case FAILED_YET_STORED ->
                                                        "failed: %s, but in the log";
                                                case TRUNCATED -> "failed: %s, and truncated";
                                                default -> "failed: %s";
                                            },
                                            fate.error());
                            case LOST ->
                                    say(
                                            fate.isUnconfirmed()
                                                    ? "sent with acks=0, lost without an error"
                                                    : "acknowledged, LOST");
                            case REMOVED -> say("stored, then deleted");
                            case ABORTED -> say("stored, transaction aborted");
                        });
        if (fate.consumed() > 0) {
            words.append(", " + say("consumed"));
            words.append(fate.consumed() > 1 ? " ×" + fate.consumed() : "");
        }
        if (fate.copies() > 1) {
            words.append(", ").append(say("in the log ×%s", fate.copies()));
        }
        return words.toString();
    }

    String time(RecordRow row) {
        return row.timestampMs() < 0 ? "–" : time.format(Instant.ofEpochMilli(row.timestampMs()));
    }

    /// Everything about a record, on a few lines.
    String text(RecordRow row) {
        StringBuilder words = new StringBuilder();
        words.append(row.control() == null ? say("key %s", row.key()) : say("control record"));
        if (row.control() == null) {
            words.append("\n" + say("value %s", row.value()));
        }
        words.append("\n").append(time(row));
        if (!row.producer().isEmpty()) {
            words.append(", ").append(row.producer());
        }
        if (!row.headers().isEmpty()) {
            words.append("\n" + say("headers %s", row.headers()));
        }
        if (row.id() != null) {
            words.append('\n').append(row.id());
            String fate = inShort(row);
            words.append(fate.isEmpty() ? "" : ": " + fate);
        }
        return words.toString();
    }
}
