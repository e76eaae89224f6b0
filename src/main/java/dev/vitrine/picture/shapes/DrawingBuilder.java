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

    /// See [#as].
    public interface Scope extends AutoCloseable {
        @Override
        void close();
    }

    private record Fitted(String name, double width, TextStyle style) {}

    public DrawingBuilder(TextMeasure measure) {
        this(measure, Snapshot.EMPTY);
    }

    /// @param snapshot has the names that [#fitName] keeps apart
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

    /// Adds an element below those that were added since there were `below` elements.
    public void add(int below, DrawnElement element) {
        elements.add(below, element);
    }

    /// How many elements there are.
    public int elementCount() {
        return elements.size();
    }

    /// The elements so far.
    public List<DrawnElement> elements() {
        return Collections.unmodifiableList(elements);
    }

    /// The shapes so far.
    List<Shape> shapes() {
        return shapes;
    }

    public double width(String text, TextStyle style) {
        return measure.width(text, style);
    }

    /// Adds a line of text that starts at `x`, centred vertically at `centreY`.
    ///
    /// @return its right end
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

    /// The line that [#label] would add, without adding it.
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

    /// Explains in the middle why the drawing is empty.
    public void emptyMessage(double width, double height, String why) {
        labelCentred(
                width / 2,
                height / 2,
                fit(why, width - 2 * NOTHING_SPACING, TextStyle.BODY),
                TextStyle.BODY,
                Paint.of(Colour.MUTED),
                Paint.of(Colour.STAGE));
    }

    /// The text, or as much of it as fits with an ellipsis; empty when not even that fits.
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

    /// The name of a topic, a group or a client. If it does not fit and others begin alike, the
    /// part in which it differs is kept.
    public String fitName(String name, double width, TextStyle style) {
        return fitName(name, List.of(), width, style);
    }

    /// @param beside names that the cluster may not have yet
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

    /// All names of the kinds that have this one.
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

    /// A partition's name, or as much of its topic as fits with an ellipsis before its number: only
    /// the number distinguishes the partitions of a topic.
    public String fit(TopicPartition id, double width, TextStyle style) {
        String whole = id.toString();
        if (measure.width(whole, style) <= width) {
            return whole;
        }
        String number = "-" + id.partition();
        String topic = fitName(id.topic(), width - measure.width(number, style), style);
        return topic.isEmpty() ? fit(whole, width, style) : topic + number;
    }

    /// Adds a framed text that is `height` high.
    ///
    /// @return its box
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

    /// Adds the element of a sign, so that texts can refer to it. The mouse and the keyboard skip
    /// it.
    public void sign(String id, String text, Box box, SignMeaning meaning) {
        add(new DrawnElement(id, DrawnElement.Role.SIGN, text, "", "", box).with(meaning));
    }

    /// Adds a word in a rounded plate, centred at a point. It is [#PILL_HEIGHT] high.
    ///
    /// @param colour a colour for text; a filled plate has it, with letters in the colour of a card
    /// @return its box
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
