package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/// A part of a client's card in a lesson. The parts are drawn from top to bottom.
sealed interface CardPart {
    double height();

    /// What it says, for screen readers.
    String text();

    /// @param area as wide as the card allows, and as high as the part
    void draw(DrawingBuilder drawing, Box area, Tint ground);

    /// A piece of a line.
    record Span(String text, TextStyle style, Ink ink) {}

    /// A line of text.
    record Line(List<Span> spans, double height) implements CardPart {
        static final double HEIGHT = 17;

        static Line of(String text, TextStyle style, Ink ink) {
            return new Line(List.of(new Span(text, style, ink)), HEIGHT);
        }

        /// Breaks a text into as many lines as it needs.
        static List<CardPart> wrapped(
                DrawingBuilder drawing, String text, TextStyle style, Ink ink, double width) {
            List<CardPart> lines = new ArrayList<>();
            StringBuilder line = new StringBuilder();
            for (String word : Arrays.asList(text.split(" ", -1))) {
                String longer = line.isEmpty() ? word : line + " " + word;
                if (!line.isEmpty() && drawing.width(longer, style) > width) {
                    lines.add(of(line.toString(), style, ink));
                    line.setLength(0);
                    line.append(word);
                } else {
                    line.setLength(0);
                    line.append(longer);
                }
            }
            lines.add(of(line.toString(), style, ink));
            return lines;
        }

        @Override
        public String text() {
            return String.join(" ", spans.stream().map(Span::text).toList());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Tint ground) {
            double x = area.x();
            for (Span span : spans) {
                String shown = drawing.fit(span.text(), area.right() - x, span.style());
                if (!shown.isEmpty()) {
                    x =
                            drawing.label(
                                            x,
                                            area.centreY(),
                                            shown,
                                            span.style(),
                                            span.ink(),
                                            ground)
                                    + 4;
                }
            }
        }
    }

    record Space(double height) implements CardPart {
        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Tint ground) {}
    }

    /// The partitions that a consumer reads, in their colours.
    ///
    /// @param hues the colour of each
    record Partitions(List<TopicPartition> ids, List<Integer> hues, String client)
            implements CardPart {
        private static final double CHIP = 18;
        private static final double GAP = 4;

        /// Breaks the partitions into lines.
        static List<CardPart> wrapped(
                DrawingBuilder drawing,
                StageContent content,
                List<TopicPartition> ids,
                String client,
                double width) {
            List<CardPart> lines = new ArrayList<>();
            List<TopicPartition> line = new ArrayList<>();
            double used = 0;
            for (TopicPartition id : ids) {
                double chip = drawing.badgeWidth(id.toString(), TextStyle.CHIP) + GAP;
                if (!line.isEmpty() && used + chip - GAP > width) {
                    lines.add(of(content, line, client));
                    line.clear();
                    used = 0;
                }
                line.add(id);
                used += chip;
            }
            lines.add(of(content, line, client));
            return lines;
        }

        private static Partitions of(
                StageContent content, List<TopicPartition> ids, String client) {
            return new Partitions(
                    List.copyOf(ids), ids.stream().map(content::hue).toList(), client);
        }

        @Override
        public double height() {
            return CHIP + GAP;
        }

        @Override
        public String text() {
            return String.join(", ", ids.stream().map(TopicPartition::toString).toList());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Tint ground) {
            double x = area.x();
            for (int i = 0; i < ids.size(); i++) {
                TopicPartition id = ids.get(i);
                int hue = hues.get(i);
                Box chip =
                        drawing.badge(
                                x,
                                area.centreY(),
                                CHIP,
                                drawing.fit(id, area.width() - 14, TextStyle.CHIP),
                                TextStyle.CHIP,
                                Ink.hueText(hue),
                                Tint.mix(Ink.hue(hue), 0.08, Ink.CARD),
                                Tint.mix(Ink.hue(hue), 0.38, Ink.CARD),
                                Shape.Dash.SOLID);
                drawing.add(
                        new DrawnElement(
                                "chip-" + client + "-" + id,
                                DrawnElement.Role.PARTITION,
                                id.toString(),
                                "",
                                id.toString(),
                                chip,
                                new Subject.OfPartition(id.topic(), id.partition())));
                x = chip.right() + GAP;
            }
        }
    }

    /// A control of the student's turn.
    record Button(TurnControl control) implements CardPart {
        /// Large enough for a finger.
        static final double BUTTON = 30;

        private static final double AIR = 9;

        @Override
        public double height() {
            return BUTTON + AIR;
        }

        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Tint ground) {
            Box box = new Box(area.x(), area.bottom() - BUTTON, area.width(), BUTTON);
            boolean stops = control.effect() == Pulsing.Effect.STOPS;
            Tint fill = stops ? Tint.of(Ink.CARD) : Tint.of(Ink.ACCENT);
            Tint edge = Tint.of(stops ? Ink.DANGER : Ink.ACCENT);
            Tint ink = Tint.of(stops ? Ink.DANGER_TEXT : Ink.ON_ACCENT);
            drawing.add(new Shape.Plate(box, 8, fill, edge, 1.5, Shape.Dash.SOLID));
            String words = stops ? "× " + control.words() : control.words();
            double room = box.width() - 8;
            TextStyle style =
                    drawing.width(words, TextStyle.STRONG) <= room
                            ? TextStyle.STRONG
                            : TextStyle.SMALL_STRONG;
            drawing.labelCentred(
                    box.centreX(),
                    box.centreY(),
                    drawing.fit(words, room, style),
                    style,
                    ink,
                    fill);
            control.place(drawing, box);
        }
    }
}
