package dev.vitrine.picture.frames.wires;

import dev.vitrine.picture.shapes.Shape;

/// The path of frames, from the sender at 0 to the receiver at 1.
sealed interface LinkPath {
    record Point(double x, double y) {}

    Point at(double share);

    /// In pixels.
    double length();

    /// A client's wire.
    ///
    /// @param back whether the sender is at the right end
    record Along(Shape.Wire wire, boolean back) implements LinkPath {
        private static final int PIECES = 12;

        @Override
        public Point at(double share) {
            double t = back ? 1 - share : share;
            return new Point(wire.xAt(t), wire.yAt(t));
        }

        @Override
        public double length() {
            double length = 0;
            for (int i = 0; i < PIECES; i++) {
                Point from = at((double) i / PIECES);
                Point to = at((i + 1.0) / PIECES);
                length += Math.hypot(to.x() - from.x(), to.y() - from.y());
            }
            return length;
        }
    }

    /// From one broker to another, beside their cards.
    record Beside(double x, double fromY, double toY) implements LinkPath {
        @Override
        public Point at(double share) {
            return new Point(x, fromY + (toY - fromY) * share);
        }

        @Override
        public double length() {
            return Math.abs(toY - fromY);
        }
    }
}
