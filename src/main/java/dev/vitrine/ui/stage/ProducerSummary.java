package dev.vitrine.ui.stage;

import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.PanelTexts;
import dev.vitrine.lesson.file.StageText;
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
        PanelTexts texts = options.texts();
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
        String sent = texts.say(StageText.SENT, NumberFormats.grouped(results.sent()));
        // With acks=0 no broker says what it stored.
        String known =
                producer.asksForNoAnswer()
                        ? sent
                        : sent + ", " + count(texts, StageText.STORED, results.acknowledged());
        Ink ink = producer.isHere() ? Ink.TEXT : Ink.MUTED;
        parts.addAll(CardPart.Line.wrapped(drawing, known, TextStyle.BODY, ink, width));
        if (results.pending() > 0) {
            String pending = count(texts, StageText.UNANSWERED, results.pending());
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing, pending, TextStyle.STRONG, Ink.WARNING_TEXT, width));
        }
        if (results.failed() > 0) {
            String failed = count(texts, StageText.FAILED, results.failed());
            parts.addAll(
                    CardPart.Line.wrapped(
                            drawing, failed, TextStyle.STRONG, Ink.DANGER_TEXT, width));
        }
        if (results.lost() > 0) {
            String lost = count(texts, StageText.LOST_UNNOTICED, results.lost());
            parts.addAll(
                    CardPart.Line.wrapped(drawing, lost, TextStyle.STRONG, Ink.DANGER_TEXT, width));
        }
        return parts;
    }

    private static String count(PanelTexts texts, StageText text, long count) {
        return texts.say(text, NumberFormats.grouped(count));
    }

    /// Which answers it waits for once that is explained, otherwise how much it sends.
    private static String does(ClientView producer, StageOptions options) {
        PanelTexts texts = options.texts();
        String acks = producer.settings().getOrDefault("acks", "");
        if (options.explains(Term.ACKS) && !acks.isEmpty()) {
            return texts.say(
                    switch (acks) {
                        case "0" -> StageText.WAITS_FOR_NONE;
                        case "1" -> StageText.WAITS_FOR_LEADER;
                        default -> StageText.WAITS_FOR_ALL;
                    });
        }
        String rate = producer.settings().getOrDefault("rate", "");
        if (rate.isEmpty()) {
            return texts.say(StageText.SENDS, texts.records(producer.topic(), 2));
        }
        String number = rate.substring(0, rate.indexOf(' '));
        long count = number.equals("1") ? 1 : 2;
        return texts.say(StageText.RATE, number, texts.records(producer.topic(), count));
    }
}
