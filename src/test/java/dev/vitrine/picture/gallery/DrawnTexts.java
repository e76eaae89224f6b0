package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.Fx;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The texts of the elements that a source draws of a script. The layout must have no faults.
record DrawnTexts(ClusterScript script) {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;

    List<String> of(DrawingSource source, @Nullable Subject selection) {
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        1,
                        selection,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.LIGHT.palette(),
                        DrawingInput.NO_PULSE);
        Drawing drawing = Fx.on(() -> source.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing.elements().stream().map(DrawnElement::text).toList();
    }
}
