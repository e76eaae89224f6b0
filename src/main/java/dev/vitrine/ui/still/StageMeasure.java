package dev.vitrine.ui.still;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/// Measures how calm a picture of the stage is. Each fault is a clause for the author of a lesson.
public final class StageMeasure {

    /// Two labels that are nearer read as one.
    private static final double APART = 2;

    /// A line may graze the box of a text by this much, since letters do not fill it.
    private static final double GRAZE = 2.5;

    /// A smaller change of place is not seen.
    static final double STEP_MIN = 3;

    private static final int WIRE_POINTS = 60;

    private final Drawing drawing;
    private final List<Shape> shapes;

    /// The texts without those on records, and without bare numbers such as offsets.
    private final List<Shape.Label> labels;

    public StageMeasure(Drawing drawing) {
        this.drawing = drawing;
        this.shapes = LayoutFaults.flat(drawing.shapes());
        List<Box> records =
                drawing.elements().stream()
                        .filter(each -> each.role() == Role.RECORD)
                        .map(DrawnElement::bounds)
                        .toList();
        this.labels =
                shapes.stream()
                        .filter(Shape.Label.class::isInstance)
                        .map(Shape.Label.class::cast)
                        .filter(label -> label.text().codePoints().anyMatch(Character::isLetter))
                        .filter(label ->
                                records.stream()
                                        .noneMatch(cell ->
                                                cell.contains(
                                                        label.box().centreX(),
                                                        label.box().centreY())))
                        .toList();
    }

    /// The number of labels, without records and offsets.
    public int labels() {
        return labels.size();
    }

    /// What overlaps, touches, is crossed by a wire or is cut off.
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        for (LayoutFaults.Fault fault :
                LayoutFaults.of(drawing, drawing.width(), drawing.height(), 1)) {
            // The halo of a button may reach beyond the stage.
            if (fault.kind() != LayoutFaults.Kind.SHAPE_IS_CUT_OFF) {
                faults.add(fault.kind().words() + ": " + fault.what());
            }
        }
        for (Shape.Label label : labels) {
            labels.stream()
                    .filter(other -> touches(label, other))
                    .forEach(other ->
                            faults.add(
                                    "texts touch: '%s' and '%s'"
                                            .formatted(label.text(), other.text())));
            Shape across = across(label);
            if (across != null) {
                faults.add(
                        "a %s runs through '%s'"
                                .formatted(
                                        across instanceof Shape.Plate ? "frame" : "wire",
                                        label.text()));
            }
        }
        return faults;
    }

    private static boolean touches(Shape.Label left, Shape.Label right) {
        double gap = right.box().x() - left.box().right();
        return gap >= 0
                && gap < APART
                && !left.text().endsWith(" ")
                && Math.abs(left.box().centreY() - right.box().centreY()) < left.box().height() / 2;
    }

    /// The last line or edge in the letters of a text. A plate hides what was painted before it.
    private @Nullable Shape across(Shape.Label label) {
        Box letters = label.box().inset(GRAZE);
        Shape across = null;
        for (Shape shape : shapes) {
            if (shape instanceof Shape.Plate plate && plate.box().contains(letters)) {
                across = plate.fill() == null ? across : null;
            } else if (shape.reaches(letters) && crosses(shape, letters)) {
                across = shape;
            }
        }
        return across;
    }

    private boolean crosses(Shape shape, Box box) {
        return switch (shape) {
            case Shape.Wire wire ->
                    IntStream.rangeClosed(0, WIRE_POINTS)
                            .mapToDouble(i -> (double) i / WIRE_POINTS)
                            .anyMatch(t -> box.contains(wire.xAt(t), wire.yAt(t)));
            case Shape.Path path ->
                    IntStream.range(1, path.xs().size())
                            .anyMatch(i ->
                                    Box.around(
                                                    path.xs().get(i - 1),
                                                    path.ys().get(i - 1),
                                                    path.xs().get(i),
                                                    path.ys().get(i),
                                                    0)
                                            .overlaps(box));
            case Shape.Line line ->
                    (line.x1() == line.x2() || line.y1() == line.y2())
                            && Box.around(line.x1(), line.y1(), line.x2(), line.y2(), 0)
                                    .overlaps(box);
            // The halo of a button is translucent, and no frame.
            case Shape.Plate plate ->
                    plate.edge() != null
                            && plate.box().overlaps(box)
                            && drawing.shapes().contains(plate);
            default -> false;
        };
    }

    /// A broker or a log that has another place than before, or cells that have another size,
    /// although no broker has come or gone. Two pictures without a common log are not compared.
    public Optional<String> jumpSince(StageMeasure before) {
        Set<String> logs = places(Role.REPLICA).keySet();
        Set<String> logsBefore = before.places(Role.REPLICA).keySet();
        boolean hasOtherLogs =
                !logs.isEmpty() && !logsBefore.isEmpty() && Collections.disjoint(logs, logsBefore);
        if (hasOtherLogs
                || !before.places(Role.BROKER).keySet().equals(places(Role.BROKER).keySet())) {
            return Optional.empty();
        }
        Map<String, Box> was = before.places(Role.BROKER, Role.REPLICA);
        Map<String, Box> is = places(Role.BROKER, Role.REPLICA);
        is.keySet().retainAll(was.keySet());
        for (Map.Entry<String, Box> now : is.entrySet()) {
            Box from = Objects.requireNonNull(was.get(now.getKey()));
            double way = Math.hypot(now.getValue().x() - from.x(), now.getValue().y() - from.y());
            if (way >= STEP_MIN) {
                return Optional.of(
                        "%s has moved by %d pixels without a cause"
                                .formatted(nameOf(now.getKey()), Math.round(way)));
            }
        }
        return cellWidth()
                .flatMap(now ->
                        before.cellWidth()
                                .filter(width -> Math.abs(width - now) >= STEP_MIN)
                                .map(width ->
                                        "the cells have changed their width from %d to %d pixels"
                                                .formatted(Math.round(width), Math.round(now))));
    }

    /// `orders-0 on broker 1` for the element `replica-orders-0@1`.
    private static String nameOf(String id) {
        return id.replaceFirst("^replica-(.*)@", "$1 on broker ")
                .replaceFirst("^broker-(?=\\d+$)", "broker ");
    }

    private Optional<Double> cellWidth() {
        return drawing.elements().stream()
                .filter(each -> each.role() == Role.RECORD)
                .map(each -> each.bounds().width())
                .max(Double::compare);
    }

    private Map<String, Box> places(Role... roles) {
        Map<String, Box> places = new LinkedHashMap<>();
        drawing.elements().stream()
                .filter(each -> List.of(roles).contains(each.role()))
                .forEach(each -> places.put(each.id(), each.bounds()));
        return places;
    }
}
