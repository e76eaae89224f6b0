package dev.vitrine.ui.view.timeline;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;

import java.util.ArrayList;
import java.util.List;

/// Places labels so that they do not overlap. Earlier labels win.
final class LabelPlacer {
    private static final double GAP = 4;

    /// The background of a label reaches this far to each side.
    private static final double HALO = 2;

    /// A label that would be shortened to less than this width is left out.
    private static final double WIDTH_MIN = 44;

    private final DrawingBuilder drawing;
    private final Box within;
    private final Paint ground;
    private final List<Written> written = new ArrayList<>();
    private final List<Box> taken = new ArrayList<>();

    private record Written(double x, double centreY, String text, TextStyle style, Colour colour) {}

    /// @param ground the background paint
    LabelPlacer(DrawingBuilder drawing, Box within, Paint ground) {
        this.drawing = drawing;
        this.ground = ground;
        this.within = within;
    }

    void reserveSpace(Box box) {
        taken.add(box);
    }

    /// Places as much of a text as fits, from `x` on.
    ///
    /// @return whether any of it was placed
    boolean write(double x, double centreY, String text, TextStyle style, Colour colour) {
        double right = Math.min(within.right(), x + drawing.width(text, style) + HALO);
        double top = centreY - style.height() / 2;
        if (x < within.x() || top < within.y() || top + style.height() > within.bottom()) {
            return false;
        }
        for (Box box : taken) {
            boolean level = box.y() < top + style.height() && top < box.bottom();
            if (level && box.right() + GAP > x && box.x() < right) {
                if (box.x() <= x + WIDTH_MIN) {
                    return false;
                }
                right = Math.min(right, box.x() - GAP);
            }
        }
        String fitted = drawing.fit(text, right - x, style);
        if (fitted.isEmpty() || (!fitted.equals(text) && right - x < WIDTH_MIN)) {
            return false;
        }
        double width = drawing.width(fitted, style);
        taken.add(new Box(x, top, width, style.height()));
        written.add(new Written(x, centreY, fitted, style, colour));
        return true;
    }

    /// Draws all labels on top of the drawing, each on a patch of the background.
    void draw() {
        for (Written label : written) {
            double width = drawing.width(label.text, label.style);
            double height = label.style.height();
            Box halo =
                    new Box(label.x - HALO, label.centreY - height / 2, width + 2 * HALO, height);
            drawing.add(new Shape.Plate(halo, 3, ground, null, 0, Shape.Dash.SOLID));
            drawing.label(label.x, label.centreY, label.text, label.style, label.colour, ground);
        }
    }
}
