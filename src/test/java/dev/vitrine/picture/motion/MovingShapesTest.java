package dev.vitrine.picture.motion;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import org.junit.jupiter.api.Test;

/// Shapes move from one drawing to the next by their keys.
final class MovingShapesTest {

    private static final long LENGTH_MS = 400;
    private static final long HALFWAY_MS = LENGTH_MS / 2;
    private static final ShapeKey BADGE = ShapeKey.of("badge");

    private final MovingShapes shapes = new MovingShapes();

    private Drawing between(Drawing here, Drawing there, long atMs) {
        shapes.jumpTo(here);
        shapes.moveTo(there, 0, LENGTH_MS);
        return shapes.at(atMs);
    }

    @Test
    void aPillMovesWithItsText() {
        assertThat(
                        between(pill(BADGE, 100, "leader"), pill(BADGE, 200, "leader"), HALFWAY_MS)
                                .shapes())
                .isEqualTo(pill(BADGE, 150, "leader").shapes());
    }

    @Test
    void equalShapesOfDifferentThingsFade() {
        Drawing there = pill(ShapeKey.of("other"), 200, "leader");

        assertThat(between(pill(BADGE, 100, "leader"), there, HALFWAY_MS).shapes()).isEmpty();
        assertThat(shapes.at(LENGTH_MS - 40).shapes())
                .hasSize(2)
                .hasOnlyElementsOfType(Shape.Translucent.class);
        assertThat(shapes.at(LENGTH_MS)).isSameAs(there);
        assertThat(shapes.isMoving()).isFalse();
    }

    @Test
    void aNumberChangesWithoutBlinking() {
        assertThat(
                        between(pill(BADGE, 100, "7 sent"), pill(BADGE, 100, "10 sent"), HALFWAY_MS)
                                .labels())
                .extracting(Shape.Label::text)
                .containsExactly("10 sent");
    }

    @Test
    void aChangeOnTheWayBeginsWhereTheShapeIs() {
        Drawing halfway =
                between(pill(BADGE, 100, "leader"), pill(BADGE, 200, "leader"), HALFWAY_MS);

        shapes.moveTo(pill(BADGE, 50, "leader"), HALFWAY_MS, LENGTH_MS);

        assertThat(shapes.at(HALFWAY_MS).shapes()).isEqualTo(halfway.shapes());
        assertThat(shapes.at(LENGTH_MS).shapes()).isEqualTo(pill(BADGE, 100, "leader").shapes());
    }

    @Test
    void aBlockGrowsIntoACellAndTakesItsColour() {
        Drawing here = plate(20, Paint.of(Colour.FAINT));
        Drawing there = plate(40, Paint.of(Colour.ACCENT));

        Shape.Plate early = (Shape.Plate) between(here, there, 50).shapes().getFirst();

        assertThat(early.fill()).isNotIn(Paint.of(Colour.FAINT), Paint.of(Colour.ACCENT));
        assertThat(shapes.at(HALFWAY_MS).shapes())
                .isEqualTo(plate(30, Paint.of(Colour.ACCENT)).shapes());
    }

    /// Only the box is painted again, so letters outside it would stay on the screen.
    @Test
    void aTextThatGrowsHasItsWholeBoxOnTheWay() {
        Drawing large = text(TextStyle.TITLE);

        Shape.Label moving = between(text(TextStyle.SMALL), large, HALFWAY_MS).labels().getFirst();

        assertThat(moving.box().width()).isEqualTo(large.labels().getFirst().box().width());
    }

    private static Drawing text(TextStyle style) {
        DrawingBuilder drawing = new DrawingBuilder((text, _) -> style.size() * text.length());
        try (var _ = drawing.as(BADGE)) {
            drawing.label(10, 20, "2 pizzas", style, Colour.MUTED, Paint.of(Colour.CARD));
        }
        return drawing.drawing(400, 200);
    }

    private static Drawing plate(double height, Paint fill) {
        DrawingBuilder drawing = builder();
        drawing.add(
                BADGE,
                new Shape.Plate(new Box(0, 0, 40, height), 4, fill, null, 0, Shape.Dash.SOLID));
        return drawing.drawing(400, 200);
    }

    private static Drawing pill(ShapeKey key, double x, String text) {
        DrawingBuilder drawing = builder();
        try (var _ = drawing.as(key)) {
            drawing.pill(x, 50, text, Colour.GOOD_TEXT, true);
        }
        return drawing.drawing(400, 200);
    }

    private static DrawingBuilder builder() {
        return new DrawingBuilder((text, _) -> 8 * text.length());
    }
}
