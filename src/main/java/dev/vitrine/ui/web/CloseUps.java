package dev.vitrine.ui.web;

import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.scene.NamedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.List;

/// Parts of the wide drawing below the narrow one. They have what the text names and the narrow
/// drawing has no room for, such as the first records of a long log.
final class CloseUps {
    /// Further parts would leave no room for the drawing itself.
    private static final int PARTS_MAX = 4;

    private static final double MARGIN = 6;
    private static final double AIR = 10;
    private static final double HEIGHT_MAX = 130;

    /// @param from in the wide drawing
    /// @param to in the narrow one, with the same size
    record Part(Box from, Box to) {}

    private final Drawing narrow;
    private final Drawing wide;
    private final List<Part> parts = new ArrayList<>();
    private final List<DrawnElement> elements;
    private final List<Reference> missing = new ArrayList<>();

    CloseUps(Drawing narrow, Drawing wide, List<Reference> references) {
        this.narrow = narrow;
        this.wide = wide;
        this.elements = new ArrayList<>(narrow.elements());
        for (Reference each : references) {
            if (!shows(elements, each) && shows(wide.elements(), each)) {
                missing.add(each);
                add(NamedElements.of(each, wide.elements()).elements());
            }
        }
    }

    private static boolean shows(List<DrawnElement> all, Reference reference) {
        return NamedElements.of(reference, all)
                .problem(Box.around(0, 0, 0, 0, Float.MAX_VALUE), 1)
                .isEmpty();
    }

    /// As many neighbours as fit share a part.
    private void add(List<DrawnElement> named) {
        List<DrawnElement> left = new ArrayList<>(named);
        double width = narrow.width() - 2 * MARGIN;
        while (!left.isEmpty() && parts.size() < PARTS_MAX) {
            Box all = left.getFirst().bounds();
            int count = 1;
            for (; count < left.size(); count++) {
                Box more = all.union(left.get(count).bounds());
                if (more.width() > width - MARGIN || more.height() > HEIGHT_MAX) {
                    break;
                }
                all = more;
            }
            Box from =
                    new Box(
                            Math.rint(
                                    Math.clamp(all.centreX() - width / 2, 0, wide.width() - width)),
                            Math.floor(all.y() - AIR),
                            width,
                            Math.ceil(all.height() + 2 * AIR));
            Box to = new Box(MARGIN, height(), width, from.height());
            parts.add(new Part(from, to));
            List<DrawnElement> shown = left.subList(0, count);
            for (DrawnElement each : shown) {
                Box at = each.bounds();
                elements.add(
                        each.copy(
                                "close-",
                                Box.around(
                                        Math.max(at.x(), from.x()) - from.x() + to.x(),
                                        at.y() - from.y() + to.y(),
                                        Math.min(at.right(), from.right()) - from.x() + to.x(),
                                        at.bottom() - from.y() + to.y(),
                                        0)));
            }
            shown.clear();
        }
    }

    private double height() {
        return parts.isEmpty() ? narrow.height() : parts.getLast().to.bottom() + MARGIN;
    }

    List<Part> parts() {
        return parts;
    }

    /// The narrow drawing with the room and the elements of the parts.
    Drawing drawing() {
        return new Drawing(narrow.width(), height(), narrow.shapes(), elements);
    }

    /// The shapes of a part. A text that its edge would cut is left out.
    List<Shape> shapes(Part part) {
        return LayoutFaults.flat(wide.shapes()).stream()
                .filter(shape ->
                        shape instanceof Shape.Label label
                                ? part.from.contains(label.box())
                                : shape.bounds().overlaps(part.from))
                .toList();
    }

    /// For the author of the lesson: what the narrow drawing lacks.
    ///
    /// @param step empty for a page of code
    List<String> warnings(String step) {
        return missing.stream()
                .map(each ->
                        "%s a phone has no room for \"%s\" (%s), and %s"
                                .formatted(
                                        step.isEmpty() ? "beside the code" : "in step " + step,
                                        each.phrase(),
                                        each.address(),
                                        shows(elements, each)
                                                ? "shows a part of the wide picture for it"
                                                : "does not show it"))
                .toList();
    }
}
