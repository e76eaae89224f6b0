package dev.vitrine.picture.frames.clients;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Batching;
import dev.vitrine.model.projection.snapshot.Batching.Costs;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.Durations;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/// A note with a producer's batching costs (requests, bytes, waiting time) since it started, beside
/// the costs with its previous settings.
///
/// @param rate the records that the producer sends per second; 0 if it sends on request
record BatchCosts(NoteOnCard note, Colour colour, double rate) {
    private static final long SECOND_MS = 1_000;

    /// From this number of requests a second, the rate is shown without a decimal.
    private static final double WHOLE_FROM = 9.95;

    List<CardPart> parts() {
        Batching batching = note.client().delivery().batching();
        List<CardPart> lines = rate > 0 ? figures(batching) : totals(batching);
        return lines.isEmpty() ? lines : note.of(Sign.BATCH_COSTS, colour, lines);
    }

    /// The lines for a producer that sends on request. They have only values that are the same in
    /// every run.
    private List<CardPart> totals(Batching batching) {
        List<CardPart> lines = new ArrayList<>();
        Costs costs = batching.costs();
        if (costs.isKnown()) {
            lines.addAll(note.wrappedLines(requests(costs), TextStyle.TITLE, Colour.TEXT));
            if (costs.waitMs() >= SECOND_MS) {
                long rounded = Math.round((double) costs.waitMs() / SECOND_MS) * SECOND_MS;
                String waited = say("a record was pending about %s", Durations.of(rounded));
                lines.addAll(note.wrappedLines(waited, TextStyle.TITLE, Colour.TEXT));
            }
        }
        if (batching.before().isKnown()) {
            String before = say("before: %s", requests(batching.before()));
            lines.addAll(note.wrappedLines(before, TextStyle.BODY, Colour.MUTED));
        }
        return lines;
    }

    private static String requests(Costs costs) {
        return say(
                "%s {request|requests} for %s {record|records}",
                grouped(costs.requests()), grouped(costs.records()));
    }

    private List<CardPart> figures(Batching batching) {
        return List.of(
                figure(batching, say("requests a second"), this::requestRate),
                figure(
                        batching,
                        say("bytes a record"),
                        its -> grouped(its.bytes() / its.records())),
                figure(batching, say("pending for"), its -> Durations.of(its.waitMs())));
    }

    private String requestRate(Costs costs) {
        double requests = rate * costs.requests() / costs.records();
        return requests < WHOLE_FROM
                ? NumberFormats.tenths(requests)
                : grouped(Math.round(requests));
    }

    private static Figure figure(Batching batching, String name, Function<Costs, String> value) {
        return new Figure(
                name,
                batching.costs().isKnown() ? value.apply(batching.costs()) : "…",
                batching.before().isKnown() ? say("was %s", value.apply(batching.before())) : "");
    }

    /// A line with three columns.
    private record Figure(String name, String now, String before) implements CardPart {
        private static final double HEIGHT = 20;
        private static final double GAP = 6;

        /// The right end of the numbers, as a fraction of the width.
        private static final double NUMBERS_END = 0.68;

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public String text() {
            return (name + " " + now + " " + before).strip();
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double y = area.centreY();
            double end = before.isEmpty() ? area.right() : area.x() + area.width() * NUMBERS_END;
            drawing.labelRight(end, y, now, TextStyle.TITLE, Colour.TEXT, ground);
            double room = end - drawing.width(now, TextStyle.TITLE) - GAP - area.x();
            String shown = drawing.fit(name, room, TextStyle.BODY);
            if (!shown.isEmpty()) {
                drawing.label(area.x(), y, shown, TextStyle.BODY, Colour.TEXT, ground);
            }
            if (!before.isEmpty()
                    && drawing.width(before, TextStyle.BODY) <= area.right() - end - GAP) {
                drawing.label(end + GAP, y, before, TextStyle.BODY, Colour.MUTED, ground);
            }
        }
    }
}
