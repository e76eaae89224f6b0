package dev.vitrine.picture.details.charts;

import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.text.Texts;

import java.util.Locale;

/// Formats numbers for charts and metrics.
public final class MetricFormat {
    private static final double KILO = 1_000;

    private MetricFormat() {}

    /// Formats a number briefly: `1 041`, `0.4`, `12.1 k`, `3.4 M`.
    static String brief(double value) {
        if (value >= KILO * KILO) {
            return decimal(value / (KILO * KILO)) + " M";
        }
        if (value >= 10 * KILO) {
            return decimal(value / KILO) + " k";
        }
        return value == Math.rint(value) ? NumberFormats.grouped((long) value) : decimal(value);
    }

    private static String decimal(double value) {
        return String.format(
                        Locale.ROOT, value < 0.1 ? "%.2f" : value < 100 ? "%.1f" : "%.0f", value)
                .replace('.', Texts.decimalPoint());
    }

    /// The value with its unit; a dash when there is none.
    public static String of(Metric metric) {
        if (metric.value() < 0) {
            return "–";
        }
        return brief(metric.value()) + (metric.unit().isEmpty() ? "" : " " + metric.unit());
    }

    /// The value, after a sign if it is unhealthy.
    public static String marked(Metric metric) {
        return switch (metric.severity()) {
            case BAD -> "× " + of(metric);
            case WARNING -> "! " + of(metric);
            case PLAIN, GOOD -> of(metric);
        };
    }

    /// The lowest of 1, 2, 5, 10, 20 … that is not below a value.
    static double ceiling(double value) {
        double step = 1;
        while (true) {
            for (double factor : new double[] {1, 2, 5}) {
                if (step * factor >= value) {
                    return step * factor;
                }
            }
            step *= 10;
        }
    }
}
