package dev.vitrine.ui.glossary;

import dev.vitrine.lesson.Reference;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;

import java.util.List;
import java.util.stream.Stream;

/// The stage of a [TermPicture] at one size, and the part of it that the picture shows.
record PictureFrame(TermPicture picture, double width, double height, Drawing drawing) {
    private static final double WIDTH_MAX = 1_160;
    private static final double WIDTH_MIN = 400;
    private static final double HEIGHT_MAX = 520;
    private static final double HEIGHT_MIN = 200;

    /// A part of this width fits into the glossary panel, so the search for a narrower stage stops
    /// there.
    private static final double PANEL_WIDTH = 350;

    private static final double STEP = 40;
    private static final double MARGIN = 9;

    /// Finds the smallest stage on which the picture has the same labels as on the largest stage.
    /// Its cards then have little empty space, and fit into the panel.
    static PictureFrame of(TermPicture picture, StageLayout layout, Snapshot snapshot) {
        FontMeasure measure = new FontMeasure();
        PictureFrame best = at(picture, layout, snapshot, WIDTH_MAX, HEIGHT_MAX, measure);
        List<String> words = best.labelTexts();
        for (double width = WIDTH_MAX - STEP;
                width >= WIDTH_MIN && best.part().width() > PANEL_WIDTH;
                width -= STEP) {
            PictureFrame next = at(picture, layout, snapshot, width, best.height, measure);
            best = next.has(words) && next.part().width() < best.part().width() ? next : best;
        }
        for (double height = HEIGHT_MAX - STEP; height >= HEIGHT_MIN; height -= STEP) {
            PictureFrame next = at(picture, layout, snapshot, best.width, height, measure);
            best = next.has(words) && next.part().area() < best.part().area() ? next : best;
        }
        return best;
    }

    private static PictureFrame at(
            TermPicture picture,
            StageLayout layout,
            Snapshot snapshot,
            double width,
            double height,
            FontMeasure measure) {
        DrawingInput input =
                new DrawingInput(
                        snapshot, snapshot.atMs(), width, height, 0, null, Theme.LIGHT.palette());
        return new PictureFrame(picture, width, height, layout.draw(input, measure));
    }

    private boolean has(List<String> words) {
        Box stage = new Box(0, 0, width, height);
        return picture.references().stream()
                        .allMatch(each -> named(each).problem(stage, 1).isEmpty())
                && drawing.height() <= height
                && labelTexts().equals(words);
    }

    private List<String> labelTexts() {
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
