package dev.vitrine.picture.gallery;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;

/// Draws an exhibit's moment without a window.
final class Canned {
    private Canned() {}

    static Drawing draw(DrawingSource source, Exhibit exhibit, double width, double height) {
        return draw(source, exhibit, exhibit.selection(), width, height, Theme.DARK);
    }

    /// With something else selected, in a theme.
    static Drawing draw(
            DrawingSource source,
            Exhibit exhibit,
            @Nullable Subject selection,
            double width,
            double height,
            Theme theme) {
        return Fx.on(() ->
                source.draw(
                        new DrawingInput(
                                exhibit.snapshot(),
                                exhibit.nowMs(),
                                width,
                                height,
                                DrawingInput.TRAVEL_MS,
                                selection,
                                theme.palette()),
                        new FontMeasure()));
    }
}
