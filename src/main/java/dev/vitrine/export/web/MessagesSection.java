package dev.vitrine.export.web;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.handout.Html;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.SequenceDrawing;
import dev.vitrine.picture.messages.SequenceText;
import dev.vitrine.picture.shapes.Drawing;

import java.util.stream.Collectors;

/// The messages of a step's episode as a folded sequence diagram, in HTML. On the JavaFX thread.
final class MessagesSection {
    private static final double WIDTH_MIN = 360;
    private static final double COLUMN_WIDTH = 90;

    private MessagesSection() {}

    /// @param frames writes shapes in the colours of the page
    static String of(Sequence sequence, PageFrames frames) {
        double width = Math.max(WIDTH_MIN, sequence.actors().size() * COLUMN_WIDTH);
        Drawing drawing = new SequenceDrawing(sequence, width, new FontMeasure()).whole();
        return new Html()
                .open("details", "id", "messages")
                .text("summary", say("Messages: %s", sequence.title()))
                .open(
                        "svg",
                        "viewBox",
                        "0 0 " + (int) width + " " + (int) drawing.height(),
                        "width",
                        Integer.toString((int) width),
                        "role",
                        "img",
                        "aria-label",
                        new SequenceText(sequence).plain())
                .insert(drawing.shapes().stream().map(frames::markup).collect(Collectors.joining()))
                .close("svg")
                .close("details")
                .toString();
    }
}
