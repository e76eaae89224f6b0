package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

/// The icon before a client's name, in its colour: an arrow into a log for a producer, and out of
/// one for a consumer.
public final class ClientIcon {
    private static final double SIDE = 18;

    /// Includes the gap before the name.
    public static final double WIDTH = SIDE + 5;

    private ClientIcon() {}

    public static void draw(
            DrawingBuilder drawing,
            double x,
            double centreY,
            boolean produces,
            Colour colour,
            Paint on) {
        Box box = new Box(x, Math.round(centreY - SIDE / 2), SIDE, SIDE);
        drawing.add(
                new Shape.Plate(box, 5, Paint.mix(colour, 0.16, on), null, 0, Shape.Dash.SOLID));
        Shape.Glyph glyph = produces ? Shape.Glyph.WRITES : Shape.Glyph.READS;
        drawing.add(new Shape.Icon(glyph, box.inset(2), Paint.of(colour)));
    }
}
