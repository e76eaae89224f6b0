package dev.vitrine.ui.lesson;

import dev.vitrine.picture.sides.SidesLayout;

/// The size of a drawing in the lesson view.
///
/// @param width in the drawing's own pixels, like `height`
/// @param scale pixels of the view per pixel of the drawing
public record StageRoom(double width, double height, double scale) {
    /// The size of a drawing at 100 %.
    private static final double WIDTH = 1_000;

    private static final double HEIGHT = 440;
    private static final double SCALE_MAX = 2;

    /// The decrement of the scale in the search for a scale that shows all details.
    private static final double SCALE_STEP = 0.02;

    /// Takes the largest scale that fits into an area. If `scaleMin` is larger, the scale grows
    /// towards it as far as the drawing loses no detail.
    ///
    /// @param hasSides whether the drawing has two clusters, which need more room
    static StageRoom of(
            double width, double height, boolean hasSides, double scaleMin, LessonView.Room room) {
        double fitting =
                Math.clamp(
                        Math.min(
                                width / (hasSides ? SidesLayout.WIDTH : WIDTH),
                                height / (hasSides ? SidesLayout.HEIGHT : HEIGHT)),
                        1,
                        SCALE_MAX);
        if (fitting >= scaleMin) {
            return at(width, height, fitting);
        }
        int most = at(width, height, fitting).detail(room);
        double times = scaleMin;
        while (times > fitting && at(width, height, times).detail(room) < most) {
            times -= SCALE_STEP;
        }
        return at(width, height, Math.max(times, fitting));
    }

    private static StageRoom at(double width, double height, double scale) {
        return new StageRoom(Math.floor(width / scale), Math.floor(height / scale), scale);
    }

    private int detail(LessonView.Room room) {
        return room.detail(width, height);
    }
}
