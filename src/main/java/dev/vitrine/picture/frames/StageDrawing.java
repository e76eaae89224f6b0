package dev.vitrine.picture.frames;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.picture.frames.parts.Rings;
import dev.vitrine.picture.frames.wires.HeldFrames;
import dev.vitrine.picture.motion.records.RecordDots;
import dev.vitrine.picture.motion.records.RequestDots;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.NamedElements;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.projection.snapshot.FrameTraffic;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/// The stage at rest, and how to put on it what moves.
public final class StageDrawing {

    private static final String SAMPLED = english("Only some requests are drawn.");
    private static final String DELIVERS =
            english("F10 delivers the selected message, or the one held longest.");

    private final Drawing below;
    private final Drawing above;
    private final Drawing top;
    private final TakenPlaces taken;
    private final Arrangement arrangement;
    private final Highlight highlight;
    private final RecordContents contents;

    /// The rings, and the shapes of a lesson with its dimming. They are the same in each frame;
    /// null before the first one.
    private @Nullable Rest rest;

    private record Rest(Drawing rings, List<Shape> shapes) {}

    /// The drawings are those of [Layers].
    StageDrawing(
            Drawing below,
            Drawing above,
            Drawing top,
            TakenPlaces taken,
            Arrangement arrangement,
            Highlight highlight,
            RecordContents contents) {
        this.below = below;
        this.above = above;
        this.top = top;
        this.taken = taken;
        this.arrangement = arrangement;
        this.highlight = highlight;
        this.contents = contents;
    }

    public Drawing below() {
        return below;
    }

    public Drawing above() {
        return above;
    }

    public Arrangement arrangement() {
        return arrangement;
    }

    public StageContent content() {
        return arrangement.content();
    }

    /// The same with other wires and cards.
    public StageDrawing with(Drawing wires, Drawing cards) {
        return new StageDrawing(wires, cards, top, taken, arrangement, highlight, contents);
    }

    /// The complete drawing, with what moves at its place at a moment.
    ///
    /// @param ways the records on their way in a lesson
    public Drawing at(DrawingInput input, List<RecordFlow.Way> ways, TextMeasure measure) {
        StageOptions options = content().options();
        DrawingBuilder moving = new DrawingBuilder(measure);
        if (options.isLesson()) {
            new RecordDots(arrangement.routes(), content(), contents, arrangement.replicaShapes())
                    .draw(moving, ways, input, above.elements());
        } else {
            drawRequests(moving, input);
        }
        Drawing between = moving.drawing(input.width(), above.height());
        DrawingBuilder standing = new DrawingBuilder(measure);
        arrangement.drawHeld(standing, input, taken.with(standing));
        Pulsing.draw(standing, above.elements(), input, content().pulsingEndMs());
        if (options.lit() != null) {
            NamedElements.of(
                            options.lit(),
                            joined(below.elements(), above.elements(), top.elements()))
                    .light(standing);
        }
        Drawing onTop = standing.drawing(input.width(), above.height());
        Rest still = rest(input, measure);
        List<Shape> shapes =
                options.isLesson()
                        ? joined(still.shapes, between.shapes(), top.shapes(), onTop.shapes())
                        : joined(
                                below.shapes(),
                                between.shapes(),
                                above.shapes(),
                                top.shapes(),
                                onTop.shapes(),
                                still.rings.shapes());
        // Rings come first, so that the mouse still reaches what they surround. The buttons of a
        // card come last, because the card may be the place of an answer.
        List<DrawnElement> cards = above.elements();
        List<DrawnElement> buttons = List.of();
        if (!options.answers().offered().isEmpty()) {
            buttons = cards.stream().filter(each -> each.action() != null).toList();
            cards = cards.stream().filter(each -> each.action() == null).toList();
        }
        return new Drawing(
                between.width(),
                between.height(),
                shapes,
                joined(
                        still.rings.elements(),
                        below.elements(),
                        between.elements(),
                        cards,
                        top.elements(),
                        onTop.elements(),
                        buttons));
    }

    private Rest rest(DrawingInput input, TextMeasure measure) {
        Rest known = rest;
        if (known == null) {
            DrawingBuilder pointing = new DrawingBuilder(measure);
            Rings.draw(pointing, above.elements(), pointedOut(input));
            Drawing rings = pointing.drawing(input.width(), above.height());
            List<DrawnElement> bright = content().isFocused() ? List.of() : rings.elements();
            known =
                    new Rest(
                            rings,
                            content().options().isLesson()
                                    ? arrangement
                                            .dimming(bright, above.elements())
                                            .apply(List.of(below, above))
                                    : List.of());
            rest = known;
        }
        return known;
    }

    private List<Subject> pointedOut(DrawingInput input) {
        return content().options().isLesson()
                ? Dimming.withTopics(input.pointedOut(), input.snapshot())
                : input.pointedOut();
    }

    /// The requests in flight, and a note on those that are not drawn.
    private void drawRequests(DrawingBuilder moving, DrawingInput input) {
        FrameTraffic traffic = input.snapshot().traffic();
        boolean isSampled =
                new RequestDots(arrangement.routes(), content(), highlight).draw(moving, input)
                        || input.snapshot().sampled();
        if (!HeldFrames.summary(traffic, true).isEmpty()) {
            frames(moving, traffic, isSampled);
        } else if (isSampled) {
            note(
                    moving,
                    "sampled",
                    say("requests are sampled"),
                    Ink.MUTED,
                    "SAMPLED",
                    say(SAMPLED));
        }
    }

    @SafeVarargs
    private static <T> List<T> joined(List<T>... layers) {
        List<T> all = new ArrayList<>();
        for (List<T> layer : layers) {
            all.addAll(layer);
        }
        return Collections.unmodifiableList(all);
    }

    /// The number of held and delayed frames.
    private void frames(DrawingBuilder builder, FrameTraffic traffic, boolean isSampled) {
        double room = arrangement.noteLine().width();
        String prefix = isSampled ? say("sampled") + "; " : "";
        String whole = prefix + HeldFrames.summary(traffic, false);
        boolean fits = builder.width(whole, TextStyle.SMALL) <= room;
        String words = fits ? whole : prefix + HeldFrames.summary(traffic, true);
        String tip =
                say("Waiting: %s\n%s", whole, say(DELIVERS))
                        + (isSampled ? "\n" + say(SAMPLED) : "");
        note(
                builder,
                "frames",
                builder.fit(words, room, TextStyle.SMALL),
                Ink.WARNING_TEXT,
                "WAITING",
                tip);
    }

    private void note(
            DrawingBuilder builder, String id, String words, Ink ink, String state, String tip) {
        Box line = arrangement.noteLine();
        double y = line.centreY();
        double end = builder.label(line.x(), y, words, TextStyle.SMALL, ink, Tint.of(Ink.STAGE));
        Box box = new Box(line.x(), y - 8, Math.max(1, end - line.x()), 16);
        builder.add(new DrawnElement(id, DrawnElement.Role.NOTE, words, state, tip, box));
    }
}
