package dev.vitrine.export.web;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.StageMeasure;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Excerpts of the wide drawing that are shown below the narrow drawing. They show elements that
/// the text refers to and that do not fit into the narrow drawing, such as the first records of a
/// long log.
final class CloseUps {
    /// More parts would leave no space for the drawing itself.
    private static final int PARTS_MAX = 4;

    private static final double MARGIN = 6;
    private static final double SPACING = 10;
    private static final double HEIGHT_MAX = 200;

    /// @param from the area in the wide drawing
    /// @param to the area in the narrow drawing, of the same size
    record Part(Box from, Box to) {}

    private final Drawing narrow;
    private final Drawing wide;
    private final List<Part> parts = new ArrayList<>();
    private final List<DrawnElement> elements;
    private final List<Reference> references;

    CloseUps(Drawing narrow, Drawing wide, List<Reference> references) {
        this.narrow = narrow;
        this.wide = wide;
        this.references = references;
        this.elements = new ArrayList<>(narrow.elements());
        // Tallest first, because a tall part may also contain the elements of another phrase.
        for (Reference each :
                references.stream()
                        .sorted(Comparator.comparingDouble(this::heightOf).reversed())
                        .toList()) {
            if (!shows(elements, each) && shows(wide.elements(), each)) {
                add(ReferencedElements.of(each, wide.elements()).elements());
            }
        }
    }

    private double heightOf(Reference reference) {
        return ReferencedElements.of(reference, wide.elements()).elements().stream()
                .mapToDouble(each -> withRecords(each).height())
                .max()
                .orElse(0);
    }

    private static boolean shows(List<DrawnElement> all, Reference reference) {
        return ReferencedElements.of(reference, all)
                .problem(Box.around(0, 0, 0, 0, Float.MAX_VALUE), 1)
                .isEmpty();
    }

    /// Adds parts that show these elements. As many neighbouring elements as fit share one part.
    private void add(List<DrawnElement> named) {
        List<DrawnElement> left = new ArrayList<>(named);
        double width = narrow.width() - 2 * MARGIN;
        while (!left.isEmpty() && parts.size() < PARTS_MAX) {
            Box all = withRecords(left.getFirst());
            int count = 1;
            for (; count < left.size(); count++) {
                Box more = all.union(withRecords(left.get(count)));
                if (more.width() > width - MARGIN || more.height() > HEIGHT_MAX) {
                    break;
                }
                all = more;
            }
            Box from =
                    new Box(
                            Math.rint(
                                    Math.clamp(all.centreX() - width / 2, 0, wide.width() - width)),
                            Math.floor(all.y() - SPACING),
                            width,
                            Math.ceil(all.height() + 2 * SPACING));
            Box to = new Box(MARGIN, height(), width, from.height());
            parts.add(new Part(from, to));
            List<DrawnElement> shown = left.subList(0, count);
            // Another phrase needs no part of its own if this part contains all its elements.
            Stream<DrawnElement> others =
                    references.stream()
                            .filter(each -> !shows(elements, each))
                            .map(each -> ReferencedElements.of(each, wide.elements()).elements())
                            .filter(its -> its.stream().allMatch(it -> from.contains(it.bounds())))
                            .flatMap(List::stream);
            for (DrawnElement each : Stream.concat(shown.stream(), others).distinct().toList()) {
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

    /// The bounds of a sign, extended to a record at which it stands. A sign makes no sense without
    /// its records.
    private Box withRecords(DrawnElement sign) {
        Box box = sign.bounds();
        return wide.elements().stream()
                .filter(each ->
                        each.role() == DrawnElement.Role.RECORD
                                && each.value() instanceof SignMeaning cell
                                && sign.value() instanceof SignMeaning meaning
                                && covers(meaning, cell)
                                && each.bounds().x() < box.right()
                                && each.bounds().right() > box.x())
                .map(each -> each.bounds().union(box))
                .filter(each -> each.height() <= HEIGHT_MAX)
                .min(Comparator.comparingDouble(Box::height))
                .orElse(box);
    }

    private double height() {
        return parts.isEmpty() ? narrow.height() : parts.getLast().to.bottom() + MARGIN;
    }

    List<Part> parts() {
        return parts;
    }

    /// The narrow drawing, extended by the height and the elements of the parts.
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

    /// Warnings for the author of the lesson: references that a phone cannot show even with these
    /// parts, and labels that it shortens.
    ///
    /// @param step empty for a page of code
    List<String> warnings(String step) {
        String where = where(step);
        List<String> all = new ArrayList<>();
        for (Reference each : references) {
            String what = "\"%s\" (%s)".formatted(each.phrase(), each.address());
            if (!shows(elements, each) && shows(wide.elements(), each)) {
                all.add("%s a phone has no room for %s".formatted(where, what));
            } else if (lostRecords(narrow, each) < lostRecords(wide, each)) {
                all.add(
                        "%s a phone shows only %s of the %s records of %s"
                                .formatted(
                                        where,
                                        lostRecords(narrow, each),
                                        lostRecords(wide, each),
                                        what));
            } else if (cutLabels(wide, each).isEmpty()) {
                cutLabels(narrow, each)
                        .forEach(text ->
                                all.add(
                                        "%s a phone cuts a label of %s: \"%s\""
                                                .formatted(where, what, text)));
            }
        }
        return all;
    }

    /// The labels of the narrow drawing that overlap or stand at the wrong element. An element that
    /// is cut off is no fault here: a close-up shows it if the text refers to it.
    List<String> labelFaults(String step) {
        return new StageMeasure(narrow)
                .warnings().stream()
                        .filter(each ->
                                !each.startsWith(LayoutFaults.Kind.ELEMENT_IS_CUT_OFF.label()))
                        .map(each ->
                                "%s on a phone, %s"
                                        .formatted(where(step), each.replaceFirst("\\.$", "")))
                        .toList();
    }

    private static String where(String step) {
        return step.isEmpty() ? "beside the code" : "in step " + step;
    }

    /// The labels on the elements of a phrase that are shortened with an ellipsis. An ellipsis
    /// alone does not count: it says that a batch continues.
    private static List<String> cutLabels(Drawing drawing, Reference reference) {
        List<DrawnElement> named = ReferencedElements.of(reference, drawing.elements()).elements();
        return LayoutFaults.flat(drawing.shapes()).stream()
                .filter(shape ->
                        named.stream()
                                .anyMatch(each ->
                                        each.bounds()
                                                .contains(
                                                        shape.bounds().centreX(),
                                                        shape.bounds().centreY())))
                .flatMap(shape ->
                        shape instanceof Shape.Label label
                                ? Stream.of(label.text())
                                : Stream.empty())
                .filter(text -> text.contains("…") && text.length() > 1)
                .toList();
    }

    /// How many cells a drawing has at lost records, if a phrase refers to a loss or a deletion.
    private long lostRecords(Drawing drawing, Reference reference) {
        if (reference.sign() != Sign.LOST && reference.sign() != Sign.DELETED) {
            return 0;
        }
        List<SignMeaning> losses =
                meanings(wide.elements().stream()).stream()
                        .filter(each -> each.sign() == Sign.LOST)
                        .toList();
        return meanings(
                        drawing.elements().stream()
                                .filter(each -> each.role() == DrawnElement.Role.RECORD))
                .stream()
                .filter(cell -> losses.stream().anyMatch(loss -> covers(loss, cell)))
                .count();
    }

    private static List<SignMeaning> meanings(Stream<DrawnElement> elements) {
        return elements.flatMap(each ->
                        each.value() instanceof SignMeaning meaning
                                ? Stream.of(meaning)
                                : Stream.empty())
                .toList();
    }

    private static boolean covers(SignMeaning sign, SignMeaning cell) {
        return sign.offsets() != null
                && cell.offsets() != null
                && sign.offsets().contains(cell.offsets().from())
                && cell.about().stream().anyMatch(sign::isAbout);
    }
}
