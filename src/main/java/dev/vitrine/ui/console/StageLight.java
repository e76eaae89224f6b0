package dev.vitrine.ui.console;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.presenter.ValueMeaning;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.control.Label;
import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Highlights a value of a tool's output on the stage: draws rings around its subjects, and shows a
/// sentence that explains it.
public final class StageLight {
    private static final double RING_GAP = 4;
    private static final double BRACKET_GAP = 6;
    private static final double OFFSETS = 20;
    private static final double RING_RADIUS = 8;
    private static final double RING_WIDTH = 2.5;

    private final DrawingView stage;
    private final StackPane over;
    private final Label sentence = new Label();
    private List<OutputValue> ringed = List.of();

    /// @param over covers the stage; the sentence appears at its lower edge
    public StageLight(DrawingView stage, StackPane over) {
        this.stage = stage;
        this.over = over;
        sentence.setId("value-meaning");
        sentence.getStylesheets().add(OutputPane.sheet());
        sentence.getStyleClass().add("v-value-meaning");
        sentence.setWrapText(true);
        sentence.setMouseTransparent(true);
        StackPane.setAlignment(sentence, Pos.BOTTOM_CENTER);
        StackPane.setMargin(sentence, new Insets(0, 24, 6, 24));
    }

    /// @param value the value to ring and explain; null removes the highlight
    public void show(@Nullable OutputValue value) {
        showAll(value == null ? List.of() : List.of(value), value);
    }

    /// @param values the values whose subjects get rings
    /// @param explained the value that the sentence explains; null for no sentence
    public void showAll(List<OutputValue> values, @Nullable OutputValue explained) {
        over.getChildren().remove(sentence);
        if (explained != null) {
            sentence.setText(ValueMeaning.sentence(explained));
            over.getChildren().add(sentence);
        }
        if (!values.equals(ringed)) {
            ringed = values;
            stage.setOverlay(
                    values.isEmpty()
                            ? UnaryOperator.identity()
                            : drawing -> withRings(drawing, values));
        }
    }

    /// A copy of a drawing with rings around the subjects of these values.
    public static Drawing withRings(Drawing drawing, List<OutputValue> values) {
        List<Shape> shapes = new ArrayList<>(drawing.shapes());
        List<Box> rings =
                values.stream()
                        .flatMap(value ->
                                withoutCrossedLabels(
                                        elementsToRing(value, drawing.elements()), drawing)
                                        .stream())
                        .distinct()
                        .map(each -> ring(each, drawing))
                        .toList();
        Paint paint = Paint.of(Colour.ACCENT);
        for (Box ring : apart(rings, drawing.labels().stream().map(Shape.Label::box).toList())) {
            shapes.add(
                    new Shape.Plate(ring, RING_RADIUS, null, paint, RING_WIDTH, Shape.Dash.SOLID));
        }
        return new Drawing(drawing.width(), drawing.height(), shapes, drawing.elements());
    }

    /// Shortens rings that cross each other, on the side where that costs least. A ring keeps all
    /// of its labels.
    static List<Box> apart(List<Box> rings, List<Box> labels) {
        List<Box> all = new ArrayList<>(rings);
        for (int i = 0; i < all.size(); i++) {
            for (int j = 0; j < all.size(); j++) {
                Box ring = all.get(i);
                Box other = all.get(j).inset(-RING_GAP);
                if (ring.overlaps(all.get(j))
                        && !ring.contains(all.get(j))
                        && !other.contains(ring)) {
                    List<Box> own = labels.stream().filter(ring::contains).toList();
                    all.set(
                            i,
                            Stream.of(
                                            new Box(
                                                    ring.x(),
                                                    ring.y(),
                                                    ring.width(),
                                                    other.y() - ring.y()),
                                            new Box(
                                                    ring.x(),
                                                    other.bottom(),
                                                    ring.width(),
                                                    ring.bottom() - other.bottom()),
                                            new Box(
                                                    ring.x(),
                                                    ring.y(),
                                                    other.x() - ring.x(),
                                                    ring.height()),
                                            new Box(
                                                    other.right(),
                                                    ring.y(),
                                                    ring.right() - other.right(),
                                                    ring.height()))
                                    .filter(rest ->
                                            rest.area() > ring.area() / 2
                                                    && own.stream().allMatch(rest::contains))
                                    .max(Comparator.comparingDouble(Box::area))
                                    .orElse(ring));
                }
            }
        }
        return all;
    }

    /// Drops the signs whose ring would cross a label. Returns all elements if none would remain.
    private static List<DrawnElement> withoutCrossedLabels(
            List<DrawnElement> elements, Drawing drawing) {
        List<DrawnElement> clear =
                elements.stream()
                        .filter(each ->
                                each.role() != DrawnElement.Role.SIGN
                                        || drawing.labels().stream()
                                                .map(label -> label.box().inset(RING_GAP / 2))
                                                .noneMatch(text ->
                                                        ring(each, drawing).overlaps(text)
                                                                && !ring(each, drawing)
                                                                        .contains(text)))
                        .toList();
        return clear.isEmpty() ? elements : clear;
    }

    /// Returns the bounds of an element's ring. The bracket of a lag is the upper edge of its
    /// element, so that ring also encloses the offset labels, if they are above it.
    private static Box ring(DrawnElement element, Drawing drawing) {
        Box box = element.bounds().inset(-RING_GAP);
        if (element.value() instanceof SignMeaning meaning
                && meaning.sign() == Sign.LAG
                && meaning.offsets() != null
                && element.role() == DrawnElement.Role.SIGN) {
            Box above =
                    new Box(
                            box.x() - BRACKET_GAP,
                            box.y() - OFFSETS,
                            box.width() + 2 * BRACKET_GAP,
                            OFFSETS);
            if (drawing.labels().stream()
                    .anyMatch(label ->
                            label.style() == TextStyle.MONO && label.box().overlaps(above))) {
                return above.union(box);
            }
        }
        return box;
    }

    /// Returns the elements to ring for a value: its sign if the stage shows it, otherwise the
    /// elements of its subjects.
    static List<DrawnElement> elementsToRing(OutputValue value, List<DrawnElement> all) {
        List<Subject> things = ValueMeaning.subjectsOf(value);
        Sign sign = ValueMeaning.sign(value);
        List<DrawnElement> signs =
                all.stream()
                        .filter(each ->
                                sign != null
                                        && each.value() instanceof SignMeaning meaning
                                        && meaning.sign() == sign
                                        && things.stream().allMatch(meaning::isAbout))
                        .toList();
        return signs.isEmpty()
                ? things.stream().flatMap(thing -> of(thing, all).stream()).distinct().toList()
                : signs;
    }

    /// Returns the elements that show a subject. If the stage is too small to show it, the
    /// enclosing card or frame represents it.
    private static List<DrawnElement> of(Subject thing, List<DrawnElement> all) {
        List<DrawnElement> found =
                having(all, shown -> shown.equals(thing) || isPart(shown, thing));
        if (!found.isEmpty()) {
            return found;
        }
        return switch (thing) {
            case Subject.OfReplica(String topic, int partition, int node) -> {
                List<DrawnElement> broker = of(new Subject.OfNode(node), all);
                // The layout by topics shows no brokers.
                yield broker.isEmpty()
                        ? of(new Subject.OfPartition(topic, partition), all)
                        : broker;
            }
            case Subject.OfMember member -> of(new Subject.OfGroup(member.group()), all);
            default -> found;
        };
    }

    private static List<DrawnElement> having(List<DrawnElement> all, Predicate<Subject> isMeant) {
        return all.stream()
                .filter(each ->
                        switch (each.role()) {
                            case BROKER, REPLICA, CLIENT, GROUP, MEMBER, PARTITION ->
                                    each.subject() != null && isMeant.test(each.subject());
                            default -> false;
                        })
                .toList();
    }

    private static boolean isPart(Subject part, Subject whole) {
        return !(whole instanceof Subject.OfNode)
                && SignMeaning.ofThing(Colour.TEXT, List.of(part)).isAbout(whole);
    }
}
