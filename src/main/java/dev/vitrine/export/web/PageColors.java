package dev.vitrine.export.web;

import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;

/// The colours of a page as CSS variables, each with a light and a dark value. So one drawing
/// serves both themes.
final class PageColors {
    private static final Palette LIGHT = Theme.LIGHT.palette();
    private static final Palette DARK = Theme.DARK.palette();

    private record Pair(String light, String dark) {}

    private final Map<Pair, String> names = new LinkedHashMap<>();
    private final Map<Paint, String> known = new HashMap<>();

    static String of(Colour colour) {
        return "var(-" + colour.cssName() + ")";
    }

    /// @param paint of a drawing in the light theme
    String of(Paint paint) {
        return known.computeIfAbsent(paint, _ -> variable(paint, DARK.convertFrom(paint, LIGHT)));
    }

    /// The colour of a label. Text on a cell is dark or light, depending on the cell's colour in
    /// each theme.
    String ofLetters(Shape.Label label) {
        Paint paint = label.paint();
        return paint.equals(Paint.of(LIGHT.letterOn(label.on())))
                ? variable(paint, Paint.of(DARK.letterOn(DARK.convertFrom(label.on(), LIGHT))))
                : of(paint);
    }

    private String variable(Paint light, Paint dark) {
        Pair pair = new Pair(LIGHT.hex(light), DARK.hex(dark));
        return "var(" + names.computeIfAbsent(pair, _ -> "--c" + names.size()) + ")";
    }

    String styleSheet() {
        return rule(":root", LIGHT, Pair::light) + rule(":root.dark", DARK, Pair::dark);
    }

    private String rule(String selector, Palette palette, Function<Pair, String> value) {
        StringJoiner rule = new StringJoiner(";", selector + "{", "}\n");
        for (Colour colour : Colour.values()) {
            rule.add("-" + colour.cssName() + ":" + palette.hex(Paint.of(colour)));
        }
        names.forEach((pair, name) -> rule.add(name + ":" + value.apply(pair)));
        return rule.toString();
    }
}
