package dev.vitrine.paint;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.awt.Font;
import java.awt.Shape;
import java.awt.font.FontRenderContext;
import java.awt.geom.Area;
import java.awt.geom.Path2D;
import java.awt.geom.Rectangle2D;
import java.io.InputStream;
import java.util.stream.IntStream;

class TypefaceTest {
    private static final float SIZE = 1_000;

    /// In pixels at that size: where curves were rounded they may touch.
    private static final double TOUCH_MAX = 3;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Inter-Regular",
                "Inter-Medium",
                "Inter-SemiBold",
                "Inter-Bold",
                "JetBrainsMono-Regular",
                "JetBrainsMono-Bold"
            })
    void noLetterHasStrokesThatCross(String name) throws Exception {
        Font font;
        try (InputStream in = Theme.url("fonts/" + name + ".ttf").openStream()) {
            font = Font.createFont(Font.TRUETYPE_FONT, in).deriveFont(SIZE);
        }

        assertThat(IntStream.rangeClosed('!', 'ÿ').filter(font::canDisplay).boxed())
                .hasSizeGreaterThan(180)
                .allSatisfy(letter ->
                        assertThat(crossings(font, Character.toString(letter)))
                                .as(Character.toString(letter))
                                .matches(hole ->
                                        Math.min(hole.getWidth(), hole.getHeight()) < TOUCH_MAX));
    }

    /// Where an outline lies over itself: what is inside by one rule of filling, and outside by the
    /// other.
    private static Rectangle2D crossings(Font font, String letter) {
        Shape outline =
                font.createGlyphVector(new FontRenderContext(null, true, true), letter)
                        .getOutline();
        Area crossings = new Area(filled(outline, Path2D.WIND_NON_ZERO));
        crossings.subtract(new Area(filled(outline, Path2D.WIND_EVEN_ODD)));
        return crossings.getBounds2D();
    }

    private static Path2D filled(Shape outline, int rule) {
        Path2D path = new Path2D.Double(rule);
        path.append(outline.getPathIterator(null), false);
        return path;
    }
}
