package dev.vitrine.export.handout;

import dev.vitrine.paint.SvgPainter;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

/// A picture of the stage.
///
/// @param description for screen readers, one sentence per line
/// @param svg an `svg` element
/// @param shown the bounds of the part that has content
/// @param onPhone the same picture in the narrow layout; null for none
public record Figure(
        String caption, String description, String svg, Box shown, @Nullable Figure onPhone) {
    /// The margin around the content of a picture, in pixels.
    private static final double MARGIN = 8;

    /// @param drawing in the light theme
    public static Figure of(Drawing drawing, String caption, String description) {
        Box used = Box.union(drawing.shapes().stream().map(Shape::bounds).toList()).inset(-MARGIN);
        return new Figure(
                caption,
                description,
                SvgPainter.of(drawing, Theme.LIGHT.palette(), Colour.STAGE, caption),
                Box.around(
                        Math.max(0, used.x()),
                        Math.max(0, used.y()),
                        Math.min(drawing.width(), used.right()),
                        Math.min(drawing.height(), used.bottom()),
                        0),
                null);
    }

    public Figure withNarrow(Drawing narrow) {
        return new Figure(caption, description, svg, shown, of(narrow, caption, description));
    }
}
