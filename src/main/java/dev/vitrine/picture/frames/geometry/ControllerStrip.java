package dev.vitrine.picture.frames.geometry;

import dev.vitrine.picture.shapes.Box;

/// The layout of the strip at the top of the stage: the frame with the controllers, and at its left
/// a request that waits for them.
///
/// @param left of the stage's first column
/// @param right of its last column
/// @param count the number of controllers; without any the strip has no height
public record ControllerStrip(double left, double right, int count) {
    /// The space above the frame, whose label lies on its top edge.
    private static final double TOP = 10;

    private static final double BELOW_WORDS = 11;
    private static final double PADDING = 5;
    private static final double LOW = 32;
    private static final double HIGH = 50;

    /// From this width on, the name and the role of a controller share a line.
    private static final double ONE_LINE_FROM = 245;

    private static final double WIDTH_MIN = 195;
    private static final double WIDTH_MAX = 330;

    /// A narrower strip leaves no room for a request.
    private static final double REQUEST_FROM = 700;

    public double height() {
        return count == 0 ? 0 : frame().bottom();
    }

    public Box frame() {
        return card(0).union(card(Math.min(count, columns()) - 1))
                .union(card(count - 1))
                .inset(-PADDING)
                .union(new Box(card(0).x(), TOP, 0, 0));
    }

    public Box card(int index) {
        double height = hasTwoLines() ? HIGH : LOW;
        int line = index / columns();
        return new Box(
                start() + PADDING + (index % columns()) * (cardWidth() + PADDING),
                TOP + BELOW_WORDS + line * (height + PADDING),
                cardWidth(),
                height);
    }

    public boolean hasTwoLines() {
        return cardWidth() < ONE_LINE_FROM;
    }

    /// The area for a waiting request, at the left of the frame. Its width may be 0.
    public Box request() {
        return new Box(left, TOP, start() - left, frame().height());
    }

    private double start() {
        double width = right - left;
        return left + (width < REQUEST_FROM ? 0 : Math.round(Math.clamp(width * 0.22, 190, 240)));
    }

    private double room() {
        return right - start() - PADDING;
    }

    private int columns() {
        return Math.clamp((int) (room() / (WIDTH_MIN + PADDING)), 1, Math.max(1, count));
    }

    private double cardWidth() {
        return Math.min(WIDTH_MAX, Math.floor(room() / columns()) - PADDING);
    }
}
