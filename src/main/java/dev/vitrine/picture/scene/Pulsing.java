package dev.vitrine.picture.scene;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import java.util.List;

/// Draws a halo that pulses around each control of the student's turn. After a few pulses the halo
/// stays at its brightest, so that a waiting lesson paints nothing.
///
/// A control is a button whose value is an [Effect]. Its action is [DrawingAction.Verb#TURN], or
/// the button's usual action.
public final class Pulsing {
    /// The effect of a control, which decides the colour of its halo.
    public enum Effect implements DrawnElement.Value {
        /// Starts, sends or repairs something.
        STARTS,
        /// Stops or breaks something. Its halo is red.
        STOPS
    }

    private static final long PERIOD_MS = 1_400;
    private static final int PULSES = 6;
    private static final double INNER = 4;
    private static final double OUTER = 5;
    private static final double RADIUS = 8;

    private Pulsing() {}

    /// When halos that appear now stop pulsing, in the pulse's time.
    public static long endMs(long frameMs) {
        return (Math.floorDiv(frameMs, PERIOD_MS) + PULSES) * PERIOD_MS + PERIOD_MS / 2;
    }

    /// @param elements all elements of the drawing
    public static void draw(
            DrawingBuilder drawing, List<DrawnElement> elements, DrawingInput input, long endMs) {
        double strength = strength(input, endMs);
        for (DrawnElement element : elements) {
            if (isOfTurn(element)) {
                Colour colour = element.value() == Effect.STOPS ? Colour.DANGER : Colour.ACCENT;
                ring(drawing, element.bounds(), 0, INNER, colour, 0.2 + 0.15 * strength);
                ring(drawing, element.bounds(), INNER, OUTER, colour, 0.16 * strength);
            }
        }
    }

    public static boolean isOfTurn(DrawnElement element) {
        return element.value() instanceof Effect;
    }

    /// The brightness of the halo, from 0 to 1 and back; constant in a still picture.
    private static double strength(DrawingInput input, long endMs) {
        if (input.isStill()) {
            return 0.6;
        }
        double share =
                (double) Math.floorMod(Math.min(input.frameMs(), endMs), PERIOD_MS) / PERIOD_MS;
        return (1 - Math.cos(2 * Math.PI * share)) / 2;
    }

    /// Draws a ring outside the box, so that the button's label stays readable.
    private static void ring(
            DrawingBuilder drawing,
            Box box,
            double from,
            double width,
            Colour colour,
            double opacity) {
        double middle = from + width / 2;
        Shape.Plate ring =
                new Shape.Plate(
                        box.inset(-middle),
                        RADIUS + middle,
                        null,
                        Paint.of(colour),
                        width,
                        Shape.Dash.SOLID);
        drawing.add(new Shape.Translucent(opacity, List.of(ring)));
    }
}
