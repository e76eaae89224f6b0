package dev.vitrine.picture.frames.cards;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.frames.geometry.ControllerStrip;
import dev.vitrine.picture.frames.parts.Tooltips;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;

/// Draws the controllers that are not brokers: rounded cards in a frame that says whether a
/// majority of them runs.
public record MajorityFrame(DrawingBuilder drawing, StageScene scene, Highlight highlight) {
    private static final double RADIUS = 21;
    private static final double CARD_RADIUS = 16;
    private static final double EDGE = 2;
    private static final double WASH = 0.13;
    private static final double PADDING = 14;
    private static final double NAME_Y = 16;
    private static final double SECOND_Y = 37;

    public void draw(ControllerStrip strip) {
        List<NodeView> controllers = scene.controllers();
        if (controllers.isEmpty()) {
            return;
        }

        try (var _ = drawing.as(ShapeKey.of("controllers"))) {
            frame(strip.frame());
            for (int i = 0; i < controllers.size(); i++) {
                NodeView node = controllers.get(i);
                try (var _ = drawing.as(ShapeKey.ofNode(node.id(), scene.stateOf(node)))) {
                    card(node, strip.card(i), strip.hasTwoLines());
                }
            }
            WaitingChanges.request(drawing, scene, strip.request());
        }
    }

    private void frame(Box frame) {
        Majority majority = Majority.of(scene.snapshot());
        Colour edge = majority.isLost() ? Colour.DANGER : Colour.ACCENT;
        Colour colour = majority.isLost() ? Colour.DANGER_TEXT : Colour.ACCENT;
        Paint wash = Paint.mix(edge, WASH, Colour.STAGE);
        drawing.add(new Shape.Plate(frame, RADIUS, wash, Paint.of(edge), EDGE, Shape.Dash.SOLID));
        String text = label(majority);
        if (drawing.pillWidth(text) > frame.width()) {
            text = say("%s of %s run", majority.running(), majority.all());
        }
        Box box = frame.union(drawing.pill(frame.centreX(), frame.y(), text, colour, true));
        drawing.sign("majority", text, box, SignMeaning.of(Sign.MAJORITY, colour));
    }

    private String label(Majority majority) {
        if (!scene.shows(Sign.MAJORITY)) {
            return say("controllers: the active one chooses the leaders");
        }
        if (!majority.isLost()) {
            return say("%s of %s controllers run: a majority", majority.running(), majority.all());
        }
        return say(
                scene.snapshot().controller().isKnown()
                        ? "%s of %s controllers {1$runs|run}: no majority"
                        : "%s of %s controllers {1$runs|run}: no majority, so none is active",
                majority.running(),
                majority.all());
    }

    private void card(NodeView node, Box card, boolean hasTwoLines) {
        Subject subject = new Subject.OfNode(node.id());
        boolean isSelected = highlight.has(subject);
        Paint ground = Paint.of(scene.stateOf(node).fill());
        Colour edge =
                isSelected ? Colour.ACCENT : node.isUp() ? Colour.CARD_BORDER : Colour.DEAD_BORDER;
        Shape.Dash dash = node.isUp() || isSelected ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(
                new Shape.Plate(
                        card, CARD_RADIUS, ground, Paint.of(edge), isSelected ? EDGE : 1, dash));
        drawing.add(
                new DrawnElement(
                        "broker-" + node.id(),
                        DrawnElement.Role.BROKER,
                        say("Controller %s", node.id()),
                        node.state().name(),
                        Tooltips.of(node, scene),
                        card,
                        subject));
        double second = hasTwoLines ? card.y() + SECOND_Y : Double.NaN;
        new CardHeader(drawing, scene, node, card, PADDING, ground, card.y() + NAME_Y, second)
                .draw();
    }
}
