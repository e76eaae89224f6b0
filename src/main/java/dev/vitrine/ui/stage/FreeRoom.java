package dev.vitrine.ui.stage;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.Shape;

import java.util.Optional;
import java.util.stream.Stream;

/// Finds a place for words in a part of a card, beside all that is drawn there already.
///
/// @param area as wide as a row of the card
record FreeRoom(DrawingBuilder drawing, Box area) {
    /// From one place to try to the next.
    private static final double STEP = 4;

    /// A plate that is at most this much narrower than the area is a background.
    private static final double BACKGROUND_INSET = 4;

    private static final double TEXT_AIR = 1;

    boolean isFree(Box box) {
        return area.contains(box) && drawing.shapesAt(box).noneMatch(shape -> blocks(shape, box));
    }

    /// Whether a line can pass without crossing a text.
    boolean hasNoText(Box box) {
        return drawing.shapesAt(box)
                .noneMatch(shape -> shape instanceof Shape.Label && blocks(shape, box));
    }

    private boolean blocks(Shape shape, Box box) {
        return switch (shape) {
            case Shape.Label label -> label.box().inset(-TEXT_AIR).overlaps(box);
            case Shape.Plate plate ->
                    plate.box().width() < area.width() - BACKGROUND_INSET
                            && plate.box().overlaps(box);
            default -> true;
        };
    }

    /// The first free place from a box on, to the right.
    Optional<Box> rightOf(Box first) {
        return along(first, STEP, 0);
    }

    /// The first free place from a box on, downwards.
    Optional<Box> below(Box first) {
        return along(first, 0, STEP / 2);
    }

    /// The first free place from a box on, upwards.
    Optional<Box> above(Box first) {
        return along(first, 0, -STEP / 2);
    }

    private Optional<Box> along(Box first, double dx, double dy) {
        return Stream.iterate(
                        first,
                        area::contains,
                        box -> new Box(box.x() + dx, box.y() + dy, box.width(), box.height()))
                .filter(this::isFree)
                .findFirst();
    }

    /// The place for words about some cells: after the last cell, or else above or below them.
    ///
    /// @param end the right end of the row's last cell
    Optional<Box> beside(Box cells, double end, double width, double height) {
        Box after = new Box(end + 2 * STEP, cells.centreY() - height / 2, width, height);
        double x = Math.min(cells.x(), area.right() - width - STEP);
        return Optional.of(after)
                .filter(this::isFree)
                .or(() -> above(new Box(x, cells.y() - height - STEP, width, height)))
                .or(() -> below(new Box(x, cells.bottom() + STEP, width, height)));
    }
}
