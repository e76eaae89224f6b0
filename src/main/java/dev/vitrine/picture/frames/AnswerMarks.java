package dev.vitrine.picture.frames;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.geometry.RecordMeasures;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.signs.Callout;
import dev.vitrine.picture.signs.marks.OffsetPlaces;

import java.util.ArrayList;
import java.util.List;

/// Draws a question on top of the stage: a dashed ring on each spot that the student can click, and
/// then the student's answer beside the right one.
public final class AnswerMarks {
    private static final double RADIUS = 6;
    private static final double OFFERED_WIDTH = 1.5;
    private static final double MARKED_WIDTH = 3;
    private static final double CARD_SPACING = 3;

    private final Drawing stage;
    private final DrawingBuilder drawing;
    private final Callout callout;

    /// The layer below the cards. Labels on the edge of a broker's card stay in front of its ring.
    private final DrawingBuilder below;

    private AnswerMarks(Drawing stage, Callout callout, DrawingBuilder below) {
        this.below = below;
        this.stage = stage;
        this.drawing = callout.drawing();
        this.callout = callout;
    }

    /// @param stage the drawing so far
    static void draw(Callout callout, DrawingBuilder below, Drawing stage, StageAnswers answers) {
        AnswerMarks marks = new AnswerMarks(stage, callout, below);
        try (var _ = callout.drawing().as(ShapeKey.of("answers"))) {
            marks.offer(answers);
            marks.judge(answers);
        }
    }

    /// The bounds of a spot in a drawing: one box, or one for each replica.
    public static List<Box> boxes(Spot spot, List<DrawnElement> elements) {
        if (spot.isOffset()) {
            return elements.stream()
                    .filter(each -> new OffsetPlaces.Of(spot).equals(each.value()))
                    .map(DrawnElement::bounds)
                    .toList();
        }
        List<Target> thing = List.of(new Target.OfThing(spot.thing()));
        return ReferencedElements.of(Reference.to(null, thing, null), elements).elements().stream()
                .map(each ->
                        each.bounds()
                                .inset(
                                        each.role() == DrawnElement.Role.REPLICA
                                                ? 0
                                                : -CARD_SPACING))
                .toList();
    }

    /// The name of a spot in the syntax of lesson files: `orders-0 5`.
    public static String nameOf(Spot spot) {
        return Target.nameOf(spot.thing()) + (spot.isOffset() ? " " + spot.offset() : "");
    }

    /// Draws a ring and a button on each offered spot. Draws none if a spot is not visible, because
    /// a subset would bias the answer.
    private void offer(StageAnswers answers) {
        if (answers.offered().stream().anyMatch(spot -> boxes(spot, stage.elements()).isEmpty())) {
            return;
        }
        List<Box> all = new ArrayList<>();
        for (int index = 0; index < answers.offered().size(); index++) {
            Spot spot = answers.offered().get(index);
            List<Box> boxes = boxes(spot, stage.elements());
            for (int part = 0; part < boxes.size(); part++) {
                Box ring = ringBounds(spot, boxes.get(part));
                if (spot.isOffset()) {
                    // A solid line in the card's colour makes the dashes visible on a filled cell.
                    ring(spot, ring, Colour.CARD, OFFERED_WIDTH, Shape.Dash.SOLID);
                }
                ring(spot, ring, Colour.ACCENT, OFFERED_WIDTH, Shape.Dash.DASHED);
                button(spot, index, part, boxes.get(part).union(ring));
            }
            all.addAll(boxes);
        }
        if (!all.isEmpty() && answers.own() == null) {
            hint(answers, all);
        }
    }

    /// Draws the hint away from all spots, so that it does not seem to recommend one.
    private void hint(StageAnswers answers, List<Box> places) {
        String words =
                answers.hasOthers()
                        ? say("click a dashed frame, or choose below")
                        : say("click a dashed frame");
        callout.drawAwayFrom(places, words, Colour.ACCENT);
    }

    /// The bounds of a spot's ring. If a label runs across several cells, the ring surrounds the
    /// offset below the cell instead.
    private Box ringBounds(Spot spot, Box box) {
        boolean hasWords =
                stage.labels().stream()
                        .map(Shape.Label::box)
                        .anyMatch(text ->
                                text.overlaps(box) && text.width() > box.width() + CARD_SPACING);
        double top = box.bottom() + RecordMeasures.READ - CARD_SPACING;
        return spot.isOffset() && hasWords
                ? new Box(box.x(), top, box.width(), RecordMeasures.OFFSETS + 2 * CARD_SPACING)
                : box;
    }

    private void button(Spot spot, int index, int part, Box box) {
        DrawingAction press = new DrawingAction(DrawingAction.Verb.ANSWER, index);
        String words =
                switch (spot.thing()) {
                    case Subject.OfNode(int node) -> say("Broker %d", node);
                    default ->
                            spot.isOffset()
                                    ? say(
                                            "%s, offset %s",
                                            Target.nameOf(spot.thing()),
                                            NumberFormats.grouped(spot.offset()))
                                    : nameOf(spot);
                };
        drawing.add(
                new DrawnElement(
                        press.id() + (part == 0 ? "" : "-" + part),
                        DrawnElement.Role.BUTTON,
                        words,
                        "OFFERED",
                        say("Choose this answer: %s", words),
                        box,
                        null,
                        press));
    }

    private void judge(StageAnswers answers) {
        Spot own = answers.own();
        Spot right = answers.right();
        if (own != null && own.equals(right)) {
            mark(own, "own-answer", say("your answer is right"), Colour.GOOD_TEXT);
            return;
        }
        if (right != null) {
            mark(right, "right-answer", say("right answer"), Colour.GOOD_TEXT);
        }
        if (own != null) {
            Colour colour = answers.isJudged() ? Colour.DANGER_TEXT : Colour.ACCENT;
            mark(own, "own-answer", say("your answer"), colour);
        }
    }

    private void mark(Spot spot, String id, String words, Colour colour) {
        List<Box> boxes = boxes(spot, stage.elements());
        if (boxes.isEmpty()) {
            return;
        }
        // A green or red frame around a broker means the in-sync replicas.
        if (colour == Colour.ACCENT || !(spot.thing() instanceof Subject.OfNode)) {
            boxes.forEach(box -> ring(spot, box, colour, MARKED_WIDTH, Shape.Dash.SOLID));
        }
        Box pill = callout.draw(boxes.getFirst(), spot.isOffset(), words, colour);
        drawing.add(new DrawnElement(id, DrawnElement.Role.NOTE, words, "", words, pill));
    }

    private void ring(Spot spot, Box box, Colour colour, double width, Shape.Dash dash) {
        DrawingBuilder layer = spot.thing() instanceof Subject.OfNode ? below : drawing;
        layer.add(new Shape.Plate(box, RADIUS, null, Paint.of(colour), width, dash));
    }
}
