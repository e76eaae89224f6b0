package dev.vitrine.picture.shapes;

import dev.vitrine.picture.shapes.DrawnElement.Role;

import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Finds shapes and elements of a drawing that overlap, are cut off or are too small. The check
/// paints no pixels.
public final class LayoutFaults {
    /// In pixels of the screen.
    private static final double TEXT_SIZE_MIN = 11;

    /// The overlap in pixels that is tolerated, because positions are rounded.
    private static final double ROUNDING = 0.5;

    private static final Set<Role> CARDS = Set.of(Role.BROKER, Role.CLIENT, Role.GROUP);

    /// Two elements that have the same one of these roles must not overlap.
    private static final Set<Role> SIDE_BY_SIDE =
            Set.of(Role.REPLICA, Role.MEMBER, Role.PARTITION, Role.BUTTON, Role.RECORD);

    public enum Kind {
        TEXTS_OVERLAP,
        TEXT_IS_COVERED,
        ELEMENTS_OVERLAP,
        TEXT_CROSSES_A_CARD_EDGE,
        TEXT_IS_CUT_OFF,
        SHAPE_IS_CUT_OFF,
        ELEMENT_IS_CUT_OFF,
        TEXT_IS_TOO_SMALL;

        /// `texts overlap`
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', ' ');
        }
    }

    /// @param details the affected texts or ids, with their bounds
    public record Fault(Kind kind, String details) {}

    private final List<Fault> found = new ArrayList<>();
    private final List<Shape> shapes;

    /// The shapes that are not translucent, and so hide the shapes below them.
    private final Set<Shape> opaque = Collections.newSetFromMap(new IdentityHashMap<>());

    private final List<DrawnElement> elements;

    /// The area that the user can see. A view scrolls down, but not sideways.
    private final Box visible;

    private LayoutFaults(Drawing drawing, double width, double height) {
        shapes = flat(drawing.shapes());
        opaque.addAll(drawing.shapes());
        elements = drawing.elements();
        visible = new Box(0, 0, width, Math.max(height, drawing.height())).inset(-ROUNDING);
    }

    /// @param width of the view, at 100 %
    /// @param scale screen pixels per pixel of the drawing
    public static List<Fault> of(Drawing drawing, double width, double height, double scale) {
        LayoutFaults faults = new LayoutFaults(drawing, width, height);
        faults.checkShapes(scale);
        faults.checkElements();
        return faults.found;
    }

    /// The shapes in painting order, with each translucent group replaced by its shapes.
    public static List<Shape> flat(List<Shape> shapes) {
        return shapes.stream()
                .flatMap(shape ->
                        (shape instanceof Shape.Translucent translucent
                                        ? flat(translucent.shapes())
                                        : List.of(shape))
                                .stream())
                .toList();
    }

    private void checkShapes(double scale) {
        for (int i = 0; i < shapes.size(); i++) {
            switch (shapes.get(i)) {
                case Shape.Label label -> checkText(label, i, scale);
                case Shape.Plate plate -> checkVisible("plate", plate.box());
                case Shape.Icon icon -> checkVisible("icon", icon.box());
                case Shape.Bars bars -> checkVisible("bars", bars.box());
                case Shape.Cells cells -> checkVisible("cells", cells.bounds().inset(1));
                // Lines and dots may run to the edge and beyond.
                default -> {}
            }
        }
    }

    private void checkVisible(String name, Box box) {
        if (!visible.contains(box)) {
            add(Kind.SHAPE_IS_CUT_OFF, name + at(box));
        }
    }

    private void checkText(Shape.Label label, int index, double scale) {
        if (label.text().isBlank()) {
            return;
        }
        Box box = label.box();
        if (!visible.contains(box)) {
            add(Kind.TEXT_IS_CUT_OFF, name(label));
        }
        if (label.style().size() * scale < TEXT_SIZE_MIN) {
            add(Kind.TEXT_IS_TOO_SMALL, name(label));
        }
        for (Shape shape : shapes.subList(index + 1, shapes.size())) {
            if (shape instanceof Shape.Label other
                    && !other.text().isBlank()
                    && overlap(box, other.box())) {
                add(Kind.TEXTS_OVERLAP, name(label) + " and " + name(other));
            } else if (shape instanceof Shape.Plate plate
                    && plate.fill() != null
                    && opaque.contains(plate)
                    && overlap(box, plate.box())) {
                add(Kind.TEXT_IS_COVERED, name(label) + " by a plate" + at(plate.box()));
            } else if (shape instanceof Shape.Icon icon && overlap(box, icon.box())) {
                add(Kind.TEXT_IS_COVERED, name(label) + " by an icon" + at(icon.box()));
            }
        }
        // A badge has a plate of its own, and may sit on the edge of a card.
        if (index > 0
                && shapes.get(index - 1) instanceof Shape.Plate own
                && own.box().contains(box)) {
            return;
        }
        for (DrawnElement card : elements) {
            if (CARDS.contains(card.role())
                    && overlap(box, card.bounds())
                    && !card.bounds().inset(-ROUNDING).contains(box)
                    && !liesInInset(box, card)) {
                add(Kind.TEXT_CROSSES_A_CARD_EDGE, name(label) + " and " + name(card));
            }
        }
    }

    private void checkElements() {
        for (int i = 0; i < elements.size(); i++) {
            DrawnElement one = elements.get(i);
            if (!visible.contains(one.bounds())) {
                add(Kind.ELEMENT_IS_CUT_OFF, name(one));
            }
            for (DrawnElement other : elements.subList(i + 1, elements.size())) {
                if (overlap(one.bounds(), other.bounds()) && mustBeApart(one, other)) {
                    add(Kind.ELEMENTS_OVERLAP, name(one) + " and " + name(other));
                }
            }
        }
    }

    private static boolean mustBeApart(DrawnElement below, DrawnElement above) {
        if (isAnswer(below)
                != isAnswer(above)) { // The place of an answer may be a card with its buttons.
            return false;
        }
        if (below.role() == Role.GROUP && above.role() == Role.CLIENT) {
            // The frame of a group holds the cards of its consumers.
            return !below.bounds().contains(above.bounds());
        }
        return (CARDS.contains(below.role()) && CARDS.contains(above.role()))
                || (below.role() == above.role() && SIDE_BY_SIDE.contains(below.role()));
    }

    private static boolean isAnswer(DrawnElement element) {
        return element.action() != null && element.action().verb() == DrawingAction.Verb.ANSWER;
    }

    private static boolean overlap(Box one, Box other) {
        return one.inset(ROUNDING).overlaps(other);
    }

    private void add(Kind kind, String what) {
        found.add(new Fault(kind, what));
    }

    private static String name(Shape.Label label) {
        return "'" + label.text() + "'" + at(label.box());
    }

    private static String name(DrawnElement element) {
        return element.id() + at(element.bounds());
    }

    private static String at(Box box) {
        return " (%.0f, %.0f, %.0f×%.0f)".formatted(box.x(), box.y(), box.width(), box.height());
    }

    /// Whether the text lies in an inset. On a phone, an inset interrupts the brokers' columns.
    private boolean liesInInset(Box text, DrawnElement card) {
        return elements.stream()
                .anyMatch(each ->
                        each.role() == Role.PARTITION
                                && each.bounds().contains(text)
                                && each.bounds().width() > card.bounds().width());
    }
}
