package dev.vitrine.picture.frames.parts;

import dev.vitrine.lesson.Action;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingAction.Verb;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Draws a labelled button for each action of the student's turn that no card has a button for:
/// partitions, settings, other faults. The buttons are below the brokers, so that they move no
/// card.
public final class TurnButtons {
    private static final double HEIGHT = 28;
    private static final double PADDING = 14;
    private static final double GAP = 16;
    private static final double RADIUS = 8;

    /// Which cards of a layout have buttons of their own.
    public enum OnCards {
        ALL,
        BROKERS_AND_PRODUCERS,
        NONE
    }

    private TurnButtons() {}

    /// Draws the buttons centred in `place`. If there are none, names the omitted topics there
    /// instead.
    public static void draw(DrawingBuilder drawing, StageScene scene, OnCards own, Box place) {
        try (var _ = drawing.as(ShapeKey.of("turn"))) {
            drawLine(drawing, scene, own, place);
        }
    }

    private static void drawLine(DrawingBuilder drawing, StageScene scene, OnCards own, Box place) {
        if (!areDrawn(scene, own)) {
            if (own != OnCards.NONE) {
                scene.leftOut().draw(drawing, place, scene.snapshot());
            }
            return;
        }
        List<Action> turn = scene.turn();
        Map<Integer, String> texts = new LinkedHashMap<>();
        double width = -GAP;
        for (int i = 0; i < turn.size(); i++) {
            if (needsOwnButton(turn.get(i), scene, own)) {
                String text = turn.get(i).button(scene.names());
                texts.put(i, text);
                width += width(drawing, text) + GAP;
            }
        }
        for (TurnControl control : ofConsumers(scene, own)) {
            String name = scene.nameOf(control.client());
            String text =
                    scene.snapshot().client(control.client()) == null
                            ? control.label()
                            : name + ": " + control.label();
            texts.put(control.index(), text);
            width += width(drawing, text) + GAP;
        }
        double x = Math.round(place.centreX() - width / 2);
        for (Map.Entry<Integer, String> each : texts.entrySet()) {
            int index = each.getKey();
            draw(drawing, turn.get(index), index, each.getValue(), x, place.centreY());
            x += width(drawing, each.getValue()) + GAP;
        }
    }

    private static boolean areDrawn(StageScene scene, OnCards own) {
        return scene.turn().stream().anyMatch(action -> needsOwnButton(action, scene, own))
                || !ofConsumers(scene, own).isEmpty();
    }

    private static List<TurnControl> ofConsumers(StageScene scene, OnCards own) {
        return scene.turnControls().stream()
                .filter(control ->
                        own == OnCards.NONE
                                || (own == OnCards.BROKERS_AND_PRODUCERS && !control.produces()))
                .toList();
    }

    /// Whether the action needs a button here, because no card of a broker or client has one for
    /// it.
    private static boolean needsOwnButton(Action action, StageScene scene, OnCards own) {
        return switch (action) {
            case Action.OfClient _, Action.OfProgram _, Action.Settle _ -> false;
            case Action.OfTable _ -> true;
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.AddBroker _,
                    Action.Command _,
                    Action.Time _,
                    Action.Break _ ->
                    own == OnCards.NONE
                            || scene.nodes().stream()
                                    .allMatch(node -> TurnControl.verb(action, node.id()) == null);
        };
    }

    private static double width(DrawingBuilder drawing, String text) {
        return Math.ceil(drawing.width(text, TextStyle.STRONG)) + 2 * PADDING;
    }

    private static void draw(
            DrawingBuilder drawing,
            Action action,
            int index,
            String text,
            double x,
            double centreY) {
        Box box = new Box(x, Math.round(centreY - HEIGHT / 2), width(drawing, text), HEIGHT);
        Paint fill = Paint.of(Colour.ACCENT);
        drawing.add(new Shape.Plate(box, RADIUS, fill, null, 0, Shape.Dash.SOLID));
        drawing.labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.STRONG,
                Paint.of(Colour.ON_ACCENT),
                fill);
        DrawingAction press = new DrawingAction(Verb.TURN, index);
        boolean breaks =
                action instanceof Action.Break
                        || action instanceof Action.DeleteTopic
                        || !action.endedClient().isEmpty();
        Pulsing.Effect effect = breaks ? Pulsing.Effect.STOPS : Pulsing.Effect.STARTS;
        drawing.add(
                new DrawnElement(
                        press.id(),
                        DrawnElement.Role.BUTTON,
                        text,
                        effect.name(),
                        text,
                        box,
                        null,
                        press,
                        effect));
    }
}
