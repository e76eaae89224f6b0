package dev.vitrine.picture.details;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

/// Shared drawing methods for the pictures with much text.
public final class TextCanvas {
    public static final double MARGIN = 12;
    public static final double GAP = 10;
    public static final double BADGE = 18;
    public static final Paint GROUND = Paint.of(Colour.STAGE);

    public final DrawingBuilder drawing;
    public final DrawingInput input;

    public TextCanvas(DrawingInput input, TextMeasure measure) {
        this.input = input;
        this.drawing = new DrawingBuilder(measure);
    }

    /// Draws the text, shortened to the width if necessary.
    ///
    /// @return the x coordinate of its right end
    public double text(
            double x, double y, double width, String text, TextStyle style, Colour colour) {
        String fit = width <= 0 ? "" : drawing.fit(text, width, style);
        return fit.isEmpty() ? x : drawing.label(x, y, fit, style, colour, GROUND);
    }

    public void element(
            String id, DrawnElement.Role role, String text, String state, String tip, Box box) {
        drawing.add(new DrawnElement(id, role, text, state, tip, box));
    }

    /// Formats a duration for a time axis: `60 s`, `5 min`, `1 h`.
    public static String axis(long ms) {
        return ms < 120_000 ? ms / 1_000 + " s" : NumberFormats.duration(ms);
    }

    /// Draws a message in the middle of an empty view.
    public void middle(String words) {
        drawing.emptyMessage(input.width(), input.height(), words);
    }
}
