package dev.vitrine.paint;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;

import javafx.scene.text.Text;

import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.Map;

/// Measures text widths with the bundled fonts. JetBrains Mono has no thin space, so this class and
/// the [Painter] use half a digit's width, rounded down to whole pixels.
public final class FontMeasure implements TextMeasure {
    /// The maximum number of cached widths per text style. A full cache is cleared.
    private static final int REMEMBERED_MAX = 4_000;

    private final Map<TextStyle, Map<String, Double>> remembered = new EnumMap<>(TextStyle.class);
    private final Text text = new Text();

    @Override
    public double width(String line, TextStyle style) {
        Map<String, Double> widths =
                remembered.computeIfAbsent(style, absent -> new LinkedHashMap<>());
        Double known = widths.get(line);
        if (known != null) {
            return known;
        }
        if (widths.size() >= REMEMBERED_MAX) {
            widths.clear();
        }
        double width = 0;
        if (style.isMono() && line.indexOf(NumberFormats.THIN_SPACE) >= 0) {
            double thin = thinSpace(style);
            for (String piece : line.split(String.valueOf(NumberFormats.THIN_SPACE), -1)) {
                width += measured(piece, style) + thin;
            }
            width -= thin;
        } else {
            width = measured(line, style);
        }
        widths.put(line, width);
        return width;
    }

    double thinSpace(TextStyle style) {
        return Math.floor(measured("0", style) / 2);
    }

    private double measured(String line, TextStyle style) {
        text.setFont(Typeface.of(style));
        text.setText(line);
        return text.getLayoutBounds().getWidth();
    }
}
