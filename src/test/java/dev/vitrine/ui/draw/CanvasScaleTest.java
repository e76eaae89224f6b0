package dev.vitrine.ui.draw;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.paint.DrawingCanvas;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

final class CanvasScaleTest {
    /// A lesson's stage does this when it gets a second cluster.
    @Test
    void aLargerViewAtALowerResolutionIsFilledAlthoughItHasTheSamePixels() {
        double width =
                Fx.on(() -> {
                    DrawingCanvas canvas = new DrawingCanvas(new FontMeasure(), Colour.STAGE);
                    var _ = canvas.resize(100, 50, 2);
                    var _ = canvas.resize(200, 100, 1);
                    return canvas.node().getBoundsInParent().getWidth();
                });

        assertThat(width).isEqualTo(200);
    }
}
