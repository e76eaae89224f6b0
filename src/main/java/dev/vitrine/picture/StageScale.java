package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.Snapshot;

/// Decides how much the stage of free play is enlarged. On a large screen, cells and letters grow
/// first, up to the size that they have in a lesson. A cluster with many brokers or rows grows
/// less.
public final class StageScale {
    /// The size of the stage in a window of 1366x768, a little reduced in width.
    private static final double WIDTH = 1_280;

    private static final double HEIGHT = 584;

    /// The width of everything but the brokers, and that of one broker.
    private static final double WIDTH_AROUND = 520;

    private static final double BROKER = 100;

    /// The height of everything but the rows, and that of one thin row.
    private static final double HEIGHT_AROUND = 150;

    private static final double ROW = 24;

    private static final double SCALE_MAX = 2;

    /// The scale changes in steps, so that it seldom changes when the cluster grows.
    private static final double STEP = 0.125;

    private StageScale() {}

    public static double of(double width, double height, Snapshot snapshot) {
        int rows =
                snapshot.topics().stream()
                        .filter(each -> !each.internal())
                        .mapToInt(each -> each.partitions().size() + 1)
                        .sum();
        double fitting =
                Math.min(
                        width / Math.max(WIDTH, WIDTH_AROUND + BROKER * snapshot.nodes().size()),
                        height / Math.max(HEIGHT, HEIGHT_AROUND + ROW * rows));
        return Math.clamp(Math.floor(fitting / STEP) * STEP, 1, SCALE_MAX);
    }
}
