package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// A label like [DrawingBuilder#pill], wrapped to fit into a narrow gap.
///
/// @param lines empty if the text is empty, or if a word is too long
public record WrappedPill(String text, List<String> lines, double width) {
    private static final double LINE = 14;

    /// A text that is too long breaks after its colon, and then between words.
    public static WrappedPill of(DrawingBuilder drawing, String text, double widthMax) {
        List<String> lines = new ArrayList<>();
        boolean fits = drawing.pillWidth(text) <= widthMax;
        for (String part : fits ? List.of(text) : List.of(text.split("(?<=:) ", -1))) {
            String line = "";
            for (String word : part.split(" ", -1)) {
                String longer = line.isEmpty() ? word : line + " " + word;
                if (!line.isEmpty() && drawing.pillWidth(longer) > widthMax) {
                    lines.add(line);
                    line = word;
                } else {
                    line = longer;
                }
            }
            lines.add(line);
        }
        double width = lines.stream().mapToDouble(drawing::pillWidth).max().orElse(0);
        return text.isEmpty() || width > widthMax
                ? new WrappedPill(text, List.of(), 0)
                : new WrappedPill(text, List.copyOf(lines), width);
    }

    public boolean isShown() {
        return !lines.isEmpty();
    }

    public double height() {
        return isShown() ? DrawingBuilder.PILL_HEIGHT + (lines.size() - 1) * LINE : 0;
    }

    public Box at(double x, double y) {
        return new Box(Math.round(x), Math.round(y), width, height());
    }

    public void draw(DrawingBuilder drawing, Box box, Colour colour, boolean isFilled) {
        Paint fill = Paint.of(isFilled ? colour : Colour.CARD);
        double radius = DrawingBuilder.PILL_HEIGHT / 2;
        drawing.add(new Shape.Plate(box, radius, fill, Paint.of(colour), 1, Shape.Dash.SOLID));
        Paint letters = Paint.of(isFilled ? Colour.CARD : colour);
        for (int i = 0; i < lines.size(); i++) {
            double y = box.y() + radius + i * LINE;
            drawing.labelCentred(box.centreX(), y, lines.get(i), TextStyle.STRONG, letters, fill);
        }
    }
}
