package dev.vitrine.picture.logs;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.paint.FontMeasure;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.List;

final class MarkerSignTest {
    @Test
    void aNarrowCommitMarkerHasNoTick() {
        List<Shape> shapes =
                Fx.on(() -> {
                    DrawingBuilder drawing = new DrawingBuilder(new FontMeasure());
                    MarkerSign.draw(
                            drawing,
                            new Box(0, 0, 20, 20),
                            TransactionPart.COMMIT_MARKER,
                            Paint.of(Colour.CARD));
                    return drawing.drawing(20, 20).shapes();
                });

        assertThat(shapes).hasSize(2).hasOnlyElementsOfType(Shape.Plate.class);
    }
}
