package dev.vitrine.picture.shapes;

import java.util.HexFormat;

/// A colour whose channels are between 0 and 1.
public record Rgb(float red, float green, float blue) {
    /// @param css such as `#2563eb`
    static Rgb parse(String css) {
        return new Rgb(part(css, 1), part(css, 3), part(css, 5));
    }

    private static float part(String css, int from) {
        return (float) (HexFormat.fromHexDigits(css, from, from + 2) / 255.0);
    }

    /// @param share of the other colour
    Rgb towards(Rgb other, double share) {
        float part = (float) Math.max(0, share);
        return share >= 1
                ? other
                : new Rgb(
                        red + (other.red - red) * part,
                        green + (other.green - green) * part,
                        blue + (other.blue - blue) * part);
    }
}
