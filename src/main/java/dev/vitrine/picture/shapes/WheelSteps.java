package dev.vitrine.picture.shapes;

/// Turns a scrolled distance into whole steps. A wheel sends one event for each notch, and a
/// trackpad many small ones for the same distance.
public final class WheelSteps {
    /// The distance of one notch of a wheel.
    public static final double NOTCH_PIXELS = 40;

    private final double stepPixels;

    /// The scrolled distance that has not yet completed a step. A change of direction discards it.
    private double restPixels;

    public WheelSteps(double stepPixels) {
        this.stepPixels = stepPixels;
    }

    /// @return the number of steps that this distance completes; negative for a negative distance
    public int add(double pixels) {
        restPixels = pixels * restPixels < 0 ? pixels : restPixels + pixels;
        int steps = (int) (restPixels / stepPixels);
        restPixels -= steps * stepPixels;
        return steps;
    }
}
