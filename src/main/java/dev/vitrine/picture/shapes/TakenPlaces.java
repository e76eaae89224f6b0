package dev.vitrine.picture.shapes;

import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// A spatial index of the areas that labels must avoid: texts, cells, wires and reserved areas. The
/// index reads the shapes from the layers, so drawing code need not register them.
public final class TakenPlaces {
    /// The minimum horizontal gap between two signs, in pixels.
    public static final double APART = 2;

    /// A higher or wider plate is a background: a card, a row or a frame.
    private static final double PLATE_HEIGHT_MAX = 64;

    private static final double PLATE_WIDTH_MAX = 260;

    /// The index groups the boxes in horizontal bands of this height, so that a search reads only a
    /// few boxes.
    private static final double BAND = 32;

    /// @param order the position in the painting order
    /// @param shape null for a reserved area
    /// @param isOfColumn whether it is a box of a broker's column, which is a background at any
    ///   size
    private record Taken(long order, Box box, @Nullable Shape shape, boolean isOfColumn) {
        boolean isLine() {
            return shape instanceof Shape.Wire
                    || shape instanceof Shape.Path
                    || shape instanceof Shape.Line;
        }
    }

    private final List<DrawingBuilder> layers;

    /// The number of shapes of each layer that are already indexed.
    private final int[] indexedCounts;

    private final Map<Integer, List<Taken>> bands = new HashMap<>();

    /// The index of the static picture below these layers; null for none.
    private final @Nullable TakenPlaces resting;

    /// @param layers from bottom to top
    public TakenPlaces(DrawingBuilder... layers) {
        this(null, layers);
    }

    private TakenPlaces(@Nullable TakenPlaces resting, DrawingBuilder[] layers) {
        this.resting = resting;
        this.layers = List.of(layers);
        this.indexedCounts = new int[layers.length];
    }

    /// A new index for one frame, which adds an animated layer on top of this index.
    public TakenPlaces with(DrawingBuilder moving) {
        return new TakenPlaces(this, new DrawingBuilder[] {moving});
    }

    /// A temporary index on top of this one, for laying out one sign. Its reservations do not
    /// affect this index.
    public TakenPlaces forOneSign() {
        return new TakenPlaces(this, new DrawingBuilder[0]);
    }

    /// Reserves an area in which nothing is drawn, so that labels avoid it.
    public void reserve(Box box) {
        add(new Taken(Long.MAX_VALUE, box, null, false));
    }

    public boolean isFree(Box box) {
        return at(withSpacing(box), box, false).isEmpty();
    }

    /// Reserves the box if it is free, and returns whether it was.
    public boolean take(Box box) {
        boolean isFree = isFree(box);
        if (isFree) {
            reserve(box);
        }
        return isFree;
    }

    /// Whether no label overlaps the box, so that a line can pass.
    public boolean hasNoText(Box box) {
        return textsIn(box).isEmpty();
    }

    public List<Box> textsIn(Box box) {
        return at(box, box, false).stream()
                .filter(each -> each.shape instanceof Shape.Label)
                .map(Taken::box)
                .toList();
    }

    /// Whether a label with exactly this text overlaps the box.
    public boolean hasText(Box box, String text) {
        return at(box, box, false).stream()
                .anyMatch(each ->
                        each.shape instanceof Shape.Label label && label.text().equals(text));
    }

    /// Whether the box overlaps nothing but lines and wires, so that a mark can lie there.
    public boolean hasOnlyLines(Box box) {
        return at(withSpacing(box), box, false).stream().allMatch(Taken::isLine);
    }

    /// The texts, icons and small plates that overlap the box.
    public List<Box> signsIn(Box box) {
        return at(box, box, false).stream()
                .filter(each -> each.shape != null && !each.isLine())
                .map(Taken::box)
                .toList();
    }

    public List<Box> reservedIn(Box box) {
        return at(box, box, false).stream()
                .filter(each -> each.shape == null)
                .map(Taken::box)
                .toList();
    }

    /// The occupied boxes that overlap a line of text. A plate that contains the whole line counts
    /// as background.
    public List<Box> in(Box line) {
        return at(withSpacing(line), line, true).stream().map(Taken::box).toList();
    }

    /// The occupied area that the box would cover, in square pixels.
    public double coveredBy(Box box) {
        return at(box, box, false).stream()
                .mapToDouble(each -> each.box.intersection(box).area())
                .sum();
    }

    private static Box withSpacing(Box box) {
        return new Box(box.x() - APART, box.y(), box.width() + 2 * APART, box.height());
    }

    /// The occupied boxes that overlap `area`, without backgrounds. A filled background that
    /// contains `inner` hides all shapes painted before it.
    private List<Taken> at(Box area, Box inner, boolean isLine) {
        readLayers();
        List<Taken> near = new ArrayList<>();
        for (int band = band(area.y()); band <= band(area.bottom()); band++) {
            for (Taken each : bands.getOrDefault(band, List.of())) {
                if (each.box.overlaps(area) && band == band(Math.max(area.y(), each.box.y()))) {
                    near.add(each);
                }
            }
        }
        near.sort(Comparator.comparingLong(Taken::order));
        List<Taken> seen = resting == null ? new ArrayList<>() : resting.at(area, inner, isLine);
        for (Taken each : near) {
            if (each.shape instanceof Shape.Plate plate
                    && (each.isOfColumn
                            || isLarge(each.box)
                            || (isLine && each.box.contains(inner)))) {
                if (plate.fill() != null && each.box.contains(inner)) {
                    seen.clear();
                }
            } else {
                seen.add(each);
            }
        }
        return seen;
    }

    private static boolean isLarge(Box plate) {
        return plate.height() > PLATE_HEIGHT_MAX
                || (plate.width() > PLATE_WIDTH_MAX && plate.height() > DrawingBuilder.PILL_HEIGHT);
    }

    private void readLayers() {
        for (int layer = 0; layer < indexedCounts.length; layer++) {
            List<Shape> shapes = layers.get(layer).shapes();
            for (; indexedCounts[layer] < shapes.size(); indexedCounts[layer]++) {
                Shape shape = shapes.get(indexedCounts[layer]);
                boolean isOfColumn =
                        layer == 0
                                && layers.size() > 1
                                && layers.getFirst().keyOf(indexedCounts[layer]).owner()
                                        instanceof Subject.OfNode;
                for (Box box : boxes(shape)) {
                    add(
                            new Taken(
                                    (long) layer << Integer.SIZE | indexedCounts[layer],
                                    box,
                                    shape,
                                    isOfColumn));
                }
            }
        }
    }

    private static List<Box> boxes(Shape shape) {
        return switch (shape) {
            case Shape.Label label -> List.of(label.box());
            case Shape.Plate plate -> List.of(plate.box());
            case Shape.Icon icon -> List.of(icon.box());
            case Shape.Line it -> List.of(Box.around(it.x1(), it.y1(), it.x2(), it.y2(), 0.5));
            case Shape.Path it ->
                    IntStream.range(1, it.xs().size())
                            .mapToObj(i ->
                                    Box.around(
                                            it.xs().get(i - 1),
                                            it.ys().get(i - 1),
                                            it.xs().get(i),
                                            it.ys().get(i),
                                            0.5))
                            .toList();
            default -> shape.areas();
        };
    }

    private void add(Taken taken) {
        for (int band = band(taken.box.y()); band <= band(taken.box.bottom()); band++) {
            bands.computeIfAbsent(band, _ -> new ArrayList<>()).add(taken);
        }
    }

    private static int band(double y) {
        return (int) Math.floor(y / BAND);
    }

    /// The segments of a horizontal line that no label covers, from left to right.
    public List<Box> freeParts(double left, double right, double y) {
        List<Box> gaps = new ArrayList<>(textsIn(Box.around(left, y, right, y, 0.75)));
        gaps.add(new Box(right, y, 0, 0));
        gaps.sort(Comparator.comparingDouble(Box::x));
        List<Box> parts = new ArrayList<>();
        double from = left;
        for (Box gap : gaps) {
            if (gap.x() > from) {
                parts.add(new Box(from, y, gap.x() - from, 0));
            }
            from = Math.max(from, gap.right());
        }
        return parts;
    }
}
