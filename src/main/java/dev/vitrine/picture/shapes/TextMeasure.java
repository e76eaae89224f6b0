package dev.vitrine.picture.shapes;

/// Measures the width of a line of text.
@FunctionalInterface
public interface TextMeasure {
    /// @return pixels, not rounded
    double width(String text, TextStyle style);
}
