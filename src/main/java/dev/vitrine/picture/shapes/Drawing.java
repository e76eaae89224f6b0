package dev.vitrine.picture.shapes;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A picture of one moment.
///
/// @param width in pixels at 100 %
/// @param shapes in painting order
/// @param elements describe the areas of the picture; where two overlap, the later element is on
///   top
/// @param keys one for each shape, in the same order; empty for a drawing that never moves
public record Drawing(
        double width,
        double height,
        List<Shape> shapes,
        List<DrawnElement> elements,
        List<ShapeKey> keys) {
    public static final Drawing EMPTY = new Drawing(0, 0, List.of(), List.of());

    /// A drawing without keys.
    public Drawing(double width, double height, List<Shape> shapes, List<DrawnElement> elements) {
        this(width, height, shapes, elements, List.of());
    }

    /// The topmost element at a point, ignoring signs; null if there is none.
    public @Nullable DrawnElement at(double x, double y) {
        for (int i = elements.size() - 1; i >= 0; i--) {
            DrawnElement element = elements.get(i);
            if (element.role() != DrawnElement.Role.SIGN && element.bounds().contains(x, y)) {
                return element;
            }
        }
        return null;
    }

    public @Nullable DrawnElement element(String id) {
        for (DrawnElement element : elements) {
            if (element.id().equals(id)) {
                return element;
            }
        }
        return null;
    }

    public List<Shape.Label> labels() {
        return shapes.stream()
                .filter(Shape.Label.class::isInstance)
                .map(Shape.Label.class::cast)
                .toList();
    }
}
