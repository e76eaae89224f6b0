package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.snapshot.Timeouts.Timeout;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.scene.Durations;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.signs.Place;
import dev.vitrine.picture.signs.Placer;

import java.util.List;
import java.util.Optional;

/// A clock icon and a label for a broker or client whose timeout is running: `no heartbeat: thrown
/// out in 7 s`. A still picture shows the limit instead of the remaining seconds. [Countdowns]
/// decides which brokers and clients get one.
///
/// @param isReferenced whether a text refers to the countdown
public record Countdown(
        StageScene scene, String id, Timeout timeout, List<Subject> about, boolean isReferenced) {
    private static final long SECOND_MS = 1_000;

    private static final double CLOCK_RADIUS = 6;
    private static final double PEN = 1.5;

    /// Where the hand is in a still picture, as a share of a turn.
    private static final double STILL_HAND = 0.3;

    /// The distance from the left edge to the label.
    private static final double CLOCK_ROOM = 21;

    private static final double PADDING = 7;
    private static final double GAP = 4;
    private static final double WASH = 0.1;

    /// Asks the placer to draw the countdown at the first free position. Falls back to the short
    /// text if the full text fits nowhere.
    ///
    /// @param places the candidate positions, the best first
    public void add(DrawingBuilder drawing, Placer placer, List<Place> places) {
        placer.add(
                isReferenced,
                () -> {
                    for (String text : List.of(text(), shortText())) {
                        for (Place place : places) {
                            double width =
                                    Math.ceil(drawing.width(text, TextStyle.STRONG))
                                            + CLOCK_ROOM
                                            + PADDING;
                            Optional<Box> free =
                                    placer.find(place, width, DrawingBuilder.PILL_HEIGHT);
                            if (free.isPresent()) {
                                try (var _ = drawing.as(ShapeKey.of(id))) {
                                    draw(drawing, free.get(), List.of(text));
                                }
                                return;
                            }
                        }
                    }
                });
    }

    /// The countdown as a note without the clock icon, for a low card.
    public Note note() {
        return Note.of(
                        id,
                        Note.Look.STRONG,
                        SignMeaning.of(Sign.COUNTDOWN, colour(), about),
                        text(),
                        timeout.hasRunOut()
                                ? say(
                                        "%s for %s: timeout",
                                        cause(), Durations.of(timeout.limitMs()))
                                : text(),
                        shortText(),
                        // A text needs its countdown even on a full card.
                        !isReferenced
                                ? shortText()
                                : say(timeout.hasRunOut() ? "timed out" : "time runs out"))
                .referenced(isReferenced);
    }

    /// The countdown as a part of a client's card, wrapped to the width.
    public CardPart part(DrawingBuilder drawing, double width) {
        double room = width - CLOCK_ROOM - 2;
        return new Part(
                this,
                CardPart.Line.wrapped(drawing, text(), TextStyle.STRONG, colour(), room).stream()
                        .map(line -> drawing.fit(line.text(), room, TextStyle.STRONG))
                        .toList());
    }

    private record Part(Countdown countdown, List<String> lines) implements CardPart {
        @Override
        public double height() {
            return GAP + lines.size() * DrawingBuilder.PILL_HEIGHT;
        }

        @Override
        public String text() {
            return countdown.text();
        }

        @Override
        public Optional<Note> note() {
            return Optional.of(countdown.note());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            Box box = new Box(area.x(), area.y() + GAP, area.width(), area.height() - GAP);
            countdown.draw(drawing, box, lines);
        }
    }

    private void draw(DrawingBuilder drawing, Box box, List<String> lines) {
        double line = DrawingBuilder.PILL_HEIGHT;
        Paint fill = Paint.mix(colour(), WASH, Colour.CARD);
        drawing.add(new Shape.Plate(box, line / 2, fill, Paint.of(colour()), 1, Shape.Dash.SOLID));
        clock(drawing, box.x() + line / 2 + 1, box.y() + line / 2, fill);
        for (int i = 0; i < lines.size(); i++) {
            double y = box.y() + (i + 0.5) * line;
            drawing.label(box.x() + CLOCK_ROOM, y, lines.get(i), TextStyle.STRONG, colour(), fill);
        }
        drawing.sign(id, text(), box, SignMeaning.of(Sign.COUNTDOWN, colour(), about));
    }

    /// Draws the clock icon. Its hand turns once during the timeout.
    private void clock(DrawingBuilder drawing, double x, double y, Paint fill) {
        double share =
                scene.isStill() || timeout.hasRunOut()
                        ? STILL_HAND
                        : 1 - (double) timeout.leftMs(scene.nowMs()) / timeout.limitMs();
        double angle = 2 * Math.PI * share;
        double hand = CLOCK_RADIUS - 2;
        Paint paint = Paint.of(colour());
        drawing.add(new Shape.Ring(x, y, CLOCK_RADIUS, PEN, paint, fill));
        drawing.add(
                new Shape.Path(
                        List.of(x, x, x + hand * Math.sin(angle)),
                        List.of(y - hand, y, y - hand * Math.cos(angle)),
                        PEN,
                        paint,
                        Shape.Dash.SOLID));
    }

    private Colour colour() {
        return timeout.hasRunOut() ? Colour.DANGER_TEXT : Colour.WARNING_TEXT;
    }

    private String text() {
        return timeout.hasRunOut()
                ? say("%s for %s", cause(), Durations.of(timeout.limitMs())) + ": " + effect()
                : cause() + ": " + shortText();
    }

    /// The label without the cause.
    private String shortText() {
        if (timeout.hasRunOut() || scene.isStill()) {
            return say(
                    timeout.hasRunOut() ? "%s after %s" : "%s if this lasts %s",
                    effect(),
                    Durations.of(timeout.limitMs()));
        }
        long leftMs = timeout.leftMs(scene.nowMs());
        if (leftMs == 0 && !scene.snapshot().controller().isKnown()) {
            // The timeout has passed, but only an active controller can act on it.
            return say(
                    Majority.isOfBrokers(scene.snapshot())
                            ? "%s when the brokers can agree"
                            : "%s when a controller is active",
                    effect());
        }
        return leftMs == 0
                ? say("%s any moment", effect())
                : say(
                        "%s in %s",
                        effect(),
                        Durations.of(
                                Math.min(
                                        timeout.limitMs(),
                                        Math.ceilDiv(leftMs, SECOND_MS) * SECOND_MS)));
    }

    private String cause() {
        return switch (timeout.kind()) {
            case LAG -> say("no copying");
            case BROKER_SESSION, MEMBER_SESSION ->
                    scene.has(Feature.HEARTBEAT_WORDS)
                            ? say("no heartbeat")
                            : say("no sign of life");
            case POLL -> say("no request for records");
        };
    }

    private String effect() {
        return switch (timeout.kind()) {
            case LAG -> say("out of sync");
            case BROKER_SESSION -> say("counts as dead");
            case MEMBER_SESSION, POLL -> say("thrown out");
        };
    }
}
