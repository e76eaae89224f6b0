package dev.vitrine.picture.signs;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Checks a drawing of the stage for clutter, misplaced labels and layout jumps. Each fault is a
/// message for the author of a lesson.
public final class StageMeasure {

    /// The minimum gap between two labels, in pixels. Nearer labels read as one.
    private static final double APART = 2;

    /// A line may graze the box of a text by this much, since letters do not fill it.
    private static final double GRAZE = 2.5;

    /// The smallest movement that a viewer notices, in pixels.
    public static final double STEP_MIN = 3;

    /// A layout has room for offsets with this many digits from the start.
    private static final int DIGITS_PLANNED = 2;

    private static final int WIRE_POINTS = 60;
    private static final int REPEATS_MAX = 2;
    private static final Set<Role> CARDS =
            Set.of(Role.BROKER, Role.CLIENT, Role.MEMBER, Role.GROUP);
    private static final String AT_ONE_THING = "at one thing";
    private static final Pattern PLACE = Pattern.compile(" \\(-?\\d+, -?\\d+, \\d+×\\d+\\)");

    private final Drawing drawing;
    private final List<Shape> shapes;

    /// The labels, except those on records and bare numbers such as offsets.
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

    /// The faults for the author of a lesson: without pixel coordinates, and each with advice on
    /// how to fix it.
    public List<String> warnings() {
        return faults().stream()
                .map(each -> PLACE.matcher(each).replaceAll(""))
                .distinct()
                .map(each ->
                        each
                                + ". "
                                + (each.endsWith(AT_ONE_THING)
                                        ? "Refer to the broker, and not to one of its partitions."
                                        : "Refer to fewer signs in this step, or use fewer"
                                                + " partitions or groups."))
                .toList();
    }

    /// One message for each label or element that overlaps, touches, is crossed by a wire, is cut
    /// off, is repeated, or stands at the wrong subject.
    public List<String> faults() {
        List<String> faults = new ArrayList<>();
        for (LayoutFaults.Fault fault :
                LayoutFaults.of(drawing, drawing.width(), drawing.height(), 1)) {
            // The halo of a button may reach beyond the stage.
            if (fault.kind() != LayoutFaults.Kind.SHAPE_IS_CUT_OFF) {
                faults.add(fault.kind().label() + ": " + fault.details());
            }
        }
        for (Shape.Label label : labels) {
            labels.stream()
                    .filter(other -> touches(label, other))
                    .forEach(other ->
                            faults.add(
                                    "texts touch: '%s' and '%s'"
                                            .formatted(label.text(), other.text())));
            Shape across = shapeCrossing(label);
            if (across != null) {
                faults.add(
                        "a %s runs through '%s'"
                                .formatted(
                                        across instanceof Shape.Plate ? "frame" : "wire",
                                        label.text()));
            }
        }
        faults.addAll(misplaced());
        faults.addAll(overlappingPills());
        faults.addAll(repeated());
        faults.addAll(new GridMeasure(drawing).faults());
        return faults;
    }

    private Stream<DrawnElement> signs() {
        return drawing.elements().stream()
                .filter(each ->
                        each.role() != Role.RECORD
                                && each.value() instanceof SignMeaning meaning
                                && !meaning.isThing()
                                && labels.stream()
                                        .anyMatch(label ->
                                                label.text().equals(each.text())
                                                        && each.bounds().overlaps(label.box())));
    }

    private List<String> misplaced() {
        Owners owners = new Owners(drawing.elements());
        List<String> faults = new ArrayList<>();
        signs().forEach(sign -> {
            if (sign.value() instanceof SignMeaning meaning) {
                if (owners.lacksClientCard(meaning)) {
                    faults.add("'%s' is shown without its client".formatted(sign.text()));
                }
                owners.mistakenFor(meaning, sign.bounds())
                        .filter(_ -> !hasLine(sign, meaning) && !isOnAWire(sign, meaning))
                        .ifPresent(other -> faults.add(seemsToBelong(sign.text(), other)));
            }
        });
        Set<String> ofSigns = signs().map(DrawnElement::text).collect(Collectors.toSet());
        keyed().forEach((label, key) -> {
            if (key.owner() != null && !ofSigns.contains(label.text())) {
                owners.mistakenFor(key.owner(), label.box())
                        .ifPresent(other -> faults.add(seemsToBelong(label.text(), other)));
            }
        });
        return faults;
    }

    private static String seemsToBelong(String text, Subject other) {
        return "'%s' seems to belong to %s%s"
                .formatted(
                        text,
                        other instanceof Subject.OfNode ? "broker " : "",
                        Target.nameOf(other));
    }

    /// The texts whose key does not say what they are a part of. That is a bug in a layout, which
    /// an author cannot mend.
    public List<String> withoutOwner() {
        return keyed().entrySet().stream()
                .filter(each -> each.getValue().id().isEmpty())
                .map(each -> each.getKey().text())
                .toList();
    }

    /// Each text with its key; empty for a drawing without keys.
    private Map<Shape.Label, ShapeKey> keyed() {
        Map<Shape.Label, ShapeKey> all = new LinkedHashMap<>();
        for (int i = 0; i < drawing.keys().size(); i++) {
            for (Shape shape : LayoutFaults.flat(drawing.shapes().subList(i, i + 1))) {
                if (shape instanceof Shape.Label label) {
                    all.put(label, drawing.keys().get(i));
                }
            }
        }
        return all;
    }

    /// Whether an arrow or the line of a callout joins a sign to its subject.
    private boolean hasLine(DrawnElement sign, SignMeaning meaning) {
        Box pill = sign.bounds();
        return (meaning.sign() == Sign.PIN && meaning.about().size() > 1)
                || shapes.stream()
                        .anyMatch(each ->
                                each instanceof Shape.Line line
                                        && line.x1() == line.x2()
                                        && pill.x() < line.x1()
                                        && line.x1() < pill.right()
                                        && line.paint().equals(Paint.of(meaning.colour()))
                                        && (Math.abs(line.y1() - pill.bottom()) <= 1
                                                || Math.abs(line.y2() - pill.y()) <= 1));
    }

    /// A barrier or an answer in the gap between clients and brokers belongs to its wire.
    private boolean isOnAWire(DrawnElement sign, SignMeaning meaning) {
        Box near = sign.bounds().inset(-DrawingBuilder.PILL_HEIGHT);
        return (meaning.sign() == Sign.BARRIER || meaning.sign() == Sign.ANSWER)
                && drawing.elements().stream()
                        .filter(each -> CARDS.contains(each.role()))
                        .noneMatch(each -> each.bounds().contains(near.centreX(), near.centreY()))
                && shapes.stream()
                        .anyMatch(each -> !(each instanceof Shape.Plate) && crosses(each, near));
    }

    /// Reports pills that overlap. A pill is a small plate with one label.
    private List<String> overlappingPills() {
        List<Shape.Label> texts = new ArrayList<>();
        List<Box> plates = new ArrayList<>();
        for (int i = 1; i < shapes.size(); i++) {
            if (shapes.get(i) instanceof Shape.Label label
                    && shapes.get(i - 1) instanceof Shape.Plate plate
                    && plate.box().height() <= DrawingBuilder.PILL_HEIGHT
                    && plate.box().overlaps(label.box())
                    && labels.contains(label)) {
                texts.add(label);
                plates.add(plate.box());
            }
        }
        List<String> faults = new ArrayList<>();
        for (int i = 0; i < plates.size(); i++) {
            for (int j = 0; j < i; j++) {
                if (plates.get(i).inset(1).overlaps(plates.get(j))) {
                    faults.add(
                            "labels overlap: '%s' and '%s'"
                                    .formatted(texts.get(j).text(), texts.get(i).text()));
                }
            }
        }
        return faults;
    }

    /// Reports a barrier or error answer that is repeated too often at one broker or client. One
    /// fault should have one mark.
    private List<String> repeated() {
        Map<List<Object>, Integer> counts = new LinkedHashMap<>();
        signs().forEach(sign -> {
            if (sign.value() instanceof SignMeaning meaning
                    && (meaning.sign() == Sign.BARRIER || meaning.sign() == Sign.ANSWER)
                    && meaning.colour() != Colour.GOOD_TEXT
                    && !meaning.about().isEmpty()) {
                Subject first = meaning.about().getFirst();
                counts.merge(
                        List.of(
                                sign.text(),
                                first instanceof Subject.OfReplica replica
                                        ? new Subject.OfNode(replica.node())
                                        : first),
                        1,
                        Integer::sum);
            }
        });
        return counts.entrySet().stream()
                .filter(each -> each.getValue() > REPEATS_MAX)
                .map(each ->
                        "'%s' stands %d times %s"
                                .formatted(each.getKey().getFirst(), each.getValue(), AT_ONE_THING))
                .toList();
    }

    private static boolean touches(Shape.Label left, Shape.Label right) {
        double gap = right.box().x() - left.box().right();
        return gap >= 0
                && gap < APART
                && !left.text().endsWith(" ")
                && Math.abs(left.box().centreY() - right.box().centreY()) < left.box().height() / 2;
    }

    /// The topmost line or frame edge that crosses the label; null for none. A filled plate hides
    /// the shapes painted before it.
    private @Nullable Shape shapeCrossing(Shape.Label label) {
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
                            && overlapsWithinCorners(plate, box)
                            && drawing.shapes().contains(plate);
            default -> false;
        };
    }

    /// A box that reaches only into the tip of a rounded corner does not touch the plate.
    private static boolean overlapsWithinCorners(Shape.Plate plate, Box box) {
        Box all = plate.box();
        double tip = plate.radius() * (1 - Math.sqrt(0.5));
        return new Box(all.x() + tip, all.y(), all.width() - 2 * tip, all.height()).overlaps(box)
                || new Box(all.x(), all.y() + tip, all.width(), all.height() - 2 * tip)
                        .overlaps(box);
    }

    /// A message if a broker or a log has moved since the earlier picture, or the cells have
    /// changed their width. Empty if a broker was added or removed, if the pictures have no log in
    /// common, or if the only inset now shows another partition, whose row must then grow. Cells
    /// may get wider for offsets with more digits than a layout plans for: how far a producer with
    /// a rate gets depends on the computer.
    public Optional<String> jumpSince(StageMeasure before) {
        Set<String> logs = places(Role.REPLICA).keySet();
        Set<String> logsBefore = before.places(Role.REPLICA).keySet();
        boolean hasOtherLogs =
                !logs.isEmpty() && !logsBefore.isEmpty() && Collections.disjoint(logs, logsBefore);
        if (hasOtherLogs
                || hasOtherInset(before)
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
        if (offsetDigits() > Math.max(DIGITS_PLANNED, before.offsetDigits())) {
            return Optional.empty();
        }
        return cellWidth()
                .flatMap(now ->
                        before.cellWidth()
                                .filter(width -> Math.abs(width - now) >= STEP_MIN)
                                .map(width ->
                                        "the cells have changed their width from %d to %d pixels"
                                                .formatted(Math.round(width), Math.round(now))));
    }

    private boolean hasOtherInset(StageMeasure before) {
        List<String> now = insets();
        return now.size() == 1 && before.insets().size() == 1 && !now.equals(before.insets());
    }

    private List<String> insets() {
        return drawing.elements().stream()
                .filter(each -> each.value() instanceof Owners.Inset)
                .map(DrawnElement::id)
                .toList();
    }

    /// `orders-0 on broker 1` for the element `replica-orders-0@1`.
    private static String nameOf(String id) {
        return id.replaceFirst("^replica-(.*)@", "$1 on broker ")
                .replaceFirst("^broker-(?=\\d+$)", "broker ");
    }

    private int offsetDigits() {
        return drawing.elements().stream()
                .filter(each -> each.role() == Role.RECORD)
                .mapToInt(each ->
                        each.value() instanceof SignMeaning it && it.offsets() != null
                                ? Long.toString(it.offsets().from()).length()
                                : 0)
                .max()
                .orElse(0);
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
