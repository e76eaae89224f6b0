package dev.vitrine.picture.shapes;

import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The RGB values of one theme's colours, for painting on a canvas.
public final class Palette {
    private static final Pattern LOOKED_UP =
            Pattern.compile("(-v-[a-z0-9-]+)\\s*:\\s*(#[0-9a-fA-F]{6})\\s*;");

    private final Map<Colour, Rgb> colors = new EnumMap<>(Colour.class);
    private final double paleShare;

    private Palette(Map<Colour, Rgb> colors, double paleShare) {
        this.colors.putAll(colors);
        this.paleShare = paleShare;
    }

    /// Reads the looked-up colours of a style sheet.
    ///
    /// @param paleShare the share of the partition's hue in a follower's cell, 0 to 1
    /// @throws IllegalStateException when the sheet lacks a colour
    public static Palette read(String styleSheet, double paleShare) {
        Map<String, Rgb> found = new java.util.TreeMap<>();
        Matcher matcher = LOOKED_UP.matcher(styleSheet);
        while (matcher.find()) {
            found.put(matcher.group(1), Rgb.parse(matcher.group(2)));
        }
        Map<Colour, Rgb> colors = new EnumMap<>(Colour.class);
        for (Colour colour : Colour.values()) {
            Rgb color = found.get(colour.cssName());
            if (color == null) {
                throw new IllegalStateException("the style sheet has no " + colour.cssName());
            }
            colors.put(colour, color);
        }
        return new Palette(colors, paleShare);
    }

    public Rgb color(Colour colour) {
        Rgb color = colors.get(colour);
        if (color == null) {
            throw new IllegalStateException("no " + colour);
        }
        return color;
    }

    public Rgb color(Paint paint) {
        Paint base = paint.base();
        return base == null
                ? color(paint.colour())
                : color(base).towards(color(paint.colour()), paint.share());
    }

    /// The paint in CSS notation: `#2563eb`.
    public String hex(Paint paint) {
        Rgb color = color(paint);
        return String.format(
                Locale.ROOT,
                "#%02x%02x%02x",
                Math.round(color.red() * 255.0),
                Math.round(color.green() * 255.0),
                Math.round(color.blue() * 255.0));
    }

    /// Converts a paint that was made for the `other` palette, by replacing that palette's pale
    /// share with this palette's.
    public Paint convertFrom(Paint paint, Palette other) {
        Paint base = paint.base();
        return base == null
                ? paint
                : Paint.mix(
                        paint.colour(),
                        paint.share() == other.paleShare ? paleShare : paint.share(),
                        convertFrom(base, other));
    }

    /// The share of the partition's hue in a follower's cell, 0 to 1.
    public double paleShare() {
        return paleShare;
    }

    /// The letter colour that is more readable on a fill.
    public Colour letterOn(Paint fill) {
        Rgb color = color(fill);
        return contrast(color(Colour.DARK_LETTER), color)
                        >= contrast(color(Colour.LIGHT_LETTER), color)
                ? Colour.DARK_LETTER
                : Colour.LIGHT_LETTER;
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
