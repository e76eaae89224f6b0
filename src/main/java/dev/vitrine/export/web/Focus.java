package dev.vitrine.export.web;

import dev.vitrine.export.web.Bands.Band;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// The parts of a drawing that must be in view, the most important first. If the drawing is too
/// tall for a screen, the page's script scrolls to as many of them as fit.
final class Focus {
    /// A taller thing, such as a broker's column, would leave no room for any other.
    private static final double WHOLE_MAX = 200;

    /// Of a thing that does not fit, this much of the top is wanted.
    private static final double TOP_OF_THING = 56;

    private Focus() {}

    /// First come the controls of the student's turn, then one element of each phrase, then the
    /// places of the answers, and then the other elements.
    ///
    /// @param named for each phrase, its elements
    static List<Band> ofStep(Drawing drawing, List<List<DrawnElement>> named) {
        List<DrawnElement> things =
                Stream.of(
                                drawing.elements().stream().filter(Pulsing::isOfTurn),
                                named.stream().flatMap(each -> each.stream().limit(1)),
                                drawing.elements().stream()
                                        .filter(each ->
                                                each.action() != null
                                                        && each.action().verb()
                                                                == DrawingAction.Verb.ANSWER),
                                named.stream().flatMap(List::stream))
                        .flatMap(each -> each)
                        .toList();
        return things.stream()
                .map(DrawnElement::bounds)
                .flatMap(Focus::wholeOrTop)
                .map(Band::of)
                .distinct()
                .toList();
    }

    private static Stream<Box> wholeOrTop(Box box) {
        Box top = new Box(box.x(), box.y(), box.width(), Math.min(box.height(), TOP_OF_THING));
        return box.height() > WHOLE_MAX ? Stream.of(top) : Stream.of(box, top);
    }

    /// The bands in which later drawings have new content. Those with more new shapes come first.
    static List<Band> ofChanges(Drawing before, Drawing... later) {
        Set<Shape> known = new HashSet<>(LayoutFaults.flat(before.shapes()));
        List<Box> changes =
                Stream.of(later)
                        .flatMap(each -> LayoutFaults.flat(each.shapes()).stream())
                        .filter(shape -> !known.contains(shape))
                        .flatMap(Bands::solid)
                        .toList();
        Bands bands = new Bands();
        changes.forEach(bands::add);
        return bands.all().stream()
                .sorted(
                        Comparator.comparingLong(band ->
                                -changes.stream()
                                        .filter(box ->
                                                band.from() <= box.centreY()
                                                        && box.centreY() <= band.to())
                                        .count()))
                .toList();
    }
}
