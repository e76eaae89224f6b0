package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.picture.words.LagText;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/// A part of a client's card, or of the head of a group's frame. The parts are drawn from top to
/// bottom.
public interface CardPart {
    double height();

    /// The part's text, for screen readers.
    String text();

    /// @param area as wide as the card allows, and as high as the part
    void draw(DrawingBuilder drawing, Box area, Paint ground);

    /// The part as a one-line note, for a card that is too small for the part. Empty unless the
    /// part is a sign.
    default Optional<Note> note() {
        return Optional.empty();
    }

    static double heightOf(List<CardPart> parts) {
        double height = 0;
        for (CardPart part : parts) {
            height += part.height();
        }
        return height;
    }

    static void drawAll(
            DrawingBuilder drawing,
            List<CardPart> parts,
            double x,
            double top,
            double width,
            Paint ground) {
        double y = top;
        for (CardPart part : parts) {
            part.draw(drawing, new Box(x, y, width, part.height()), ground);
            y += part.height();
        }
    }

    /// A run of text with one style and colour.
    record Span(String text, TextStyle style, Colour colour) {}

    /// A line of text.
    record Line(List<Span> spans) implements CardPart {
        public static final double HEIGHT = 17;
        private static final double SPAN_GAP = 4;

        public static Line of(String text, TextStyle style, Colour colour) {
            return new Line(List.of(new Span(text, style, colour)));
        }

        /// A line with the first text that needs no ellipsis, or else with the last text.
        public static Line firstThatFits(
                DrawingBuilder drawing, List<String> texts, Colour colour, double width) {
            String text =
                    texts.stream()
                            .filter(each -> drawing.width(each, TextStyle.BODY) <= width)
                            .findFirst()
                            .orElse(texts.isEmpty() ? "" : texts.getLast());
            return of(text, TextStyle.BODY, colour);
        }

        /// Breaks a text into as many lines as it needs.
        public static List<CardPart> wrapped(
                DrawingBuilder drawing, String text, TextStyle style, Colour colour, double width) {
            List<CardPart> lines = new ArrayList<>();
            StringBuilder line = new StringBuilder();
            // Never break between a number and its unit of time.
            for (String word : text.split("(?<!\\d) | (?!(?:m?s|min)\\b)", -1)) {
                String longer = line.isEmpty() ? word : line + " " + word;
                if (!line.isEmpty() && drawing.width(longer, style) > width) {
                    lines.add(of(line.toString(), style, colour));
                    line.setLength(0);
                    line.append(word);
                } else {
                    line.setLength(0);
                    line.append(longer);
                }
                // Break a setting that is too long for a line after its `=`.
                int value = line.indexOf("=") + 1;
                if (value > 0
                        && value < line.length()
                        && drawing.width(line.toString(), style) > width) {
                    lines.add(of(line.substring(0, value), style, colour));
                    line.delete(0, value);
                }
            }
            lines.add(of(line.toString(), style, colour));
            return lines;
        }

        public double width(DrawingBuilder drawing) {
            return spans.stream()
                            .mapToDouble(span -> drawing.width(span.text(), span.style()))
                            .sum()
                    + SPAN_GAP * (spans.size() - 1);
        }

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public String text() {
            return String.join(" ", spans.stream().map(Span::text).toList());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double x = area.x();
            double y = area.centreY();
            for (Span span : spans) {
                String shown = drawing.fit(span.text(), area.right() - x, span.style());
                if (!shown.isEmpty()) {
                    x = drawing.label(x, y, shown, span.style(), span.colour(), ground) + SPAN_GAP;
                }
            }
        }
    }

    /// A pill on a line of its own.
    record Pill(CardBadge pill) implements CardPart {
        private static final double SPACING = 4;
        public static final double HEIGHT = DrawingBuilder.PILL_HEIGHT + SPACING;

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public String text() {
            return pill.text();
        }

        @Override
        public Optional<Note> note() {
            return pill.note();
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            pill.draw(drawing, area.x(), area.centreY(), DrawingBuilder.PILL_HEIGHT, ground);
        }
    }

    record Space(double height) implements CardPart {
        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {}
    }

    /// A group's lag as a number, and as bars for the last seconds. The highest bar has the full
    /// height.
    record GroupLag(GroupView group) implements CardPart {
        private static final int BARS_MAX = 12;
        private static final double BAR_PITCH = 6;
        private static final double BAR_HEIGHT = 12;
        private static final double GAP = 8;

        @Override
        public double height() {
            return Line.HEIGHT;
        }

        @Override
        public String text() {
            return LagText.line(group.lags());
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double y = area.centreY();
            String word = say("lag") + " ";
            double x = drawing.label(area.x(), y, word, TextStyle.BODY, Colour.MUTED, ground);
            String lag = LagText.total(group.lags());
            x = drawing.label(x, y, lag, TextStyle.STRONG, Colour.TEXT, ground) + GAP;
            double room = area.right() - x;
            if (!group.isLagKnown()) {
                String why =
                        group.isShared()
                                ? say("nothing fetched yet")
                                : LagText.missing(group.lags());
                // The badge of a card below reaches into the lower part of the line.
                if (drawing.width(why, TextStyle.SMALL) <= room) {
                    drawing.label(x, y - 2, why, TextStyle.SMALL, Colour.MUTED, ground);
                }
                return;
            }
            List<Long> history = group.lagHistory();
            int bars = Math.min(Math.min(BARS_MAX, history.size()), (int) (room / BAR_PITCH));
            if (bars < 2) {
                return;
            }
            List<Long> shown = history.subList(history.size() - bars, history.size());
            double most = Math.max(1, Collections.max(shown));
            List<Double> heights = shown.stream().map(sample -> sample / most).toList();
            double top = Math.round(y + 4.5 - BAR_HEIGHT);
            Box box = new Box(Math.round(x), top, bars * BAR_PITCH, BAR_HEIGHT);
            drawing.add(new Shape.Bars(box, heights, Paint.of(Colour.FAINT)));
        }
    }

    /// A line of the partitions that a member owns, as chips in their colours.
    ///
    /// @param more the number of further partitions that have no chip
    record Partitions(StageScene scene, GroupView group, List<TopicPartition> ids, int more)
            implements CardPart {
        private static final double CHIP = 18;
        private static final double GAP = 4;

        /// Up to this number all partitions have chips. More get [#LINES_MAX] lines and a count.
        private static final int ALL_SHOWN_MAX = 12;

        private static final int LINES_MAX = 3;
        private static final double COUNT_WIDTH = 34;

        /// Breaks the partitions into lines.
        public static List<CardPart> wrapped(
                DrawingBuilder drawing,
                StageScene scene,
                GroupView group,
                List<TopicPartition> ids,
                double width) {
            List<CardPart> lines = new ArrayList<>();
            int from = 0;
            while (from < ids.size()) {
                boolean isLast = ids.size() > ALL_SHOWN_MAX && lines.size() == LINES_MAX - 1;
                int to = endOfLine(drawing, ids, from, width - (isLast ? COUNT_WIDTH : 0));
                int more = isLast ? ids.size() - to : 0;
                lines.add(new Partitions(scene, group, ids.subList(from, to), more));
                from = to + more;
            }
            return lines;
        }

        /// The index after the last partition that fits on the line. A line has at least one chip.
        private static int endOfLine(
                DrawingBuilder drawing, List<TopicPartition> ids, int from, double width) {
            double used = -GAP;
            for (int i = from; i < ids.size(); i++) {
                used += GAP + drawing.badgeWidth(ids.get(i).toString(), TextStyle.CHIP);
                if (i > from && used > width) {
                    return i;
                }
            }
            return ids.size();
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
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            double x = area.x();
            double room = area.width() - 14 - (more > 0 ? COUNT_WIDTH : 0);
            for (TopicPartition id : ids) {
                int hue = scene.hue(id);
                Box chip =
                        drawing.badge(
                                x,
                                area.centreY(),
                                CHIP,
                                drawing.fit(id, room, TextStyle.CHIP),
                                TextStyle.CHIP,
                                Colour.hueText(hue),
                                Paint.mix(Colour.hue(hue), 0.08, Colour.CARD),
                                Paint.mix(Colour.hue(hue), 0.38, Colour.CARD),
                                Shape.Dash.SOLID);
                drawing.add(
                        new DrawnElement(
                                "chip-" + group.name() + "-" + id,
                                DrawnElement.Role.PARTITION,
                                id.toString(),
                                "",
                                tip(id),
                                chip,
                                new Subject.OfPartition(id.topic(), id.partition())));
                x = chip.right() + GAP;
            }
            if (more > 0) {
                drawing.label(x, area.centreY(), "+" + more, TextStyle.SMALL, Colour.MUTED, ground);
            }
        }

        private String tip(TopicPartition id) {
            if (!group.isShared() && scene.has(Feature.LAG_TIPS)) {
                for (Lag lag : group.lags()) {
                    if (lag.id().equals(id)) {
                        return LagText.tip(lag);
                    }
                }
            }
            return id.toString();
        }
    }

    /// A button for an action of the student's turn.
    record Button(TurnControl control) implements CardPart {
        /// Large enough for a finger.
        static final double BUTTON = 30;

        private static final double SPACING = 9;

        @Override
        public double height() {
            return BUTTON + SPACING;
        }

        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            Box box = new Box(area.x(), area.bottom() - BUTTON, area.width(), BUTTON);
            boolean stops = control.effect() == Pulsing.Effect.STOPS;
            Paint fill = stops ? Paint.of(Colour.CARD) : Paint.of(Colour.ACCENT);
            Paint edge = Paint.of(stops ? Colour.DANGER : Colour.ACCENT);
            Paint colour = Paint.of(stops ? Colour.DANGER_TEXT : Colour.ON_ACCENT);
            drawing.add(new Shape.Plate(box, 8, fill, edge, 1.5, Shape.Dash.SOLID));
            String words = stops ? "× " + control.label() : control.label();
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
                    colour,
                    fill);
            control.place(drawing, box);
        }
    }
}
