package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.theme.Ink;

/// Writes a topic's `retention.ms` below a log while a text refers to it.
record AgeLimit(SignLines lines, StageContent content) {
    void draw(Box line) {
        TopicPartition id = lines.log().row().log().id();
        TopicView topic = content.snapshot().topic(id.topic());
        long limitMs = topic == null ? 0 : millis(topic.configs().getOrDefault("retention.ms", ""));
        if (limitMs <= 0
                || !content.options().refersTo(Sign.AGE_LIMIT, new Subject.OfTopic(id.topic()))) {
            return;
        }
        DrawingBuilder drawing = lines.drawing();
        String text = say("age limit: %s (retention.ms)", NumberFormats.duration(limitMs));
        Box box = SignLines.in(line, lines.track().box().x(), drawing.pillWidth(text));
        if (!lines.take(box)) {
            return;
        }
        drawing.pill(box.centreX(), box.centreY(), text, Ink.WARNING_TEXT, true);
        SignMeaning meaning = SignMeaning.of(Sign.AGE_LIMIT, Ink.WARNING_TEXT, lines.replica());
        drawing.sign(lines.log().row().id("age-limit"), text, box, meaning);
    }

    private static long millis(String value) {
        try {
            return Long.parseLong(value.strip());
        } catch (NumberFormatException e) {
            // The topic has the broker's default.
            return 0;
        }
    }
}
