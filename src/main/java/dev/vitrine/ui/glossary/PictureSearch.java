package dev.vitrine.ui.glossary;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.shapes.DrawingInput;

import java.util.List;

/// Finds the smallest stage on which a picture has the same labels as on the largest stage. Its
/// cards then have little empty space, and fit into the panel. That takes up to 28 layouts, so the
/// search goes in steps: first through the widths, then through the heights.
final class PictureSearch {
    private static final double WIDTH_MAX = 1_160;
    private static final double WIDTH_MIN = 400;
    private static final double HEIGHT_MAX = 520;
    private static final double HEIGHT_MIN = 200;

    /// A part of this width fits into the glossary panel, so the search for a narrower stage stops
    /// there.
    private static final double PANEL_WIDTH = 350;

    private static final double STEP = 40;

    private final TermPicture picture;
    private final StageLayout layout;
    private final Snapshot snapshot;
    private final FontMeasure measure = new FontMeasure();
    private final List<String> words;
    private PictureFrame best;
    private double nextWidth = WIDTH_MAX - STEP;
    private double nextHeight = HEIGHT_MAX - STEP;

    PictureSearch(TermPicture picture, StageLayout layout, Snapshot snapshot) {
        this.picture = picture;
        this.layout = layout;
        this.snapshot = snapshot;
        best = at(WIDTH_MAX, HEIGHT_MAX);
        words = best.labelTexts();
    }

    /// Tries one more size.
    ///
    /// @return false if none is left
    boolean step() {
        if (nextWidth >= WIDTH_MIN && best.part().width() > PANEL_WIDTH) {
            PictureFrame next = at(nextWidth, best.height());
            best = next.has(words) && next.part().width() < best.part().width() ? next : best;
            nextWidth -= STEP;
            return true;
        }
        nextWidth = 0;
        if (nextHeight < HEIGHT_MIN) {
            return false;
        }
        PictureFrame next = at(best.width(), nextHeight);
        best = next.has(words) && next.part().area() < best.part().area() ? next : best;
        nextHeight -= STEP;
        return true;
    }

    PictureFrame best() {
        return best;
    }

    private PictureFrame at(double width, double height) {
        DrawingInput input =
                new DrawingInput(
                        snapshot, snapshot.atMs(), width, height, 0, null, Theme.LIGHT.palette());
        return new PictureFrame(picture, width, height, layout.draw(input, measure));
    }
}
