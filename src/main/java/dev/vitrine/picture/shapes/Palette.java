package dev.vitrine.picture.shapes;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The colours of one theme, for what is drawn on a canvas.
public final class Palette {
    private static final Pattern LOOKED_UP =
            Pattern.compile("(-v-[a-z0-9-]+)\\s*:\\s*(#[0-9a-fA-F]{6})\\s*;");

    private final Map<Ink, Rgb> colors = new EnumMap<>(Ink.class);
    private final double paleShare;

    private Palette(Map<Ink, Rgb> colors, double paleShare) {
        this.colors.putAll(colors);
        this.paleShare = paleShare;
    }

    /// Reads the looked-up colours of a style sheet.
    ///
    /// @param paleShare how much of its hue a follower's cell has
    /// @throws IllegalStateException when the sheet lacks an ink
    public static Palette read(String styleSheet, double paleShare) {
        Map<String, Rgb> found = new java.util.TreeMap<>();
        Matcher matcher = LOOKED_UP.matcher(styleSheet);
        while (matcher.find()) {
            found.put(matcher.group(1), Rgb.parse(matcher.group(2)));
        }
        Map<Ink, Rgb> colors = new EnumMap<>(Ink.class);
        for (Ink ink : Ink.values()) {
            Rgb color = found.get(ink.cssName());
            if (color == null) {
                throw new IllegalStateException("the style sheet has no " + ink.cssName());
            }
            colors.put(ink, color);
        }
        return new Palette(colors, paleShare);
    }

    public Rgb color(Ink ink) {
        Rgb color = colors.get(ink);
        if (color == null) {
            throw new IllegalStateException("no " + ink);
        }
        return color;
    }

    public Rgb color(Tint tint) {
        Tint base = tint.base();
        return base == null
                ? color(tint.ink())
                : color(base).towards(color(tint.ink()), tint.share());
    }

    /// A colour as CSS has it: `#2563eb`.
    public String hex(Tint tint) {
        Rgb color = color(tint);
        return String.format(
                Locale.ROOT,
                "#%02x%02x%02x",
                Math.round(color.red() * 255.0),
                Math.round(color.green() * 255.0),
                Math.round(color.blue() * 255.0));
    }

    /// The tint that a drawing has with this palette, where it has `tint` with another one.
    public Tint inPlaceOf(Tint tint, Palette other) {
        Tint base = tint.base();
        return base == null
                ? tint
                : Tint.mix(
                        tint.ink(),
                        tint.share() == other.paleShare ? paleShare : tint.share(),
                        inPlaceOf(base, other));
    }

    /// How much of its hue a follower's cell has.
    public double paleShare() {
        return paleShare;
    }

    /// The letter ink that is more readable on a fill.
    public Ink letterOn(Tint fill) {
        Rgb color = color(fill);
        return contrast(color(Ink.DARK_LETTER), color) >= contrast(color(Ink.LIGHT_LETTER), color)
                ? Ink.DARK_LETTER
                : Ink.LIGHT_LETTER;
    }

    /// The contrast of two colours by WCAG 2.2, 1 to 21.
    public static double contrast(Rgb one, Rgb other) {
        double a = luminance(one);
        double b = luminance(other);
        return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
    }

    private static double luminance(Rgb color) {
        return 0.2126 * linear(color.red())
                + 0.7152 * linear(color.green())
                + 0.0722 * linear(color.blue());
    }

    private static double linear(double channel) {
        return channel <= 0.04045 ? channel / 12.92 : Math.pow((channel + 0.055) / 1.055, 2.4);
    }
}
