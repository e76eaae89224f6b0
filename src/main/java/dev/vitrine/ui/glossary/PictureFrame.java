package dev.vitrine.ui.glossary;

import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;

import java.util.List;
import java.util.stream.Stream;

/// The stage of a [TermPicture] at one size, and the part of it that the picture shows.
record PictureFrame(TermPicture picture, double width, double height, Drawing drawing) {
    private static final double MARGIN = 9;

    boolean has(List<String> words) {
        Box stage = new Box(0, 0, width, height);
        return picture.references().stream()
                        .allMatch(each -> named(each).problem(stage, 1).isEmpty())
                && drawing.height() <= height
                && labelTexts().equals(words);
    }

    List<String> labelTexts() {
        Box part = part();
        return drawing.labels().stream()
                .filter(label -> part.contains(label.bounds()))
                .map(Shape.Label::text)
                .sorted()
                .toList();
    }

    ReferencedElements named(Reference reference) {
        return ReferencedElements.of(reference, drawing.elements());
    }

    /// The elements that the picture shows as context for its references.
    List<DrawnElement> surroundings() {
        return drawing.elements().stream()
                .filter(element -> picture.elements().contains(element.id()))
                .toList();
    }

    private Stream<DrawnElement> pointedAt() {
        return picture.references().stream().flatMap(each -> named(each).elements().stream());
    }

    /// The bounds of the referenced elements, which must not be cropped.
    Box subject() {
        return around(pointedAt());
    }

    /// The bounds of the referenced elements and their context. They are shown whole if the panel
    /// is wide enough.
    Box part() {
        return around(Stream.concat(surroundings().stream(), pointedAt()));
    }

    private static Box around(Stream<DrawnElement> elements) {
        List<Box> boxes = elements.map(DrawnElement::bounds).toList();
        return boxes.isEmpty() ? new Box(0, 0, 0, 0) : Box.union(boxes).inset(-MARGIN);
    }
}
