package dev.vitrine.picture.frames.charts;

import static dev.vitrine.picture.shapes.NumberFormats.grouped;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.CountingTopology;
import dev.vitrine.engine.event.Event.Count;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.ClientCard;
import dev.vitrine.picture.frames.parts.ClientIcon;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.StreamsProgram;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;

/// Draws a Kafka Streams application that counts records, below its topics. A lesson shows this
/// chart in place of the brokers while its text refers to a sign that needs it.
///
/// ```text
///   orders        repartition topic       changelog
///       │           ▲         │           ▲      │
///       ▼           │         ▼           │      ▼
///   makes the value the key   state store: Pizza 3, Taco 2
/// ```
public final class StreamsPicture {

    /// Further counts are left out.
    private static final int COUNTS_MAX = 3;

    private static final double MARGIN = 14;

    /// The height reserved for the sentence on what has just happened.
    private static final double FOOT = 28;

    private static final double GAP = 16;
    private static final double PADDING = 12;
    private static final double ARROW = 34;
    private static final double PROGRAM = 116;
    private static final double TOPIC_MIN = 110;
    private static final double TOPIC_MAX = 186;
    private static final double TOPIC_STACKED = 160;
    private static final double NARROW_MARGIN = 4;
    private static final double LINE = 21;
    private static final Paint CARD = Paint.of(Colour.CARD);
    private static final Paint STAGE = Paint.of(Colour.STAGE);

    private final DrawingBuilder drawing;
    private final DrawingInput input;
    private final StageScene scene;
    private final StreamsTopic topics;
    private final StreamsProgram program;
    private final @Nullable ClientView client;
    private final Subject subject;

    public StreamsPicture(
            StreamsProgram program,
            DrawingInput input,
            StageScene scene,
            RecordContents contents,
            TextMeasure measure) {
        this.drawing = new DrawingBuilder(measure);
        this.input = input;
        this.scene =
                scene.withTopicsInARow(
                        List.of(
                                program.topic(),
                                CountingTopology.repartitionTopic(program.application()),
                                CountingTopology.changelog(program.application())));
        this.topics = new StreamsTopic(drawing, input, this.scene, contents);
        this.program = program;
        this.client = scene.snapshot().client(program.name());
        this.subject = new Subject.OfClient(program.name());
    }

    public Drawing draw() {
        double whole;
        try (var _ = drawing.as(ShapeKey.of("streams"))) {
            whole = Math.max(input.height(), (scene.isNarrow() ? stacked() : inARow()) + 2);
        }
        List<DrawnElement> elements = drawing.drawing(input.width(), whole).elements();
        Pulsing.draw(drawing, elements, input, scene.pulsingEndMs());
        Reference lit = scene.lit();
        if (lit != null) {
            ReferencedElements.of(lit, elements).drawRings(drawing);
        }
        return drawing.drawing(input.width(), whole);
    }

    /// The topics stand side by side, above the program.
    ///
    /// @return the bottom of the picture
    private double inARow() {
        double room = input.height() - MARGIN - FOOT;
        double high = Math.floor(Math.clamp(room - ARROW - PROGRAM, TOPIC_MIN, TOPIC_MAX));
        double top = MARGIN + Math.floor(Math.max(0, room - high - ARROW - PROGRAM) / 2);
        double wide = Math.floor((input.width() - 2 * MARGIN - 2 * GAP) / 3);
        Box read = new Box(MARGIN, top, wide, high);
        Box middle = new Box(read.right() + GAP, top, wide, high);
        Box last = new Box(middle.right() + GAP, top, wide, high);
        Box card = new Box(MARGIN, read.bottom() + ARROW, last.right() - MARGIN, PROGRAM);
        card(card, card.width() / 5);
        topics.draw(read, program.topic(), program.topic(), say("the records to count"));
        arrow(read, 0.75, false, say("reads"), isRunning());
        if (program.repartitions()) {
            repartition(middle);
            arrow(middle, 0.12, true, say("writes"), isRunning());
            arrow(middle, 0.65, false, say("reads"), isRunning());
            regrouping(part(card, read.x() + 0.65 * wide, middle.x() + 0.4 * wide));
        }
        if (scene.allows(Sign.STATE_STORE)) {
            store(part(card, middle.x() + 0.5 * wide, last.right() - PADDING));
        }
        if (scene.allows(Sign.CHANGELOG)) {
            changelog(last);
            arrow(last, 0.06, true, say("saves"), isRunning());
            if (hasRestored()) {
                arrow(last, 0.4, false, say("read back at the start"), true);
            }
        }
        return card.bottom();
    }

    /// Draws the parts one below the other for a narrow stage, in the order in which a record
    /// passes them. Returns the bottom of the picture.
    private double stacked() {
        Box read = new Box(NARROW_MARGIN, MARGIN, input.width() - 2 * NARROW_MARGIN, TOPIC_STACKED);
        topics.draw(read, program.topic(), program.topic(), say("the records to count"));
        arrow(read, 0.12, false, say("reads"), isRunning());
        Box above = below(read, PROGRAM + (program.repartitions() ? ARROW + PADDING : 0));
        card(above, above.width());
        if (program.repartitions()) {
            regrouping(
                    new Box(
                            above.x() + PADDING,
                            above.y() + PROGRAM,
                            above.width() - 2 * PADDING,
                            ARROW));
            arrow(above, 0.12, false, say("writes"), isRunning());
            above = below(above, TOPIC_STACKED);
            repartition(above);
        }
        if (scene.allows(Sign.STATE_STORE)) {
            arrow(above, 0.12, false, say("counts"), isRunning());
            above = below(above, PROGRAM - 20);
            drawing.add(new Shape.Plate(above, 8, CARD, null, 0, Shape.Dash.SOLID));
            store(above);
        }
        if (scene.allows(Sign.CHANGELOG)) {
            arrow(above, 0.12, false, say("saves"), isRunning());
            if (hasRestored()) {
                arrow(above, 0.45, true, say("read back at the start"), true);
            }
            above = below(above, TOPIC_STACKED);
            changelog(above);
        }
        return above.bottom();
    }

    private static Box below(Box box, double height) {
        return new Box(box.x(), box.bottom() + ARROW, box.width(), height);
    }

    private boolean hasRestored() {
        return isRunning() && counts().stream().anyMatch(each -> each.restored() > 0);
    }

    private static Box part(Box card, double left, double right) {
        return new Box(Math.rint(left), card.y() + 10, Math.rint(right - left), PROGRAM - 20);
    }

    private boolean isRunning() {
        return client != null && client.isHere();
    }

    private List<Count> counts() {
        return client == null
                ? List.of()
                : client.run().counts().stream()
                        .sorted(Comparator.comparingInt(Count::partition).thenComparing(Count::key))
                        .toList();
    }

    private void repartition(Box box) {
        String name = CountingTopology.repartitionTopic(program.application());
        topics.draw(box, name, say("repartition topic"), say("equal keys meet in one partition"));
        sign(Sign.REPARTITION_TOPIC, name, box, Colour.TEXT);
    }

    private void changelog(Box box) {
        String name = CountingTopology.changelog(program.application());
        topics.draw(box, name, say("changelog"), say("a backup of each new count"));
        sign(Sign.CHANGELOG, name, box, Colour.TEXT);
    }

    private void sign(Sign sign, String text, Box box, Colour colour) {
        drawing.sign(sign.word(), text, box, SignMeaning.of(sign, colour, subject));
    }

    /// Draws a vertical arrow below a topic or a part of the program.
    ///
    /// @param share the arrow's horizontal position, as a fraction of that box's width
    private void arrow(Box topic, double share, boolean isUp, String word, boolean isActive) {
        double x = Math.rint(topic.x() + share * topic.width());
        double upper = topic.bottom() + 3;
        double lower = topic.bottom() + ARROW - 3;
        double tip = isUp ? upper : lower;
        double neck = tip + (isUp ? 7 : -7);
        Paint paint = Paint.of(isActive ? Colour.TEXT : Colour.FAINT);
        drawing.add(new Shape.Line(x, upper, x, lower, 2, paint));
        drawing.add(
                new Shape.Path(
                        List.of(x - 6, x, x + 6),
                        List.of(neck, tip, neck),
                        2,
                        paint,
                        Shape.Dash.SOLID));
        if (isActive) {
            String shown = drawing.fit(word, topic.right() - x - 10, TextStyle.NAME);
            drawing.label(x + 10, (upper + lower) / 2, shown, TextStyle.NAME, Colour.TEXT, STAGE);
        }
    }

    /// Draws the program's card.
    ///
    /// @param heading the width of the part with the program's name
    private void card(Box box, double heading) {
        Shape.Dash dash = isRunning() ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        Paint edge = Paint.of(isRunning() ? Colour.CARD_BORDER : Colour.FAINT);
        drawing.add(new Shape.Plate(box, ClientCard.RADIUS, CARD, edge, 1.5, dash));
        Colour colour = ClientColours.colour(client);
        String name = scene.nameOf(program.name());
        drawing.sign(
                "client-" + program.name(),
                name,
                box,
                SignMeaning.ofThing(colour, List.of(subject)));
        double x = box.x() + PADDING;
        double room = heading - 2 * PADDING;
        ClientIcon.draw(drawing, x, box.y() + 20, false, colour, CARD);
        double indent = ClientIcon.WIDTH;
        write(x + indent, box.y() + 20, room - indent, name, TextStyle.HEADING, Colour.TEXT);
        write(
                x,
                box.y() + 41,
                room,
                say("Kafka Streams application"),
                TextStyle.BODY,
                Colour.MUTED);
        if (!isRunning()) {
            boolean hasCrashed = client != null && client.run().hasCrashed();
            String state = hasCrashed ? say("crashed") : say("not running");
            Colour its = hasCrashed ? Colour.DANGER_TEXT : Colour.MUTED;
            double centre = x + drawing.pillWidth(state) / 2;
            sign(
                    Sign.STATE,
                    state,
                    drawing.pill(centre, box.y() + 62, state, its, hasCrashed),
                    its);
        }
        scene.turnControls().stream()
                .findFirst()
                .ifPresent(
                        control -> button(control, new Box(x, box.y() + PROGRAM - 38, room, 28)));
    }

    private void button(TurnControl control, Box box) {
        Paint fill = Paint.of(Colour.ACCENT);
        drawing.add(new Shape.Plate(box, 8, fill, null, 0, Shape.Dash.SOLID));
        String words = drawing.fit(control.label(), box.width() - 4, TextStyle.STRONG);
        Paint letters = Paint.of(Colour.ON_ACCENT);
        drawing.labelCentred(box.centreX(), box.centreY(), words, TextStyle.STRONG, letters, fill);
        control.place(drawing, box);
    }

    private void frame(Box box, Colour colour) {
        drawing.add(new Shape.Plate(box, 8, null, Paint.of(colour), 1.5, Shape.Dash.SOLID));
    }

    private void regrouping(Box box) {
        frame(box, Colour.CARD_BORDER);
        double room = box.width() - 2 * PADDING;
        Colour colour = isRunning() ? Colour.TEXT : Colour.MUTED;
        String words = say("makes the value the key");
        write(box.x() + PADDING, box.centreY(), room, words, TextStyle.TITLE, colour);
    }

    private void store(Box box) {
        List<Count> counts = counts();
        boolean isGone = !isRunning() && !counts.isEmpty();
        Colour colour = isGone ? Colour.DANGER_TEXT : Colour.GOOD_TEXT;
        frame(box, isRunning() || isGone ? colour : Colour.CARD_BORDER);
        String title = say("state store: the counts, in the program's memory");
        sign(Sign.STATE_STORE, title, box, colour);
        double x = box.x() + PADDING;
        double room = box.width() - 2 * PADDING;
        write(x, box.y() + 15, room, title, TextStyle.NAME, Colour.TEXT);
        double y = box.y() + 18 + LINE;
        if (!isRunning() || counts.isEmpty()) {
            String words = isGone ? say("empty: the counts are gone") : say("empty");
            write(x, y + LINE / 2, room, words, TextStyle.DISPLAY, isGone ? colour : Colour.MUTED);
            return;
        }
        for (Count count : counts.subList(0, Math.min(counts.size(), COUNTS_MAX))) {
            String text = count.key() + ": " + grouped(count.count());
            double end = write(x, y, room / 2, text, TextStyle.DISPLAY, Colour.TEXT);
            double left = Math.max(end + GAP, x + room / 4);
            write(left, y, x + room - left, origin(count), TextStyle.NAME, colour);
            y += LINE;
        }
    }

    private static String origin(Count count) {
        if (count.restored() == 0) {
            return say("counted in partition %s", count.partition());
        }
        String restored = grouped(count.restored());
        long added = count.count() - count.restored();
        return added == 0
                ? say("%s from the changelog", restored)
                : say("%s from the changelog + %s new", restored, grouped(added));
    }

    /// Writes a text truncated to `room`, and returns the x of its right end.
    private double write(
            double x, double y, double room, String text, TextStyle style, Colour colour) {
        return drawing.label(x, y, drawing.fit(text, room, style), style, colour, CARD);
    }
}
