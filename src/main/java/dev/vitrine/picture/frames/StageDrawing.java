package dev.vitrine.picture.frames;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.Rings;
import dev.vitrine.picture.frames.wires.HeldFrames;
import dev.vitrine.picture.motion.episode.EpisodeMarks;
import dev.vitrine.picture.motion.records.RecordDots;
import dev.vitrine.picture.motion.timing.FreePlayPace;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;

/// The static, reusable drawing of the stage. It adds the moving shapes for each frame.
public final class StageDrawing {

    private static final String DELIVERS =
            english("F10 delivers the selected message, or the one held longest.");

    private final Drawing below;
    private final Drawing above;
    private final Drawing top;
    private final TakenPlaces taken;
    private final Arrangement arrangement;

    private final RecordContents contents;

    /// Caches the rings and a lesson's dimmed shapes, which are the same in each frame; null before
    /// the first frame.
    private @Nullable Rest rest;

    private record Rest(Drawing rings, Drawing dimmed) {}

    /// The drawings are those of [Layers].
    StageDrawing(
            Drawing below,
            Drawing above,
            Drawing top,
            TakenPlaces taken,
            Arrangement arrangement,
            RecordContents contents) {
        this.below = below;
        this.above = above;
        this.top = top;
        this.taken = taken;
        this.arrangement = arrangement;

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

    public StageScene scene() {
        return arrangement.scene();
    }

    /// A copy with other layers for the wires and the cards.
    public StageDrawing with(Drawing wires, Drawing cards) {
        return new StageDrawing(wires, cards, top, taken, arrangement, contents);
    }

    /// The complete drawing, with the moving shapes at their positions at the input's time.
    ///
    /// @param transfers the records in transit
    /// @param phase null between two episodes
    public Drawing at(
            DrawingInput input,
            List<RecordFlow.Transfer> transfers,
            @Nullable ShownPhase phase,
            TextMeasure measure) {
        StageScene scene = scene();
        DrawingBuilder moving = new DrawingBuilder(measure);
        new RecordDots(arrangement.routes(), scene(), contents, arrangement.replicaShapes(), taken)
                .draw(
                        moving,
                        transfers.stream().filter(this::isOnStage).toList(),
                        input,
                        above.elements());
        if (scene.has(Feature.TRAFFIC_NOTE)) {
            try (var _ = moving.as(ShapeKey.of("traffic"))) {
                drawTrafficNote(moving, input);
            }
        }
        Drawing between = moving.drawing(input.width(), above.height());
        DrawingBuilder standing = new DrawingBuilder(measure);
        try (var _ = standing.as(ShapeKey.of("held-frames"))) {
            arrangement.drawHeld(standing, input, taken.with(standing));
        }
        Pulsing.draw(standing, above.elements(), input, scene().pulsingEndMs());
        if (scene.lit() != null) {
            ReferencedElements.of(
                            scene.lit(), joined(below.elements(), above.elements(), top.elements()))
                    .drawRings(standing);
        }
        if (phase != null) {
            try (var _ = standing.as(ShapeKey.of("episode"))) {
                EpisodeMarks.draw(
                        standing, above, taken, arrangement.stations(), scene(), phase, input);
            }
        }
        Drawing onTop = standing.drawing(input.width(), above.height());
        Rest still = rest(input, measure);
        List<Drawing> layers =
                scene.has(Feature.DIMMING)
                        ? List.of(still.dimmed, between, top, onTop)
                        : List.of(below, above, between, top, onTop, still.rings);
        // Rings come first, so that the mouse still reaches the elements inside them. The buttons
        // of a card come last, because the card may be a clickable answer.
        List<DrawnElement> cards = above.elements();
        List<DrawnElement> buttons = List.of();
        if (!scene.answers().offered().isEmpty()) {
            buttons = cards.stream().filter(each -> each.action() != null).toList();
            cards = cards.stream().filter(each -> each.action() == null).toList();
        }
        return new Drawing(
                between.width(),
                between.height(),
                joined(layers, Drawing::shapes),
                joined(
                        still.rings.elements(),
                        below.elements(),
                        between.elements(),
                        cards,
                        top.elements(),
                        onTop.elements(),
                        buttons),
                joined(layers, Drawing::keys));
    }

    /// False for a transfer of another partition while one partition is opened: that picture has no
    /// route for it.
    private boolean isOnStage(RecordFlow.Transfer transfer) {
        TopicPartition opened = scene().opened();
        return opened == null || opened.equals(transfer.id());
    }

    private Rest rest(DrawingInput input, TextMeasure measure) {
        Rest known = rest;
        if (known == null) {
            DrawingBuilder pointing = new DrawingBuilder(measure);
            Rings.draw(pointing, above.elements(), pointedOut(input));
            Drawing rings = pointing.drawing(input.width(), above.height());
            List<DrawnElement> bright =
                    !scene().has(Feature.UNNAMED_SIGNS) ? List.of() : rings.elements();
            known =
                    new Rest(
                            rings,
                            scene().has(Feature.DIMMING)
                                    ? arrangement
                                            .dimming(bright, above.elements())
                                            .apply(List.of(below, above))
                                    : Drawing.EMPTY);
            rest = known;
        }
        return known;
    }

    private List<Subject> pointedOut(DrawingInput input) {
        return scene().has(Feature.DIMMING)
                ? Dimming.withTopics(input.pointedOut(), input.snapshot())
                : input.pointedOut();
    }

    /// Draws a note on the requests that wait, or on why no records travel.
    private void drawTrafficNote(DrawingBuilder moving, DrawingInput input) {
        FrameTraffic traffic = input.snapshot().traffic();
        if (!HeldFrames.summary(traffic, true).isEmpty()) {
            frames(moving, traffic);
        } else if (!input.isStill()
                && !scene().isNarrow()
                && FreePlayPace.isTooFast(input.snapshot())) {
            note(
                    moving,
                    "too-fast",
                    moving.fit(
                            say("too fast to follow"),
                            arrangement.noteLine().width(),
                            TextStyle.SMALL),
                    Colour.MUTED,
                    "TOO_FAST",
                    say(
                            "Above %s records a second, no record travels in the picture.",
                            FreePlayPace.RECORDS_PER_SECOND_MAX));
        }
    }

    private static <T> List<T> joined(List<Drawing> layers, Function<Drawing, List<T>> part) {
        List<T> all = new ArrayList<>();
        layers.forEach(layer -> all.addAll(part.apply(layer)));
        return Collections.unmodifiableList(all);
    }

    @SafeVarargs
    private static <T> List<T> joined(List<T>... layers) {
        List<T> all = new ArrayList<>();
        for (List<T> layer : layers) {
            all.addAll(layer);
        }
        return Collections.unmodifiableList(all);
    }

    /// Draws a note with the number of held and delayed frames.
    private void frames(DrawingBuilder builder, FrameTraffic traffic) {
        double room = arrangement.noteLine().width();

        String whole = HeldFrames.summary(traffic, false);
        boolean fits = builder.width(whole, TextStyle.SMALL) <= room;
        String words = fits ? whole : HeldFrames.summary(traffic, true);
        String tip = say("Held up: %s\n%s", whole, say(DELIVERS));
        note(
                builder,
                "frames",
                builder.fit(words, room, TextStyle.SMALL),
                Colour.WARNING_TEXT,
                "WAITING",
                tip);
    }

    private void note(
            DrawingBuilder builder,
            String id,
            String words,
            Colour colour,
            String state,
            String tip) {
        Box line = arrangement.noteLine();
        double y = line.centreY();
        double end =
                builder.label(line.x(), y, words, TextStyle.SMALL, colour, Paint.of(Colour.STAGE));
        Box box = new Box(line.x(), y - 8, Math.max(1, end - line.x()), 16);
        builder.add(new DrawnElement(id, DrawnElement.Role.NOTE, words, state, tip, box));
    }
}
