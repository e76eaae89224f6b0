package dev.vitrine.picture.shapes;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Collects the shapes and elements of a drawing, from bottom to top.
public final class DrawingBuilder {
    public static final double PILL_HEIGHT = 18;

    private static final String ELLIPSIS = "…";
    private static final double BADGE_PADDING = 7;
    private static final double NOTHING_SPACING = 16;

    private final TextMeasure measure;
    private final List<Shape> shapes = new ArrayList<>();
    private final List<DrawnElement> elements = new ArrayList<>();
    private final Snapshot snapshot;
    private final Map<Fitted, String> shortNames = new HashMap<>();

    private final List<ShapeKey> keys = new ArrayList<>();
    private ShapeKey key = ShapeKey.NONE;

    /// Restores the previous shape key when closed. See [#as].
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private record Fitted(String name, double width, TextStyle style) {}

    public DrawingBuilder(TextMeasure measure) {
        this(measure, Snapshot.EMPTY);
    }

    /// @param snapshot supplies the names that [#fitName] must keep distinguishable
    public DrawingBuilder(TextMeasure measure, Snapshot snapshot) {
        this.measure = measure;
        this.snapshot = snapshot;
    }

    public void add(Shape shape) {
        shapes.add(shape);
        keys.add(key);
    }

    /// Gives a key to the shapes that are added until the scope is closed. Scopes can be nested.
    public Scope as(ShapeKey inner) {
        ShapeKey outer = key;
        key = inner;
        return () -> key = outer;
    }

    /// The key that the next shape gets.
    public ShapeKey key() {
        return key;
    }

    public void add(ShapeKey its, Shape shape) {
        shapes.add(shape);
        keys.add(its);
    }

    public void add(DrawnElement element) {
        elements.add(element);
    }

    /// Inserts an element at index `below`, so that it lies under the elements added since that
    /// count.
    public void add(int below, DrawnElement element) {
        elements.add(below, element);
    }

    public int elementCount() {
        return elements.size();
    }

    /// An unmodifiable view of the elements added so far.
    public List<DrawnElement> elements() {
        return Collections.unmodifiableList(elements);
    }

    List<Shape> shapes() {
        return shapes;
    }

    public double width(String text, TextStyle style) {
        return measure.width(text, style);
    }

    /// Adds a line of text that starts at `x`, centred vertically at `centreY`.
    ///
    /// @return the x of the label's right edge
    public double label(
            double x, double centreY, String text, TextStyle style, Colour colour, Paint on) {
        return label(x, centreY, text, style, Paint.of(colour), on);
    }

    public double label(
            double x, double centreY, String text, TextStyle style, Paint paint, Paint on) {
        Shape.Label line = line(x, centreY, text, style, paint, on);
        add(line);
        return line.box().right();
    }

    /// Creates the label that [#label] would add, without adding it.
    public Shape.Label line(
            double x, double centreY, String text, TextStyle style, Paint paint, Paint on) {
        double height = style.height();
        Box box = new Box(x, centreY - height / 2, measure.width(text, style), height);
        return new Shape.Label(box, text, style, paint, on);
    }

    /// Adds a line of text that ends at `right`.
    public void labelRight(
            double right, double centreY, String text, TextStyle style, Colour colour, Paint on) {
        label(right - measure.width(text, style), centreY, text, style, colour, on);
    }

    public void labelCentred(
            double centreX, double centreY, String text, TextStyle style, Paint colour, Paint on) {
        label(centreX - measure.width(text, style) / 2, centreY, text, style, colour, on);
    }

    /// Adds a centred message that explains why the drawing is empty.
    public void emptyMessage(double width, double height, String why) {
        labelCentred(
                width / 2,
                height / 2,
                fit(why, width - 2 * NOTHING_SPACING, TextStyle.BODY),
                TextStyle.BODY,
                Paint.of(Colour.MUTED),
                Paint.of(Colour.STAGE));
    }

    /// Truncates the text with an ellipsis if it exceeds the width; empty if not even one letter
    /// fits.
    public String fit(String text, double width, TextStyle style) {
        if (measure.width(text, style) <= width) {
            return text;
        }
        int low = 0;
        int high = text.length();
        while (low < high) {
            int middle = (low + high + 1) / 2;
            if (measure.width(text.substring(0, middle).strip() + ELLIPSIS, style) <= width) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low == 0 ? "" : text.substring(0, low).strip() + ELLIPSIS;
    }

    /// Shortens the name of a topic, group or client to the width. If other names have the same
    /// prefix, the part that differs is kept.
    public String fitName(String name, double width, TextStyle style) {
        return fitName(name, List.of(), width, style);
    }

    ShapeKey keyOf(int shape) {
        return keys.get(shape);
    }

    /// @param beside more names to stay distinct from, which the cluster may not have yet
    public String fitName(String name, List<String> beside, double width, TextStyle style) {
        if (measure.width(name, style) <= width) {
            return name;
        }
        return shortNames.computeIfAbsent(
                new Fitted(name, width, style),
                _ ->
                        ShortName.of(
                                name,
                                fit(name, width, style),
                                Stream.concat(namesLike(name).stream(), beside.stream()).toList(),
                                text -> measure.width(text, style) <= width));
    }

    /// All topic, group or client names, depending on which of these lists contain the name.
    private List<String> namesLike(String name) {
        Stream<String> members =
                snapshot.groups().stream()
                        .flatMap(group -> group.members().stream())
                        .map(Snapshot.MemberView::clientId);
        return Stream.of(
                        snapshot.topics().stream().map(Snapshot.TopicView::name).toList(),
                        snapshot.groups().stream().map(Snapshot.GroupView::name).toList(),
                        Stream.concat(
                                        snapshot.clients().stream().map(Snapshot.ClientView::name),
                                        members)
                                .toList())
                .filter(kind -> kind.contains(name))
                .flatMap(List::stream)
                .toList();
    }

    /// Shortens a partition's name to the width. The topic is truncated and the number is kept,
    /// because only the number distinguishes the partitions of a topic.
    public String fit(TopicPartition id, double width, TextStyle style) {
        String whole = id.toString();
        if (measure.width(whole, style) <= width) {
            return whole;
        }
        String number = "-" + id.partition();
        String topic = fitName(id.topic(), width - measure.width(number, style), style);
        return topic.isEmpty() ? fit(whole, width, style) : topic + number;
    }

    /// Adds a label in a framed plate.
    ///
    /// @return the bounds of the plate
    public Box badge(
            double x,
            double centreY,
            double height,
            String text,
            TextStyle style,
            Colour colour,
            Paint fill,
            Paint edge,
            Shape.Dash dash) {
        double width = Math.ceil(measure.width(text, style)) + 2 * BADGE_PADDING;
        Box box = new Box(Math.round(x), Math.round(centreY - height / 2), width, height);
        add(new Shape.Plate(box, height * 0.28, fill, edge, 1, dash));
        label(box.x() + BADGE_PADDING, box.centreY(), text, style, colour, fill);
        return box;
    }

    /// Adds the element of a sign, so that texts can refer to the sign. The mouse and the keyboard
    /// skip this element.
    public void sign(String id, String text, Box box, SignMeaning meaning) {
        add(new DrawnElement(id, DrawnElement.Role.SIGN, text, "", "", box).with(meaning));
    }

    /// Adds a label in a rounded plate, centred at a point and [#PILL_HEIGHT] high.
    ///
    /// @param colour a text colour. If `isFilled`, it fills the plate, and the label has the card
    ///   colour
    /// @return the bounds of the plate
    public Box pill(double centreX, double centreY, String text, Colour colour, boolean isFilled) {
        double width = pillWidth(text);
        Box box =
                new Box(
                        Math.round(centreX - width / 2),
                        Math.round(centreY - PILL_HEIGHT / 2),
                        width,
                        PILL_HEIGHT);
        Paint fill = Paint.of(isFilled ? colour : Colour.CARD);
        add(new Shape.Plate(box, PILL_HEIGHT / 2, fill, Paint.of(colour), 1, Shape.Dash.SOLID));
        labelCentred(
                box.centreX(),
                box.centreY(),
                text,
                TextStyle.STRONG,
                Paint.of(isFilled ? Colour.CARD : colour),
                fill);
        return box;
    }

    public double pillWidth(String text) {
        return badgeWidth(text, TextStyle.STRONG);
    }

    public double badgeWidth(String text, TextStyle style) {
        return Math.ceil(measure.width(text, style)) + 2 * BADGE_PADDING;
    }

    public Drawing drawing(double width, double height) {
        return new Drawing(
                width, height, List.copyOf(shapes), List.copyOf(elements), List.copyOf(keys));
    }
}
