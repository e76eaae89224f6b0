package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// A note with a bar for a producer's share of all bytes that the producers on the stage have sent.
record LoadNote(NoteOnCard note, Colour colour) {
    List<CardPart> parts() {
        if (!note.shows(Sign.LOAD)) {
            return List.of();
        }
        long all = note.scene().left().stream().mapToLong(LoadNote::bytes).sum();
        double share = (double) bytes(note.client()) / Math.max(1, all);
        List<CardPart> lines =
                new ArrayList<>(
                        note.wrappedLines(
                                say("%s % of all bytes", Math.round(100 * share)),
                                TextStyle.TITLE,
                                Colour.TEXT));
        lines.add(new Bar(share, colour));
        return note.of(Sign.LOAD, colour, lines);
    }

    private static long bytes(ClientView client) {
        return client.requestBytes().entrySet().stream()
                .filter(each -> RequestApi.of(each.getKey()) == RequestApi.PRODUCE)
                .mapToLong(Map.Entry::getValue)
                .sum();
    }

    private record Bar(double share, Colour colour) implements CardPart {
        private static final double HEIGHT = 14;
        private static final double SPACING = 3;
        private static final double RADIUS = 2;

        @Override
        public double height() {
            return HEIGHT + 2 * SPACING;
        }

        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            fill(drawing, area, 1, Paint.mix(colour, 0.18, Colour.CARD));
            if (share > 0) {
                fill(drawing, area, share, Paint.of(colour));
            }
        }

        private static void fill(DrawingBuilder drawing, Box area, double part, Paint paint) {
            Box box = new Box(area.x(), area.y() + SPACING, Math.ceil(part * area.width()), HEIGHT);
            drawing.add(new Shape.Plate(box, RADIUS, paint, null, 0, Shape.Dash.SOLID));
        }
    }
}
