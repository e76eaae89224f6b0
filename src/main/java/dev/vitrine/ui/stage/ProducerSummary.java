package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.Produced;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;

import java.util.ArrayList;
import java.util.List;

/// Says in plain words what a producer of a lesson does, and what became of its records.
final class ProducerSummary {
    private static final double AIR = 5;

    private ProducerSummary() {}

    /// @param isShort whether to leave out what it does
    static List<CardPart> of(
            DrawingBuilder drawing,
            ClientView producer,
            StageOptions options,
            double width,
            boolean isShort) {
        List<CardPart> parts = new ArrayList<>();
        if (producer.isHere() && !isShort) {
            String does = does(producer, options);
            parts.addAll(CardPart.Line.wrapped(drawing, does, TextStyle.BODY, Ink.MUTED, width));
        }
        Produced results = producer.produced();
        if (results == null || results.sent() == 0) {
            return parts;
        }
        parts.add(new CardPart.Space(AIR));
        String sent = say("%s sent", NumberFormats.grouped(results.sent()));
        // With acks=0 no broker says what it stored.
        String known =
                producer.asksForNoAnswer()
                        ? sent
                        : sent + ", " + count(english("%s stored"), results.acknowledged());
        Ink ink = producer.isHere() ? Ink.TEXT : Ink.MUTED;
        parts.addAll(CardPart.Line.wrapped(drawing, known, TextStyle.BODY, ink, width));
        if (results.pending() > 0) {
            String pending = count(english("%s waiting for an answer"), results.pending());
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing, pending, TextStyle.STRONG, Ink.WARNING_TEXT, width));
        }
        if (results.failed() > 0) {
            String failed = count(english("%s failed"), results.failed());
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing, failed, TextStyle.STRONG, Ink.DANGER_TEXT, width));
        }
        if (results.lost() > 0) {
            String lost = count(english("%s lost without an error"), results.lost());
            parts.addAll(
                    CardPart.Line.wrapped(drawing, lost, TextStyle.STRONG, Ink.DANGER_TEXT, width));
        }
        return parts;
    }

    private static String count(String text, long count) {
        return say(text, NumberFormats.grouped(count));
    }

    /// Which answers it waits for once that is explained, otherwise how much it sends.
    private static String does(ClientView producer, StageOptions options) {
        String acks = producer.settings().getOrDefault("acks", "");
        if (options.explains(Term.ACKS) && !acks.isEmpty()) {
            return say(
                    switch (acks) {
                        case "0" -> "waits for no answer (acks=0)";
                        case "1" -> "waits for the leader only (acks=1)";
                        default -> "waits for every copy (acks=all)";
                    });
        }
        String rate = producer.settings().getOrDefault("rate", "");
        if (rate.isEmpty()) {
            return say("sends %s", RecordNoun.of(producer.topic(), 2));
        }
        String number = rate.substring(0, rate.indexOf(' '));
        long count = number.equals("1") ? 1 : 2;
        return say("%s %s a second", number, RecordNoun.of(producer.topic(), count));
    }
}
