package dev.vitrine.ui;

import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.ui.draw.DrawingView;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.text.Text;

import java.util.stream.Stream;

/// Measures the letters that a node shows, in pixels of its window.
final class SmallestLetter {
    /// Rounding of scaled sizes.
    private static final double PRECISION = 0.001;

    private SmallestLetter() {}

    /// The size of the smallest letters; infinite if there are none.
    static double of(Node node) {
        if (!node.isVisible()) {
            return Double.POSITIVE_INFINITY;
        }
        double scale = node.getLocalToSceneTransform().getMyy() + PRECISION;
        if (node instanceof Text text) {
            return text.getText().isBlank()
                    ? Double.POSITIVE_INFINITY
                    : text.getFont().getSize() * scale;
        }
        if (node instanceof DrawingView) {
            return Stream.of(TextStyle.values()).mapToDouble(TextStyle::size).min().orElseThrow()
                    * scale;
        }
        return node instanceof Parent parent
                ? parent.getChildrenUnmodifiable().stream()
                        .mapToDouble(SmallestLetter::of)
                        .min()
                        .orElse(Double.POSITIVE_INFINITY)
                : Double.POSITIVE_INFINITY;
    }
}
