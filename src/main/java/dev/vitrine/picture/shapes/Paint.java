package dev.vitrine.picture.shapes;

import static java.util.Objects.requireNonNull;

import org.jspecify.annotations.Nullable;

import java.util.EnumMap;
import java.util.Map;

/// An opaque fill: a colour of the theme, alone or mixed with another paint.
///
/// @param share of `colour`, 0 to 1; the rest is `base`
/// @param base null for a plain colour
public record Paint(Colour colour, double share, @Nullable Paint base) {
    public Paint {
        if (share < 0 || share > 1) {
            throw new IllegalArgumentException("a share is between 0 and 1: " + share);
        }
    }

    public static Paint of(Colour colour) {
        return new Paint(colour, 1, null);
    }

    public static Paint mix(Colour colour, double share, Colour base) {
        return new Paint(colour, share, of(base));
    }

    public static Paint mix(Colour colour, double share, Paint base) {
        return new Paint(colour, share, base);
    }

    /// Interpolates between this paint (`way` 0) and the other paint (`way` 1).
    public Paint towards(Paint other, double way) {
        if (way >= 1 || equals(other)) {
            return other;
        }
        Map<Colour, Double> parts = new EnumMap<>(Colour.class);
        addParts(1 - way, parts);
        other.addParts(way, parts);
        Paint mixed = null;
        double sum = 0;
        for (Map.Entry<Colour, Double> part : parts.entrySet()) {
            sum += part.getValue();
            mixed =
                    mixed == null || sum == 0
                            ? of(part.getKey())
                            : mix(part.getKey(), Math.min(1, part.getValue() / sum), mixed);
        }
        return requireNonNull(mixed);
    }

    private void addParts(double weight, Map<Colour, Double> parts) {
        parts.merge(colour, base == null ? weight : weight * share, Double::sum);
        if (base != null) {
            base.addParts(weight * (1 - share), parts);
        }
    }
}
