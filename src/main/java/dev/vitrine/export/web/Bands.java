package dev.vitrine.export.web;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Shape;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The horizontal bands of a drawing that have content. On a screen of little height, the page's
/// script shortens the gaps between them.
final class Bands {
    /// The maximum height of a plate that counts as content. A taller plate is a card or a frame,
    /// whose empty parts may be shortened.
    private static final double SOLID_MAX = 44;

    /// The maximum size of a path that counts as content. Such a path is a sign, such as a tick.
    private static final double SIGN_MAX = 22;

    private static final double SPACING = 1;

    /// A range of y coordinates.
    record Band(int from, int to) {
        static Band of(Box box) {
            return new Band(
                    (int) Math.max(0, Math.floor(box.y() - SPACING)),
                    (int) Math.ceil(box.bottom() + SPACING));
        }
    }

    /// The end of each band, by its start.
    private final TreeMap<Integer, Integer> ends = new TreeMap<>();

    /// The bounds of a shape; empty for a wire, a frame or a card.
    static Stream<Box> solid(Shape shape) {
        return switch (shape) {
            case Shape.Label label -> Stream.of(label.box());
            case Shape.Plate plate -> Stream.of(plate.box()).filter(Bands::isSmall);
            case Shape.Icon icon -> Stream.of(icon.box());
            case Shape.Cells _, Shape.Dot _, Shape.Ring _, Shape.Bars _ ->
                    Stream.of(shape.bounds());
            case Shape.Path path ->
                    Stream.of(path.bounds())
                            .filter(box -> Math.max(box.width(), box.height()) <= SIGN_MAX);
            default -> Stream.empty();
        };
    }

    static boolean isSmall(Box box) {
        return box.height() <= SOLID_MAX;
    }

    void add(Drawing drawing) {
        LayoutFaults.flat(drawing.shapes()).stream().flatMap(Bands::solid).forEach(this::add);
    }

    void add(Box box) {
        Band band = Band.of(box);
        ends.merge(band.from, band.to, Math::max);
    }

    /// The bands from top to bottom, without overlaps.
    List<Band> all() {
        List<Band> all = new ArrayList<>();
        ends.forEach((from, to) -> {
            Band last =
                    !all.isEmpty() && from < all.getLast().to
                            ? all.removeLast()
                            : new Band(from, to);
            all.add(new Band(last.from, Math.max(last.to, to)));
        });
        return all;
    }
}
