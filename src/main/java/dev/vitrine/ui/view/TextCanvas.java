package dev.vitrine.ui.view;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.Locale;

/// Shared drawing methods for the views that consist of rows of text.
public final class TextCanvas {
    public static final double MARGIN = 16;
    public static final double GAP = 10;
    public static final double BADGE = 18;
    public static final Paint GROUND = Paint.of(Colour.STAGE);

    /// The width of the bar beside a selected row.
    private static final double MARK = 3;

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

    /// Draws a column heading, in capitals.
    public void heading(double x, double y, double width, String words) {
        text(x, y, width, words.toUpperCase(Locale.ROOT), TextStyle.SMALL_STRONG, Colour.MUTED);
    }

    public Box badge(double x, double y, String text, Colour colour, Colour edge) {
        return drawing.badge(
                x,
                y,
                BADGE,
                text,
                TextStyle.SMALL_STRONG,
                colour,
                GROUND,
                Paint.of(edge),
                Shape.Dash.SOLID);
    }

    public double badgeWidth(String text) {
        return drawing.badgeWidth(text, TextStyle.SMALL_STRONG);
    }

    /// Marks the row if its subject is selected.
    public void mark(Box box, @Nullable Subject subject) {
        if (subject != null && subject.equals(input.selection())) {
            drawing.add(
                    new Shape.Plate(
                            new Box(box.x() - MARK - 2, box.y() + 2, MARK, box.height() - 4),
                            MARK / 2,
                            Paint.of(Colour.ACCENT),
                            null,
                            0,
                            Shape.Dash.SOLID));
        }
    }

    public void element(
            String id, DrawnElement.Role role, String text, String state, String tip, Box box) {
        drawing.add(new DrawnElement(id, role, text, state, tip, box));
    }

    public void element(
            String id,
            DrawnElement.Role role,
            String text,
            String state,
            String tip,
            Box box,
            @Nullable Subject subject) {
        drawing.add(new DrawnElement(id, role, text, state, tip, box, subject));
    }

    /// Formats a short duration: `640 ms`, `1.5 s`.
    public static String brief(long ms) {
        return ms < 1_000 ? say("%s ms", Math.max(0, ms)) : NumberFormats.duration(ms);
    }

    /// Formats a duration for a time axis: `60 s`, `5 min`, `1 h`.
    public static String axis(long ms) {
        return ms < 120_000 ? ms / 1_000 + " s" : NumberFormats.duration(ms);
    }

    /// Formats a count: `once`, `12 times`.
    public static String times(long count) {
        return count == 1 ? say("once") : say("%s times", NumberFormats.grouped(count));
    }

    /// Draws a message in the middle of an empty view.
    public void middle(String words) {
        drawing.emptyMessage(input.width(), input.height(), words);
    }

    /// The subject to select for an event; null when it is about the whole cluster.
    static @Nullable public Subject selectable(Subject about) {
        return about instanceof Subject.OfCluster ? null : about;
    }
}
