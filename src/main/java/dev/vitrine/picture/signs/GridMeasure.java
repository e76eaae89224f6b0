package dev.vitrine.picture.signs;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Checks the rules of the grid in a drawing of the stage. Each fault is a message for the author
/// of a lesson.
public final class GridMeasure {
    /// The value of an invisible element at the end of rows that are folded or still to come.
    public record EndOfRows() implements DrawnElement.Value {}

    /// From this number on, the rows take the whole height of a wide stage.
    public static final int FILLING_ROWS_MIN = 3;

    /// The window enlarges a higher stage. The layout for a description is higher: its rows keep
    /// their height, so that each sign stays near its subject.
    public static final double FILLED_HEIGHT_MAX = 1_800;

    private static final double FILLED_SHARE_MIN = 0.75;

    /// On a lower stage, the headings and the buttons alone take more than a quarter.
    private static final double HEIGHT_MIN = 440;

    private static final double WIDE_FROM = 880;

    /// The distance up to which an arrowhead counts as being at a thing, in pixels.
    private static final double NEAR = 3;

    /// A name's width is estimated from its shortened form, with this factor for safety.
    private static final double ESTIMATE = 1.15;

    private static final double CARD_PADDING = 6;
    private static final Set<Role> CARDS = Set.of(Role.MEMBER, Role.CLIENT, Role.GROUP);

    private final Drawing drawing;
    private final List<DrawnElement> rows;
    private final List<DrawnElement> columns;
    private final Owners owners;

    GridMeasure(Drawing drawing) {
        this.drawing = drawing;
        rows = elements(each -> each.value() instanceof Owners.Row);
        columns = elements(each -> each.role() == Role.BROKER);
        owners = new Owners(drawing.elements());
    }

    private List<DrawnElement> elements(Predicate<DrawnElement> condition) {
        return drawing.elements().stream().filter(condition).toList();
    }

    /// Empty for another layout than the grid, and for two clusters side by side.
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        if (rows.isEmpty()
                || rows.stream().map(DrawnElement::value).distinct().count() < rows.size()) {
            return faults;
        }
        for (int i = 0; i < drawing.keys().size(); i++) {
            ShapeKey key = drawing.keys().get(i);
            for (Shape shape : LayoutFaults.flat(drawing.shapes().subList(i, i + 1))) {
                inOtherColumn(shape, key).ifPresent(faults::add);
                if (shape instanceof Shape.Path head
                        && key.isOfHead()
                        && !isAtReceiver(head, key)) {
                    faults.add("an arrowhead is not at its receiver: " + key.id());
                }
                if (shape instanceof Shape.Label label && label.text().contains("…")) {
                    cutWithRoom(label).ifPresent(faults::add);
                }
            }
        }
        blankHeight().ifPresent(faults::add);
        return faults;
    }

    private Optional<String> inOtherColumn(Shape shape, ShapeKey key) {
        boolean isRecord = key.isOfCell() || shape instanceof Shape.Cells;
        if (!(key.owner() instanceof Subject.OfReplica replica)
                || !(isRecord || shape instanceof Shape.Label)) {
            return Optional.empty();
        }
        Box box = shape.bounds();
        return columns.stream()
                .filter(each ->
                        each.bounds().contains(box.centreX(), box.centreY())
                                && !owners.isInInset(replica, box))
                .flatMap(each ->
                        each.subject() instanceof Subject.OfNode(int node) && node != replica.node()
                                ? Stream.of(node)
                                : Stream.empty())
                .findFirst()
                .map(node ->
                        "%s of broker %s stands in the column of broker %s"
                                .formatted(
                                        shape instanceof Shape.Label label
                                                ? "'" + label.text() + "'"
                                                : "a record",
                                        replica.node(),
                                        node));
    }

    /// A producer's arrowhead is in the column of its wire's broker, and a consumer's at a group's
    /// frame.
    private boolean isAtReceiver(Shape.Path head, ShapeKey key) {
        double x = head.xs().get(1);
        double y = head.ys().get(1);
        if (key.isOfReader()) {
            return !elements(each ->
                            (each.role() == Role.GROUP
                                            || (each.role() == Role.NOTE
                                                    && each.subject() instanceof Subject.OfClient))
                                    && each.bounds().inset(-NEAR).contains(x, y))
                    .isEmpty();
        }
        return columns.isEmpty()
                || columns.stream()
                        .anyMatch(each ->
                                each.subject() instanceof Subject.OfNode(int node)
                                        && key.state().equals(Integer.toString(node))
                                        && each.bounds().contains(x, y));
    }

    private Optional<String> cutWithRoom(Shape.Label label) {
        Box box = label.box();
        List<String> kept = List.of(label.text().split("…", -1));
        return elements(each ->
                        CARDS.contains(each.role())
                                && each.bounds().contains(box)
                                && each.text().startsWith(kept.getFirst())
                                && each.text().endsWith(kept.getLast()))
                .stream()
                .filter(card -> {
                    Box whole =
                            new Box(
                                            box.x(),
                                            box.y(),
                                            ESTIMATE
                                                    * box.width()
                                                    * card.text().length()
                                                    / label.text().length(),
                                            box.height())
                                    .inset(1);
                    return whole.right() + CARD_PADDING <= card.bounds().right()
                            && LayoutFaults.flat(drawing.shapes()).stream()
                                    .noneMatch(other ->
                                            (other instanceof Shape.Label
                                                            || other instanceof Shape.Icon)
                                                    && !other.equals(label)
                                                    && other.bounds().overlaps(whole));
                })
                .findFirst()
                .map(card ->
                        "'%s' is cut, and its card has room for '%s'"
                                .formatted(label.text(), card.text()));
    }

    /// The rows count from their headings to their last inset.
    private Optional<String> blankHeight() {
        List<DrawnElement> all =
                elements(each ->
                        each.value() instanceof Owners.Row
                                || each.value() instanceof Owners.Inset
                                || each.value() instanceof EndOfRows);
        Box span = Box.union(all.stream().map(DrawnElement::bounds).toList());
        double top =
                Stream.concat(
                                columns.stream(),
                                elements(each ->
                                        each.value() instanceof SignMeaning it
                                                && it.sign() == Sign.RACK)
                                        .stream())
                        .mapToDouble(each -> each.bounds().y())
                        .min()
                        .orElse(0);
        double share = (span.bottom() - top) / drawing.height();
        // A narrow stage scrolls, and has its clients above and below the rows.
        boolean isNarrow =
                drawing.width() < WIDE_FROM
                        || !elements(each ->
                                        each.role() == Role.CLIENT
                                                && (each.bounds().bottom() <= top
                                                        || each.bounds().y() >= span.bottom())
                                                && each.bounds().right() > span.x())
                                .isEmpty();
        return rows.size() >= FILLING_ROWS_MIN
                        && !isNarrow
                        && drawing.height() >= HEIGHT_MIN
                        && drawing.height() <= FILLED_HEIGHT_MAX
                        && share < FILLED_SHARE_MIN
                ? Optional.of(
                        "the rows take only %d %% of the stage's height"
                                .formatted((int) (100 * share)))
                : Optional.empty();
    }
}
