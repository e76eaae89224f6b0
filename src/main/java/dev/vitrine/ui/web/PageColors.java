package dev.vitrine.ui.web;

import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.Tint;
import dev.vitrine.ui.theme.Theme;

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
    private final Map<Tint, String> known = new HashMap<>();

    static String of(Ink ink) {
        return "var(-" + ink.cssName() + ")";
    }

    /// @param tint of a drawing in the light theme
    String of(Tint tint) {
        return known.computeIfAbsent(tint, _ -> variable(tint, DARK.inPlaceOf(tint, LIGHT)));
    }

    /// Letters on a cell are dark or light, as the colour of the cell in each theme needs it.
    String ofLetters(Shape.Label label) {
        Tint tint = label.tint();
        return tint.equals(Tint.of(LIGHT.letterOn(label.on())))
                ? variable(tint, Tint.of(DARK.letterOn(DARK.inPlaceOf(label.on(), LIGHT))))
                : of(tint);
    }

    private String variable(Tint light, Tint dark) {
        Pair pair = new Pair(LIGHT.hex(light), DARK.hex(dark));
        return "var(" + names.computeIfAbsent(pair, _ -> "--c" + names.size()) + ")";
    }

    String styleSheet() {
        return rule(":root", LIGHT, Pair::light) + rule(":root.dark", DARK, Pair::dark);
    }

    private String rule(String selector, Palette palette, Function<Pair, String> value) {
        StringJoiner rule = new StringJoiner(";", selector + "{", "}\n");
        for (Ink ink : Ink.values()) {
            rule.add("-" + ink.cssName() + ":" + palette.hex(Tint.of(ink)));
        }
        names.forEach((pair, name) -> rule.add(name + ":" + value.apply(pair)));
        return rule.toString();
    }
}
